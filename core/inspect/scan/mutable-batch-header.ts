import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import {
  ATTRIBUTES,
  BASE_SEQUENCE,
  CODEC_MASK,
  CONTROL,
  DELETE_HORIZON,
  LAST_OFFSET_DELTA,
  LEADER_EPOCH,
  LENGTH,
  LOG_APPEND_TIME,
  MAX_TIMESTAMP,
  PRODUCER_EPOCH,
  PRODUCER_ID,
  RECORD_COUNT,
  TRANSACTIONAL,
} from '#core/protocol/records/batch-layout.ts';
import { LegacyMessage, readLegacyRecords } from '#core/protocol/records/legacy-record.ts';
import { BATCH_LOG_OVERHEAD, NONE, readLong } from '#core/protocol/records/record-batch.ts';

/**
 * The header of a batch of any format version. A scan reuses one instance to avoid allocation. A legacy message appears
 * as a batch of one record, or of all its inner messages if compressed.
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
  get isLogAppendTime(): boolean {
    return (this.attributes & LOG_APPEND_TIME) !== 0;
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
  /** True when records between base and last offset were removed. */
  get isSparse(): boolean {
    return this.count !== this.lastOffset - this.baseOffset + 1;
  }

  /** Loads the v2 header at index `start` of `bytes`. */
  readCurrent(bytes: Buffer, start: number, position: number): void {
    this.position = position;
    this.size = bytes.readInt32BE(start + LENGTH) + BATCH_LOG_OVERHEAD;
    this.magic = 2;
    this.baseOffset = readLong(bytes, start);
    this.leaderEpoch = bytes.readInt32BE(start + LEADER_EPOCH);
    this.attributes = bytes.readInt16BE(start + ATTRIBUTES);
    this.lastOffset = this.baseOffset + bytes.readInt32BE(start + LAST_OFFSET_DELTA);
    this.maxTimestamp = readLong(bytes, start + MAX_TIMESTAMP);
    this.producerId = readLong(bytes, start + PRODUCER_ID);
    this.producerEpoch = bytes.readInt16BE(start + PRODUCER_EPOCH);
    this.baseSequence = bytes.readInt32BE(start + BASE_SEQUENCE);
    this.count = bytes.readInt32BE(start + RECORD_COUNT);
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
    // Keep only the codec and the timestamp type. Format v0 has no timestamp type bit.
    this.attributes = message.codec | (message.isLogAppendTime ? LOG_APPEND_TIME : 0);
    this.lastOffset = message.offset;
    this.maxTimestamp = message.timestamp;
    this.producerId = NONE;
    this.producerEpoch = NONE;
    this.baseSequence = NONE;
    this.baseOffset = message.offset;
    this.count = 1;
    if (message.codec === 0) return;
    const records = readLegacyRecords(message);
    const [first] = records;
    if (first === undefined) throw new DecodeError(decodeMessage('lab.decode.wrapsNone'), start);
    this.baseOffset = first.offset;
    // Early librdkafka versions wrote wrappers with offset 0, so fall back to the last inner offset.
    this.lastOffset = Math.max(message.offset, records.at(-1)?.offset ?? 0);
    this.count = records.length;
  }
}
