import { AssertionError, assert } from '#core/base/assert.ts';
import { type Clock, sleep } from '#core/base/clock.ts';
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import {
  canReadSync,
  readRecords,
  readRecordsAsync,
  recordTimestamp,
} from '#core/protocol/records/batch-reader.ts';
import { buildMarkerBatch, readMarker } from '#core/protocol/records/control-record.ts';
import type { DefaultRecord as StoredRecord } from '#core/protocol/records/record.ts';
import { NONE, type RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { CoordinatorAppendOptions, CoordinatorAppendResult, CoordinatorLog } from './coordinator-log.ts';
import type {
  CoordinatorResult,
  CoordinatorShard,
  EncodedRecord,
  TransactionEnd,
} from './coordinator-shard.ts';
import { CoordinatorTimer } from './coordinator-timer.ts';

/** Batches to replay before yielding to the event loop. */
const BATCHES_PER_TICK = 2000;

/** The response of a read or write operation, or the error that prevented it. */
export type CoordinatorOutcome<A> =
  | {
      readonly error: 'NONE';
      readonly response: A;
      /** Offset of the first record written; −1 if none was written. */
      readonly baseOffset: number;
    }
  | { readonly error: Exclude<ErrorName, 'NONE'> };

/** Builds the response that replaces one whose state could not be committed. */
export type ErrorResponseBuilder<A> = (error: Exclude<ErrorName, 'NONE'>) => A;

/** The arguments for creating a shard. */
export interface ShardContext {
  readonly partition: number;
  /** Leader epoch of the partition, which is written in markers. */
  readonly coordinatorEpoch: number;
  /** The shard's timer. Its timeouts are cancelled when the shard is unloaded. */
  readonly timer: CoordinatorTimer;
}

/** The dependencies and coordinator-specific settings of a runtime. */
export interface RuntimeOptions<R, S extends CoordinatorShard<R>> {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly log: CoordinatorLog;
  /** The internal topic. */
  readonly topic: string;
  createShard(context: ShardContext): S;
  /** Sequence in the header of every batch: −1 in __transaction_state, 0 in __consumer_offsets. */
  readonly baseSequence: number;
  /** Compression codec of the batches; uncompressed by default. */
  readonly codec?: number;
  /** Maximum time that a response waits for the high watermark. */
  readonly commitTimeoutMs: number;
}

interface ShardEntry<S> {
  status: 'loading' | 'active' | 'failed';
  readonly epoch: number;
  readonly shard: S;
  readonly timer: CoordinatorTimer;
  /** The offset after the last batch that was replayed into the shard. */
  endOffset: number;
  /** True once a batch was appended in this epoch. */
  hasWritten: boolean;
}

/**
 * Manages the shards of one internal topic for the transaction or group coordinator: loads them on election, runs read
 * and write operations, and unloads them on resignation.
 *
 *   election ──▶ loading ──▶ active ──▶ unloaded
 *                   └─────▶ failed (unreadable log)
 *
 * A write operation runs its handler, appends one batch, replays the records and returns the response. It is
 * synchronous, so no other request can observe a change that is not in the log. The shard can therefore be ahead of the
 * high watermark, and a response must pass `whenCommitted` before it leaves the broker (ADR 0009).
 * @see Kafka's `CoordinatorRuntime`
 */
export class CoordinatorRuntime<R, S extends CoordinatorShard<R>> {
  readonly #options: RuntimeOptions<R, S>;
  readonly #shardEntries = new Map<number, ShardEntry<S>>();
  #isStarted = false;
  #isWriting = false;

  constructor(options: RuntimeOptions<R, S>) {
    this.#options = options;
  }

  /** Starts serving requests. Until then, they fail with COORDINATOR_NOT_AVAILABLE. */
  start(): void {
    this.#isStarted = true;
  }

  /** Unloads every shard. Later requests fail with COORDINATOR_NOT_AVAILABLE. */
  close(): void {
    for (const partition of [...this.#shardEntries.keys()]) this.onResignation(partition);
    this.#isStarted = false;
  }

  get isStarted(): boolean {
    return this.#isStarted;
  }

  /** True while any partition is loading. */
  get isLoading(): boolean {
    return [...this.#shardEntries.values()].some(({ status }) => status === 'loading');
  }

  /** Yields the partitions whose shards are loaded, in order of election. */
  *partitions(): Generator<number> {
    for (const [partition, { status }] of this.#shardEntries) if (status === 'active') yield partition;
  }

  /** Yields the loaded shards, in order of election. */
  *shards(): Generator<S> {
    for (const { status, shard } of this.#shardEntries.values()) if (status === 'active') yield shard;
  }

  /**
   * Loads a partition that this broker now leads. A short log is loaded synchronously; while a longer one loads,
   * requests fail with COORDINATOR_LOAD_IN_PROGRESS. Does nothing unless `epoch` is newer than the current one.
   * @returns A promise that settles when loading completes, fails or is abandoned.
   */
  onElection(partition: number, epoch: number): Promise<void> {
    const before = this.#shardEntries.get(partition);
    if (before !== undefined) {
      if (before.epoch >= epoch) return Promise.resolve();
      this.onResignation(partition);
    }
    const timer = new CoordinatorTimer(this.#options.clock);
    const shard = this.#options.createShard({ partition, coordinatorEpoch: epoch, timer });
    const entry: ShardEntry<S> = { status: 'loading', epoch, shard, timer, endOffset: 0, hasWritten: false };
    this.#shardEntries.set(partition, entry);
    return this.#load(this.#toTopicPartition(partition), entry);
  }

  /** Drops the state and timeouts of a partition that this broker no longer leads. */
  onResignation(partition: number): void {
    const entry = this.#shardEntries.get(partition);
    if (entry === undefined) return;
    this.#shardEntries.delete(partition);
    entry.timer.cancelAll();
    entry.shard.onUnloaded();
  }

  /** Returns the partition's leader epoch, or undefined if this broker is not its leader. */
  coordinatorEpoch(partition: number): number | undefined {
    return this.#shardEntries.get(partition)?.epoch;
  }

  /** Returns NONE if the partition can serve requests, otherwise the coordinator error. */
  checkAvailability(partition: number): ErrorName {
    if (!this.#isStarted) return 'COORDINATOR_NOT_AVAILABLE';
    const entry = this.#shardEntries.get(partition);
    if (entry === undefined || entry.status === 'failed') return 'NOT_COORDINATOR';
    return entry.status === 'loading' ? 'COORDINATOR_LOAD_IN_PROGRESS' : 'NONE';
  }

  /** Runs a read-only operation. */
  read<A>(partition: number, operation: (shard: S) => A): CoordinatorOutcome<A> {
    const error = this.checkAvailability(partition);
    if (error !== 'NONE') return { error };
    return { error: 'NONE', response: operation(this.#getActive(partition).shard), baseOffset: NONE };
  }

  /** Runs a write operation. If the append fails, leaves the state unchanged and returns the error for the client. */
  write<A>(
    partition: number,
    operation: (shard: S) => CoordinatorResult<R, A>,
    options?: CoordinatorAppendOptions,
  ): CoordinatorOutcome<A> {
    const error = this.checkAvailability(partition);
    if (error !== 'NONE') return { error };
    return this.#runExclusively(() => {
      const { shard } = this.#getActive(partition);
      const { records, response, producer } = operation(shard);
      if (records.length === 0) return { error: 'NONE', response, baseOffset: NONE };
      const timestampMs = this.#options.clock.nowMs();
      const batch = this.#buildBatch(
        records.map((record) => shard.encode(record)),
        timestampMs,
        producer,
      );
      const appended = this.#append(partition, batch, options);
      if (appended.error !== 'NONE') return toAppendFailure(appended.error);
      records.forEach((record, index) => {
        shard.replay(record, {
          offset: appended.baseOffset + index,
          timestampMs,
          producerId: producer?.producerId ?? NONE,
          producerEpoch: producer?.producerEpoch ?? NONE,
        });
      });
      return { error: 'NONE', response, baseOffset: appended.baseOffset };
    });
  }

  /** Appends a transaction marker and replays it atomically. The response is the marker's offset. */
  writeMarker(
    partition: number,
    end: TransactionEnd,
    options?: CoordinatorAppendOptions,
  ): CoordinatorOutcome<number> {
    const error = this.checkAvailability(partition);
    if (error !== 'NONE') return { error };
    return this.#runExclusively(() => {
      const batch = buildMarkerBatch({
        producerId: end.producerId,
        producerEpoch: end.producerEpoch,
        type: end.commit ? 'COMMIT' : 'ABORT',
        coordinatorEpoch: end.coordinatorEpoch,
        timestamp: this.#options.clock.nowMs(),
      });
      const appended = this.#append(partition, batch, options);
      if (appended.error !== 'NONE') return toAppendFailure(appended.error);
      this.#getActive(partition).shard.replayTransactionEnd?.(end, appended.baseOffset);
      return { error: 'NONE', response: appended.baseOffset, baseOffset: appended.baseOffset };
    });
  }

  /**
   * Waits until the shard's current state is committed, that is, below the high watermark. Returns NONE,
   * COORDINATOR_NOT_AVAILABLE on a timeout, or NOT_COORDINATOR if the shard is unloaded first. After a timeout, the
   * records stay in the log and can still be committed. A shard that is not active has no state to wait for.
   */
  awaitCommit(partition: number): MaybePromise<ErrorName> {
    const entry = this.#shardEntries.get(partition);
    if (entry?.status !== 'active') return 'NONE';
    const { log, commitTimeoutMs } = this.#options;
    return andThen(
      log.awaitHighWatermark(this.#toTopicPartition(partition), entry.endOffset, commitTimeoutMs),
      (error) => (this.#shardEntries.get(partition) === entry ? mapAppendError(error) : 'NOT_COORDINATOR'),
    );
  }

  /**
   * Returns a response once the state that it was built from is committed. Must be called in the same tick as the
   * operation, also for reads and rejections, which can depend on an earlier write.
   * @see Kafka's `DeferredEventQueue`
   */
  whenCommitted<A>(
    partition: number,
    response: A,
    toErrorResponse: ErrorResponseBuilder<A>,
  ): MaybePromise<A> {
    return andThen(this.awaitCommit(partition), (error) =>
      error === 'NONE' ? response : toErrorResponse(error),
    );
  }

  /**
   * Like `whenCommitted`, for the Describe and List APIs. They do not wait for records that were only loaded, because the
   * high watermark of a new leader cannot advance while it is below its minimum ISR.
   */
  whenDescribable<A>(
    partitions: Iterable<number>,
    response: A,
    toErrorResponse: ErrorResponseBuilder<A>,
  ): MaybePromise<A> {
    const written = [...partitions].filter((partition) => this.#shardEntries.get(partition)?.hasWritten);
    return andThen(awaitAll(written.map((partition) => this.awaitCommit(partition))), (errors) => {
      const error = errors.find((candidate) => candidate !== 'NONE');
      return error === undefined ? response : toErrorResponse(error);
    });
  }

  #append(partition: number, batch: Buffer, options?: CoordinatorAppendOptions): CoordinatorAppendResult {
    const entry = this.#getActive(partition);
    const appended = this.#options.log.append(this.#toTopicPartition(partition), batch, options);
    if (appended.error === 'NONE') {
      entry.endOffset = appended.lastOffset + 1;
      entry.hasWritten = true;
    }
    return appended;
  }

  #toTopicPartition(partition: number): TopicPartition {
    return { topic: this.#options.topic, partition };
  }

  #getActive(partition: number): ShardEntry<S> {
    const entry = this.#shardEntries.get(partition);
    assert(entry?.status === 'active', `partition ${partition} is not active`);
    return entry;
  }

  /** Forbids nested writes, which would act on state that the outer write is about to change. */
  #runExclusively<T>(operation: () => T): T {
    assert(!this.#isWriting, 'coordinator writes must not be nested');
    this.#isWriting = true;
    try {
      return operation();
    } finally {
      this.#isWriting = false;
    }
  }

  #buildBatch(
    records: readonly EncodedRecord[],
    timestampMs: number,
    producer: { readonly producerId: number; readonly producerEpoch: number } | undefined,
  ): Buffer {
    return buildBatch({
      records: records.map(({ key, value }) => ({ timestamp: timestampMs, key, value, headers: [] })),
      codec: this.#options.codec ?? 0,
      producerState: {
        producerId: producer?.producerId ?? NONE,
        producerEpoch: producer?.producerEpoch ?? NONE,
        baseSequence: this.#options.baseSequence,
        isTransactional: producer !== undefined,
      },
    });
  }

  async #load(topicPartition: TopicPartition, entry: ShardEntry<S>): Promise<void> {
    const { bus, clock, log } = this.#options;
    let records = 0;
    let batches = 0;
    try {
      for (const batch of log.readAll(topicPartition)) {
        const pending = readDataRecords(batch);
        const batchRecords = pending instanceof Promise ? await pending : pending;
        if (this.#shardEntries.get(topicPartition.partition) !== entry) return;
        records += replayBatch(entry.shard, batch, batchRecords);
        entry.endOffset = batch.nextOffset;
        if (++batches % BATCHES_PER_TICK !== 0) continue;
        await sleep(clock, 0);
        if (this.#shardEntries.get(topicPartition.partition) !== entry) return;
      }
    } catch (cause) {
      // Corruption or an I/O error leaves the partition unavailable. Assertion failures are bugs and propagate.
      if (cause instanceof AssertionError) throw cause;
      entry.status = 'failed';
      bus.publish('coordinator.loadFailed', { ...topicPartition, message: String(cause) });
      return;
    }
    entry.status = 'active';
    bus.publish('coordinator.loaded', { ...topicPartition, records });
    entry.shard.onLoaded();
  }
}

function toAppendFailure(error: Exclude<ErrorName, 'NONE'>): { readonly error: Exclude<ErrorName, 'NONE'> } {
  const mapped = mapAppendError(error);
  assert(mapped !== 'NONE', `${error} must not become NONE`);
  return { error: mapped };
}

/**
 * Maps the error of a coordinator's append, or of its wait for replication, to the error returned to the client.
 * @see Kafka's `TransactionStateManager.appendTransactionToLog`, `CoordinatorOperationExceptionHelper`
 */
export function mapAppendError(error: ErrorName): ErrorName {
  switch (error) {
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'NOT_ENOUGH_REPLICAS':
    case 'NOT_ENOUGH_REPLICAS_AFTER_APPEND':
    case 'REQUEST_TIMED_OUT':
      return 'COORDINATOR_NOT_AVAILABLE';
    case 'NOT_LEADER_OR_FOLLOWER':
    case 'KAFKA_STORAGE_ERROR':
      return 'NOT_COORDINATOR';
    case 'MESSAGE_TOO_LARGE':
    case 'RECORD_LIST_TOO_LARGE':
      return 'UNKNOWN_SERVER_ERROR';
    default:
      return error;
  }
}

/**
 * Returns the data records of a batch, or a promise if its compression codec cannot be decoded
 * synchronously.
 * @throws {RangeError} If the records are malformed.
 */
function readDataRecords(batch: RecordBatch): Iterable<StoredRecord> | Promise<Iterable<StoredRecord>> {
  if (batch.isControl) return [];
  return canReadSync(batch) ? readRecords(batch) : readRecordsAsync(batch);
}

/** Replays one batch into a shard. Returns the number of data records in it. */
function replayBatch<R>(
  shard: CoordinatorShard<R>,
  batch: RecordBatch,
  records: Iterable<StoredRecord>,
): number {
  if (batch.isControl) {
    const marker = readMarker(batch);
    if (marker !== undefined) {
      const { producerId, producerEpoch } = batch;
      const { type, coordinatorEpoch } = marker;
      shard.replayTransactionEnd?.(
        { producerId, producerEpoch, commit: type === 'COMMIT', coordinatorEpoch },
        batch.baseOffset,
      );
    }
    return 0;
  }
  let count = 0;
  for (const record of records) {
    count++;
    if (record.key === null) continue;
    const decoded = shard.decode(record.key, record.value);
    if (decoded === undefined) continue;
    shard.replay(decoded, {
      offset: batch.baseOffset + record.offsetDelta,
      timestampMs: recordTimestamp(batch, record),
      producerId: batch.isTransactional ? batch.producerId : NONE,
      producerEpoch: batch.isTransactional ? batch.producerEpoch : NONE,
    });
  }
  return count;
}
