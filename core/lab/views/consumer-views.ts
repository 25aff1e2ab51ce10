import { isSamePartition } from '#core/base/topic-partition.ts';
import type { Process } from '#core/history/handlers/processes.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ConsumptionView, LaneMemberView, PartitionProgress } from '#core/lab-api/views/client-views.ts';
import type { GroupPartitionView, GroupView } from '#core/lab-api/views/group-views.ts';
import type { ConsumerView, LaneView } from '#core/lab-api/views/lab-views.ts';
import { ISOLATION_LEVELS } from '../clients/consumers/lab-consumer.ts';
import type { ClusterPartition } from '../cluster/cluster.ts';
import type { LabState } from '../recording/lab-state.ts';

/** Consumer rows per lane. The Groups area lists all of them. */
const LANE_MEMBERS_MAX = 8;

/** Returns what each built-in consumer received from a partition, listing the offsets from `fromOffset` on. */
export function listLaneConsumers(
  log: ClusterPartition,
  fromOffset: number,
  { history, at }: LabState,
): readonly ConsumerView[] {
  const { topicPartition, lastStableOffset, highWatermark } = log;
  return ISOLATION_LEVELS.flatMap((isolation) => {
    const delivery = history.deliveries.find(topicPartition, isolation, at);
    if (delivery === undefined) return [];
    const { position, received, status, deliveredCount, countedFrom = null } = delivery;
    const isBlocked =
      isolation === 'read_committed' && position >= lastStableOffset && lastStableOffset < highWatermark;
    return {
      isolation,
      position,
      delivered: received.list(topicPartition.partition, fromOffset, at, log.logEndOffset),
      deliveredCount: status ?? deliveredCount,
      countedFrom,
      blockingLso: isBlocked ? lastStableOffset : null,
    };
  });
}

/** Combines what a process reported with its group's offsets. Returns undefined for a producer. */
export function toConsumptionView(
  process: Process,
  metadata: LabState['metadata'],
): ConsumptionView | undefined {
  const { consumer } = process.settings;
  if (consumer === undefined) return undefined;
  const group = metadata.groups().find(({ groupId }) => groupId === consumer.groupId);
  const offsets = new Map(
    group?.partitions.filter(({ topic }) => topic === consumer.topic).map((each) => [each.partition, each]),
  );
  const assigned = new Map(process.member?.assignment.map((each) => [each.partition, each]));
  const partitions = metadata.partitions(consumer.topic).map((log) => {
    const { partition } = log.topicPartition;
    return toProgress(process, log, offsets.get(partition), assigned.get(partition));
  });
  const lags = partitions.flatMap(({ lag }) => lag ?? []);
  const lag = lags.length === 0 ? null : lags.reduce((sum, value) => sum + value);
  const { count: receivedCount, records } = process.consumption;
  return { hasJoined: process.member?.hasJoined ?? false, receivedCount, records, partitions, lag };
}

/** Returns the consumer rows of a lane: the lab's processes that subscribe to its topic, then any other groups. */
export function listLaneMembers(
  log: ClusterPartition,
  fromOffset: number,
  groups: readonly GroupView[],
  { history, at }: LabState,
): Pick<LaneView, 'omittedGroups'> & { readonly members: readonly LaneMemberView[] } {
  const { topic, partition } = log.topicPartition;
  const subscribers = history.processes.list(at).filter(({ settings }) => settings.consumer?.topic === topic);
  // A group's pointer follows the member that has the partition.
  const rank = ({ member }: Process) =>
    member?.assignment.some((each) => each.partition === partition) ? 0 : 1;
  if (subscribers.length > LANE_MEMBERS_MAX) subscribers.sort((a, b) => rank(a) - rank(b));
  const own = subscribers.slice(0, LANE_MEMBERS_MAX).flatMap((process): LaneMemberView[] => {
    const { consumer } = process.settings;
    if (consumer === undefined) return [];
    const { role, groupId, isolation } = consumer;
    const delivered = process.consumption.offsets.list(partition, fromOffset, at, log.logEndOffset);
    const group = groups.find((each) => each.groupId === groupId);
    const assigned = process.member?.assignment.find((each) => each.partition === partition);
    const progress = toProgress(process, log, findOffsets(group, log), assigned);
    const owner = findOwner(group, log);
    return [
      {
        ...progress,
        // A stalled member still reports the partitions that it has lost.
        isAssigned: progress.isAssigned && (owner === undefined || owner.clientId === process.clientId),
        role,
        name: toProcessLabel(process.id),
        groupId,
        isolation,
        delivered,
      },
    ];
  });
  const others = groups.flatMap((group): LaneMemberView[] => {
    const { groupId } = group;
    const offsets = findOffsets(group, log);
    if (offsets === undefined || own.some((member) => member.groupId === groupId)) return [];
    const owner = findOwner(group, log);
    const unobserved = { role: null, isolation: null, position: null, blockingLso: null, delivered: [] };
    const { committedOffset } = offsets;
    const lag = findLag(offsets);
    const { externalClients } = history;
    const card = owner && externalClients.findCard(externalClients.findMember(owner, at), at);
    const name = toProcessLabel(card ?? null) || groupId;
    return [
      { ...unobserved, partition, committedOffset, lag, groupId, name, isAssigned: owner !== undefined },
    ];
  });
  const members = [...own, ...others].slice(0, LANE_MEMBERS_MAX);
  const all = [...subscribers.flatMap(({ settings }) => settings.consumer ?? []), ...others];
  const omitted = new Set(all.map(({ groupId }) => groupId));
  for (const { groupId } of members) omitted.delete(groupId);
  return { members, ...(omitted.size > 0 && { omittedGroups: omitted.size }) };
}

/** A truncation can leave the committed offset beyond the end of the log. */
function findLag(offsets: GroupPartitionView | undefined): number | null {
  const lag = offsets?.lag ?? -1;
  return lag < 0 ? null : lag;
}

function toProgress(
  { settings: { consumer } }: Process,
  log: ClusterPartition,
  offsets: GroupPartitionView | undefined,
  assigned: Pick<PartitionProgress, 'position'> | undefined,
): PartitionProgress {
  const { partition } = log.topicPartition;
  const position = assigned?.position ?? null;
  const isBlocked =
    consumer?.isolation === 'read_committed' &&
    position === log.lastStableOffset &&
    position < log.highWatermark;
  return {
    partition,
    isAssigned: assigned !== undefined,
    position,
    committedOffset: offsets?.committedOffset ?? null,
    lag: findLag(offsets),
    blockingLso: isBlocked ? position : null,
  };
}

/** Returns the member to which the coordinator has assigned a partition. */
function findOwner(group: GroupView | undefined, { topicPartition }: ClusterPartition) {
  return group?.members.find(({ assignment }) =>
    assignment?.some((each) => isSamePartition(each, topicPartition)),
  );
}

function findOffsets(group: GroupView | undefined, log: ClusterPartition): GroupPartitionView | undefined {
  const { topic, partition } = log.topicPartition;
  return group?.partitions.find((entry) => entry.topic === topic && entry.partition === partition);
}
