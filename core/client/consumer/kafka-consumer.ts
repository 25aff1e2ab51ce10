import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { IllegalStateError, KafkaError } from '#core/protocol/kafka-error.ts';
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#core/protocol/messages/02-list-offsets.ts';
import { ClientError, createKafkaError } from '../client-error.ts';
import { Deadline } from '../deadline.ts';
import type { PartitionInfo } from '../network/cluster.ts';
import type { ConsumerGroupMetadata, OffsetAndMetadata, PartitionOffset } from '../offsets.ts';
import type { ConsumerRecord, RebalanceListener } from './consumer.ts';
import type {
  ConsumerComponents,
  GroupComponents,
  KafkaConsumerOptions,
} from './create-consumer-components.ts';
import { createConsumerComponents, getConsumedOffsets } from './create-consumer-components.ts';
import type { ListOffsetData } from './fetch/offset-fetcher.ts';

const CLOSE_TIMEOUT_MS = 30000;

/**
 * A Kafka consumer. `poll()` updates group membership and positions, collects buffered records and sends the next
 * fetches before returning.
 * @see Kafka's `ClassicKafkaConsumer`
 */
export class KafkaConsumer {
  readonly #clock: Clock;
  readonly #components: ConsumerComponents;
  #isPolling = false;
  #isClosed = false;

  /** @throws {ConfigException} If the configuration is invalid. */
  constructor(options: KafkaConsumerOptions) {
    this.#clock = options.platform.clock;
    this.#components = createConsumerComponents(options);
  }

  /** Assigns partitions manually, without group management. */
  assign(partitions: readonly TopicPartition[]): void {
    this.#ensureOpen();
    this.#components.subscription.assignFromUser(partitions);
    this.#components.fetcher.dropUnassigned();
    this.#components.core.metadata.requestUpdate(true);
  }

  /** Subscribes to topics. Partitions are assigned through the consumer group. */
  subscribe(topics: readonly string[], listener: RebalanceListener = {}): void {
    this.#ensureOpen();
    const { membership } = this.#requireGroup();
    this.#components.subscription.subscribe(topics);
    membership.onSubscriptionUpdated(listener);
    this.#components.core.metadata.requestUpdate(true);
  }

  assignment(): readonly TopicPartition[] {
    return this.#components.subscription.partitions.map(({ topic, partition }) => ({ topic, partition }));
  }

  /**
   * Returns fetched records in offset order per partition, or an empty array on timeout. Also maintains group
   * membership.
   */
  async poll(timeoutMs: number): Promise<readonly ConsumerRecord[]> {
    this.#ensureOpen();
    if (this.#isPolling) throw new IllegalStateError('KafkaConsumer is not safe for multi-threaded access');
    if (this.#components.subscription.kind === 'none') {
      throw new IllegalStateError('Consumer is not subscribed to any topics or assigned any partitions');
    }
    this.#isPolling = true;
    try {
      return await this.#pollUntil(new Deadline(this.#clock, timeoutMs));
    } finally {
      this.#isPolling = false;
    }
  }

  async #pollUntil(deadline: Deadline): Promise<readonly ConsumerRecord[]> {
    const { progress, group, subscription, positions, validator, collector, fetcher } = this.#components;
    while (!this.#isClosed) {
      const { authenticationFailure } = this.#components.core.client;
      if (authenticationFailure !== undefined) throw authenticationFailure;
      const lastCount = progress.count;
      if (subscription.isGroupManaged) await group?.membership.poll(deadline);
      group?.autoCommit?.commitIfDue();
      positions.updateIfNeeded();
      validator.validateIfNeeded();
      const { records, hasAdvanced } = await collector.collect();
      const backoffMs = Math.min(fetcher.sendFetches(), validator.remainingBackoffMs);
      // Also return if a position advanced only past markers or aborted records (KAFKA-12980).
      if (records.length > 0 || hasAdvanced || deadline.isExpired) return records;
      if (progress.count === lastCount)
        await progress.wait(this.#clock, Math.min(deadline.remainingMs, backoffMs));
    }
    return [];
  }

  /**
   * Sets the position for the next poll. Pass the leader epoch of the preceding record to enable log truncation
   * detection.
   */
  seek(partition: TopicPartition, offset: number, leaderEpoch?: number): void {
    this.#ensureOpen();
    if (offset < 0) throw new RangeError('seek offset must not be a negative number');
    this.#components.subscription.seek(partition, offset, leaderEpoch);
  }

  seekToBeginning(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions)
      this.#components.subscription.requestReset(partition, EARLIEST_TIMESTAMP);
  }

  /** Returns the offset of the next record to fetch. */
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

  /** Returns the positions that are already known, without waiting. These are the offsets to commit. */
  consumedOffsets(): readonly PartitionOffset[] {
    return getConsumedOffsets(this.#components.subscription);
  }

  pause(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) this.#components.subscription.get(partition).isPaused = true;
  }

  resume(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) this.#components.subscription.get(partition).isPaused = false;
    this.#components.progress.notify();
  }

  /** Commits `offsets`, which default to the current positions. */
  async commitSync(offsets?: readonly PartitionOffset[]): Promise<void> {
    this.#ensureOpen();
    const { commits } = this.#requireGroup();
    await commits.commit(offsets ?? this.consumedOffsets(), this.#apiDeadline());
  }

  /**
   * Returns each partition's committed offset, or `undefined` if it has none. Waits for pending transactional offset
   * commits.
   */
  async committed(
    partitions: readonly TopicPartition[],
  ): Promise<readonly (OffsetAndMetadata | undefined)[]> {
    this.#ensureOpen();
    const found = await this.#requireGroup().commits.fetch(partitions, this.#apiDeadline());
    return partitions.map((partition) => found.get(partitionName(partition)));
  }

  /** Returns the identity to pass to `sendOffsetsToTransaction`, as of the latest assignment. */
  groupMetadata(): ConsumerGroupMetadata {
    return this.#requireGroup().membership.assignedMetadata;
  }

  /** Returns the high watermarks, or the last stable offsets under `read_committed`. */
  async endOffsets(partitions: readonly TopicPartition[]): Promise<readonly number[]> {
    const queries = partitions.map(({ topic, partition }) => ({
      topic,
      partition,
      timestamp: LATEST_TIMESTAMP,
    }));
    this.#ensureOpen();
    for (const { topic } of queries) this.#components.requestedTopics.add(topic);
    const found = await this.#components.offsetFetcher.fetchOffsets(queries, this.#apiDeadline());
    return queries.map((query) => (found.get(partitionName(query)) as ListOffsetData).offset);
  }

  async partitionsFor(topic: string): Promise<readonly PartitionInfo[]> {
    this.#ensureOpen();
    const { metadata } = this.#components.core;
    const deadline = this.#apiDeadline();
    this.#components.requestedTopics.add(topic);
    // Only the first request skips the backoff.
    for (let isUrgent = true; ; isUrgent = false) {
      const info = metadata.topic(topic);
      if (info !== undefined) return info.partitions;
      if (
        deadline.isExpired ||
        !(await metadata.awaitUpdate(metadata.requestUpdate(isUrgent), deadline.remainingMs))
      ) {
        throw createKafkaError('REQUEST_TIMED_OUT', `Failed to get metadata of topic ${topic} in time`);
      }
    }
  }

  /** Commits offsets if auto-commit is enabled, leaves the group and closes all connections. */
  async close(timeoutMs = CLOSE_TIMEOUT_MS): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const { core, group, fetcher, progress, subscription } = this.#components;
    progress.notify();
    const deadline = new Deadline(this.#clock, timeoutMs);
    try {
      await group?.autoCommit?.commitNow(deadline);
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
