import type { Clock } from '#core/base/clock.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import { parseByDuration } from '#core/config/definition/parse-by-duration.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#core/protocol/messages/02-list-offsets.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import { Deadline } from '../../deadline.ts';
import type { CommitManager } from '../group/commit-manager.ts';
import type { SubscriptionState, TopicPartitionState } from '../subscription-state.ts';
import type { OffsetFetcher } from './offset-fetcher.ts';

/** Returns the ListOffsets timestamp to reset to, or `undefined` if the strategy is `none`. */
export type OffsetResetStrategy = (clock: Clock) => number | undefined;

/**
 * Parses the value of `auto.offset.reset`.
 * @throws {ConfigException} If the value is invalid.
 * @see Kafka's `AutoOffsetResetStrategy`
 */
export function parseOffsetReset(text: string): OffsetResetStrategy {
  switch (text) {
    case 'earliest':
      return () => EARLIEST_TIMESTAMP;
    case 'latest':
      return () => LATEST_TIMESTAMP;
    case 'none':
      return () => undefined;
  }
  const durationMs = parseByDuration(text);
  if (durationMs === undefined) {
    throw ConfigException.invalidValue(
      'auto.offset.reset',
      text,
      `Invalid value \`${text}\` for configuration auto.offset.reset. The value must be either 'earliest', 'latest', ` +
        "'none' or of the format 'by_duration:<PnDTnHnMn.nS.>'.",
    );
  }
  return (clock) => clock.nowMs() - Math.round(durationMs);
}

export interface PositionInitializerDeps {
  readonly subscription: SubscriptionState;
  readonly offsetFetcher: OffsetFetcher;
  /** `undefined` if `group.id` is not set. */
  readonly commits: CommitManager | undefined;
  readonly resetStrategy: OffsetResetStrategy;
  /** Timeout for one position update. */
  readonly apiTimeoutMs: number;
  readonly onProgress: () => void;
}

/**
 * Initialises each assigned partition's position from its committed offset or from `auto.offset.reset`. Lookups
 * continue between polls, and results that are no longer needed are ignored.
 * @see Kafka's `ConsumerCoordinator`, `OffsetFetcher`
 */
export class PositionInitializer {
  readonly #clock: Clock;
  readonly #deps: PositionInitializerDeps;
  #pendingUpdate: Promise<void> | undefined;
  #error: Error | undefined;

  constructor(clock: Clock, deps: PositionInitializerDeps) {
    this.#clock = clock;
    this.#deps = deps;
  }

  /** True if every assigned partition has a position. */
  get hasAllPositions(): boolean {
    return this.#deps.subscription.partitions.every(({ position }) => position !== undefined);
  }

  /**
   * Starts looking up missing positions and calls `onProgress` on completion.
   * @throws The previous lookup's non-retriable error, such as NoOffsetForPartitionException if `auto.offset.reset` is
   *   `none`.
   */
  updateIfNeeded(): void {
    const error = this.#error;
    this.#error = undefined;
    if (error !== undefined) throw error;
    if (this.hasAllPositions || this.#pendingUpdate !== undefined) return;
    this.#pendingUpdate = this.#updateOnce()
      .catch((failure: unknown) => {
        // The next call retries retriable errors.
        if (failure instanceof KafkaError && failure.retriable) return;
        this.#error = failure instanceof Error ? failure : new Error(String(failure));
      })
      .finally(() => {
        this.#pendingUpdate = undefined;
        this.#deps.onProgress();
      });
  }

  /** Resolves to true once the partition has a position, or false at the deadline. */
  async awaitPosition(state: TopicPartitionState, deadline: Deadline): Promise<boolean> {
    while (state.position === undefined) {
      this.updateIfNeeded();
      if (this.#pendingUpdate === undefined || !(await deadline.waitFor(this.#pendingUpdate))) return false;
    }
    return true;
  }

  /**
   * Requests an offset reset after an out-of-range fetch.
   * @throws {KafkaError} OFFSET_OUT_OF_RANGE if `auto.offset.reset` is `none`.
   */
  handleOutOfRange(state: TopicPartitionState): void {
    const timestamp = this.#deps.resetStrategy(this.#clock);
    if (timestamp === undefined) {
      throw createKafkaError(
        'OFFSET_OUT_OF_RANGE',
        `Fetch position ${state.position} is out of range for partition ${state.key}, and no reset policy is configured`,
      );
    }
    this.#deps.subscription.requestReset(state, timestamp);
  }

  async #updateOnce(): Promise<void> {
    const { subscription } = this.#deps;
    const deadline = new Deadline(this.#clock, this.#deps.apiTimeoutMs);
    const isUninitialized = ({ position, resetTimestamp }: TopicPartitionState): boolean =>
      position === undefined && resetTimestamp === undefined;
    await this.#initWithCommittedOffsets(subscription.partitions.filter(isUninitialized), deadline);
    const resets = subscription.partitions.flatMap((state) =>
      state.position === undefined && state.resetTimestamp !== undefined
        ? { state, topic: state.topic, partition: state.partition, timestamp: state.resetTimestamp }
        : [],
    );
    const found = await this.#deps.offsetFetcher.fetchOffsets(resets, deadline);
    for (const { state, timestamp } of resets) {
      const offset = found.get(state.key);
      const isStillPending = subscription.find(state) === state && state.resetTimestamp === timestamp;
      if (offset === undefined || !isStillPending) continue;
      if (offset.offset >= 0) subscription.seek(state, offset.offset);
      // No record is at or after the timestamp, so reset to the latest offset.
      else subscription.requestReset(state, LATEST_TIMESTAMP);
    }
  }

  async #initWithCommittedOffsets(states: readonly TopicPartitionState[], deadline: Deadline): Promise<void> {
    const { subscription, commits } = this.#deps;
    const committed = (await commits?.fetch(states, deadline)) ?? new Map();
    const partitionsWithoutOffset: string[] = [];
    for (const state of states) {
      if (subscription.find(state) !== state || state.position !== undefined) continue;
      const offset = committed.get(state.key);
      const timestamp = this.#deps.resetStrategy(this.#clock);
      if (offset !== undefined) subscription.seek(state, offset.offset, offset.leaderEpoch ?? -1);
      else if (timestamp !== undefined) subscription.requestReset(state, timestamp);
      else partitionsWithoutOffset.push(state.key);
    }
    if (partitionsWithoutOffset.length === 0) return;
    throw new ClientError(
      'NoOffsetForPartitionException',
      `Undefined offset with no reset policy for partitions: [${partitionsWithoutOffset.join(', ')}]`,
    );
  }
}
