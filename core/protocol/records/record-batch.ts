/**
 * The record batch format (magic 2). Fields by byte position:
 *
 *   0           8       12     16     17   21          23               27             35
 *   baseOffset  length  epoch  magic  crc  attributes  lastOffsetDelta  baseTimestamp  maxTimestamp
 *   43          51             53            57           61
 *   producerId  producerEpoch  baseSequence  recordCount  records …
 *
 * The CRC excludes the base offset, length and partition leader epoch, so a leader can assign them without recomputing
 * it.
 * @see Kafka's `DefaultRecordBatch`
 */

import { readInt64, writeInt64 } from '#core/base/int64.ts';
import {
  ATTRIBUTES,
  BASE_SEQUENCE,
  BASE_TIMESTAMP,
  CODEC_MASK,
  CONTROL,
  CRC,
  DELETE_HORIZON,
  LAST_OFFSET_DELTA,
  LEADER_EPOCH,
  LENGTH,
  LOG_APPEND_TIME,
  MAGIC,
  MAX_TIMESTAMP,
  PRODUCER_EPOCH,
  PRODUCER_ID,
  RECORD_COUNT,
  TRANSACTIONAL,
} from './batch-layout.ts';
import { crc32c } from './checksum.ts';
import { addSequence } from './sequence.ts';

export const BATCH_HEADER_SIZE = 61;
/** Size of the base offset and length fields, which `length` excludes. */
export const BATCH_LOG_OVERHEAD = 12;

/** Kafka's sentinel for a missing timestamp, producer ID, sequence number or epoch. */
export const NONE = -1;

/** A zero-copy view of the record batch at position `start` of `bytes`. Setters modify the underlying buffer. */
export class RecordBatch {
  readonly bytes: Buffer;
  readonly start: number;

  /** The caller must ensure that the buffer contains a complete header. */
  constructor(bytes: Buffer, start = 0) {
    this.bytes = bytes;
    this.start = start;
  }

  get baseOffset(): number {
    return readInt64(this.bytes, this.start);
  }
  set baseOffset(offset: number) {
    writeInt64(this.bytes, this.start, offset);
  }
  /** Total size of the batch in bytes. */
  get size(): number {
    return this.bytes.readInt32BE(this.start + LENGTH) + BATCH_LOG_OVERHEAD;
  }
  get partitionLeaderEpoch(): number {
    return this.bytes.readInt32BE(this.start + LEADER_EPOCH);
  }
  set partitionLeaderEpoch(epoch: number) {
    this.bytes.writeInt32BE(epoch, this.start + LEADER_EPOCH);
  }
  get magic(): number {
    return this.bytes.readInt8(this.start + MAGIC);
  }
  get crc(): number {
    return this.bytes.readUInt32BE(this.start + CRC);
  }
  get attributes(): number {
    return this.bytes.readInt16BE(this.start + ATTRIBUTES);
  }
  /** 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd; 5 to 7 are not defined. */
  get codec(): number {
    return this.attributes & CODEC_MASK;
  }
  get isLogAppendTime(): boolean {
    return (this.attributes & LOG_APPEND_TIME) !== 0;
  }
  get isTransactional(): boolean {
    return (this.attributes & TRANSACTIONAL) !== 0;
  }
  get isControl(): boolean {
    return (this.attributes & CONTROL) !== 0;
  }
  /** True if the log cleaner has replaced the base timestamp with a delete horizon. */
  get hasDeleteHorizon(): boolean {
    return (this.attributes & DELETE_HORIZON) !== 0;
  }
  get lastOffsetDelta(): number {
    return this.bytes.readInt32BE(this.start + LAST_OFFSET_DELTA);
  }
  get lastOffset(): number {
    return this.baseOffset + this.lastOffsetDelta;
  }
  get nextOffset(): number {
    return this.lastOffset + 1;
  }
  get baseTimestamp(): number {
    return readInt64(this.bytes, this.start + BASE_TIMESTAMP);
  }
  get maxTimestamp(): number {
    return readInt64(this.bytes, this.start + MAX_TIMESTAMP);
  }
  get producerId(): number {
    return readInt64(this.bytes, this.start + PRODUCER_ID);
  }
  get hasProducerId(): boolean {
    return this.producerId > NONE;
  }
  get producerEpoch(): number {
    return this.bytes.readInt16BE(this.start + PRODUCER_EPOCH);
  }
  get baseSequence(): number {
    return this.bytes.readInt32BE(this.start + BASE_SEQUENCE);
  }
  get lastSequence(): number {
    const base = this.baseSequence;
    return base === NONE ? NONE : addSequence(base, this.lastOffsetDelta);
  }
  get recordCount(): number {
    return this.bytes.readInt32BE(this.start + RECORD_COUNT);
  }
  /** The records, compressed if a codec is set. */
  get payload(): Buffer {
    return this.bytes.subarray(this.start + BATCH_HEADER_SIZE, this.start + this.size);
  }
  /** A view of the batch's bytes, including the header. */
  get batchBytes(): Buffer {
    return this.bytes.subarray(this.start, this.start + this.size);
  }

  /** Computes the CRC-32C of the current contents. */
  computeCrc(): number {
    return crc32c(this.bytes.subarray(this.start + ATTRIBUTES, this.start + this.size)) >>> 0;
  }
  get isCrcValid(): boolean {
    return this.crc === this.computeCrc();
  }

  /** Sets the max timestamp and the timestamp type, and updates the CRC. */
  setMaxTimestamp(timestamp: number, isLogAppendTime: boolean): void {
    const attributes = isLogAppendTime
      ? this.attributes | LOG_APPEND_TIME
      : this.attributes & ~LOG_APPEND_TIME;
    if (timestamp === this.maxTimestamp && attributes === this.attributes) return;
    this.bytes.writeInt16BE(attributes, this.start + ATTRIBUTES);
    writeInt64(this.bytes, this.start + MAX_TIMESTAMP, timestamp);
    this.updateCrc();
  }

  /** Sets the producer fields. Call `updateCrc` before sending the batch. */
  setProducerState(state: ProducerState): void {
    this.bytes.writeInt16BE(
      state.isTransactional ? this.attributes | TRANSACTIONAL : this.attributes & ~TRANSACTIONAL,
      this.start + ATTRIBUTES,
    );
    writeInt64(this.bytes, this.start + PRODUCER_ID, state.producerId);
    this.bytes.writeInt16BE(state.producerEpoch, this.start + PRODUCER_EPOCH);
    this.bytes.writeInt32BE(state.baseSequence, this.start + BASE_SEQUENCE);
  }

  updateCrc(): void {
    this.bytes.writeUInt32BE(this.computeCrc(), this.start + CRC);
  }
}

/** The producer fields of a batch header. */
export interface ProducerState {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly isTransactional: boolean;
}

/** The fields needed to write a batch header. */
export interface BatchHeader extends ProducerState {
  readonly baseOffset: number;
  readonly partitionLeaderEpoch: number;
  readonly codec: number;
  readonly isLogAppendTime: boolean;
  readonly isControl: boolean;
  readonly hasDeleteHorizon: boolean;
  readonly lastOffsetDelta: number;
  readonly baseTimestamp: number;
  readonly maxTimestamp: number;
  readonly recordCount: number;
}

/** Writes the header and CRC. The records must already occupy `bytes` from `BATCH_HEADER_SIZE` to the end. */
export function writeBatchHeader(bytes: Buffer, header: BatchHeader): RecordBatch {
  const batch = writeBatchHeaderWithoutCrc(bytes, header);
  batch.updateCrc();
  return batch;
}

/** Like `writeBatchHeader`, but leaves the CRC at 0, for a batch whose producer state is set later. */
export function writeBatchHeaderWithoutCrc(bytes: Buffer, header: BatchHeader): RecordBatch {
  writeInt64(bytes, 0, header.baseOffset);
  bytes.writeInt32BE(bytes.length - BATCH_LOG_OVERHEAD, LENGTH);
  bytes.writeInt32BE(header.partitionLeaderEpoch, LEADER_EPOCH);
  bytes.writeInt8(2, MAGIC);
  bytes.writeUInt32BE(0, CRC);
  bytes.writeInt16BE(
    header.codec |
      (header.isLogAppendTime ? LOG_APPEND_TIME : 0) |
      (header.isTransactional ? TRANSACTIONAL : 0) |
      (header.isControl ? CONTROL : 0) |
      (header.hasDeleteHorizon ? DELETE_HORIZON : 0),
    ATTRIBUTES,
  );
  bytes.writeInt32BE(header.lastOffsetDelta, LAST_OFFSET_DELTA);
  writeInt64(bytes, BASE_TIMESTAMP, header.baseTimestamp);
  writeInt64(bytes, MAX_TIMESTAMP, header.maxTimestamp);
  writeInt64(bytes, PRODUCER_ID, header.producerId);
  bytes.writeInt16BE(header.producerEpoch, PRODUCER_EPOCH);
  bytes.writeInt32BE(header.baseSequence, BASE_SEQUENCE);
  bytes.writeInt32BE(header.recordCount, RECORD_COUNT);
  return new RecordBatch(bytes);
}
