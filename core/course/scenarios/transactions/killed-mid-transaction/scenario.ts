import type { LabProcess } from '#core/lab/clients/producers/lab-process.ts';
import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { consumeToEnd, listDataBatches, toBatchRefs } from '../../../steps/log-contents.ts';
import {
  checkRewrittenOrders,
  checkTakeover,
  createOrders,
  formatStates,
  getTransactionalId,
  listStateRecords,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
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
  const topic = await context.createTopic('orders');
  const transactionalId = context.addPrefix('shop');
  const killed = await context.step('kill', () => kill(context, topic, transactionalId));
  const successor = await context.step('restart', () => restart(context, killed));
  await context.step('again', () => retryTransaction(context, successor));
}

async function kill(context: ScenarioContext, topic: string, transactionalId: string): Promise<LabProcess> {
  const process = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  await runTransaction(process, createOrders(0, 'o-1', 'o-2'), 'open');
  await process.kill();
  const { exit } = process;
  context.check('killed', { expected: 'SIGKILL', observed: exit?.signal, process });
  context.check('stillOpen', {
    expected: 'Ongoing',
    observed: formatStates(listStateRecords(context, transactionalId).slice(-1)),
    transactionalId,
  });
  const [open] = listDataBatches(context, topic, 0);
  context.check('heldBack', {
    expected: open?.baseOffset,
    observed: (await consumeToEnd(context, topic, 'read_committed')).endOffsets[0],
    refs: toBatchRefs(topic, [open]),
  });
  return process;
}

async function restart(context: ScenarioContext, killed: LabProcess): Promise<LabProcess> {
  const openEpoch = listDataBatches(context, killed.settings.topic, 0)[0]?.producerEpoch ?? -1;
  const successor = await checkTakeover(context, killed);
  context.check('epochs', {
    expected: openEpoch + 2,
    observed: successor.reportedState?.producerEpoch,
    process: successor,
  });
  return successor;
}

async function retryTransaction(context: ScenarioContext, successor: LabProcess): Promise<void> {
  const transactionalId = getTransactionalId(successor);
  await writeOrdersInTransaction(context, successor, ['o-1', 'o-2']);
  context.check('states', {
    expected: 'Empty Ongoing PrepareAbort CompleteAbort Empty Ongoing PrepareCommit CompleteCommit',
    observed: formatStates(listStateRecords(context, transactionalId)),
    transactionalId,
  });
  await checkRewrittenOrders(context, successor.settings.topic);
}
