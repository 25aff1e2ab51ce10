import type { LabProcess } from '../../../producers/lab-process.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '../../runner/scenario.ts';
import type { ScenarioContext } from '../../runner/scenario-context.ts';
import {
  awaitOutcome,
  createOrders,
  findErrorCode,
  findLastFrame,
  formatResponseCode,
  formatStates,
  listStateRecords,
  listStoredKeys,
  runTransaction,
  send,
  toFrameRefs,
  waitForCompletion,
} from '../transaction-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C31: initTransactions() stores the producer ID of a transactional ID and bumps its epoch. Writes with an older
 * epoch are rejected.
 */
export const olderEpochIsIgnored: Scenario = {
  id: 'older-epoch-is-ignored',
  chapter: 'transactions',
  claims: ['C31'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['first', 'second', 'late'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = context.createTopic('orders');
  const transactionalId = context.reserveTransactionalId('older-epoch');
  const older = await context.step('first', () => startFirstInstance(context, topic, transactionalId));
  await context.step('second', () => startSecondInstance(context, older, transactionalId));
  await context.step('late', () => sendWithStaleEpoch(context, older));
}

async function startFirstInstance(
  context: ScenarioContext,
  topic: string,
  transactionalId: string,
): Promise<LabProcess> {
  const process = await context.startReadyProducer({ name: 'older', topic, transactionalId });
  const records = listStateRecords(context, transactionalId);
  const value = records[0]?.value;
  const { producerId = -1, producerEpoch = -1 } = process.reportedState ?? {};
  Object.assign(context.textParams, {
    id: transactionalId,
    producerId,
    partition: records[0]?.partition ?? -1,
  });
  const refs = [{ kind: 'transaction', transactionalId }] as const;
  context.check({ claim: 'C31', id: 'written', expected: 'Empty', observed: formatStates(records), refs });
  context.check({
    claim: 'C31',
    id: 'bound',
    expected: `PID=${producerId}, epoch=${producerEpoch}`,
    observed: `PID=${value?.producerId}, epoch=${value?.producerEpoch}`,
    refs,
  });
  context.check({ claim: 'C31', id: 'firstEpoch', expected: '0', observed: String(producerEpoch), refs });
  await runTransaction(process, createOrders(0, 'o-1'), 'commit');
  await waitForCompletion(context, transactionalId, 'CompleteCommit');
  return process;
}

async function startSecondInstance(
  context: ScenarioContext,
  older: LabProcess,
  transactionalId: string,
): Promise<void> {
  const before = listStateRecords(context, transactionalId).at(-1)?.value;
  const process = await context.startReadyProducer({
    name: 'newer',
    topic: older.settings.topic,
    transactionalId,
  });
  const value = listStateRecords(context, transactionalId).at(-1)?.value;
  const { producerId = -1, producerEpoch = -1 } = process.reportedState ?? {};
  Object.assign(context.textParams, {
    oldEpoch: older.reportedState?.producerEpoch ?? -1,
    newEpoch: producerEpoch,
  });
  const refs = [{ kind: 'transaction', transactionalId }] as const;
  context.check({
    claim: 'C31',
    id: 'raised',
    expected: `PID=${before?.producerId}, epoch=${Number(before?.producerEpoch) + 1}`,
    observed: `PID=${value?.producerId}, epoch=${value?.producerEpoch}`,
    refs,
  });
  context.check({
    claim: 'C31',
    id: 'told',
    expected: `PID=${value?.producerId}, epoch=${value?.producerEpoch}`,
    observed: `PID=${producerId}, epoch=${producerEpoch}`,
    refs: [{ kind: 'process', process: process.id }],
  });
}

/**
 * Writes with the stale epoch. AddPartitionsToTxn fails with PRODUCER_FENCED (90); under transaction version 2, Produce
 * fails with INVALID_PRODUCER_EPOCH (47).
 */
async function sendWithStaleEpoch(context: ScenarioContext, older: LabProcess): Promise<void> {
  const mark = context.mark();
  const isImplicit = context.variant.transactionVersion === 2;
  const keysBefore = listStoredKeys(context, older.settings.topic).join(' ');
  await older.command({ kind: 'begin' });
  const outcome = await awaitOutcome(send(older, createOrders(0, 'o-2')));
  const frame = findLastFrame(context, mark, {
    process: older,
    api: isImplicit ? 'Produce' : 'AddPartitionsToTxn',
  });
  context.textParams['answered'] = frame?.api ?? 'null';
  context.check({
    claim: 'C31',
    id: 'refused',
    expected: formatResponseCode(isImplicit ? 47 : 90),
    observed: formatResponseCode(findErrorCode(frame)),
    refs: toFrameRefs(frame, 'response'),
  });
  context.check({
    claim: 'C31',
    id: 'thrown',
    expected: isImplicit ? 'INVALID_PRODUCER_EPOCH' : 'PRODUCER_FENCED',
    observed: outcome,
  });
  context.check({
    claim: 'C31',
    id: 'kept',
    expected: keysBefore,
    observed: listStoredKeys(context, older.settings.topic).join(' '),
  });
}
