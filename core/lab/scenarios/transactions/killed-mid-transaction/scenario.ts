import type { LabProcess } from '../../../producers/lab-process.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import { consumeToEnd, formatKeys } from '../consume-to-end.ts';
import {
  createOrders,
  findErrorCode,
  formatMarkers,
  formatResponseCode,
  formatStates,
  listDataBatches,
  listMarkers,
  listStateRecords,
  runTransaction,
  toBatchRef,
  toFrameRefs,
  waitForCompletion,
} from '../transaction-helpers.ts';
import { text } from './text.ts';

/** Claim C39, with SIGKILL: initialising a new instance aborts the transaction that the killed process left open. */
export const killedMidTransaction: Scenario = {
  id: 'killed-mid-transaction',
  chapter: 'transactions',
  claims: ['C39'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['kill', 'restart', 'again'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders');
  const transactionalId = context.reserveTransactionalId('killed');
  context.textParams['id'] = transactionalId;
  const dead = await context.step('kill', () => kill(context, topic, transactionalId));
  const successor = await context.step('restart', () => restart(context, dead));
  await context.step('again', () => retryTransaction(context, successor));
}

async function kill(context: ScenarioContext, topic: string, transactionalId: string): Promise<LabProcess> {
  const process = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  await runTransaction(process, createOrders(0, 'o-1', 'o-2'), 'open');
  await process.kill();
  const { exit } = process;
  context.check({
    claim: 'C39',
    id: 'killed',
    expected: 'SIGKILL',
    observed: exit?.signal ?? 'null',
    refs: [{ kind: 'process', process: process.id }],
  });
  context.check({
    claim: 'C39',
    id: 'stillOpen',
    expected: 'Ongoing',
    observed: formatStates(listStateRecords(context, transactionalId).slice(-1)),
    refs: [{ kind: 'transaction', transactionalId }],
  });
  const [open] = listDataBatches(context, topic, 0);
  context.check({
    claim: 'C39',
    id: 'heldBack',
    expected: String(open?.baseOffset),
    observed: String((await consumeToEnd(context, topic, 'read_committed')).endOffsets[0]),
    refs: open === undefined ? [] : [toBatchRef(topic, 0, open)],
  });
  return process;
}

async function restart(context: ScenarioContext, dead: LabProcess): Promise<LabProcess> {
  const { topic, transactionalId } = dead.settings;
  const mark = context.mark();
  const openEpoch = listDataBatches(context, topic, 0)[0]?.producerEpoch ?? -1;
  const successor = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  const responses = context.frames(mark, { clientId: successor.clientId, api: 'InitProducerId' });
  const rejected = responses.find((frame) => frame.errorCode !== 0);
  context.check({
    claim: 'C39',
    id: 'waited',
    expected: formatResponseCode(51),
    observed: formatResponseCode(findErrorCode(rejected)),
    refs: toFrameRefs(rejected, 'response'),
  });
  const [abort] = listMarkers(context, topic, 0);
  context.check({
    claim: 'C39',
    id: 'aborted',
    expected: `ABORT@2, epoch=${openEpoch + 1}`,
    observed: abort === undefined ? 'null' : `${formatMarkers([abort])}, epoch=${abort.batch.producerEpoch}`,
    refs: abort === undefined ? [] : [toBatchRef(topic, 0, abort.batch)],
  });
  context.check({
    claim: 'C39',
    id: 'epochs',
    expected: String(openEpoch + 2),
    observed: String(successor.reportedState?.producerEpoch),
    refs: [{ kind: 'process', process: successor.id }],
  });
  return successor;
}

async function retryTransaction(context: ScenarioContext, successor: LabProcess): Promise<void> {
  const { topic, transactionalId } = successor.settings;
  await runTransaction(successor, createOrders(0, 'o-1', 'o-2'), 'commit');
  await waitForCompletion(context, transactionalId ?? '', 'CompleteCommit');
  context.check({
    claim: 'C39',
    id: 'states',
    expected: 'Empty Ongoing PrepareAbort CompleteAbort Empty Ongoing PrepareCommit CompleteCommit',
    observed: formatStates(listStateRecords(context, transactionalId ?? '')),
    refs: [{ kind: 'transaction', transactionalId: transactionalId ?? '' }],
  });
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
