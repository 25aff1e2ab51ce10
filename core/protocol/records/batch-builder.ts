import { assert } from '#core/base/assert.ts';
import { CODEC, canRunSync, compress, compressAsync } from '../compression/compression.ts';
import type { RecordContent, RecordDeltas } from './record.ts';
import {
  computeBodySize,
  computeContentSize,
  computeRecordSize,
  recordSizeUpperBound,
  writeRecord,
} from './record.ts';
import type { ProducerState } from './record-batch.ts';
import { BATCH_HEADER_SIZE, NONE, writeBatchHeader, writeBatchHeaderWithoutCrc } from './record-batch.ts';

/** Kafka's safety margin on the estimated compression ratio. `Math.fround` reproduces its float arithmetic exactly. */
const RATIO_ESTIMATION_FACTOR = Math.fround(1.05);
/** Bounds of the initial buffer size in bytes, which otherwise follows the write limit. */
const CAPACITY_MIN = 256;
const CAPACITY_MAX = 16384;

/** A record to append to a batch. */
export interface AppendableRecord extends RecordContent {
  /** In ms; −1 for none. */
  readonly timestamp: number;
  /** Explicit offset delta, for gaps left by compaction. Defaults to the previous delta plus 1. */
  readonly offsetDelta?: number | undefined;
  /** Cached result of `computeContentSize`. Computed if omitted. */
  readonly contentSize?: number | undefined;
}

export interface BatchBuilderOptions {
  /** Compression codec ID; uncompressed by default. */
  readonly codec?: number | undefined;
  /** Compression level; the codec's default if omitted. */
  readonly level?: number | undefined;
  /** Soft limit on the batch size in bytes; unlimited by default. */
  readonly writeLimit?: number | undefined;
  /** Estimated ratio of compressed to uncompressed size; 1 by default. */
  readonly compressionRatio?: number | undefined;
  readonly baseOffset?: number | undefined;
  readonly partitionLeaderEpoch?: number | undefined;
  readonly isControl?: boolean | undefined;
  /** If set, the batch uses LogAppendTime and every record has this timestamp. */
  readonly logAppendTime?: number | undefined;
  /** The log cleaner's delete horizon, which is stored as the base timestamp. */
  readonly deleteHorizonMs?: number | undefined;
  /** Overrides the last offset delta, for a compacted batch whose last records were removed. */
  readonly lastOffsetDelta?: number | undefined;
  /** Leaves the CRC at 0. The caller must update it after setting the producer state. */
  readonly deferCrc?: boolean | undefined;
}

/** Producer fields of a batch without a producer ID. */
export const NO_PRODUCER: ProducerState = {
  producerId: NONE,
  producerEpoch: NONE,
  baseSequence: NONE,
  isTransactional: false,
};

/**
 * Returns the maximum uncompressed size in bytes of a batch with only this record.
 * @see Kafka's `DefaultRecordBatch.estimateBatchSizeUpperBound`
 */
export function batchSizeUpperBound(record: RecordContent & Pick<AppendableRecord, 'contentSize'>): number {
  return BATCH_HEADER_SIZE + recordSizeUpperBound(record.contentSize ?? computeContentSize(record));
}

/**
 * Builds a record batch in one growing Buffer, reserving the first 61 bytes for the header.
 *
 * As in Kafka's producer, `writeLimit` applies to the estimated compressed size plus the uncompressed size of the next
 * record, and the first record always fits.
 * @see Kafka's `MemoryRecordsBuilder`
 */
export class BatchBuilder {
  readonly #options: BatchBuilderOptions;
  readonly #codec: number;
  readonly #writeLimit: number;
  #bytes: Buffer;
  #size = BATCH_HEADER_SIZE;
  #recordCount = 0;
  #lastOffsetDelta = -1;
  #baseTimestamp: number;
  #maxTimestamp = NONE;
  #compressionRatio: number;
  #isClosed = false;

  constructor(options: BatchBuilderOptions = {}) {
    this.#options = options;
    this.#codec = options.codec ?? CODEC.none;
    this.#writeLimit = options.writeLimit ?? Infinity;
    this.#compressionRatio = Math.fround(options.compressionRatio ?? 1);
    this.#baseTimestamp = options.deleteHorizonMs ?? NONE;
    this.#bytes = Buffer.allocUnsafe(
      options.writeLimit === undefined
        ? CAPACITY_MIN
        : Math.min(Math.max(options.writeLimit, CAPACITY_MIN), CAPACITY_MAX),
    );
  }

  get recordCount(): number {
    return this.#recordCount;
  }
  /** Uncompressed size of the records in bytes, excluding the batch header. */
  get recordsSize(): number {
    return this.#size - BATCH_HEADER_SIZE;
  }
  /** Estimated size of the closed batch in bytes. */
  get estimatedSize(): number {
    if (this.#codec === CODEC.none) return this.#size;
    const expectedSize = Math.fround(Math.fround(this.recordsSize) * this.#compressionRatio);
    return BATCH_HEADER_SIZE + Math.trunc(Math.fround(expectedSize * RATIO_ESTIMATION_FACTOR));
  }
  /** True if the batch is closed or has reached its write limit. */
  get isFull(): boolean {
    return this.#isClosed || (this.#recordCount > 0 && this.#writeLimit <= this.estimatedSize);
  }
  get isClosed(): boolean {
    return this.#isClosed;
  }
  /** Ratio of compressed to uncompressed size: estimated while the batch is open, actual after it is closed. */
  get compressionRatio(): number {
    return this.#compressionRatio;
  }
  /** True if `close` may be used; otherwise use `closeAsync`. */
  get canCloseSync(): boolean {
    return canRunSync(this.#codec, this.recordsSize);
  }

  /** Returns true if the record is the first or fits within the write limit. */
  hasRoomFor(record: AppendableRecord): boolean {
    if (this.isFull) return false;
    return this.#recordCount === 0 || this.#isWithinLimit(this.#computeBodySize(record));
  }

  /** Appends the record and returns its offset delta, or returns undefined if it does not fit. */
  tryAppend(record: AppendableRecord): number | undefined {
    if (this.isFull) return undefined;
    if (this.#recordCount === 0) return this.append(record);
    const bodySize = this.#computeBodySize(record);
    return this.#isWithinLimit(bodySize) ? this.#write(record, bodySize) : undefined;
  }

  /** Appends the record regardless of the write limit and returns its offset delta. */
  append(record: AppendableRecord): number {
    assert(!this.#isClosed, 'cannot append to a closed batch');
    if (this.#recordCount === 0 && this.#options.deleteHorizonMs === undefined)
      this.#baseTimestamp = record.timestamp;
    return this.#write(record, this.#computeBodySize(record));
  }

  #computeBodySize(record: AppendableRecord): number {
    return computeBodySize(this.#computeDeltas(record), record.contentSize ?? computeContentSize(record));
  }

  #isWithinLimit(bodySize: number): boolean {
    return this.#writeLimit >= this.estimatedSize + computeRecordSize(bodySize);
  }

  #computeDeltas(record: AppendableRecord): RecordDeltas {
    return {
      offsetDelta: this.#nextOffsetDelta(record),
      timestampDelta: record.timestamp - this.#baseTimestamp,
    };
  }

  #write(record: AppendableRecord, bodySize: number): number {
    const { timestamp } = record;
    const deltas = this.#computeDeltas(record);
    const { offsetDelta } = deltas;
    this.#reserve(computeRecordSize(bodySize));
    this.#size = writeRecord({ target: this.#bytes, offset: this.#size }, record, deltas, bodySize);
    if (timestamp > this.#maxTimestamp) this.#maxTimestamp = timestamp;
    this.#recordCount++;
    this.#lastOffsetDelta = offsetDelta;
    return offsetDelta;
  }

  #nextOffsetDelta({ offsetDelta }: AppendableRecord): number {
    if (offsetDelta === undefined) return this.#lastOffsetDelta + 1;
    assert(offsetDelta > this.#lastOffsetDelta, 'offsets within a batch must increase');
    return offsetDelta;
  }

  #reserve(size: number): void {
    const needed = this.#size + size;
    if (needed <= this.#bytes.length) return;
    const grown = Buffer.allocUnsafe(Math.max(needed, this.#bytes.length * 2));
    this.#bytes.copy(grown, 0, 0, this.#size);
    this.#bytes = grown;
  }

  /** Finishes and returns the batch. `RecordBatch.setProducerState` can change `state` later. */
  close(state: ProducerState = NO_PRODUCER): Buffer {
    const records = this.#finish();
    if (this.#codec === CODEC.none) return this.#writeHeader(this.#bytes.subarray(0, this.#size), state);
    return this.#wrapCompressed(compress(this.#codec, records, this.#options.level), state);
  }

  /** Finishes and returns the batch, compressing a large one in the thread pool. */
  async closeAsync(state: ProducerState = NO_PRODUCER): Promise<Buffer> {
    if (this.canCloseSync) return this.close(state);
    const records = this.#finish();
    return this.#wrapCompressed(await compressAsync(this.#codec, records, this.#options.level), state);
  }

  #finish(): Buffer {
    assert(!this.#isClosed, 'the batch is already closed');
    assert(this.#recordCount > 0, 'cannot close an empty batch');
    this.#isClosed = true;
    return this.#bytes.subarray(BATCH_HEADER_SIZE, this.#size);
  }

  #wrapCompressed(compressed: Buffer, state: ProducerState): Buffer {
    this.#compressionRatio = Math.fround(compressed.length / this.recordsSize);
    const bytes = Buffer.allocUnsafe(BATCH_HEADER_SIZE + compressed.length);
    compressed.copy(bytes, BATCH_HEADER_SIZE);
    return this.#writeHeader(bytes, state);
  }

  #writeHeader(bytes: Buffer, state: ProducerState): Buffer {
    const { baseOffset, partitionLeaderEpoch, isControl, logAppendTime, deleteHorizonMs } = this.#options;
    const write = this.#options.deferCrc === true ? writeBatchHeaderWithoutCrc : writeBatchHeader;
    return write(bytes, {
      producerId: state.producerId,
      producerEpoch: state.producerEpoch,
      baseSequence: state.baseSequence,
      isTransactional: state.isTransactional,
      baseOffset: baseOffset ?? 0,
      partitionLeaderEpoch: partitionLeaderEpoch ?? NONE,
      codec: this.#codec,
      isLogAppendTime: logAppendTime !== undefined,
      isControl: isControl ?? false,
      hasDeleteHorizon: deleteHorizonMs !== undefined,
      lastOffsetDelta: this.#options.lastOffsetDelta ?? this.#lastOffsetDelta,
      baseTimestamp: this.#baseTimestamp,
      maxTimestamp: logAppendTime ?? this.#maxTimestamp,
      recordCount: this.#recordCount,
    }).bytes;
  }
}

/** The records and options of a complete batch. */
export interface BatchInit extends Omit<BatchBuilderOptions, 'writeLimit' | 'compressionRatio'> {
  readonly records: readonly AppendableRecord[];
  /** Defaults to no producer ID. */
  readonly producerState?: ProducerState | undefined;
}

/** Builds a batch from one or more records. The codec must have synchronous support, which zstd may lack. */
export function buildBatch(init: BatchInit): Buffer {
  return createBuilder(init).close(init.producerState);
}

/** Like `buildBatch`, but supports every codec and batch size. */
export function buildBatchAsync(init: BatchInit): Promise<Buffer> {
  return createBuilder(init).closeAsync(init.producerState);
}

function createBuilder(init: BatchInit): BatchBuilder {
  const builder = new BatchBuilder(init);
  for (const record of init.records) builder.append(record);
  return builder;
}
