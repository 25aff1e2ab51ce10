import type { Random } from '#core/base/random.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { BatchCloseReason } from '#core/events/batching.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { type AppendableRecord, batchSizeUpperBound } from '#core/protocol/records/batch-builder.ts';
import { readRecordsAsync, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';
import { ClientError } from '../../client-error.ts';
import type { ClientPlatform } from '../../client-platform.ts';
import type { Backoff } from '../../network/backoff.ts';
import type { Node, TopicInfo } from '../../network/cluster.ts';
import type { Metadata } from '../../network/metadata.ts';
import type { CallbackInvoker } from '../callback-invoker.ts';
import { BuiltInPartitioner } from '../partitioning/partitioner.ts';
import type { Callback } from '../producer.ts';
import type { TransactionManager } from '../transactions/transaction-manager.ts';
import type { TxnPartitionMap } from '../transactions/txn-partition-map.ts';
import { BatchFactory, type BatchFactoryOptions, toBatchId } from './batch-factory.ts';
import type { BufferPool } from './buffer-pool.ts';
import { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch } from './producer-batch.ts';

export interface RecordAccumulatorOptions extends BatchFactoryOptions {
  readonly batchSize: number;
  readonly lingerMs: number;
  readonly deliveryTimeoutMs: number;
  readonly backoff: Backoff;
  readonly callbacks: CallbackInvoker;
}

/** The queue and batch that a record was appended to. */
export interface RecordAppendResult {
  readonly queue: PartitionQueue;
  readonly batch: ProducerBatch;
  readonly isNewBatch: boolean;
  /** True if the sender must run, to send a full batch or schedule a linger timer. */
  readonly wakesSender: boolean;
}

/** The queues of one topic. */
export interface TopicQueues {
  readonly sticky: BuiltInPartitioner;
  readonly partitions: Map<number, PartitionQueue>;
}

/**
 * Accumulates records into per-partition batch queues for the sender to drain.
 *
 * A batch waits up to `linger.ms` for more records. It is incomplete, and holds its share of `buffer.memory`, until its
 * callbacks have run.
 * @see Kafka's `RecordAccumulator`
 */
export class RecordAccumulator {
  readonly #random: Random;
  readonly #metadata: Metadata;
  readonly #memory: BufferPool;
  readonly #manager: TransactionManager | undefined;
  readonly options: RecordAccumulatorOptions;
  readonly #topics = new Map<string, TopicQueues>();
  readonly #incomplete = new Set<ProducerBatch>();
  readonly #muted = new Set<string>();
  readonly #flushes = new FlushTracker();
  readonly factory: BatchFactory;
  #isClosed = false;

  constructor(
    { clock, random }: Pick<ClientPlatform, 'clock' | 'random'>,
    metadata: Metadata,
    memory: BufferPool,
    manager: TransactionManager | undefined,
    options: RecordAccumulatorOptions,
  ) {
    this.#random = random;
    this.#metadata = metadata;
    this.#memory = memory;
    this.#manager = manager;
    this.options = options;
    this.factory = new BatchFactory(clock, options);
  }

  get topics(): ReadonlyMap<string, TopicQueues> {
    return this.#topics;
  }
  get hasIncomplete(): boolean {
    return this.#incomplete.size > 0;
  }
  get hasUndrained(): boolean {
    for (const { partitions } of this.#topics.values()) {
      for (const queue of partitions.values()) if (queue.length > 0) return true;
    }
    return false;
  }

  /** Returns the bytes to reserve for a new batch that starts with this record. */
  reservationFor(record: AppendableRecord): number {
    return Math.max(this.options.batchSize, batchSizeUpperBound(record));
  }

  /** Returns true if the record fits in the partition's last batch. Otherwise closes that batch for appends. */
  hasRoomFor(topic: string, partition: number, record: AppendableRecord): boolean {
    const last = this.#topics.get(topic)?.partitions.get(partition)?.last;
    if (last?.hasRoomFor(record) === true) return true;
    if (last !== undefined) this.factory.close(last, 'noRoom');
    return false;
  }

  /**
   * Appends a record to a partition, or to the sticky partition if `partition` is -1.
   * @returns `undefined` if there is no memory for a new batch. Reserve it and call again with `reservedBytes`; an
   *   unused reservation is released.
   * @throws {ClientError} KafkaException if the producer is closed.
   */
  append(
    topic: TopicInfo,
    partition: number,
    record: AppendableRecord,
    callback: Callback,
    reservedBytes = 0,
  ): RecordAppendResult | undefined {
    if (this.#isClosed) {
      if (reservedBytes > 0) this.#memory.release(reservedBytes);
      throw new ClientError('KafkaException', 'Producer closed while send in progress');
    }
    const queues = this.#getOrCreateTopicQueues(topic.name);
    const isSticky = partition < 0;
    const queue = isSticky
      ? this.#stickyQueue(queues, topic)
      : this.#getOrCreateQueue(queues, topic.name, partition);
    const last = queue.last;
    const sizeBefore = last?.size ?? 0;
    if (last?.tryAppend(record, callback) === true) {
      if (reservedBytes > 0) this.#memory.release(reservedBytes);
      const { isFull } = last;
      if (isSticky) queues.sticky.addBytes(topic, last.size - sizeBefore, isFull);
      return { queue, batch: last, isNewBatch: false, wakesSender: isFull || queue.length > 1 };
    }
    if (last !== undefined) this.factory.close(last, 'noRoom');
    const bytes = reservedBytes > 0 ? reservedBytes : this.reservationFor(record);
    if (reservedBytes === 0 && !this.#memory.tryReserve(bytes)) return undefined;
    const batch = this.factory.create(queue, { writeLimit: bytes, reservedBytes: bytes });
    this.#incomplete.add(batch);
    batch.tryAppend(record, callback);
    queue.push(batch);
    if (isSticky) queues.sticky.addBytes(topic, batch.size, queue.isEveryBatchFull);
    return { queue, batch, isNewBatch: true, wakesSender: true };
  }

  #getOrCreateTopicQueues(topic: string): TopicQueues {
    let queues = this.#topics.get(topic);
    if (queues === undefined) {
      const sticky = new BuiltInPartitioner(this.#random, this.options.batchSize);
      queues = { sticky, partitions: new Map() };
      this.#topics.set(topic, queues);
    }
    return queues;
  }

  #getOrCreateQueue(queues: TopicQueues, topic: string, partition: number): PartitionQueue {
    let queue = queues.partitions.get(partition);
    if (queue === undefined) {
      queue = new PartitionQueue({ topic, partition, key: partitionName({ topic, partition }) });
      queues.partitions.set(partition, queue);
    }
    return queue;
  }

  /** Returns the sticky partition's queue, first applying any switch that was deferred until the batch filled. */
  #stickyQueue(queues: TopicQueues, topic: TopicInfo): PartitionQueue {
    const current = this.#getOrCreateQueue(queues, topic.name, queues.sticky.current(topic));
    if (!current.isEveryBatchFull) return current;
    queues.sticky.addBytes(topic, 0, true);
    return this.#getOrCreateQueue(queues, topic.name, queues.sticky.current(topic));
  }

  /** The reason why batches must be sent without waiting for `linger.ms`, if any. */
  get skipLingerReason(): BatchCloseReason | undefined {
    if (this.#isClosed) return 'closing';
    if (this.#flushes.isActive) return 'flush';
    return this.#memory.waitingCount > 0 ? 'memory' : undefined;
  }

  /** Returns the queue for a batch's partition. */
  queueFor(batch: ProducerBatch): PartitionQueue {
    return this.#getOrCreateQueue(this.#getOrCreateTopicQueues(batch.topic), batch.topic, batch.partition);
  }

  isMuted(key: string): boolean {
    return this.#muted.has(key);
  }
  /** Stops draining a partition until it is unmuted. Preserves ordering when only one in-flight request is allowed. */
  mute(key: string): void {
    this.#muted.add(key);
  }
  unmute(key: string): void {
    this.#muted.delete(key);
  }

  leaderFor(queue: PartitionQueue): Node | undefined {
    return this.#metadata.leaderFor(queue.topic, queue.partition);
  }

  /** Re-enqueues a batch for a retry and returns its backoff in ms. */
  reenqueue(batch: ProducerBatch, nowMs: number): number {
    const delayMs = this.options.backoff.delayMs(batch.attempts);
    batch.markReenqueued(nowMs, delayMs);
    const queue = this.queueFor(batch);
    if (this.#manager === undefined) queue.unshift(batch);
    else queue.insertInSequence(batch);
    return delayMs;
  }

  /** Replaces an oversized batch with smaller ones that keep its sequence numbers and callbacks. */
  async splitAndReenqueue(batch: ProducerBatch): Promise<void> {
    const records = await readAppendedRecords(batch);
    if (batch.isDone) return;
    this.factory.resetCompressionEstimate(batch);
    const targetSize = batch.isSplit
      ? Math.max(batch.maxRecordSize, Math.trunc(batch.size / 2))
      : this.options.batchSize;
    const queue = this.queueFor(batch);
    const parts = splitRecords(records, batch.takeCallbacks(), targetSize, (writeLimit) => {
      const part = this.factory.create(queue, { writeLimit, reservedBytes: 0 }, batch);
      this.#incomplete.add(part);
      return part;
    });
    this.#flushes.replace(batch, parts);
    for (const part of parts) this.factory.close(part, 'split');
    this.options.observer.onBatchSplit?.({ ...toBatchId(batch), parts: parts.map(({ number }) => number) });
    await Promise.all(parts.map((part) => this.#sealAsync(part)));
    enqueueSplitBatches(batch, parts, queue, this.#manager?.sequences);
    this.complete(batch);
  }

  #sealAsync(batch: ProducerBatch): Promise<void> {
    return new Promise((resolve) => {
      if (this.factory.seal(batch, resolve)) resolve();
    });
  }

  /** Removes and returns the queued batches that have exceeded `delivery.timeout.ms`. */
  takeExpired(nowMs: number): readonly ProducerBatch[] {
    const expired: ProducerBatch[] = [];
    for (const { partitions } of this.#topics.values()) {
      for (const queue of partitions.values()) {
        for (let first = queue.first; first !== undefined; first = queue.first) {
          if (!first.hasReachedDeliveryTimeout(this.options.deliveryTimeoutMs, nowMs)) break;
          queue.shift();
          expired.push(first);
        }
      }
    }
    return expired;
  }

  /** Releases a finished batch's memory and notifies pending flushes. */
  complete(batch: ProducerBatch): void {
    this.#incomplete.delete(batch);
    const bytes = batch.takeReservation();
    if (bytes > 0) this.#memory.release(bytes);
    this.#flushes.markCompleted(batch);
  }

  /** Fails every incomplete batch, or those that were never drained. */
  abort(scope: 'all' | 'undrained', reason: Error): void {
    for (const batch of [...this.#incomplete]) {
      const isUndrained = this.#manager === undefined ? !batch.isSealed : !batch.hasSequence;
      if (scope === 'undrained' && !isUndrained) continue;
      this.queueFor(batch).remove(batch);
      if (batch.fail(() => reason, this.options.callbacks)) {
        const error = reason instanceof KafkaError ? reason.error : 'UNKNOWN_SERVER_ERROR';
        this.factory.notifyCompleted(batch, error, -1, reason);
      }
      this.complete(batch);
    }
  }

  /** Makes all batches ready to send. Resolves when the currently incomplete batches have completed. */
  flush(): Promise<void> {
    return this.#flushes.begin(this.#incomplete);
  }

  /** Rejects further appends. */
  close(): void {
    this.#isClosed = true;
    this.#memory.close();
  }
}

interface Flush {
  readonly remaining: Set<ProducerBatch>;
  readonly resolve: () => void;
}

/**
 * Tracks the batches that each `flush()` is waiting for. A split batch is replaced by its parts.
 * @see Kafka's `IncompleteBatches`
 */
class FlushTracker {
  #flushes: Flush[] = [];

  get isActive(): boolean {
    return this.#flushes.length > 0;
  }

  /** Resolves when each of `batches` is complete. */
  begin(batches: Iterable<ProducerBatch>): Promise<void> {
    const remaining = new Set(batches);
    if (remaining.size === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.#flushes.push({ remaining, resolve });
    });
  }

  replace(original: ProducerBatch, parts: readonly ProducerBatch[]): void {
    for (const { remaining } of this.#flushes) {
      if (!remaining.delete(original)) continue;
      for (const part of parts) remaining.add(part);
    }
  }

  markCompleted(batch: ProducerBatch): void {
    if (this.#flushes.length === 0) return;
    for (const { remaining, resolve } of this.#flushes) {
      if (remaining.delete(batch) && remaining.size === 0) resolve();
    }
    this.#flushes = this.#flushes.filter(({ remaining }) => remaining.size > 0);
  }
}

/** Decodes the records of a sealed batch so that they can be appended again. */
async function readAppendedRecords(batch: ProducerBatch): Promise<readonly AppendableRecord[]> {
  const original = new RecordBatch(batch.bytes);
  const records = await readRecordsAsync(original);
  return records.map((record) => {
    const { key, value, headers } = record;
    return { timestamp: recordTimestamp(original, record), key, value, headers };
  });
}

/**
 * Distributes records and their callbacks over new batches of at most `targetSize` bytes. A larger record gets a batch
 * sized to fit.
 * @see Kafka's `ProducerBatch.split`
 */
function splitRecords(
  records: readonly AppendableRecord[],
  callbacks: readonly Callback[],
  targetSize: number,
  create: (writeLimit: number) => ProducerBatch,
): readonly ProducerBatch[] {
  const parts: ProducerBatch[] = [];
  for (const [index, record] of records.entries()) {
    const callback = callbacks[index] as Callback;
    if (parts.at(-1)?.tryAppend(record, callback) === true) continue;
    const part = create(Math.max(targetSize, batchSizeUpperBound(record)));
    part.tryAppend(record, callback);
    parts.push(part);
  }
  return parts;
}

/**
 * Enqueues the split batches in place of the original, reusing its sequence numbers. `sequences` is `undefined` without
 * idempotence.
 */
function enqueueSplitBatches(
  original: ProducerBatch,
  parts: readonly ProducerBatch[],
  queue: PartitionQueue,
  sequences: TxnPartitionMap | undefined,
): void {
  // Replace the batch synchronously, so that the sender cannot drain a later batch in between.
  sequences?.removeInFlight(original);
  let sequence = original.baseSequence;
  const producer = { producerId: original.producerId, epoch: original.producerEpoch };
  for (const part of parts) {
    if (!original.hasSequence || part.isDone) continue;
    part.setProducerState(producer, sequence, original.isTransactional);
    sequence = addSequence(sequence, part.recordCount);
    sequences?.addInFlight(part);
  }
  for (const part of parts.toReversed()) {
    if (part.isDone) continue;
    if (sequences === undefined) queue.unshift(part);
    else queue.insertInSequence(part);
  }
}
