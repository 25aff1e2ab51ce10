import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { IllegalStateError } from '#core/protocol/kafka-error.ts';

/** A ListOffsets timestamp: -1 for latest, -2 for earliest, otherwise ms since the Unix epoch. */
export type ResetTimestamp = number;

/** The consumer's state for one assigned partition. */
export interface TopicPartitionState extends TopicPartition {
  readonly key: string;
  /** Next offset to read; undefined while unknown. */
  position: number | undefined;
  /** Leader epoch of the record before the position; −1 when unknown. */
  leaderEpoch: number;
  /** The `leaderId/leaderEpoch` that the position is validated against. Cleared by a seek. */
  validatedLeader: string | undefined;
  /** True while a log truncation check is pending. Blocks fetching. */
  isAwaitingValidation: boolean;
  /** The timestamp to look up for a pending offset reset. */
  resetTimestamp: ResetTimestamp | undefined;
  isPaused: boolean;
  /** True if the partition is about to be revoked. Blocks fetching. */
  isPendingRevocation: boolean;
  /** Monotonic time at which the backoff after a fetch error ends. */
  fetchNotBeforeMs: number;
}

/** How partitions are selected: by topic name or manual assignment. */
type SubscriptionType = 'none' | 'topics' | 'assigned';

/**
 * Tracks a consumer's subscription, assigned partitions and positions. A partition is not fetched until a committed
 * offset, an offset reset or `seek()` sets its position.
 * @see Kafka's `SubscriptionState`
 */
export class SubscriptionState {
  #kind: SubscriptionType = 'none';
  #topics: readonly string[] = [];
  #partitions = new Map<string, TopicPartitionState>();
  /** Incremented on every assignment change, to detect stale responses. */
  #assignmentId = 0;

  get kind(): SubscriptionType {
    return this.#kind;
  }
  get topics(): readonly string[] {
    return this.#topics;
  }
  get assignmentId(): number {
    return this.#assignmentId;
  }
  get partitions(): readonly TopicPartitionState[] {
    return [...this.#partitions.values()];
  }
  /** True if partitions are assigned through the consumer group. */
  get isGroupManaged(): boolean {
    return this.#kind === 'topics';
  }
  /** Topics whose metadata is needed. */
  get metadataTopics(): readonly string[] {
    if (this.#kind === 'topics') return this.#topics;
    return [...new Set(this.partitions.map(({ topic }) => topic))];
  }

  /** @throws {IllegalStateError} If another subscription type is active. */
  subscribe(topics: readonly string[]): void {
    this.#setKind('topics');
    this.#topics = [...new Set(topics)].sort();
  }

  /** Returns true if the subscription includes the partition's topic. */
  isSubscribedTo({ topic }: TopicPartition): boolean {
    return this.#topics.includes(topic);
  }

  /** Stops fetching the assigned partitions, which are about to be revoked. */
  markPendingRevocation(): void {
    for (const state of this.#partitions.values()) state.isPendingRevocation = true;
  }

  /** @throws {IllegalStateError} If a topic subscription is active. */
  assignFromUser(partitions: readonly TopicPartition[]): void {
    this.#setKind('assigned');
    this.#replace(partitions);
  }

  /** Applies a group assignment. */
  assignFromGroup(partitions: readonly TopicPartition[]): void {
    this.#replace(partitions);
  }

  /** Returns the partition's state, or `undefined` if it is not assigned. */
  find(partition: TopicPartition): TopicPartitionState | undefined {
    return this.#partitions.get(partitionName(partition));
  }

  /** @throws {IllegalStateError} when the partition is not assigned. */
  get(partition: TopicPartition): TopicPartitionState {
    const state = this.find(partition);
    if (state !== undefined) return state;
    throw new IllegalStateError(`No current assignment for partition ${partitionName(partition)}`);
  }

  seek(partition: TopicPartition, offset: number, leaderEpoch = -1): void {
    const state = this.get(partition);
    state.position = offset;
    state.leaderEpoch = leaderEpoch;
    state.validatedLeader = undefined;
    state.isAwaitingValidation = false;
    state.resetTimestamp = undefined;
  }

  /** Clears the position and schedules an offset reset to `timestamp`. */
  requestReset(partition: TopicPartition, timestamp: ResetTimestamp): void {
    const state = this.get(partition);
    state.position = undefined;
    state.isAwaitingValidation = false;
    state.resetTimestamp = timestamp;
  }

  /** Moves a fetched partition to the end of the fetch order, so that no partition starves. */
  moveToEnd(state: TopicPartitionState): void {
    if (!this.#partitions.delete(state.key)) return;
    this.#partitions.set(state.key, state);
  }

  #setKind(kind: SubscriptionType): void {
    if (this.#kind !== 'none' && this.#kind !== kind) {
      throw new IllegalStateError('Subscription to topics, partitions and pattern are mutually exclusive');
    }
    this.#kind = kind;
  }

  #replace(partitions: readonly TopicPartition[]): void {
    const next = new Map<string, TopicPartitionState>();
    for (const { topic, partition } of partitions) {
      const key = partitionName({ topic, partition });
      const existing = this.#partitions.get(key);
      next.set(key, existing ?? createPartitionState(topic, partition, key));
    }
    this.#partitions = next;
    this.#assignmentId++;
  }
}

/** Returns true if the partition has a validated position and is neither paused nor being revoked. */
export function isFetchable({
  position,
  isPaused,
  isPendingRevocation,
  isAwaitingValidation,
}: TopicPartitionState): boolean {
  return position !== undefined && !isPaused && !isPendingRevocation && !isAwaitingValidation;
}

function createPartitionState(topic: string, partition: number, key: string): TopicPartitionState {
  return {
    topic,
    partition,
    key,
    position: undefined,
    leaderEpoch: -1,
    validatedLeader: undefined,
    isAwaitingValidation: false,
    resetTimestamp: undefined,
    isPaused: false,
    isPendingRevocation: false,
    fetchNotBeforeMs: 0,
  };
}
