import { runTransaction } from '#core/lab/runs/producer-actions.ts';
import { KAFKA_4_TV1, KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { consumeKeys } from '../../../steps/log-contents.ts';
import {
  createReplicatedTopic,
  getCoordinatorPartition,
  getPartition,
  killBroker,
  listCoordinators,
  waitForReplication,
} from '../../../steps/replication-helpers.ts';
import {
  checkTakeover,
  checkZombieRejected,
  createOrders,
  writeOrdersInTransaction,
} from '../../../steps/transaction-helpers.ts';
import { text } from './text.ts';

/** Claim C44: producer epochs are replicated, so a new leader and a new coordinator reject a zombie too. */
export const zombieAfterFailover: Scenario = {
  id: 'zombie-after-failover',
  chapter: 'replication',
  claims: ['C44'],
  variants: [KAFKA_4_TV2, KAFKA_4_TV1],
  brokerCount: 3,
  steps: ['stall', 'replace', 'kill', 'continue'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const transactionalId = context.addPrefix('shop');
  // One broker is both leader and coordinator, so that one failure moves both roles.
  const replicas = await listCoordinators(context, transactionalId);
  const [killed = -1, successor = -1] = replicas;
  const topic = await createReplicatedTopic(context, 'orders', { replicas });
  const zombie = await context.startReadyProducer({ name: 'service', topic, transactionalId });

  await context.step('stall', () => runTransaction(zombie, createOrders(0, 'o-1', 'o-2'), 'open'));
  await context.step('replace', async () => {
    await writeOrdersInTransaction(context, await checkTakeover(context, zombie), ['o-1', 'o-2']);
    // A new coordinator that lacks CompleteCommit would write a second marker.
    await waitForReplication(context, TRANSACTION_STATE);
  });
  await context.step('kill', async () => {
    await killBroker(context, killed, topic);
    await waitForReplication(context, topic);
    context.check('moved', {
      expected: [successor, successor],
      observed: [
        getPartition(context, topic).leader,
        getCoordinatorPartition(context, transactionalId).leader,
      ],
    });
  });
  await context.step('continue', async () => {
    await checkZombieRejected(context, zombie);
    const observed = await consumeKeys(context, topic, 'read_committed');
    context.check('committed', { expected: 'o-1 o-2', observed });
  });
}
