import { assert } from '#core/base/assert.ts';
import type { AppendableRecord } from '#core/protocol/records/batch-builder.ts';
import { BatchBuilder } from '#core/protocol/records/batch-builder.ts';
import { computeContentSize, recordSizeUpperBound } from '#core/protocol/records/record.ts';
import { BATCH_HEADER_SIZE, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';
import type { CallbackInvoker } from '../callback-invoker.ts';
import { createFailureMetadata } from '../callback-invoker.ts';
import type { Callback, ProducerIdAndEpoch } from '../producer.ts';

export interface ProducerBatchOptions {
  readonly topic: string;
  readonly partition: number;
  /** `topic-partition`. */
  readonly key: string;
  /** The batch number within the producer, starting at 1. */
  readonly number: number;
  /** Monotonic time. */
  readonly createdMs: number;
  readonly codec: number;
  readonly level: number | undefined;
  readonly writeLimit: number;
  readonly compressionRatio: number;
  /** Buffer memory to release on completion. 0 for a batch created by a split. */
  readonly reservedBytes: number;
  readonly isSplit: boolean;
}

/**
 * A batch of records for one partition, with their callbacks.
 *
 * A batch is open while it accepts appends, sealed once its records are encoded, and done once its callbacks have run.
 * Retries keep the same base sequence unless the epoch is bumped or an earlier batch fails. Changing the base sequence
 * copies the batch's buffer, because in-flight bytes must not change.
 * @see Kafka's `ProducerBatch`
 */
export class ProducerBatch {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  readonly number: number;
  readonly createdMs: number;
  readonly isSplit: boolean;
  readonly #builder: BatchBuilder;
  /** Per-record data is kept in parallel arrays to save memory. */
  readonly #callbacks: Callback[] = [];
  readonly #timestamps: number[] = [];
  /** Interleaved key and value sizes, with -1 for null. */
  readonly #sizes: number[] = [];
  #reservedBytes: number;
  #maxRecordSize = 0;
  #isOpen = true;
  #isSealing = false;
  #bytes: Buffer | undefined;
  #hasChecksum = false;
  #producer: ProducerIdAndEpoch | undefined;
  #baseSequence = NONE;
  #isTransactional = false;
  #sequenceHasBeenReset = false;
  #isDone = false;
  #attempts = 0;
  #sendCount = 0;
  #lastAttemptMs: number;
  #retryAtMs = 0;
  #leaderEpoch = NONE;
  #attemptsAtLeaderChange = 0;

  constructor(options: ProducerBatchOptions) {
    this.topic = options.topic;
    this.partition = options.partition;
    this.key = options.key;
    this.number = options.number;
    this.createdMs = options.createdMs;
    this.isSplit = options.isSplit;
    this.#lastAttemptMs = options.createdMs;
    this.#reservedBytes = options.reservedBytes;
    this.#builder = new BatchBuilder({
      codec: options.codec,
      level: options.level,
      writeLimit: options.writeLimit,
      compressionRatio: options.compressionRatio,
      deferCrc: true,
    });
  }

  get recordCount(): number {
    return this.#callbacks.length;
  }
  /** An upper bound on the size of the largest record, in bytes. */
  get maxRecordSize(): number {
    return this.#maxRecordSize;
  }
  get isFull(): boolean {
    return !this.#isOpen || this.#builder.isFull;
  }
  /** The size in bytes, estimated until the batch is sealed. */
  get size(): number {
    return this.#bytes?.length ?? this.#builder.estimatedSize;
  }
  /** The ratio of compressed to uncompressed size, estimated until the batch is sealed. */
  get compressionRatio(): number {
    return this.#builder.compressionRatio;
  }

  /** True when `tryAppend` would append the record. */
  hasRoomFor(record: AppendableRecord): boolean {
    return this.#isOpen && this.#builder.hasRoomFor(record);
  }

  /** Appends the record unless it does not fit or the batch is no longer open. */
  tryAppend(record: AppendableRecord, callback: Callback): boolean {
    if (!this.#isOpen || this.#builder.tryAppend(record) === undefined) return false;
    const { key, value } = record;
    const recordSize = recordSizeUpperBound(record.contentSize ?? computeContentSize(record));
    if (recordSize > this.#maxRecordSize) this.#maxRecordSize = recordSize;
    this.#callbacks.push(callback);
    this.#timestamps.push(record.timestamp);
    this.#sizes.push(key === null ? -1 : key.length, value === null ? -1 : value.length);
    return true;
  }

  /** Discards the last record's callback, because `send()` reports its failure directly. */
  discardLastCallback(): void {
    this.#callbacks[this.#callbacks.length - 1] = noop;
  }

  /** Closes the batch for appends. Returns false if it was already closed. */
  closeForAppends(): boolean {
    const wasOpen = this.#isOpen;
    this.#isOpen = false;
    return wasOpen;
  }
  /** True if the batch has reached its write limit. */
  get hasReachedLimit(): boolean {
    return this.#builder.isFull;
  }
  /** The size of the header and records before compression, in bytes. */
  get uncompressedSize(): number {
    return BATCH_HEADER_SIZE + this.#builder.recordsSize;
  }

  /** True once the bytes are final, except for the producer state and CRC. */
  get isSealed(): boolean {
    return this.#bytes !== undefined;
  }

  /**
   * Encodes and compresses the records. Returns false while compression runs in the thread pool, then calls `onSealed`
   * once.
   */
  seal(onSealed: () => void): boolean {
    this.#isOpen = false;
    if (this.#bytes !== undefined) return true;
    if (this.#isSealing) return false;
    if (this.#builder.canCloseSync) {
      this.#bytes = this.#builder.close();
      return true;
    }
    this.#isSealing = true;
    void this.#builder.closeAsync().then((bytes) => {
      this.#bytes = bytes;
      onSealed();
    });
    return false;
  }

  /** The bytes to send. The CRC is computed lazily, after the producer state is set. */
  get bytes(): Buffer {
    const bytes = this.#sealedBytes();
    if (!this.#hasChecksum) new RecordBatch(bytes).updateCrc();
    this.#hasChecksum = true;
    return bytes;
  }

  get crc(): number {
    return new RecordBatch(this.bytes).crc;
  }
  get callbacks(): readonly Callback[] {
    return this.#callbacks;
  }

  #sealedBytes(): Buffer {
    assert(this.#bytes !== undefined, 'a batch must be sealed before its bytes are read');
    return this.#bytes;
  }

  get hasSequence(): boolean {
    return this.#baseSequence !== NONE;
  }
  get baseSequence(): number {
    return this.#baseSequence;
  }
  get lastSequence(): number {
    return addSequence(this.#baseSequence, this.recordCount - 1);
  }
  get producerId(): number {
    return this.#producer?.producerId ?? NONE;
  }
  get producerEpoch(): number {
    return this.#producer?.epoch ?? NONE;
  }
  get isTransactional(): boolean {
    return this.#isTransactional;
  }
  /** True if the sequence was reassigned since the batch was last drained. */
  get sequenceHasBeenReset(): boolean {
    return this.#sequenceHasBeenReset;
  }

  /** Writes the producer ID, epoch and base sequence into the sealed batch. */
  setProducerState(producer: ProducerIdAndEpoch, baseSequence: number, isTransactional: boolean): void {
    this.#producer = producer;
    this.#baseSequence = baseSequence;
    this.#isTransactional = isTransactional;
    this.#writeProducerState(this.#sealedBytes());
  }

  /** Reassigns the producer ID, epoch and base sequence. Copies the bytes, which may be in flight. */
  resetProducerState(producer: ProducerIdAndEpoch, baseSequence: number): void {
    this.#producer = producer;
    this.#baseSequence = baseSequence;
    this.#sequenceHasBeenReset = true;
    this.#bytes = Buffer.from(this.#sealedBytes());
    this.#writeProducerState(this.#bytes);
  }

  #writeProducerState(bytes: Buffer): void {
    new RecordBatch(bytes).setProducerState({
      producerId: this.producerId,
      producerEpoch: this.producerEpoch,
      baseSequence: this.#baseSequence,
      isTransactional: this.#isTransactional,
    });
    this.#hasChecksum = false;
  }

  /** Records a send attempt with the current sequence. */
  markDrained(): void {
    this.#sequenceHasBeenReset = false;
    this.#sendCount++;
  }
  /** The number of times the batch was drained. */
  get sendCount(): number {
    return this.#sendCount;
  }

  /** The number of times the batch was re-enqueued for a retry. */
  get attempts(): number {
    return this.#attempts;
  }
  get isInRetry(): boolean {
    return this.#attempts > 0;
  }
  /** Records a retry and starts its backoff. */
  markReenqueued(nowMs: number, backoffMs: number): void {
    this.#attempts++;
    this.#lastAttemptMs = Math.max(this.#lastAttemptMs, nowMs);
    this.#retryAtMs = nowMs + backoffMs;
  }
  /** Returns the remaining retry backoff, or 0 if the leader has changed. */
  remainingBackoffMs(nowMs: number): number {
    if (this.#attempts === 0 || this.hasLeaderChanged) return 0;
    return Math.max(0, this.#retryAtMs - nowMs);
  }
  waitedMs(nowMs: number): number {
    return Math.max(0, nowMs - this.#lastAttemptMs);
  }
  hasReachedDeliveryTimeout(timeoutMs: number, nowMs: number): boolean {
    return nowMs - this.createdMs >= timeoutMs;
  }

  /** Records the attempt at which a newer leader epoch was first seen. */
  observeLeaderEpoch(epoch: number): void {
    if (epoch <= this.#leaderEpoch) return;
    this.#attemptsAtLeaderChange = this.#attempts;
    this.#leaderEpoch = epoch;
  }
  /** True if the leader changed since the failed attempt, so the retry needs no backoff. */
  get hasLeaderChanged(): boolean {
    return this.#attempts > 0 && this.#attempts === this.#attemptsAtLeaderChange;
  }

  get isDone(): boolean {
    return this.#isDone;
  }

  /** Invokes the callbacks with success. `baseOffset` is -1 if unknown. Returns false if the batch was already done. */
  complete(baseOffset: number, logAppendTimeMs: number, callbacks: CallbackInvoker): boolean {
    if (!this.#finish()) return false;
    const { topic, partition } = this;
    callbacks.runBatchCallbacks(() => {
      for (let i = 0; i < this.#callbacks.length; i++) {
        const metadata = {
          topic,
          partition,
          offset: baseOffset < 0 ? -1 : baseOffset + i,
          timestamp: logAppendTimeMs === NONE ? (this.#timestamps[i] as number) : logAppendTimeMs,
          serializedKeySize: this.#sizes[2 * i] as number,
          serializedValueSize: this.#sizes[2 * i + 1] as number,
        };
        callbacks.invoke(this.#callbacks[i] as Callback, metadata, null);
      }
    });
    return true;
  }

  /** Invokes each record's callback with `errorAt(index)`. Returns false if the batch was already done. */
  fail(errorAt: (index: number) => Error, callbacks: CallbackInvoker): boolean {
    if (!this.#finish()) return false;
    const { topic, partition } = this;
    callbacks.runBatchCallbacks(() => {
      for (const [index, callback] of this.#callbacks.entries()) {
        callbacks.invoke(callback, createFailureMetadata(topic, partition), errorAt(index));
      }
    });
    return true;
  }

  #finish(): boolean {
    if (this.#isDone) return false;
    this.#isDone = true;
    this.#isOpen = false;
    return true;
  }

  /** Marks the batch done and returns its callbacks, for transfer to the split batches. */
  takeCallbacks(): readonly Callback[] {
    this.#isDone = true;
    return this.#callbacks;
  }

  /** Returns the reserved bytes to release. Later calls return 0. */
  takeReservation(): number {
    const bytes = this.#reservedBytes;
    this.#reservedBytes = 0;
    return bytes;
  }
}

/** Orders two incomplete batches of a partition by base sequence, where 0 follows 2^31 − 1. */
export function compareSequences(a: ProducerBatch, b: ProducerBatch): number {
  // Interpret the difference as a signed 31-bit integer.
  return ((a.baseSequence - b.baseSequence) << 1) >> 1;
}

function noop(): void {}
