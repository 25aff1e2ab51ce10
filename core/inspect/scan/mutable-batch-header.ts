import { CODEC_MASK, CONTROL, DELETE_HORIZON, TRANSACTIONAL } from '#core/protocol/records/batch-layout.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { readBoundedLegacyRecords } from '../read/bounded-records.ts';

/**
 * The header of a batch of any format version. Unlike a `RecordBatch` view, it stays valid when the read buffer is
 * overwritten. A scan reuses one instance. A legacy message appears as a batch of one record, or of all its inner
 * messages if compressed.
 */
export class MutableBatchHeader {
  /** Byte position in the `.log`. */
  position = 0;
  size = 0;
  magic = 2;
  baseOffset = 0;
  lastOffset = 0;
  /** Record count from the header; 0 if compaction emptied the batch. */
  count = 0;
  attributes = 0;
  leaderEpoch = NONE;
  maxTimestamp = NONE;
  producerId = NONE;
  producerEpoch = NONE;
  baseSequence = NONE;

  get codec(): number {
    return this.attributes & CODEC_MASK;
  }
  get isTransactional(): boolean {
    return (this.attributes & TRANSACTIONAL) !== 0;
  }
  get isControl(): boolean {
    return (this.attributes & CONTROL) !== 0;
  }
  /** True if the log cleaner has set a delete horizon. */
  get hasDeleteHorizon(): boolean {
    return (this.attributes & DELETE_HORIZON) !== 0;
  }
  /** True if compaction removed records between the base offset and the last offset. */
  get isSparse(): boolean {
    return this.count !== this.lastOffset - this.baseOffset + 1;
  }

  /** Loads the v2 header at index `start` of `bytes`. */
  readV2(bytes: Buffer, start: number, position: number): void {
    const batch = new RecordBatch(bytes, start);
    this.position = position;
    this.size = batch.size;
    this.magic = 2;
    this.baseOffset = batch.baseOffset;
    this.leaderEpoch = batch.partitionLeaderEpoch;
    this.attributes = batch.attributes;
    this.lastOffset = this.baseOffset + batch.lastOffsetDelta;
    this.maxTimestamp = batch.maxTimestamp;
    this.producerId = batch.producerId;
    this.producerEpoch = batch.producerEpoch;
    this.baseSequence = batch.baseSequence;
    this.count = batch.recordCount;
  }

  /**
   * Loads the complete v0 or v1 message at index `start` of `bytes`.
   * @throws {DecodeError} If its inner messages cannot be decoded.
   */
  readLegacy(bytes: Buffer, start: number, position: number): void {
    const message = new LegacyMessage(bytes, start);
    this.position = position;
    this.size = message.size;
    this.magic = message.magic;
    this.leaderEpoch = NONE;
    this.attributes = message.codec;
    this.lastOffset = message.offset;
    this.maxTimestamp = message.timestamp;
    this.producerId = NONE;
    this.producerEpoch = NONE;
    this.baseSequence = NONE;
    this.baseOffset = message.offset;
    this.count = 1;
    if (message.codec === 0) return;
    const records = readBoundedLegacyRecords(message);
    this.baseOffset = records[0]?.offset ?? message.offset;
    // Early librdkafka versions wrote wrappers with offset 0, so fall back to the last inner offset.
    this.lastOffset = Math.max(message.offset, records.at(-1)?.offset ?? 0);
    this.count = records.length;
  }
}
