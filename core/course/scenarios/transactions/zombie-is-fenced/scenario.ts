import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { awaitOutcome, runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import {
  checkRewrittenOrders,
  checkTakeover,
  checkZombieRejected,
  createOrders,
  formatResponseCode,
  getTransactionalId,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** The last EndTxn and InitProducerId versions without PRODUCER_FENCED, as sent by clients before 2.7. */
const LEGACY_END_TXN_VERSION = 1;
const LEGACY_INIT_PRODUCER_ID_VERSION = 3;

/** Claim C39: a producer that is paused mid-transaction and replaced by a second instance is fenced when it resumes. */
export const zombieIsFenced: Scenario = {
  id: 'zombie-is-fenced',
  chapter: 'transactions',
  claims: ['C39'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  steps: ['freeze', 'twin', 'rewrite', 'thaw', 'read', 'before27'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('shop');
  const zombie = await context.step('freeze', () => pauseMidTransaction(context, topic, transactionalId));
  const successor = await context.step('twin', () => checkTakeover(context, zombie));
  await context.step('rewrite', () => writeOrdersInTransaction(context, successor, ['o-1', 'o-2']));
  await context.step('thaw', async () => {
    await zombie.resume();
    await checkZombieRejected(context, zombie);
  });
  await context.step('read', () => checkRewrittenOrders(context, topic));
  await context.step('before27', () => checkOldRequestVersions(context, zombie, successor));
}

async function pauseMidTransaction(
  context: ScenarioContext,
  topic: string,
  transactionalId: string,
): Promise<LabProcess> {
  const zombie = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  await runTransaction(zombie, createOrders(0, 'o-1', 'o-2'), 'open');
  const state = await zombie.pause();
  // Only Linux exposes the process state, so there is nothing to check elsewhere.
  if (state !== null) {
    context.check('stopped', { expected: 1, observed: state === 'T' ? '1' : '0', process: zombie });
  }
  return zombie;
}

/**
 * Checks that request versions from before 2.7, which added PRODUCER_FENCED (90), receive INVALID_PRODUCER_EPOCH (47)
 * instead.
 */
async function checkOldRequestVersions(
  context: ScenarioContext,
  zombie: LabProcess,
  successor: LabProcess,
): Promise<void> {
  const { producerId = -1, producerEpoch = -1 } = zombie.reportedState ?? {};
  const stale = { transactionalId: getTransactionalId(zombie), producerId, producerEpoch };
  const client = { clientId: 'before-2.7' };
  const ended = await context.sendRequest(
    EndTxn,
    LEGACY_END_TXN_VERSION,
    { ...stale, committed: true },
    client,
  );
  context.check('endTxnBefore27', {
    expected: formatResponseCode(47),
    observed: formatResponseCode(ended.errorCode),
  });
  const init = await context.sendRequest(
    InitProducerId,
    LEGACY_INIT_PRODUCER_ID_VERSION,
    { ...stale, transactionTimeoutMs: 60_000 },
    client,
  );
  context.check('initBefore27', {
    expected: formatResponseCode(47),
    observed: formatResponseCode(init.errorCode),
  });
  // The rejected requests must not affect the second instance.
  const next = await awaitOutcome(writeOrdersInTransaction(context, successor, ['o-4']));
  context.check('twinGoesOn', { expected: 'NONE', observed: next, process: successor });
}
