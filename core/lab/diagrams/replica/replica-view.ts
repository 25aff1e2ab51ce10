import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import type { ReplicaDiagramView } from '#core/lab-api/views/replica-views.ts';
import { ClusterReplay, type LiveCluster } from '../cluster-replay.ts';
import { LogTruncations } from '../log-truncations.ts';
import { type RecordedEvents, replayEvents } from '../recorded-events.ts';
import { findTopicParticipants } from '../sequence/participants.ts';
import { ReplicaCells } from './replica-cells.ts';
import { ReplicaReplay } from './replica-replay.ts';

const COORDINATOR_ROLES = ['transactionCoordinator', 'groupCoordinator'] as const;

/**
 * Builds the replica diagram of one partition of the scope's first topic from recorded events, in linear
 * time.
 * @param live Supplies the current leader, ISR, offsets and broker states if the diagram follows the latest
 * events.
 * @returns Null if the partition does not exist at that position, or the cluster has one broker.
 */
export async function buildReplicaView(
  { events, isComplete }: RecordedEvents,
  query: InputOf<'diagrams.replicas'>,
  live: LiveCluster | undefined,
  task: YieldingTask,
): Promise<ReplicaDiagramView | null> {
  const topicPartition = { topic: query.topics[0] ?? '', partition: query.partition };
  // Read the current state before yielding, so that it matches the last event.
  const current = live?.metadata.partition(topicPartition);
  const endOffsets = current?.replicas.map(
    (id) => [id, live?.control?.findLogEndOffset(id, topicPartition)] as const,
  );
  const cluster = new ClusterReplay(findTopicParticipants(events, query));
  const createReplay = () => new ReplicaReplay(topicPartition, query.clientIds, cluster.abandonedConnections);
  const truncations = new LogTruncations();
  let replay = createReplay();
  await replayEvents(events, query.untilSeq, task, (event, isLater) => {
    truncations.apply(event);
    if (isLater) return;
    if (event.type === 'topic.deleted' && event.data.topic === topicPartition.topic) replay = createReplay();
    cluster.apply(event);
    replay.apply(event);
  });
  if (live !== undefined) cluster.update(live);
  const recorded = cluster.partitions.get(partitionName(topicPartition));
  const state = live === undefined ? recorded : current;
  if (state === undefined || cluster.states.size < 2) return null;
  const { leader, leaderEpoch, replicas, isr } = state;
  const leaderLog = replay.getLog(leader < 0 ? replay.lastLeader : leader);
  if (current !== undefined) leaderLog.highWatermark = current.highWatermark;
  for (const [nodeId, offset] of endOffsets ?? []) replay.getLog(nodeId).logEndOffset ??= offset ?? null;
  const cells = new ReplicaCells(replay, leaderLog);
  return {
    ...topicPartition,
    leadership: { leader, leaderEpoch, replicas, isr, elr: recorded?.elr },
    highWatermark: leaderLog.highWatermark,
    columns: cells.columns,
    brokers: [...cluster.states]
      .sort(([a], [b]) => a - b)
      .map(([nodeId, brokerState]) => ({
        nodeId,
        // A recording begins with every broker running.
        state: brokerState ?? (isComplete ? 'running' : null),
        coordinatorRoles: COORDINATOR_ROLES.filter((role) => cluster.listBrokers(role).includes(nodeId)),
        logEndOffset: replay.getLog(nodeId).logEndOffset,
        cells: cells.listStored(replay.getLog(nodeId)),
      })),
    ...cells.describeAcks(),
    ...cells.describeFetched(),
    requiredAcks: [...replay.requiredAcks],
    rejection: replay.rejection,
    isComplete: replay.isComplete,
    truncations: truncations.all,
  };
}
