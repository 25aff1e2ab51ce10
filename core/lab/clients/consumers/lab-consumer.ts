/**
 * One real KafkaConsumer that reads every watched partition at one isolation level. The window draws what it received.
 *
 * It fetches only while a partition has unread records, so an idle lab sends no requests. It reads one partition at a time, so a
 * partition that fails does not stop the others.
 */
import type { Cancel } from '#core/base/clock.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { ClientPlatform } from '#core/client/client-platform.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { type OffsetRun, toOffsetRuns } from '#core/events/client-fields.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import {
  type Cluster,
  type ClusterPartition,
  getClientBootstrap,
  listPausedBrokers,
} from '../../cluster/cluster.ts';
import { getLabConsumerClientId } from './consumer-client-id.ts';

/** The values of `isolation.level`. The lab has one consumer for each. */
export const ISOLATION_LEVELS = ['read_committed', 'read_uncommitted'] as const;
export type Isolation = (typeof ISOLATION_LEVELS)[number];

/** The most offsets that a lane can request. */
const OFFSETS_MAX = 5_000;
/** A partition that is already larger when it is first watched is read from its last OFFSETS_MAX offsets only. */
const BACKLOG_BYTES_MAX = 64 * 1024 * 1024;
const POLL_MS = 1_000;
/** Consecutive polls without progress after which a partition is reported as failed. */
const EMPTY_POLLS_MAX = 10;
const RETRY_MS = 5_000;

interface Progress extends Pick<ClusterPartition, 'topicPartition' | 'topicId'> {
  /** Offset at which reading began if earlier records were skipped, else null. */
  readonly countedFrom: number | null;
  /** End of the records that were readable when watching began. `count` is incomplete below it. */
  readonly backlogEnd: number;
  position: number;
  count: number;
  emptyPolls: number;
  hasFailed: boolean;
}

/** Dependencies of the lab's consumers. */
interface LabConsumerOptions {
  readonly platform: ClientPlatform;
  readonly bus: EventBus;
  readonly cluster: Cluster;
}

/** The lab's consumer for one isolation level. Publishes `log.delivered` when it begins, advances or fails. */
export class LabConsumer {
  readonly isolation: Isolation;
  readonly #options: LabConsumerOptions;
  readonly #partitions = new Map<string, Progress>();
  /** Partitions with unread records, in round-robin order. */
  readonly #pending = new Set<Progress>();
  readonly #unsubscribe: Cancel;
  #client: { readonly consumer: KafkaConsumer; assigned: ReadonlySet<Progress> } | undefined;
  #cancelRetry: Cancel | undefined;
  #isReading = false;
  #isClosed = false;

  constructor(isolation: Isolation, options: LabConsumerOptions) {
    this.isolation = isolation;
    this.#options = options;
    this.#unsubscribe = options.bus.subscribe(({ type, data }) => {
      if (type === 'topic.deleted') this.#forget(data.topic);
      if (type === 'cluster.refreshed')
        for (const watched of this.#partitions.values()) if (!watched.hasFailed) this.#enqueue(watched);
      if (type === 'broker.fencingChanged' && listPausedBrokers(options.cluster).length > 0) {
        // Leadership has moved, and a request to the paused broker would block until request.timeout.ms.
        void this.#disconnect();
        this.#enqueueAll();
      }
      if (
        type !== 'log.appended' &&
        type !== 'log.advanced' &&
        type !== 'log.startRaised' &&
        type !== 'replica.highWatermarkChanged' &&
        type !== 'partition.changed'
      )
        return;
      const progress = this.#partitions.get(partitionName(data));
      if (progress?.hasFailed === false) this.#enqueue(progress);
    });
  }

  /** Starts reading a partition, unless it is already being read. */
  watch(log: ClusterPartition): void {
    const known = this.#find(log.topicPartition);
    if (this.#isClosed || known?.topicId === log.topicId) return;
    if (known !== undefined) this.#forget(log.topicPartition.topic);
    const tailOffset = log.logEndOffset - OFFSETS_MAX;
    const mayBeLarge = log.sizeBytes < 0 || log.sizeBytes > BACKLOG_BYTES_MAX;
    const countedFrom = mayBeLarge && tailOffset > log.logStartOffset ? tailOffset : null;
    const progress: Progress = {
      topicPartition: log.topicPartition,
      topicId: log.topicId,
      countedFrom,
      backlogEnd: this.#readableEnd(log),
      position: countedFrom ?? log.logStartOffset,
      count: 0,
      emptyPolls: 0,
      hasFailed: false,
    };
    this.#partitions.set(partitionName(log.topicPartition), progress);
    this.#publish(progress);
    this.#enqueue(progress);
  }

  /** Discards the state of a deleted topic, including the client's cached topic ID and fetched records. */
  #forget(topic: string): void {
    for (const [name, progress] of this.#partitions) {
      if (progress.topicPartition.topic !== topic) continue;
      this.#partitions.delete(name);
      this.#pending.delete(progress);
      if (this.#client?.assigned.has(progress)) void this.#disconnect();
    }
  }

  /** Stops reading and closes the connection. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#unsubscribe();
    this.#cancelRetry?.();
    this.#partitions.clear();
    this.#pending.clear();
    await this.#disconnect();
  }

  #find(partition: TopicPartition): Progress | undefined {
    return this.#partitions.get(partitionName(partition));
  }

  #readableEnd(log: ClusterPartition): number {
    return this.isolation === 'read_committed' ? log.lastStableOffset : log.highWatermark;
  }

  #hasUnread(progress: Progress): boolean {
    if (this.#find(progress.topicPartition) !== progress) return false;
    const log = this.#options.cluster.metadata.partition(progress.topicPartition);
    return log?.topicId === progress.topicId && progress.position < this.#readableEnd(log);
  }

  #enqueue(progress: Progress): void {
    if (!this.#hasUnread(progress)) return;
    this.#pending.add(progress);
    if (this.#isReading) return;
    this.#isReading = true;
    // Deferred, so that partitions watched together share one metadata request and no fetch starts inside an append.
    void Promise.resolve().then(() => this.#readPending());
  }

  #enqueueAll(): void {
    for (const progress of this.#partitions.values()) this.#enqueue(progress);
  }

  async #readPending(): Promise<void> {
    // A Set iterator also visits the entries that are added during the loop.
    for (const progress of this.#pending) {
      const hasSucceeded = await this.#poll(progress);
      this.#pending.delete(progress);
      if (hasSucceeded) this.#enqueue(progress);
      else this.#fail(progress);
    }
    this.#isReading = false;
  }

  /** Polls one partition once. Returns false if it cannot be read. */
  async #poll(progress: Progress): Promise<boolean> {
    const partition = progress.topicPartition;
    const consumer = this.#connect(progress);
    try {
      consumer.resume([partition]);
      const records = await consumer.poll(POLL_MS);
      const position = await consumer.position(partition);
      consumer.pause([partition]);
      if (position === progress.position) return ++progress.emptyPolls < EMPTY_POLLS_MAX;
      progress.position = position;
      progress.count += records.length;
      progress.emptyPolls = 0;
      progress.hasFailed = false;
      this.#publish(progress, toOffsetRuns(records));
      return true;
    } catch {
      // A poll that was interrupted by a topic deletion, a failover or close() is not a failure of this partition.
      return this.#client?.consumer !== consumer;
    }
  }

  #fail(progress: Progress): void {
    if (this.#isClosed) return;
    void this.#disconnect();
    progress.hasFailed = true;
    this.#publish(progress);
    this.#cancelRetry ??= this.#options.platform.clock.schedule(RETRY_MS, () => {
      this.#cancelRetry = undefined;
      this.#enqueueAll();
    });
  }

  #publish(progress: Progress, runs: readonly OffsetRun[] = []): void {
    const { topicPartition, position, count, countedFrom, backlogEnd, hasFailed } = progress;
    // A poll can end after its topic was deleted.
    if (this.#find(topicPartition) !== progress) return;
    const { topic, partition } = topicPartition;
    this.#options.bus.publish('log.delivered', {
      topic,
      partition,
      isolation: this.isolation,
      position,
      deliveredCount: count,
      runs,
      status: hasFailed ? 'failed' : position < backlogEnd ? 'reading' : undefined,
      countedFrom: countedFrom ?? undefined,
    });
  }

  /** Returns a consumer whose assignment includes the partition. All its partitions are paused. */
  #connect(progress: Progress): KafkaConsumer {
    this.#client ??= { consumer: this.#createConsumer(), assigned: new Set() };
    const { consumer, assigned } = this.#client;
    if (assigned.has(progress)) return consumer;
    const watched = [...this.#partitions.values()];
    this.#client.assigned = new Set(watched);
    consumer.assign(watched.map(({ topicPartition }) => topicPartition));
    consumer.pause(consumer.assignment());
    for (const { topicPartition, position } of watched) consumer.seek(topicPartition, position);
    return consumer;
  }

  #createConsumer(): KafkaConsumer {
    return new KafkaConsumer({
      platform: this.#options.platform,
      config: {
        'bootstrap.servers': getClientBootstrap(this.#options.cluster),
        'client.id': getLabConsumerClientId(this.isolation),
        'isolation.level': this.isolation,
        'enable.auto.commit': 'false',
        'auto.offset.reset': 'earliest',
        // Otherwise a metadata refresh would recreate a deleted topic.
        'allow.auto.create.topics': 'false',
        // The prefetch at the end of one partition must not delay the next partition.
        'fetch.max.wait.ms': '1',
        'max.partition.fetch.bytes': String(256 * 1024),
      },
    });
  }

  async #disconnect(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    await client?.consumer.close(0);
  }
}
