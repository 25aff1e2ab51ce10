/** Rolls and cleans logs on request. Kafka replicates neither operation, so each replica performs its own. */
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { LogCleanup } from '#core/events/cleanup-fields.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { BrokerRouter, Replica } from './broker-router.ts';

/** Implements `BrokerControl.rollSegment`. */
export function rollSegment(router: BrokerRouter, partition: TopicPartition): boolean {
  const [leader, ...followers] = findRunningReplicas(router, partition);
  if (!leader.log.roll()) return false;
  for (const { log } of followers) log.roll();
  return true;
}

/** Implements `BrokerControl.cleanLog`. */
export async function cleanLog(router: BrokerRouter, partition: TopicPartition): Promise<LogCleanup> {
  const replicas = findRunningReplicas(router, partition);
  // Queued so that a broker cannot pause or stop meanwhile, which would suspend the timers that a round waits for.
  const [result] = await Promise.all(
    replicas.map(({ node, log }) =>
      node.enqueue(async () => (node.state === 'running' ? node.broker.logs.cleanNow(log) : undefined)),
    ),
  );
  if (result !== undefined) return result;
  router.requireRunning(replicas[0].node);
  return throwNoSuchPartition(partition);
}

function findRunningReplicas(
  router: BrokerRouter,
  partition: TopicPartition,
): [leader: Replica, ...followers: Replica[]] {
  const leader = router.findReplica(partition) ?? throwNoSuchPartition(partition);
  router.requireRunning(leader.node);
  const followers = router.nodes
    .filter((node) => node !== leader.node && node.state === 'running')
    .flatMap(({ nodeId }) => router.findReplica(partition, [nodeId]) ?? []);
  return [leader, ...followers];
}

function throwNoSuchPartition(partition: TopicPartition): never {
  throw labError('NO_SUCH_PARTITION', labMessage('lab.noPartition', { partition: partitionName(partition) }));
}
