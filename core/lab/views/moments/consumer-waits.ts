/** Finds the one reason why each consumer receives no records. Its card shows the reason, and the headline's condition the unusual ones. */

import { findLsoBlocker } from '#core/base/lso-blocker.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { GroupState, PartitionState } from '#core/events/cluster-fields.ts';
import { findOffset, NO_READING, type Reading } from '#core/history/handlers/readings.ts';
import { isSettled } from '#core/history/handlers/rebalances.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { ConsumerWait } from '#core/lab-api/views/system-views.ts';
import { isAlive, isPaused, type Position } from './change.ts';

/** A reason, and the topic that it concerns. */
type Found = { readonly wait: ConsumerWait; readonly topic?: string | undefined };

/** The same facts about a lab process, which reports them, and an external client, whose requests show them. */
interface Consumer extends Reading {
  readonly id: string;
  readonly group: GroupState | undefined;
  /** The coordinator's entry for it. */
  readonly member: GroupState['members'][number] | undefined;
  readonly isJoining: boolean;
  /** The topics that it is known to want. */
  readonly topics: readonly string[];
  readonly partitions: readonly TopicPartition[];
}

/** A consumer's partition. `position` is undefined if it is unknown. */
type Log = PartitionState & { readonly topic: string; readonly position: number | undefined };

/** Returns the reason of each running consumer whose heartbeats have not stopped, with the process ID of its card. */
export function listWaits(position: Position): readonly (Found & { readonly card: string })[] {
  const { history, at } = position;
  return [...listLabConsumers(position), ...listExternalConsumers(position)].flatMap((consumer) => {
    const { id, group } = consumer;
    if (!isAlive(position, id) || isPaused(position, id)) return [];
    if (group && listSilentMembers(position, group).some(({ processId }) => processId === id)) return [];
    return { ...explain(position, consumer), card: history.externalClients.findCard(id, at) };
  });
}

/** Returns the first step that keeps records from a consumer: its topic, its group, its assignment, or its positions. */
function explain(position: Position, consumer: Consumer): Found {
  const { history, at } = position;
  const { group, member, topics, partitions, offsets } = consumer;
  const absent = topics.filter((each) => !history.cluster.findTopic(each, at));
  const [topic] = absent;
  const missing = topic && ({ wait: { name: 'missingTopic', values: { topic } }, topic } as const);
  if (missing && absent.length === topics.length) return missing;
  const awaited = group && findAwaitedMember(position, consumer, group);
  if (awaited) return awaited;
  if (consumer.isJoining) return { wait: { name: 'joining', values: {} } };
  if (partitions.length === 0 && group)
    return (
      findSurplus(position, group, member?.subscribedTopicNames ?? []) ?? {
        wait: { name: 'noPartition', values: {} },
      }
    );
  const logs = partitions.flatMap((partition) => {
    const state = history.cluster.findPartition(partition, at);
    return state ? { ...state, topic: partition.topic, position: findOffset(offsets, partition) } : [];
  });
  const offline = logs.find(({ leader }) => leader < 0 || isStopped(position, leader));
  if (offline) return { wait: { name: 'offline', values: { partition: partitionName(offline) } } };
  const found = explainPositions(position, consumer, logs);
  const { wait, ...rest } = (found.wait.name === 'caughtUp' && missing) || found;
  const progress = offsets.reduce((sum, { offset }) => sum + offset, consumer.unrecordedCount);
  return { ...rest, wait: wait.name === 'startedAtEnd' ? wait : { ...wait, progress } };
}

function explainPositions(position: Position, consumer: Consumer, logs: readonly Log[]): Found {
  const { group, isReadCommitted, starts } = consumer;
  const findGroupOffsets = (log: Log) => group?.partitions.find((each) => isSamePartition(each, log));
  for (const log of logs) {
    const [pending] = findGroupOffsets(log)?.pendingOffsets ?? [];
    if (log.position !== undefined || pending === undefined) continue;
    const owner = findOwner(position, pending.producerId).name;
    return { wait: { name: 'pendingOffsets', values: { partition: partitionName(log), owner } } };
  }
  const isRead = ({ position: offset, ...log }: Log) =>
    (offset ?? log.logStartOffset) >=
      (isReadCommitted && offset !== undefined ? log.lastStableOffset : log.highWatermark) &&
    (offset ?? 0) <= log.logEndOffset;
  const [first] = logs;
  if (first === undefined || !logs.every(isRead)) return { wait: { name: 'unknown', values: {} } };
  for (const log of isReadCommitted ? logs : []) {
    const open = findLsoBlocker(log);
    if (open === undefined) continue;
    const { name: owner, next } = findOwner(position, open.producerId);
    const offset = log.position ?? open.firstOffset;
    const needsRecord = String(next === 'restart' || next === 'abortMarker' || offset > open.firstOffset);
    return {
      wait: { name: 'blocked', values: { partition: partitionName(log), offset, owner, next, needsRecord } },
    };
  }
  const start = starts.find((each) => logs.some((log) => isSamePartition(log, each)));
  const hasReceivedNothing = (log: Log) =>
    hasOnlySkipped(position, log, findOffset(starts, log) ?? log.logStartOffset, isReadCommitted);
  if (start && logs.every(hasReceivedNothing))
    return {
      wait: { name: 'startedAtEnd', values: { partition: partitionName(start), offset: start.offset } },
      topic: start.topic,
    };
  const findCommitted = (log: Log) => findGroupOffsets(log)?.committedOffset ?? log.highWatermark;
  const markers = logs.every((log) => hasOnlySkipped(position, log, findCommitted(log), false))
    ? logs.reduce((sum, log) => sum + Math.max(0, log.highWatermark - findCommitted(log)), 0)
    : 0;
  return {
    wait: { name: 'caughtUp', values: { partition: partitionName(first), count: logs.length, markers } },
  };
}

/** Returns true if a log has only markers from an offset on, or also aborted records if those are skipped. */
function hasOnlySkipped({ history, at }: Position, log: Log, from: number, skipsAborted: boolean): boolean {
  const partition = history.partitions.find(log, at);
  for (let offset = from; offset < log.highWatermark; offset++) {
    const copy = partition?.findCopy(offset, at);
    if (!copy || !(copy.append.marker || (skipsAborted && copy.partition.getStatus(copy, at) === 'aborted')))
      return false;
  }
  return true;
}

/** Returns the name of an open transaction's producer, and the step that ends the transaction. */
function findOwner(position: Position, producerId: number) {
  const { history, at } = position;
  const transactionalId = history.producerIds.findTransactionalId(producerId);
  const { state, producerEpoch = -1 } = history.cluster.transactionalIds.get(transactionalId ?? '', at) ?? {};
  const { processId = history.producerIds.findOwner(producerId, producerEpoch, at), epochSeq } =
    history.transactions.findLatest(transactionalId ?? '', at) ?? {};
  const name = toProcessLabel(processId) || (transactionalId ?? `PID ${producerId}`);
  if (state !== 'Ongoing') return { name, next: state === 'PrepareCommit' ? 'commitMarker' : 'abortMarker' };
  if (!isAlive(position, processId, epochSeq)) return { name, next: 'restart' };
  return { name, next: isPaused(position, processId) ? 'resume' : 'commit' };
}

/** A single broker has no node ID in the history. */
function isStopped({ history: { brokers }, at }: Position, nodeId: number): boolean {
  return (brokers.states.get(nodeId, at) ?? brokers.states.get(undefined, at) ?? 'running') !== 'running';
}

function listLabConsumers(position: Position): Consumer[] {
  return position.history.processes
    .list(position.at)
    .flatMap(({ id, settings: { consumer }, member: status }) => {
      if (consumer === undefined) return [];
      const { topic, groupId, isolation } = consumer;
      const assignment = status?.assignment ?? [];
      const { isRebalancing, ...membership } = findMembership(position, id, groupId);
      return {
        ...NO_READING,
        ...membership,
        isJoining: !status?.hasJoined || isRebalancing,
        topics: [topic],
        partitions: assignment.map(({ partition }) => ({ topic, partition })),
        isReadCommitted: isolation === 'read_committed',
        offsets: assignment.flatMap(({ partition, position: offset }) =>
          offset === null ? [] : { topic, partition, offset },
        ),
      };
    });
}

function listExternalConsumers(position: Position): Consumer[] {
  const { history, at } = position;
  return history.externalClients.list(at).flatMap(({ id, role, groupId, memberId, topics: used }) => {
    const reading = history.readings.byProcess.get(id, at) ?? NO_READING;
    const missing = reading.unknownTopics.filter((topic) => !history.cluster.findTopic(topic, at));
    if (role !== 'consumer' && memberId === null && (role !== null || missing.length === 0)) return [];
    const { isRebalancing, ...membership } = findMembership(position, id, groupId);
    const { member } = membership;
    // A consumer that calls assign() has no member ID. Nor has a static member until it has joined, but that has no topics either.
    const partitions = member?.assignment ?? (memberId === null ? reading.offsets : []);
    const topics = [...partitions.map(({ topic }) => topic), ...(member?.subscribedTopicNames ?? [])];
    const awaitsPartitions = partitions.length === 0 && Boolean(member?.targetAssignment?.length);
    const isJoining = member ? isRebalancing || awaitsPartitions : groupId !== null && used.length === 0;
    const group = member || memberId !== null || isJoining ? membership.group : undefined;
    // librdkafka leaves a missing topic out of its subscription. A group's leader also requests those of the other members.
    const subscribed = (member && group?.members.flatMap((each) => each.subscribedTopicNames ?? [])) ?? [];
    return {
      ...reading,
      ...membership,
      group,
      isJoining,
      partitions,
      topics: [...topics, ...missing.filter((topic) => !subscribed.includes(topic))],
    };
  });
}

function findMembership({ history, at }: Position, id: string, groupId: string | null) {
  const group = history.cluster.groups.get(groupId ?? '', at);
  const member = group?.members.find((each) => history.externalClients.findMember(each, at) === id);
  return { id, group, member, isRebalancing: group !== undefined && holdsMembers(group) };
}

/** Only the classic protocol makes a rebalance wait for every member. */
function holdsMembers(group: GroupState): boolean {
  return group.type === 'classic' && !isSettled(group);
}

/** Returns the members of a group whose heartbeats have stopped, in the order in which it removes them. */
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

/** Returns the wait for the last silent member that delays a consumer's rebalance, or has partitions that it can take over. */
function findAwaitedMember(
  position: Position,
  { member: own, isJoining }: Consumer,
  group: GroupState,
): Found | undefined {
  const { groupId, type } = group;
  const isHeld = holdsMembers(group) && isJoining;
  const ownTopics = own?.assignment?.map(({ topic }) => topic) ?? [];
  const subscribed = own?.subscribedTopicNames ?? [];
  const awaited = listSilentMembers(position, group).findLast(({ assignment, processId }) => {
    if (isHeld) return true;
    const isOwned = (topic: string) => assignment?.some((each) => each.topic === topic);
    // A member that has partitions waits only for those of its own topics, and only if their owner has stopped.
    if (ownTopics.length > 0)
      return (!isAlive(position, processId) || isPaused(position, processId)) && ownTopics.some(isOwned);
    if (own?.targetAssignment?.length) return own.targetAssignment.some(({ topic }) => isOwned(topic));
    return subscribed.some(isOwned);
  });
  if (awaited === undefined) return undefined;
  const { processId, card, instanceId, assignment, timeoutMs, expiresAtMs, isRebalanceTimeout } = awaited;
  const owned =
    assignment?.find(({ topic }) => ownTopics.includes(topic) || subscribed.includes(topic)) ??
    assignment?.[0];
  const isGone = !isAlive(position, processId);
  // A static member does not leave when it closes. Under KIP-848, it cannot return before its session has ended.
  const advice = instanceId === null ? 'close' : type === 'classic' ? 'restart' : 'none';
  const sessionSetting = type === 'classic' ? 'session.timeout.ms' : 'group.consumer.session.timeout.ms';
  const values = {
    groupId,
    member: toProcessLabel(card),
    partition: owned && !isHeld ? partitionName(owned) : 'none',
    setting: isRebalanceTimeout ? 'max.poll.interval.ms' : sessionSetting,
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
