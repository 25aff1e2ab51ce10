import { uuidToBytes } from './uuid.ts';

const TWO_POW_32 = 4294967296;
/** 2^63: one more than Long.MAX_VALUE. */
const LONG_LIMIT = 2 ** 63;
/** Byte arrays of at least this size become separate chunks. Smaller ones are cheaper to copy. */
const PASS_THROUGH_SIZE = 4096;

/**
 * Writes big-endian primitives into a growing buffer. Large byte arrays are not copied, so `finish` returns a list of
 * chunks.
 */
export class ByteWriter {
  #chunks: Buffer[] = [];
  #current: Buffer;
  #start = 0;
  #offset = 0;
  #flushedSize = 0;

  constructor(initialSize = 256) {
    this.#current = Buffer.allocUnsafe(initialSize);
  }

  /** Bytes written so far. */
  get size(): number {
    return this.#flushedSize + this.#offset - this.#start;
  }

  #reserve(size: number): number {
    const position = this.#offset;
    if (position + size > this.#current.length) {
      const grown = Buffer.allocUnsafe(
        Math.max(this.#current.length * 2, position - this.#start + size + 256),
      );
      this.#current.copy(grown, 0, this.#start, position);
      this.#current = grown;
      this.#offset = position - this.#start + size;
      this.#start = 0;
      return this.#offset - size;
    }
    this.#offset = position + size;
    return position;
  }

  bool(value: boolean): void {
    const position = this.#reserve(1);
    this.#current[position] = value ? 1 : 0;
  }
  int8(value: number): void {
    const position = this.#reserve(1);
    this.#current.writeInt8(value, position);
  }
  int16(value: number): void {
    const position = this.#reserve(2);
    this.#current.writeInt16BE(value, position);
  }
  uint16(value: number): void {
    const position = this.#reserve(2);
    this.#current.writeUInt16BE(value, position);
  }
  int32(value: number): void {
    const position = this.#reserve(4);
    this.#current.writeInt32BE(value, position);
  }
  float64(value: number): void {
    const position = this.#reserve(8);
    this.#current.writeDoubleBE(value, position);
  }

  /**
   * Writes an int64. ±Infinity become Long.MAX_VALUE and Long.MIN_VALUE (ADR 0014).
   * @throws {RangeError} If the value is any other non-integer or is out of range.
   */
  int64(value: number): void {
    const position = this.#reserve(8);
    if (Number.isInteger(value) && Math.abs(value) < LONG_LIMIT) {
      const high = Math.floor(value / TWO_POW_32);
      this.#current.writeInt32BE(high, position);
      this.#current.writeUInt32BE(value - high * TWO_POW_32, position + 4);
    } else if (value === Infinity || value === -Infinity) {
      this.#current.writeInt32BE(value > 0 ? 2147483647 : -2147483648, position);
      this.#current.writeUInt32BE(value > 0 ? 4294967295 : 0, position + 4);
    } else {
      throw new RangeError(`int64 cannot hold ${value}`);
    }
  }

  exactInt64(value: bigint): void {
    const position = this.#reserve(8);
    this.#current.writeBigInt64BE(value, position);
  }

  uuid(value: string): void {
    this.bytes(uuidToBytes(value));
  }

  unsignedVarint(value: number): void {
    let rest = value;
    while (rest >= 0x80) {
      const position = this.#reserve(1);
      this.#current[position] = (rest & 0x7f) | 0x80;
      rest = Math.floor(rest / 128);
    }
    const position = this.#reserve(1);
    this.#current[position] = rest;
  }

  /** Writes raw bytes without a length prefix. */
  bytes(value: Uint8Array): void {
    if (value.length < PASS_THROUGH_SIZE) {
      const position = this.#reserve(value.length);
      this.#current.set(value, position);
      return;
    }
    this.#flush();
    this.#chunks.push(Buffer.from(value.buffer, value.byteOffset, value.byteLength));
    this.#flushedSize += value.length;
  }

  /** Writes a string as UTF-8. The caller must write the length prefix first. */
  text(value: string, byteLength: number): void {
    const position = this.#reserve(byteLength);
    this.#current.write(value, position, byteLength, 'utf8');
  }

  #flush(): void {
    if (this.#offset === this.#start) return;
    this.#chunks.push(this.#current.subarray(this.#start, this.#offset));
    this.#flushedSize += this.#offset - this.#start;
    this.#start = this.#offset;
  }

  /** Returns the output as chunks. The writer must not be used afterwards. */
  finish(): Buffer[] {
    this.#flush();
    return this.#chunks;
  }

  /** Returns the output as a single Buffer. */
  toBuffer(): Buffer {
    const chunks = this.finish();
    return chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
  }
}
