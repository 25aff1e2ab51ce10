import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { awaitOutcome, send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { formatStoredKeys } from '../../../steps/log-contents.ts';
import {
  checkResponse,
  createOrders,
  findLastFrame,
  formatProducer,
  formatStates,
  listStateRecords,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C31: initTransactions() stores the producer ID of a transactional ID and bumps its epoch. Writes with an older
 * epoch are rejected.
 */
export const olderEpochIsRejected: Scenario = {
  id: 'older-epoch-is-ignored',
  chapter: 'transactions',
  claims: ['C31'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['first', 'commit', 'second', 'late'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('shop');
  const older = await context.step('first', () => startFirstInstance(context, topic, transactionalId));
  await context.step('commit', () => writeOrdersInTransaction(context, older, ['o-1']));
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
  context.check('written', { expected: 'Empty', observed: formatStates(records), transactionalId });
  context.check('bound', {
    expected: formatProducer({ producerId, producerEpoch }),
    observed: formatProducer(value),
    transactionalId,
  });
  context.check('firstEpoch', { expected: 0, observed: producerEpoch, transactionalId });
  return process;
}

async function startSecondInstance(
  context: ScenarioContext,
  older: LabProcess,
  transactionalId: string,
): Promise<void> {
  const before = listStateRecords(context, transactionalId).at(-1)?.value;
  const process = await context.startReadyProducer({ ...older.settings, name: 'newer', transactionalId });
  const value = listStateRecords(context, transactionalId).at(-1)?.value;
  const { producerId = -1, producerEpoch = -1 } = process.reportedState ?? {};
  context.check('raised', {
    expected: `PID=${before?.producerId}, epoch=${Number(before?.producerEpoch) + 1}`,
    observed: formatProducer(value),
    transactionalId,
  });
  context.check('told', {
    expected: formatProducer(value),
    observed: formatProducer({ producerId, producerEpoch }),
    process,
  });
}

/**
 * Writes with the stale epoch. AddPartitionsToTxn fails with PRODUCER_FENCED (90); under transaction version 2, Produce
 * fails with INVALID_PRODUCER_EPOCH (47).
 */
async function sendWithStaleEpoch(context: ScenarioContext, older: LabProcess): Promise<void> {
  const mark = context.mark();
  const isTv2 = context.variant.transactionVersion === 2;
  const keysBefore = formatStoredKeys(context, older.settings.topic);
  await older.command({ kind: 'begin' });
  const outcome = await awaitOutcome(send(older, createOrders(0, 'o-2')));
  const frame = findLastFrame(context, mark, {
    process: older,
    api: isTv2 ? 'Produce' : 'AddPartitionsToTxn',
  });
  checkResponse(context, 'refused', frame, isTv2 ? 'INVALID_PRODUCER_EPOCH' : 'PRODUCER_FENCED');
  context.check('thrown', {
    expected: isTv2 ? 'INVALID_PRODUCER_EPOCH' : 'PRODUCER_FENCED',
    observed: outcome,
    supportsMisconception: outcome === 'NONE',
  });
  context.check('kept', { expected: keysBefore, observed: formatStoredKeys(context, older.settings.topic) });
}
