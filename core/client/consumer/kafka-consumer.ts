import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import { ClientError, createKafkaError } from '../client-error.ts';
import { Deadline } from '../deadline.ts';
import type { PartitionInfo } from '../network/cluster.ts';
import type { ConsumerGroupMetadata, OffsetAndMetadata, PartitionOffset } from '../offsets.ts';
import type {
  Consumer,
  ConsumerRecord,
  OffsetAndTimestamp,
  OffsetCommitCallback,
  RebalanceListener,
  Subscription,
} from './consumer.ts';
import type {
  ConsumerComponents,
  GroupComponents,
  KafkaConsumerOptions,
} from './create-consumer-components.ts';
import {
  createConsumerComponents,
  getConsumedOffsets,
  getGroupMetadata,
} from './create-consumer-components.ts';
import { PollLoop } from './poll-loop.ts';
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from './subscription-state.ts';

const CLOSE_TIMEOUT_MS = 30000;

/**
 * A Kafka consumer. `poll()` updates group membership and positions, collects buffered records and sends the next
 * fetches before returning.
 * @see Kafka's `ClassicKafkaConsumer`
 */
export class KafkaConsumer implements Consumer {
  readonly #clock: Clock;
  readonly #components: ConsumerComponents;
  readonly #loop: PollLoop;
  #isPolling = false;
  #isClosed = false;

  /**
   * @throws {ConfigException} If the configuration is invalid.
   * @throws {RangeError} If `clientVersion` is not supported.
   */
  constructor(options: KafkaConsumerOptions) {
    this.#clock = options.platform.clock;
    this.#components = createConsumerComponents(options);
    this.#loop = new PollLoop(this.#components);
  }

  assign(partitions: readonly TopicPartition[]): void {
    this.#ensureOpen();
    this.#components.subscription.assignFromUser(partitions);
    this.#components.fetcher.dropUnassigned();
    this.#components.core.metadata.requestUpdate(true);
  }

  subscribe(topics: Subscription, listener: RebalanceListener = {}): void {
    this.#ensureOpen();
    const { membership } = this.#requireGroup();
    const { subscription } = this.#components;
    if (topics instanceof RegExp) {
      subscription.subscribeToPattern(topics);
    } else {
      subscription.subscribe(topics);
    }
    membership.onSubscriptionUpdated(listener);
    this.#loop.onSubscriptionUpdated(this.#components.core.metadata.requestUpdate(true));
  }

  async unsubscribe(): Promise<void> {
    this.#ensureOpen();
    const { subscription, group, fetcher } = this.#components;
    const deadline = this.#apiDeadline();
    try {
      if (subscription.isGroupManaged)
        await group?.membership.leave(deadline, 'the consumer unsubscribed from all topics');
    } finally {
      subscription.unsubscribe();
      fetcher.dropUnassigned();
    }
  }

  assignment(): readonly TopicPartition[] {
    return this.#components.subscription.partitions.map(({ topic, partition }) => ({ topic, partition }));
  }

  subscription(): readonly string[] {
    return this.#components.subscription.topics;
  }

  async poll(timeoutMs: number): Promise<readonly ConsumerRecord[]> {
    this.#ensureOpen();
    if (this.#isPolling) throw new IllegalStateError('KafkaConsumer is not safe for multi-threaded access');
    if (this.#components.subscription.kind === 'none') {
      throw new IllegalStateError('Consumer is not subscribed to any topics or assigned any partitions');
    }
    this.#isPolling = true;
    try {
      return await this.#loop.run(new Deadline(this.#clock, timeoutMs), () => this.#isClosed);
    } finally {
      this.#isPolling = false;
    }
  }

  wakeup(): void {
    this.#components.progress.wakeup();
  }

  seek(partition: TopicPartition, offset: number, leaderEpoch?: number): void {
    this.#ensureOpen();
    if (offset < 0) throw new RangeError('seek offset must not be a negative number');
    this.#components.subscription.seek(partition, offset, leaderEpoch);
  }

  seekToBeginning(partitions: readonly TopicPartition[]): void {
    for (const partition of this.#defaultToAssigned(partitions))
      this.#components.subscription.requestReset(partition, EARLIEST_TIMESTAMP);
  }

  seekToEnd(partitions: readonly TopicPartition[]): void {
    for (const partition of this.#defaultToAssigned(partitions))
      this.#components.subscription.requestReset(partition, LATEST_TIMESTAMP);
  }

  #defaultToAssigned(partitions: readonly TopicPartition[]): readonly TopicPartition[] {
    return partitions.length > 0 ? partitions : this.#components.subscription.partitions;
  }

  async position(partition: TopicPartition): Promise<number> {
    this.#ensureOpen();
    const state = this.#components.subscription.find(partition);
    if (state === undefined) {
      throw new IllegalStateError(
        'You can only check the position for partitions assigned to this consumer.',
      );
    }
    await this.#components.positions.awaitPosition(state, this.#apiDeadline());
    if (state.position !== undefined) return state.position;
    const { 'default.api.timeout.ms': timeoutMs } = this.#components.config;
    const message = `Timeout of ${timeoutMs}ms expired before the position for partition ${state.key} could be determined`;
    throw createKafkaError('REQUEST_TIMED_OUT', message);
  }

  pause(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) this.#components.subscription.get(partition).isPaused = true;
  }

  paused(): readonly TopicPartition[] {
    return this.#components.subscription.partitions
      .filter(({ isPaused }) => isPaused)
      .map(({ topic, partition }) => ({ topic, partition }));
  }

  resume(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) this.#components.subscription.get(partition).isPaused = false;
    this.#components.progress.notify();
  }

  async commitSync(offsets?: readonly PartitionOffset[]): Promise<void> {
    this.#ensureOpen();
    const { asyncCommits, commits } = this.#requireGroup();
    const deadline = this.#apiDeadline();
    const offsetsToCommit = offsets ?? getConsumedOffsets(this.#components.subscription);
    await asyncCommits.awaitPending(deadline);
    await commits.commit(offsetsToCommit, deadline);
  }

  commitAsync(offsets?: readonly PartitionOffset[], callback: OffsetCommitCallback = () => undefined): void {
    this.#ensureOpen();
    this.#requireGroup().asyncCommits.commit(
      offsets ?? getConsumedOffsets(this.#components.subscription),
      callback,
    );
  }

  async committed(
    partitions: readonly TopicPartition[],
  ): Promise<readonly (OffsetAndMetadata | undefined)[]> {
    this.#ensureOpen();
    const found = await this.#requireGroup().commits.fetch(partitions, this.#apiDeadline());
    return partitions.map((partition) => found.get(partitionName(partition)));
  }

  groupMetadata(): ConsumerGroupMetadata {
    return getGroupMetadata(this.#components.subscription, this.#requireGroup().membership);
  }

  enforceRebalance(reason = 'rebalance enforced by user'): void {
    this.#ensureOpen();
    this.#requireGroup().membership.requestRejoin(reason);
  }

  beginningOffsets(partitions: readonly TopicPartition[]): Promise<readonly number[]> {
    return this.#offsetsAt(partitions, EARLIEST_TIMESTAMP);
  }

  endOffsets(partitions: readonly TopicPartition[]): Promise<readonly number[]> {
    return this.#offsetsAt(partitions, LATEST_TIMESTAMP);
  }

  async #offsetsAt(partitions: readonly TopicPartition[], timestamp: number): Promise<readonly number[]> {
    const queries = partitions.map(({ topic, partition }) => ({ topic, partition, timestamp }));
    return (await this.#lookupOffsets(queries)).map(({ offset }) => offset);
  }

  async offsetsForTimes(
    times: readonly (TopicPartition & { readonly timestamp: number })[],
  ): Promise<readonly (OffsetAndTimestamp | undefined)[]> {
    return (await this.#lookupOffsets(times)).map((found) => (found.offset < 0 ? undefined : found));
  }

  async #lookupOffsets(
    queries: readonly (TopicPartition & { readonly timestamp: number })[],
  ): Promise<readonly OffsetAndTimestamp[]> {
    this.#ensureOpen();
    for (const { topic } of queries) this.#components.requestedTopics.add(topic);
    const found = await this.#components.offsetFetcher.fetchOffsets(queries, this.#apiDeadline());
    return queries.map((query) => found.get(partitionName(query)) as OffsetAndTimestamp);
  }

  currentLag(partition: TopicPartition): number | undefined {
    const { position, highWatermark, lastStableOffset } = this.#components.subscription.get(partition);
    const end =
      this.#components.config['isolation.level'] === 'read_committed' ? lastStableOffset : highWatermark;
    return end === undefined || position === undefined ? undefined : Math.max(0, end - position);
  }

  async partitionsFor(topic: string): Promise<readonly PartitionInfo[]> {
    this.#ensureOpen();
    const { metadata } = this.#components.core;
    const deadline = this.#apiDeadline();
    this.#components.requestedTopics.add(topic);
    for (;;) {
      const info = metadata.topic(topic);
      if (info !== undefined) return info.partitions;
      if (
        deadline.isExpired ||
        !(await metadata.awaitUpdate(metadata.requestUpdate(true), deadline.remainingMs))
      ) {
        throw createKafkaError('REQUEST_TIMED_OUT', `Failed to get metadata of topic ${topic} in time`);
      }
    }
  }

  async close(timeoutMs = CLOSE_TIMEOUT_MS): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const { core, group, fetcher, progress, subscription } = this.#components;
    progress.notify();
    const deadline = new Deadline(this.#clock, timeoutMs);
    try {
      await group?.autoCommit?.commitNow(deadline);
      await group?.asyncCommits.awaitPending(deadline);
      if (subscription.isGroupManaged)
        await group?.membership.leave(deadline, 'the consumer is being closed');
      await fetcher.close(deadline.remainingMs);
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error;
      throw new ClientError('KafkaException', 'Failed to close kafka consumer', { cause: error });
    } finally {
      core.metadata.close();
      core.client.close();
    }
  }

  #apiDeadline(): Deadline {
    return new Deadline(this.#clock, this.#components.config['default.api.timeout.ms']);
  }

  #ensureOpen(): void {
    if (this.#isClosed) throw new IllegalStateError('This consumer has already been closed.');
  }

  /** @throws {KafkaError} INVALID_GROUP_ID if `group.id` is not set. */
  #requireGroup(): GroupComponents {
    if (this.#components.group !== undefined) return this.#components.group;
    throw createKafkaError(
      'INVALID_GROUP_ID',
      'To use the group management or offset commit APIs, you must provide a valid group.id in the consumer configuration.',
    );
  }
}
