import { isExternalInstance } from '#core/base/external-process.ts';
import { isSamePartition } from '#core/base/topic-partition.ts';
import type { History } from '#core/history/history.ts';
import type { Partition } from '#core/history/partition.ts';
import { findErrorCode } from '#core/history/request.ts';
import { isBy, PRESENT, type Seq } from '#core/history/timeline.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { ReplicaDiagramView } from '#core/lab-api/views/replica-views.ts';
import { isBrokerClientId } from '#core/protocol/broker-client-id.ts';
import type { Cluster } from '../../../cluster/cluster.ts';
import { listTruncations } from '../../write-views.ts';
import { findTopicParticipants } from '../participants.ts';
import { findRoleBrokers } from '../role-brokers.ts';
import { type ClientFilter, ReplicaCells } from './replica-cells.ts';

/** The lab has three brokers. Only a crafted file has more. */
const BROKERS_MAX = 8;
const COORDINATOR_ROLES = ['transactionCoordinator', 'groupCoordinator'] as const;

/**
 * Builds the replica diagram of one partition of the scope's first topic.
 * @param live Supplies the offsets of a log that has not changed since the recording began, if the diagram follows the present.
 * @returns Null if the partition does not exist at that position, or the cluster has one broker.
 */
export function buildReplicaView(
  history: History,
  query: InputOf<'diagrams.replicas'>,
  live?: Pick<Cluster, 'metadata' | 'control'>,
): ReplicaDiagramView | null {
  const { at = PRESENT, clientIds } = query;
  const topicPartition = { topic: query.topics[0] ?? '', partition: query.partition };
  const partition = history.partitions.find(topicPartition, at);
  const leadership = partition?.leadership.at(at);
  if (partition === undefined || leadership === undefined) return null;
  const { leader, leaderEpoch, replicas, isr, elr } = leadership;
  const toCard = (id: string) => history.externalClients.findCard(id, at);
  const card = query.process && isExternalInstance(query.process) && toCard(query.process);
  const includes: ClientFilter = ({ clientId, processId }) => {
    if (card) return processId !== null && toCard(processId) === card;
    return clientIds.length === 0 ? !isBrokerClientId(clientId) : clientIds.includes(clientId ?? '');
  };
  const highWatermark =
    partition.getOffsets(at).highWatermark ?? live?.metadata.partition(topicPartition)?.highWatermark ?? null;
  const brokers = history.brokers.states
    .entries(at)
    .slice(0, BROKERS_MAX)
    .flatMap(([nodeId, state]) => {
      if (nodeId === undefined) return [];
      const replica = partition.getReplica(nodeId);
      const logEndOffset =
        replica.getOffsets(at).logEndOffset ??
        live?.control?.findLogEndOffset(nodeId, topicPartition) ??
        null;
      return { nodeId, state, replica, logEndOffset };
    })
    .sort((a, b) => a.nodeId - b.nodeId);
  const cells = new ReplicaCells({ partition, at, includes, highWatermark, brokers });
  const roleBrokers = findRoleBrokers(history, findTopicParticipants(history, query), at);
  return {
    ...topicPartition,
    leadership: { leader, leaderEpoch, replicas, isr, elr },
    highWatermark,
    columns: cells.columns,
    brokers: brokers.map(({ replica, ...broker }) => ({
      ...broker,
      coordinatorRoles: COORDINATOR_ROLES.filter((role) => roleBrokers[role].includes(broker.nodeId)),
      cells: cells.listStored(replica),
    })),
    ...cells.describeAcks(),
    ...cells.describeFetched(),
    ...describeRequests(history, partition, includes, at),
    isComplete: partition.createdSeq !== undefined && partition.createdSeq > history.first,
    truncations: listTruncations(history),
  };
}

function describeRequests(
  history: History,
  partition: Partition,
  includes: ClientFilter,
  at: Seq,
): Pick<ReplicaDiagramView, 'requiredAcks' | 'rejection'> {
  const attempts = history
    .listEntries(at)
    .flatMap((entry) => (entry.kind === 'requestReceived' ? entry.request.attempts : []))
    .filter(({ sent }) => isSamePartition(sent, partition))
    .filter(({ request }) => request.seq > (partition.createdSeq ?? 0) && includes(request));
  // A request that a resumed broker reads late is older than its retry, and its producer no longer waits for it.
  const last = attempts.findLast(({ request }) => !request.isLate && isBy(request.completed, at));
  const completion = last?.baseOffset === undefined ? last?.request.completed?.data : undefined;
  const errorCode = completion === undefined ? 0 : findErrorCode(completion, partition);
  return {
    requiredAcks: [...new Set(attempts.flatMap(({ request }) => request.arrival?.acks ?? []))],
    rejection: completion === undefined || errorCode === 0 ? null : { frame: completion.frame, errorCode },
  };
}
