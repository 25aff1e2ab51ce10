/**
 * Zero-copy reader for message formats v0 and v1. Kafka 4 writes neither, but old segments can contain them.
 *
 *   0       8       12    16     17          18                26 (18 in v0)
 *   offset  size    crc   magic  attributes  timestamp (v1)    keySize:int32 key valueSize:int32 value
 *
 * `size` counts the bytes after it. The checksum is CRC-32 (not CRC-32C), starting at the magic byte. A compressed
 * message is a wrapper: its value is a message set and its offset is that of the last inner message. In v1, inner
 * offsets are relative and start at 0.
 * @see Kafka's `LegacyRecord`, `AbstractLegacyRecordBatch`
 */

import { readInt64 } from '#core/base/int64.ts';
import { ByteReader, DecodeError } from '../byte-reader.ts';
import { ByteWriter } from '../byte-writer.ts';
import { CODEC, DECOMPRESSED_SIZE_MAX, decompress } from '../compression/compression.ts';
import { decompressLz4 } from '../compression/lz4.ts';
import { decodeMessage } from '../decode-messages.ts';
import { crc32 } from './checksum.ts';
import { BATCH_LOG_OVERHEAD, NONE } from './record-batch.ts';

const SIZE_OFFSET = 8;
const CRC_OFFSET = 12;
const MAGIC_OFFSET = 16;
const ATTRIBUTES_OFFSET = 17;
const TIMESTAMP_OFFSET = 18;
const KEY_SIZE_OFFSET = [18, 26] as const;
/** `size` of a message with null key and null value, by version. */
const SIZE_MIN = [14, 22] as const;

const CODEC_MASK = 0x07;
const LOG_APPEND_TIME = 0x08;

/** A view of a v0 or v1 message, which may be a compressed wrapper. */
export class LegacyMessage {
  readonly bytes: Buffer;
  readonly start: number;

  /** @throws {DecodeError} If there is no complete v0 or v1 message at `start`. */
  constructor(bytes: Buffer, start = 0) {
    this.bytes = bytes;
    this.start = start;
    const remaining = bytes.length - start;
    if (remaining < KEY_SIZE_OFFSET[0])
      throw new DecodeError(decodeMessage('lab.decode.messageHeaderCut', { size: remaining }), start);
    const { magic } = this;
    if (magic !== 0 && magic !== 1)
      throw new DecodeError(decodeMessage('lab.decode.magicNew', { magic }), start + MAGIC_OFFSET);
    const size = bytes.readInt32BE(start + SIZE_OFFSET);
    if (size < SIZE_MIN[magic] || size > remaining - BATCH_LOG_OVERHEAD) {
      throw new DecodeError(decodeMessage('lab.decode.messageClaims', { size }), start + SIZE_OFFSET);
    }
  }

  /** The message's offset. For a wrapper, the offset of its last inner message. */
  get offset(): number {
    return readInt64(this.bytes, this.start);
  }
  /** Total size in bytes, including the offset and size fields. */
  get size(): number {
    return this.bytes.readInt32BE(this.start + SIZE_OFFSET) + BATCH_LOG_OVERHEAD;
  }
  get crc(): number {
    return this.bytes.readUInt32BE(this.start + CRC_OFFSET);
  }
  get magic(): number {
    return this.bytes.readInt8(this.start + MAGIC_OFFSET);
  }
  get attributes(): number {
    return this.bytes.readInt8(this.start + ATTRIBUTES_OFFSET);
  }
  get codec(): number {
    return this.attributes & CODEC_MASK;
  }
  /** Always false in version 0, which has no timestamps. */
  get isLogAppendTime(): boolean {
    return this.magic > 0 && (this.attributes & LOG_APPEND_TIME) !== 0;
  }
  /** In ms; −1 in version 0. */
  get timestamp(): number {
    return this.magic === 0 ? NONE : readInt64(this.bytes, this.start + TIMESTAMP_OFFSET);
  }
  /** Computes the CRC-32 of the current contents. */
  computeCrc(): number {
    return crc32(this.bytes.subarray(this.start + MAGIC_OFFSET, this.start + this.size)) >>> 0;
  }
  get isCrcValid(): boolean {
    return this.crc === this.computeCrc();
  }

  /**
   * Returns the key and value. A wrapper's value is the compressed message set.
   * @throws {DecodeError} If a length is out of bounds.
   */
  content(): { readonly key: Buffer | null; readonly value: Buffer | null } {
    const position = this.start + KEY_SIZE_OFFSET[this.magic === 0 ? 0 : 1];
    const reader = new ByteReader(this.bytes, position, this.start + this.size);
    return { key: readSizeDelimited(reader), value: readSizeDelimited(reader) };
  }

  /** Returns a copy of the message with another key and value. */
  withContent({ key, value }: ReturnType<LegacyMessage['content']>): Buffer {
    const writer = new ByteWriter();
    writer.bytes(this.bytes.subarray(this.start, this.start + KEY_SIZE_OFFSET[this.magic === 0 ? 0 : 1]));
    for (const field of [key, value]) {
      writer.int32(field?.length ?? -1);
      if (field !== null) writer.bytes(field);
    }
    const bytes = writer.toBuffer();
    bytes.writeInt32BE(bytes.length - BATCH_LOG_OVERHEAD, SIZE_OFFSET);
    bytes.writeUInt32BE(new LegacyMessage(bytes).computeCrc(), CRC_OFFSET);
    return bytes;
  }
}

function readSizeDelimited(reader: ByteReader): Buffer | null {
  const size = reader.int32();
  return size < 0 ? null : reader.view(size);
}

/** A decoded v0 or v1 record. */
export interface LegacyRecord {
  readonly offset: number;
  /** In ms, as delivered to a consumer; −1 if there is none. */
  readonly timestamp: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

/**
 * Returns the message as a record, or the inner records of a wrapper.
 * @throws {DecodeError} If the inner messages are malformed or cannot be decompressed.
 */
export function readLegacyRecords(message: LegacyMessage, maxSize = DECOMPRESSED_SIZE_MAX): LegacyRecord[] {
  const { codec, offset, timestamp } = message;
  if (codec === CODEC.none) return [{ offset, timestamp, ...message.content() }];

  const inner = parseMessageSet(decompressWrapper(message, message.content().value, maxSize));
  const last = inner.at(-1);
  if (last === undefined) throw new DecodeError(decodeMessage('lab.decode.wrapsNone'), message.start);
  const base = computeBaseOffset(message, last);
  return inner.map((wrapped) => {
    if (wrapped.codec !== CODEC.none)
      throw new DecodeError(decodeMessage('lab.decode.wrappedTwice'), wrapped.start);
    return {
      offset: base + wrapped.offset,
      timestamp: wrapped.magic > 0 && message.isLogAppendTime ? timestamp : wrapped.timestamp,
      ...wrapped.content(),
    };
  });
}

/** Returns the base that makes the offsets of inner messages absolute. */
function computeBaseOffset(wrapper: LegacyMessage, last: LegacyMessage): number {
  // v0 inner offsets are already absolute. Early librdkafka versions left the wrapper offset at 0.
  if (wrapper.magic === 0 || wrapper.offset === 0) return 0;
  if (wrapper.offset < last.offset) {
    throw new DecodeError(
      decodeMessage('lab.decode.wrapperOffset', { offset: wrapper.offset, last: last.offset }),
      wrapper.start,
    );
  }
  return wrapper.offset - last.offset;
}

/**
 * Returns the base that makes a wrapper's inner offsets absolute.
 * @param inner The decompressed message set.
 * @throws {DecodeError} If the inner messages are malformed.
 */
export function computeInnerBaseOffset(wrapper: LegacyMessage, inner: Buffer): number {
  const last = parseMessageSet(inner).at(-1);
  return last === undefined ? 0 : computeBaseOffset(wrapper, last);
}

/**
 * Decompresses a wrapper's value into its message set.
 * @throws {DecodeError} If the value is null or malformed, or the format does not support the codec.
 */
export function decompressWrapper(
  { codec, magic, start }: Pick<LegacyMessage, 'codec' | 'magic' | 'start'>,
  value: Buffer | null,
  maxSize = DECOMPRESSED_SIZE_MAX,
): Buffer {
  if (value === null) throw new DecodeError(decodeMessage('lab.decode.noValue'), start);
  if (codec === CODEC.zstd) throw new DecodeError(decodeMessage('lab.decode.noZstd', { magic }), start);
  if (codec === CODEC.lz4) return decompressLz4(value, maxSize, { lenientHeader: magic === 0 });
  return decompress(codec, value, maxSize);
}

function parseMessageSet(bytes: Buffer): LegacyMessage[] {
  return Array.from(splitMessageSet(bytes), ({ start }) => new LegacyMessage(bytes, start));
}

/**
 * Yields the byte range of each message in a message set, ignoring a truncated last message.
 * @throws {DecodeError} If a size is invalid.
 */
export function* splitMessageSet(bytes: Buffer): Generator<{ start: number; end: number }, void> {
  for (let start = 0; bytes.length - start >= BATCH_LOG_OVERHEAD;) {
    const size = bytes.readInt32BE(start + SIZE_OFFSET);
    if (size < SIZE_MIN[0])
      throw new DecodeError(decodeMessage('lab.decode.messageClaims', { size }), start + SIZE_OFFSET);
    const end = start + BATCH_LOG_OVERHEAD + size;
    if (end > bytes.length) return;
    yield { start, end };
    start = end;
  }
}
