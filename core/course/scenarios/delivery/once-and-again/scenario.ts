import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { catchFailure, runTransaction, send } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { loseNextAck } from '../../../steps/faults.ts';
import { consumeKeys, listBatchRefs } from '../../../steps/log-contents.ts';
import { ORDER_RECORD } from '../../../steps/producer-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C29: an application crashes before it receives an ACK and resends the record after restarting. Idempotence
 * misses the duplicate, because the new producer has a new ID. With transactions, the first copy is aborted.
 */
export const onceAndAgain: Scenario = {
  id: 'once-and-again',
  chapter: 'delivery',
  claims: ['C29'],
  variants: [KAFKA_4_TV2],
  steps: ['idempotent', 'restart', 'transaction', 'abort', 'restartInTransaction'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topics = {
    idempotent: await context.createTopic('plain'),
    transaction: await context.createTopic('orders'),
  };
  const transactionalId = context.addPrefix('shop');
  const idempotent = await context.step('idempotent', async () => {
    const process = await context.startReadyProducer({ name: 'producer', topic: topics.idempotent });
    await crashBeforeAck(context, process);
    context.check('stored', {
      expected: 'order-1',
      observed: await consumeKeys(context, topics.idempotent, 'read_uncommitted'),
      refs: listBatchRefs(context, topics.idempotent),
    });
    return process;
  });
  await context.step('restart', async () => {
    await context.restartProducer(idempotent);
    await send(idempotent, [ORDER_RECORD]);
    const ids = context.batches(topics.idempotent, 0).map(({ producerId }) => producerId);
    context.check('twoIds', {
      expected: 2,
      observed: new Set(ids).size,
      refs: listBatchRefs(context, topics.idempotent),
    });
    context.check('duplicate', {
      expected: 'order-1 order-1',
      observed: await consumeKeys(context, topics.idempotent, 'read_committed'),
    });
  });
  const transactional = await context.step('transaction', async () => {
    const process = await context.startReadyProducer({
      name: 'producer',
      topic: topics.transaction,
      transactionalId,
    });
    await crashBeforeAck(context, process);
    return process;
  });
  await context.step('abort', () => context.restartProducer(transactional));
  await context.step('restartInTransaction', async () => {
    await runTransaction(transactional, [ORDER_RECORD], 'commit');
    await context.eventually(
      () => context.batches(topics.transaction, 0).filter(({ isControl }) => isControl).length === 2,
      'The markers of the transactions were not written.',
    );
    context.check('bothOnDisk', {
      expected: 'order-1 order-1',
      observed: await consumeKeys(context, topics.transaction, 'read_uncommitted'),
      refs: listBatchRefs(context, topics.transaction),
    });
    context.check('once', {
      expected: 'order-1',
      observed: await consumeKeys(context, topics.transaction, 'read_committed'),
      transactionalId,
    });
  });
}

/**
 * Sends a record and kills the process after the append, before the response arrives.
 */
async function crashBeforeAck(context: ScenarioContext, process: LabProcess): Promise<void> {
  if (process.settings.transactionalId) await process.command({ kind: 'begin' });
  loseNextAck(context, process.clientId, () => process.kill());
  await catchFailure(send(process, [ORDER_RECORD]));
}
