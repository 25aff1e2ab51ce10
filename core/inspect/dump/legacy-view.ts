/**
 * Reads v0 and v1 messages as Kafka's tools do, validating each field only on access.
 *
 *   0     4       5            6 (timestamp:int64, not in version 0)    key: size:int32 bytes   value: size:int32 bytes
 *   crc   magic   attributes
 *
 * @see Kafka's `LegacyRecord`, `AbstractLegacyRecordBatch`
 */

import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { CODEC_MASK, LOG_APPEND_TIME } from '#core/protocol/records/batch-layout.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { decompressWrapper, splitMessageSet } from '#core/protocol/records/legacy-record.ts';
import { BATCH_LOG_OVERHEAD } from '#core/protocol/records/record-batch.ts';

const MAGIC_POSITION = 4;
const ATTRIBUTES_POSITION = 5;
const TIMESTAMP_POSITION = 6;
const NO_TIMESTAMP = -1n;

/** Kafka's timestamp type names. */
export type TimestampType = 'NoTimestampType' | 'CreateTime' | 'LogAppendTime';

/** A lazily parsed legacy message or compressed wrapper. */
export class LegacyView {
  /** The absolute offset. */
  readonly offset: bigint;
  /** The message, starting at its CRC. */
  readonly #bytes: Buffer;
  /** The wrapper's timestamp, if it overrides this message's (LogAppendTime). */
  readonly #wrapperTimestamp: bigint | undefined;

  constructor(entry: Buffer, baseOffset = 0n, wrapperTimestamp?: bigint) {
    this.offset = BigInt.asIntN(64, baseOffset + entry.readBigInt64BE(0));
    this.#bytes = entry.subarray(BATCH_LOG_OVERHEAD);
    this.#wrapperTimestamp = wrapperTimestamp;
  }

  get magic(): number {
    return this.#bytes.readInt8(MAGIC_POSITION);
  }
  get codec(): number {
    return this.#bytes.readInt8(ATTRIBUTES_POSITION) & CODEC_MASK;
  }
  get timestampType(): TimestampType {
    if (this.magic === 0) return 'NoTimestampType';
    return (this.#bytes.readInt8(ATTRIBUTES_POSITION) & LOG_APPEND_TIME) === 0
      ? 'CreateTime'
      : 'LogAppendTime';
  }
  get timestamp(): bigint {
    if (this.magic === 0) return NO_TIMESTAMP;
    if (this.#wrapperTimestamp !== undefined) return this.#wrapperTimestamp;
    this.#checkBounds(TIMESTAMP_POSITION, 8);
    return this.#bytes.readBigInt64BE(TIMESTAMP_POSITION);
  }
  get crc(): number {
    return this.#bytes.readUInt32BE(0);
  }
  get isValid(): boolean {
    return this.crc === crc32(this.#bytes.subarray(MAGIC_POSITION)) >>> 0;
  }

  get formatSpecificText(): string {
    return `isValid: ${this.isValid} crc: ${this.crc}`;
  }

  get #keySizePosition(): number {
    return this.magic === 0 ? TIMESTAMP_POSITION : TIMESTAMP_POSITION + 8;
  }
  get #valueSizePosition(): number {
    return this.#keySizePosition + 4 + Math.max(0, this.keySize);
  }
  /** The stored key size; negative for a null key. */
  get keySize(): number {
    return this.#readInt32(this.#keySizePosition);
  }
  get valueSize(): number {
    return this.#readInt32(this.#valueSizePosition);
  }
  get key(): Buffer | null {
    return this.#readSizedBytes(this.#keySizePosition, this.keySize);
  }
  get value(): Buffer | null {
    return this.#readSizedBytes(this.#valueSizePosition, this.valueSize);
  }

  #readInt32(position: number): number {
    this.#checkBounds(position, 4);
    return this.#bytes.readInt32BE(position);
  }

  #readSizedBytes(sizePosition: number, size: number): Buffer | null {
    if (size < 0) return null;
    this.#checkBounds(sizePosition + 4, size);
    return this.#bytes.subarray(sizePosition + 4, sizePosition + 4 + size);
  }

  #checkBounds(position: number, size: number): void {
    if (position + size > this.#bytes.length) {
      throw new DecodeError(
        decodeMessage('lab.decode.messageClaims', { size: this.#bytes.length }),
        position,
      );
    }
  }
}

/**
 * Yields the message of a log entry, or its inner messages if it is compressed.
 * @throws {DecodeError} If decompression fails, or at the first malformed message.
 */
export function* iterateLegacyMessages(bytes: Buffer): Generator<LegacyView, void> {
  const outer = new LegacyView(bytes);
  if (outer.codec === CODEC.none) {
    yield outer;
    return;
  }
  if (outer.magic < 0)
    throw new DecodeError(decodeMessage('lab.decode.magicNew', { magic: outer.magic }), MAGIC_POSITION);
  const inner = decompressWrapper({ codec: outer.codec, magic: outer.magic, start: 0 }, outer.value);
  const last = findLastOffset(inner);
  const base = computeBaseOffset(outer, last);
  const wrapperTimestamp = outer.timestampType === 'LogAppendTime' ? outer.timestamp : undefined;
  for (const { start, end } of splitMessageSet(inner)) {
    const message = new LegacyView(inner.subarray(start, end), base, wrapperTimestamp);
    if (message.codec !== CODEC.none) throw new DecodeError(decodeMessage('lab.decode.wrappedTwice'), 0);
    yield message;
  }
}

/** Returns the last inner offset. Reading all entries also detects an invalid length before any message is printed. */
function findLastOffset(inner: Buffer): bigint {
  let last: bigint | undefined;
  for (const { start } of splitMessageSet(inner)) last = inner.readBigInt64BE(start);
  if (last === undefined) throw new DecodeError(decodeMessage('lab.decode.wrapsNone'), 0);
  return last;
}

/** Returns the value to add to inner offsets. In format v0 they are already absolute. */
function computeBaseOffset({ magic, offset }: LegacyView, last: bigint): bigint {
  if (magic === 0 || offset === 0n) return 0n;
  if (offset < last)
    throw new DecodeError(
      decodeMessage('lab.decode.wrapperOffset', { offset: String(offset), last: String(last) }),
      0,
    );
  return offset - last;
}
