import { parsePartitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { History } from '#core/history/history.ts';
import { findErrorCode } from '#core/history/request.ts';
import type { Seq } from '#core/history/timeline.ts';
import type { BrokerRole } from '#core/lab-api/views/sequence-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { findBrokerRole, type Participants } from './participants.ts';

/**
 * Returns the node IDs, in ascending order, of the brokers that are known to have each role for the participants at a position. They
 * are empty if there is one broker.
 */
export function findRoleBrokers(
  history: History,
  participants: Participants,
  at: Seq,
): Record<BrokerRole, readonly number[]> {
  const findLeader = (partition: TopicPartition | undefined) =>
    partition && history.partitions.find(partition, at)?.leadership.at(at)?.leader;
  return {
    leader: toNodeIds([...participants.partitions].map(parsePartitionName).map(findLeader)),
    transactionCoordinator: toNodeIds(listStatePartitions(history, participants, at).map(findLeader)),
    groupCoordinator: toNodeIds(listGroupCoordinators(history, participants, at)),
  };
}

/** Returns the `__transaction_state` partitions that were known to store the participants' transactional IDs at a position. */
export function listStatePartitions(
  history: History,
  { transactionalIds }: Participants,
  at: Seq,
): TopicPartition[] {
  return [...transactionalIds].flatMap((id) => {
    const partition = history.transactions.findState(id, at)?.logPartition;
    return partition === undefined ? [] : { topic: TRANSACTION_STATE, partition };
  });
}

/** Returns the broker that last accepted a group request from each client, unless it has been fenced since. */
function listGroupCoordinators(history: History, { clients }: Participants, at: Seq): (number | undefined)[] {
  const nodeIds = new Map<string | null, number | undefined>();
  for (const entry of history.listEntries(at, true)) {
    if (entry.kind !== 'requestCompleted' || findErrorCode(entry.completion) !== 0) continue;
    const { nodeId, api, clientId } = entry.request;
    if (nodeId === undefined || findBrokerRole(api, null) !== 'groupCoordinator') continue;
    nodeIds.set(clientId, entry.seq > (history.brokers.fencedSeqs.get(nodeId, at) ?? 0) ? nodeId : undefined);
  }
  return clients.map(({ clientId }) => nodeIds.get(clientId));
}

function toNodeIds(nodeIds: readonly (number | undefined)[]): readonly number[] {
  return [...new Set(nodeIds.map((nodeId) => nodeId ?? -1))]
    .filter((nodeId) => nodeId >= 0)
    .sort((a, b) => a - b);
}
