import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { HOLD_MARKERS } from '#core/lab-api/replication-faults.ts';
import { consumeKeys, formatMarkers, listMarkers } from '../../../steps/log-contents.ts';
import {
  createReplicatedTopic,
  getCoordinatorPartition,
  killBroker,
  listCoordinators,
} from '../../../steps/replication-helpers.ts';
import {
  createOrders,
  formatStates,
  listStateRecords,
  waitForCompletion,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/**
 * Claim C44: PrepareCommit is replicated before EndTxn is acknowledged, so a new coordinator completes the
 * commit.
 */
export const preparedCommitFailover: Scenario = {
  id: 'prepared-commit-failover',
  chapter: 'replication',
  claims: ['C44'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  brokerCount: 3,
  steps: ['write', 'prepare', 'kill', 'complete'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const transactionalId = context.addPrefix('shop');
  const coordinators = await listCoordinators(context, transactionalId);
  const [coordinator = -1, successor] = coordinators;
  // The third broker leads the topic, so that only the coordinator moves.
  const topic = await createReplicatedTopic(context, 'orders', { replicas: coordinators.toReversed() });
  const process = await context.startReadyProducer({ name: 'service', topic, transactionalId });
  const readCommitted = () => consumeKeys(context, topic, 'read_committed');
  const readState = () => formatStates(listStateRecords(context, transactionalId).slice(-1));

  await context.step('write', () => runTransaction(process, createOrders(0, 'o-1', 'o-2'), 'open'));
  const fault = context.addFault(HOLD_MARKERS);
  const marker = await context.step('prepare', async () => {
    await process.command({ kind: 'commit' });
    const held = await context.waitForHeld(fault);
    context.check('prepared', { expected: 'PrepareCommit', observed: readState() });
    context.check('hidden', { expected: [], observed: await readCommitted() });
    return held;
  });
  await context.step('kill', async () => {
    await killBroker(context, coordinator, topic);
    context.faults.release(marker.exchange.frame, 'dropped');
    await context.waitForHeld(fault);
    const { leader } = getCoordinatorPartition(context, transactionalId);
    context.check('coordinator', { expected: successor, observed: leader });
    context.check('loaded', { expected: 'PrepareCommit', observed: readState() });
  });
  await context.step('complete', async () => {
    context.faults.remove(fault);
    await waitForCompletion(context, process, 'CompleteCommit');
    const markers = listMarkers(context, topic, 0);
    context.check('marker', { expected: 'COMMIT@2', observed: formatMarkers(markers) });
    context.check('coordinatorEpoch', {
      expected: getCoordinatorPartition(context, transactionalId).leaderEpoch,
      observed: markers[0]?.coordinatorEpoch,
    });
    const consumed = await readCommitted();
    context.check('committed', { expected: 'o-1 o-2', observed: consumed });
  });
}
