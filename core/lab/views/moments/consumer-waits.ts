/** Finds why consumers receive no records. Their cards and the headline's condition both show these reasons. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { GroupState } from '#core/events/cluster-fields.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ConsumerWait } from '#core/lab-api/views/system-views.ts';
import { isAlive, isPaused, type Position } from './change.ts';

/** A reason, and the topic that it concerns. */
type Found = { readonly wait: ConsumerWait; readonly topic: string | undefined };

/** Returns the first reason of each running consumer that has one, with the process ID of its card. */
export function listWaits(position: Position): readonly (Found & { readonly card: string })[] {
  const { history, at } = position;
  const consumers = [
    ...history.processes
      .list(at)
      .flatMap(({ id, settings: { consumer } }) => (consumer ? { id, groupId: consumer.groupId } : [])),
    ...history.externalClients
      .list(at)
      .filter(({ role, memberId }) => role === 'consumer' || memberId !== null),
  ];
  return consumers.flatMap(({ id, groupId }) => {
    if (!isAlive(position, id) || isPaused(position, id)) return [];
    const group = history.cluster.groups.get(groupId ?? '', at);
    const silent = group ? listSilentMembers(position, group) : [];
    if (silent.some(({ processId }) => processId === id)) return [];
    const found = (group && findGroupWait(position, id, group, silent)) ?? findStartAtEnd(position, id);
    return found ? { ...found, card: history.externalClients.findCard(id, at) } : [];
  });
}

/** Returns the members of a group whose heartbeats have stopped, in the order in which their sessions time out. */
export function listSilentMembers({ history, at }: Position, { groupId, members }: GroupState) {
  return (history.rebalances.silent.get(groupId, at) ?? [])
    .flatMap((session) => {
      const member = members.find(({ memberId }) => memberId === session.memberId);
      if (member === undefined) return [];
      const processId = history.externalClients.findMember(member, at);
      return { ...member, ...session, processId, card: history.externalClients.findCard(processId, at) };
    })
    .sort((a, b) => a.expiresAtMs - b.expiresAtMs);
}

function findGroupWait(
  position: Position,
  id: string,
  group: GroupState,
  silent: ReturnType<typeof listSilentMembers>,
): Found | undefined {
  const { history, at } = position;
  const { groupId, type, state, members } = group;
  const own = members.find((member) => history.externalClients.findMember(member, at) === id);
  // Only the classic protocol makes a rebalance wait for every member.
  const isHeld = type === 'classic' && state !== 'Stable';
  // A static member learns its member ID only when it has joined. Until then it has no topics, unlike a consumer that calls assign().
  if (own === undefined && !(isHeld && history.externalClients.find(id, at)?.topics.length === 0))
    return undefined;
  const ownTopics = own?.assignment?.map(({ topic }) => topic) ?? [];
  const subscribed = own?.subscribedTopicNames ?? [];
  const canTakeOver = ({ assignment, processId }: (typeof silent)[number]) => {
    const isOwned = (topic: string) => assignment?.some((each) => each.topic === topic);
    // A member that has partitions waits only for those of its own topics, and only if their owner has stopped.
    if (ownTopics.length > 0)
      return (!isAlive(position, processId) || isPaused(position, processId)) && ownTopics.some(isOwned);
    if (own?.targetAssignment?.length) return own.targetAssignment.some(({ topic }) => isOwned(topic));
    return subscribed.some(isOwned);
  };
  const awaited = silent.findLast((member) => isHeld || canTakeOver(member));
  if (awaited === undefined) return state === 'Stable' ? findSurplus(position, group, subscribed) : undefined;
  const { processId, card, instanceId, assignment, timeoutMs, expiresAtMs } = awaited;
  const owned =
    assignment?.find(({ topic }) => ownTopics.includes(topic) || subscribed.includes(topic)) ??
    assignment?.[0];
  const isGone = !isAlive(position, processId);
  // A static member does not leave when it closes. Under KIP-848, it cannot return before its session has ended.
  const advice = instanceId === null ? 'close' : type === 'classic' ? 'restart' : 'none';
  const values = {
    groupId,
    member: toProcessLabel(card),
    partition: owned && !isHeld ? partitionName(owned) : 'none',
    setting: type === 'classic' ? 'session.timeout.ms' : 'group.consumer.session.timeout.ms',
    timeoutMs: String(timeoutMs),
    isGone: String(isGone),
    advice: isGone ? advice : 'none',
  };
  return {
    wait: { name: 'silentMember', values, expiresAtMs },
    topic: (owned ?? group.partitions[0])?.topic,
  };
}

/**
 * The range assignor divides each topic by itself, so the largest topic decides.
 * @param subscribed The topics of a member without partitions.
 */
function findSurplus(
  { history, at }: Position,
  { groupId, members }: GroupState,
  subscribed: readonly string[],
): Found | undefined {
  const assigned = members.flatMap(({ assignment }) => assignment ?? []);
  const [largest] = subscribed
    .flatMap((topic) => history.cluster.findTopic(topic, at) ?? [])
    .sort((a, b) => b.partitionCount - a.partitionCount);
  if (largest === undefined || members.length <= largest.partitionCount) return undefined;
  const { name: topic, partitionCount: count } = largest;
  // Between the two rounds of a cooperative rebalance, the revoked partitions have no owner.
  if (assigned.filter((each) => each.topic === topic).length < count) return undefined;
  return {
    wait: { name: 'surplusMember', values: { groupId, topic, count, members: members.length } },
    topic,
  };
}

function findStartAtEnd({ history, at }: Position, id: string): Found | undefined {
  const starts = history.rebalances.startsAtEnd.get(id, at) ?? [];
  const [first] = starts;
  // A consumer's isolation level is recorded with its first records. Under load, their fetch may only have been counted.
  const hasNewRecords =
    history.externalClients.find(id, at)?.isolation !== null ||
    starts.some((start) => (history.cluster.findPartition(start, at)?.lastStableOffset ?? 0) > start.offset);
  if (first === undefined || hasNewRecords) return undefined;
  const values = { partition: partitionName(first), offset: first.offset };
  return { wait: { name: 'startedAtEnd', values }, topic: first.topic };
}
