import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import type { LabProcess } from '../../../producers/lab-process.ts';
import { sendRawRequest } from '../../raw-request.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { consumeToEnd, formatKeys } from '../consume-to-end.ts';
import {
  awaitOutcome,
  createOrders,
  findErrorCode,
  findLastFrame,
  formatMarkers,
  formatResponseCode,
  listDataBatches,
  listMarkers,
  listStoredKeys,
  runTransaction,
  send,
  toBatchRef,
  toFrameRefs,
  waitForCompletion,
} from '../transaction-helpers.ts';
import { text } from './text.ts';

/** The last EndTxn and InitProducerId versions without PRODUCER_FENCED, as sent by clients before 2.7. */
const END_TXN_BEFORE_2_7 = 1;
const INIT_BEFORE_2_7 = 3;

/** Claim C39: a producer that is paused mid-transaction and replaced by a second instance is fenced when it resumes. */
export const zombieIsFenced: Scenario = {
  id: 'zombie-is-fenced',
  chapter: 'transactions',
  claims: ['C39'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['freeze', 'twin', 'thaw', 'read', 'before27'],
  question: ['both', 'zombie', 'twin'],
  text,
  run,
};

interface Instances {
  readonly zombie: LabProcess;
  readonly successor: LabProcess;
}

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders');
  const transactionalId = context.reserveTransactionalId('zombie');
  context.textParams['id'] = transactionalId;
  const zombie = await context.step('freeze', () => pauseMidTransaction(context, topic, transactionalId));
  const successor = await context.step('twin', () => startSecondInstance(context, zombie));
  await context.askQuestion();
  await context.step('thaw', () => resumeZombie(context, { zombie, successor }));
  await context.step('read', () => read(context, topic));
  await context.step('before27', () => checkOldRequestVersions(context, { zombie, successor }));
}

async function pauseMidTransaction(
  context: ScenarioContext,
  topic: string,
  transactionalId: string,
): Promise<LabProcess> {
  const zombie = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  await runTransaction(zombie, createOrders(0, 'o-1', 'o-2'), 'open');
  const state = await zombie.pause();
  context.textParams['osPid'] = zombie.osPid ?? -1;
  // Only Linux exposes the process state, so there is nothing to check elsewhere.
  if (state !== null) {
    context.check({
      claim: 'C39',
      id: 'stopped',
      expected: '1',
      observed: state === 'T' ? '1' : '0',
      refs: [{ kind: 'process', process: zombie.id }],
    });
  }
  return zombie;
}

/**
 * Starts a second instance, whose initTransactions() aborts the open transaction with a bumped epoch. It then commits
 * the same orders.
 */
async function startSecondInstance(context: ScenarioContext, zombie: LabProcess): Promise<LabProcess> {
  const { topic, transactionalId } = zombie.settings;
  const mark = context.mark();
  const zombieEpoch = listDataBatches(context, topic, 0).at(-1)?.producerEpoch ?? -1;
  const successor = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  const responses = context.frames(mark, { clientId: successor.clientId, api: 'InitProducerId' });
  const rejected = responses.find((frame) => frame.errorCode !== 0);
  const abort = await context.eventually(
    () => listMarkers(context, topic, 0)[0],
    'The coordinator did not abort the open transaction.',
  );
  context.check({
    claim: 'C39',
    id: 'waited',
    expected: formatResponseCode(51),
    observed: formatResponseCode(findErrorCode(rejected)),
    refs: toFrameRefs(rejected, 'response'),
  });
  context.check({
    claim: 'C39',
    id: 'aborted',
    expected: `ABORT@2, epoch=${zombieEpoch + 1}`,
    observed: `${formatMarkers([abort])}, epoch=${abort.batch.producerEpoch}`,
    refs: [toBatchRef(topic, 0, abort.batch)],
  });
  await runTransaction(successor, createOrders(0, 'o-1', 'o-2'), 'commit');
  await waitForCompletion(context, transactionalId ?? '', 'CompleteCommit');
  return successor;
}

/**
 * Resumes the zombie. The partition leader rejects its write with INVALID_PRODUCER_EPOCH, and the coordinator rejects
 * its EndTxn with PRODUCER_FENCED.
 */
async function resumeZombie(context: ScenarioContext, { zombie }: Instances): Promise<void> {
  const { topic } = zombie.settings;
  await zombie.resume();
  const mark = context.mark();
  const keysBefore = listStoredKeys(context, topic).join(' ');
  await awaitOutcome(send(zombie, createOrders(0, 'o-3')));
  const produce = findLastFrame(context, mark, { process: zombie, api: 'Produce' });
  context.check({
    claim: 'C39',
    id: 'produce',
    expected: formatResponseCode(47),
    observed: formatResponseCode(findErrorCode(produce)),
    refs: toFrameRefs(produce, 'response'),
  });
  const ended = await awaitOutcome(zombie.command({ kind: 'abort' }));
  const endTxn = findLastFrame(context, mark, { process: zombie, api: 'EndTxn' });
  context.check({
    claim: 'C39',
    id: 'endTxn',
    expected: formatResponseCode(90),
    observed: formatResponseCode(findErrorCode(endTxn)),
    refs: toFrameRefs(endTxn, 'response'),
  });
  context.check({
    claim: 'C39',
    id: 'fatal',
    expected: 'PRODUCER_FENCED',
    observed: ended,
    refs: [{ kind: 'process', process: zombie.id }],
  });
  context.check({
    claim: 'C39',
    id: 'nothingWritten',
    expected: keysBefore,
    observed: listStoredKeys(context, topic).join(' '),
  });
  context.setCorrectAnswer('twin');
}

async function read(context: ScenarioContext, topic: string): Promise<void> {
  const committed = await consumeToEnd(context, topic, 'read_committed');
  const all = await consumeToEnd(context, topic, 'read_uncommitted');
  context.check({
    claim: 'C39',
    id: 'committed',
    expected: 'o-1 o-2',
    observed: formatKeys(committed.records),
  });
  context.check({ claim: 'C39', id: 'all', expected: 'o-1 o-2 o-1 o-2', observed: formatKeys(all.records) });
}

/**
 * Checks that request versions from before 2.7, which added PRODUCER_FENCED (90), receive INVALID_PRODUCER_EPOCH (47)
 * instead.
 */
async function checkOldRequestVersions(
  context: ScenarioContext,
  { zombie, successor }: Instances,
): Promise<void> {
  const { platform, broker } = context.lab;
  const { producerId = -1, producerEpoch = -1 } = zombie.reportedState ?? {};
  const transactionalId = zombie.settings.transactionalId ?? '';
  const client = { port: broker.port, clientId: context.lab.workspaces.registerClient('before-2.7') };
  const ended = await sendRawRequest(platform, {
    ...client,
    api: EndTxn,
    version: END_TXN_BEFORE_2_7,
    body: { transactionalId, producerId, producerEpoch, committed: true },
  });
  context.check({
    claim: 'C39',
    id: 'endTxnBefore27',
    expected: formatResponseCode(47),
    observed: formatResponseCode(ended.errorCode),
  });
  const init = await sendRawRequest(platform, {
    ...client,
    api: InitProducerId,
    version: INIT_BEFORE_2_7,
    body: { transactionalId, transactionTimeoutMs: 60_000, producerId, producerEpoch },
  });
  context.check({
    claim: 'C39',
    id: 'initBefore27',
    expected: formatResponseCode(47),
    observed: formatResponseCode(init.errorCode),
  });
  // The rejected requests must not affect the second instance.
  const next = await awaitOutcome(runTransaction(successor, createOrders(0, 'o-3'), 'commit'));
  context.check({
    claim: 'C39',
    id: 'twinGoesOn',
    expected: 'NONE',
    observed: next,
    refs: [{ kind: 'process', process: successor.id }],
  });
}
