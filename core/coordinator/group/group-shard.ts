import type { Clock } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import type { Xxh3 } from '#core/base/xxh3.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { CoordinatorOutcome } from '../runtime/coordinator-runtime.ts';
import type {
  CoordinatorResult,
  CoordinatorShard,
  ReplayContext,
  TransactionEnd,
} from '../runtime/coordinator-shard.ts';
import type { CoordinatorTimer } from '../runtime/coordinator-timer.ts';
import { ClassicGroup } from './classic/classic-group.ts';
import { ClassicMember } from './classic/classic-member.ts';
import { ClassicMembership } from './classic/classic-membership.ts';
import {
  type ClassicGroupConfig,
  ClassicRebalance,
  type MemberTimeout,
} from './classic/classic-rebalance.ts';
import type { ConsumerContext, ConsumerGroupConfig } from './consumer/consumer-context.ts';
import type { ConsumerGroup } from './consumer/consumer-group.ts';
import { fenceOnTimeout } from './consumer/consumer-leave.ts';
import { ConsumerTimers, type FenceMember } from './consumer/consumer-timers.ts';
import { MetadataHashes, type TopicImage, type TopicVersions } from './consumer/topic-image.ts';
import { TopicRegexResolver } from './consumer/topic-regex-resolver.ts';
import {
  createGroupMetadataRecord,
  decodeGroupRecord,
  encodeGroupRecord,
  type GroupMetadata,
  type GroupRecord,
  getMemberAssignments,
} from './group-records.ts';
import type { GroupResult } from './group-result.ts';
import { GroupTable } from './group-table.ts';
import { prepareOffsetExpiry } from './offsets/offset-expiry.ts';
import { OffsetStore } from './offsets/offset-store.ts';
import { createTopicTombstones } from './offsets/topic-tombstones.ts';

/** Delay before a failed timer-initiated write is retried. */
const WRITE_RETRY_BACKOFF_MS = 500;

export interface GroupShardConfig extends ClassicGroupConfig {
  readonly consumer: ConsumerGroupConfig;
  readonly offsetsRetentionMs: number;
  readonly offsetsRetentionCheckIntervalMs: number;
}

export interface GroupShardDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly bus: EventBus;
  readonly config: GroupShardConfig;
  readonly timer: CoordinatorTimer;
  readonly topics: TopicImage;
  readonly xxh3: Xxh3;
  readonly versions: TopicVersions;
  /** See `createTopicTombstones`. */
  readonly deletedTopics: ReadonlyMap<string, string> | undefined;
  /** Runs a write operation on this partition. */
  readonly write: <A>(operation: () => CoordinatorResult<GroupRecord, A>) => CoordinatorOutcome<A>;
}

/**
 * The groups and offsets of one __consumer_offsets partition.
 *
 * Offsets and consumer groups change only by record replay. As in Kafka, a classic group is loaded from its record and
 * then changes in memory; its record is written when a generation is assigned or the group becomes empty.
 */
export class GroupShard implements CoordinatorShard<GroupRecord> {
  readonly offsets = new OffsetStore();
  readonly groups = new GroupTable();
  readonly membership: ClassicMembership;
  readonly consumer: ConsumerContext;
  readonly #deps: GroupShardDeps;
  readonly #rebalance: ClassicRebalance;
  #isLoaded = false;

  constructor(deps: GroupShardDeps) {
    const { clock, random, config, timer, topics, versions } = deps;
    const { groups } = this;
    this.#deps = deps;
    this.#rebalance = new ClassicRebalance({
      ...deps,
      store: (group, assignments) => this.#storeClassic(group, assignments),
    });
    this.membership = new ClassicMembership({
      random,
      config,
      rebalance: this.#rebalance,
      store: (group) => this.#storeClassic(group, getMemberAssignments(group)),
    });
    const hashes = new MetadataHashes(topics, deps.xxh3);
    const write = (groupId: string, operation: () => GroupResult<null>): void => {
      this.#writeWithRetry(
        `write ${groupId}`,
        () => this.run(groupId, 'its regex subscriptions were resolved', operation).error,
      );
    };
    this.consumer = {
      clock,
      random,
      config: config.consumer,
      classicMaxSize: config.maxSize,
      topics,
      hashes,
      groups,
      timers: new ConsumerTimers(timer, (fence) => this.#fence(fence)),
      regexes: new TopicRegexResolver({ clock, timer, topics, versions, hashes, groups, write }),
      rebalance: this.#rebalance,
    };
  }

  #storeClassic(group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>) {
    return this.#deps.write(() => ({
      records: [createGroupMetadataRecord(group, assignments)],
      response: null,
    })).error;
  }

  /** Runs a write operation for one group, then its deferred effects if the append succeeds. */
  run<A>(groupId: string, reason: string, operation: () => GroupResult<A>): CoordinatorOutcome<A> {
    const before = getGroupState(this.groups.getConsumerGroup(groupId));
    const outcome = this.#deps.write(() => {
      const result = operation();
      return { records: result.records, response: result };
    });
    if (outcome.error !== 'NONE') return outcome;
    const { response, afterAppend: effects } = outcome.response;
    this.#publishStateChange(groupId, before, reason);
    for (const effect of effects) effect();
    return { error: 'NONE', response, baseOffset: outcome.baseOffset };
  }

  #publishStateChange(groupId: string, from: string, reason: string): void {
    const group = this.groups.getConsumerGroup(groupId);
    const to = getGroupState(group);
    if (from === to) return;
    const generation = group?.groupEpoch ?? -1;
    const members = group?.members.size ?? 0;
    this.#deps.bus.publish('group.stateChanged', { groupId, from, to, generation, members, reason });
  }

  #fence(fence: Parameters<FenceMember>[0]): void {
    const { groupId, memberId, kind, reason } = fence;
    if (kind === 'session') this.#deps.bus.publish('group.sessionExpired', { groupId, memberId });
    this.#writeWithRetry(
      `fence ${groupId} ${memberId}`,
      () =>
        this.run(groupId, `member ${memberId} was fenced: ${reason}`, () =>
          fenceOnTimeout(this.consumer, fence),
        ).error,
    );
  }

  /** Runs `write`, retrying on a timer until it succeeds. */
  #writeWithRetry(name: string, write: () => CoordinatorOutcome<unknown>['error']): void {
    if (write() !== 'NONE')
      this.#deps.timer.schedule(name, WRITE_RETRY_BACKOFF_MS, () => this.#writeWithRetry(name, write));
  }

  /** Restarts a member's session timeout after activity other than a heartbeat. */
  refreshSession(group: ClassicGroup, memberId: string): void {
    const member = group.members.get(memberId);
    if (member !== undefined && group.isInState('Stable', 'PreparingRebalance'))
      this.#rebalance.refreshSession(group, member);
  }

  /** Returns the timeout that removes a member if it sends nothing more. */
  findSession(groupId: string, memberId: string): MemberTimeout | undefined {
    const group = this.groups.get(groupId);
    return group?.type === 'classic'
      ? this.#rebalance.findSession(group, memberId)
      : this.consumer.timers.findSession({ groupId, memberId });
  }

  /** Shortens a member's session timeout to zero, so that it expires in the normal way. */
  expireSession(groupId: string, memberId: string): void {
    const group = this.groups.get(groupId);
    if (!group?.members.has(memberId)) return;
    if (group.type === 'consumer') this.consumer.timers.scheduleSessionTimeout({ groupId, memberId }, 0);
    else this.#rebalance.scheduleExpiry(group, memberId, 0);
  }

  /** Cancels the timeouts and fails the pending requests of a deleted group. */
  closeGroup(group: ClassicGroup): void {
    this.#rebalance.closeGroup(group, 'COORDINATOR_NOT_AVAILABLE');
  }

  /** Writes tombstones for the offsets of deleted topics, retrying while the partition cannot be written. */
  deleteOffsetsOfDeletedTopics(): void {
    const { write, deletedTopics, topics } = this.#deps;
    if (deletedTopics?.size === 0) return;
    this.#writeWithRetry(
      'delete offsets',
      () =>
        write(() => ({ records: createTopicTombstones(this, deletedTopics, topics), response: null })).error,
    );
  }

  /** Marks the metadata of subscribed groups as stale after a topic is created, changed or deleted. */
  onTopicChanged(topic: string): void {
    for (const group of this.groups.all()) {
      if (group.type === 'consumer' && isSubscribedTo(group, topic)) group.isMetadataStale = true;
    }
  }

  encode(record: GroupRecord) {
    return encodeGroupRecord(record);
  }

  decode(key: Buffer, value: Buffer | null): GroupRecord | undefined {
    return decodeGroupRecord(key, value);
  }

  replay(record: GroupRecord, context: ReplayContext): void {
    if (record.kind === 'offset') this.#replayOffset(record, context);
    else if (record.kind === 'group') this.#replayClassic(record.group, record.value);
    else this.groups.replay(record);
  }

  /**
   * Replays classic group metadata. After loading, an existing group is kept, because its in-memory state is more
   * complete.
   */
  #replayClassic(groupId: string, value: GroupMetadata | null): void {
    if (value === null) this.groups.remove(groupId);
    else if (!this.#isLoaded || this.groups.getClassicGroup(groupId) === undefined)
      this.groups.put(loadClassicGroup(groupId, value));
  }

  #replayOffset(record: GroupRecord & { readonly kind: 'offset' }, context: ReplayContext): void {
    const { group, value } = record;
    if (value === null) {
      this.offsets.delete(group, record);
      return;
    }
    this.groups.getOrCreate(group, this.#deps.clock.nowMs());
    if (context.producerId >= 0)
      this.offsets.addPendingCommit(context.producerId, group, record, value, context.offset);
    else this.offsets.commit(group, record, value, context.offset);
  }

  replayTransactionEnd(end: TransactionEnd): void {
    this.offsets.endTransaction(end.producerId, end.commit);
  }

  /** Starts session timeouts and offset expiration, and rebalances classic groups that exceed the maximum size. */
  onLoaded(): void {
    this.#isLoaded = true;
    for (const group of [...this.groups.all()]) {
      if (group.type === 'consumer') this.#resumeConsumer(group);
      else this.#resumeClassic(group);
    }
    this.deleteOffsetsOfDeletedTopics();
    this.#scheduleExpiry();
  }

  #resumeConsumer({ groupId, members }: ConsumerGroup): void {
    const { timers, config } = this.consumer;
    for (const { memberId, memberEpoch, state, rebalanceTimeoutMs } of members.values()) {
      const memberKey = { groupId, memberId };
      timers.scheduleSessionTimeout(memberKey, config.getTimings(groupId).sessionTimeoutMs);
      if (state === 'UnrevokedPartitions')
        timers.scheduleRebalanceTimeout(memberKey, memberEpoch, rebalanceTimeoutMs);
    }
  }

  #resumeClassic(group: ClassicGroup): void {
    for (const member of group.members.values()) this.#rebalance.refreshSession(group, member);
    if (group.members.size > this.#deps.config.maxSize)
      this.#rebalance.prepareOrCompleteJoin(group, 'the group exceeds its maximum size');
  }

  #scheduleExpiry(): void {
    const { timer, config } = this.#deps;
    timer.schedule('expire offsets', config.offsetsRetentionCheckIntervalMs, () => {
      this.#expireOffsets();
      this.#scheduleExpiry();
    });
  }

  #expireOffsets(): void {
    const { clock, config } = this.#deps;
    const expired = prepareOffsetExpiry(this, clock.nowMs(), config.offsetsRetentionMs);
    if (expired.records.length === 0) return;
    const { error } = this.#deps.write(() => ({ records: expired.records, response: null }));
    if (error === 'NONE')
      for (const group of expired.groups) this.#rebalance.closeGroup(group, 'COORDINATOR_NOT_AVAILABLE');
  }

  /** Fails pending requests with NOT_COORDINATOR and drops all groups. */
  onUnloaded(): void {
    for (const group of this.groups.all()) {
      if (group.type === 'classic') this.#rebalance.closeGroup(group, 'NOT_COORDINATOR');
    }
    this.groups.clear();
  }
}

function getGroupState(group: ConsumerGroup | undefined): string {
  return group?.state ?? 'Dead';
}

function isSubscribedTo(group: ConsumerGroup, topic: string): boolean {
  for (const member of group.members.values()) if (member.subscribedTopicNames.has(topic)) return true;
  for (const { topics } of group.resolvedRegexes.values()) if (topics.has(topic)) return true;
  return false;
}

/** Restores a classic group from its metadata record. */
export function loadClassicGroup(groupId: string, value: GroupMetadata): ClassicGroup {
  const group = new ClassicGroup(groupId, value.currentStateTimestamp);
  const { protocol } = value;
  for (const stored of value.members) {
    const member = new ClassicMember({
      ...stored,
      rebalanceTimeoutMs: stored.rebalanceTimeout < 0 ? stored.sessionTimeout : stored.rebalanceTimeout,
      sessionTimeoutMs: stored.sessionTimeout,
      protocols: protocol === null ? [] : [{ name: protocol, metadata: Buffer.from(stored.subscription) }],
    });
    member.assignment = Buffer.from(stored.assignment);
    group.add(member, value.protocolType);
  }
  group.protocolType = value.protocolType === '' ? null : value.protocolType;
  group.generationId = value.generation;
  group.protocolName = protocol;
  group.leaderId = value.leader;
  group.state = value.members.length === 0 ? 'Empty' : 'Stable';
  group.subscribedTopics = group.computeSubscribedTopics();
  return group;
}
