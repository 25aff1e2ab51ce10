/**
 * The v2 record format: length, attributes, timestamp and offset deltas, key, value and headers. Lengths are zig-zag
 * varints.
 * @see Kafka's `DefaultRecord`
 */
import { replaceLoneSurrogates } from '#core/base/utf8.ts';
import { varintSize, varlongSize, writeVarint, writeVarlong } from '../varint.ts';

export interface RecordHeader {
  readonly key: string;
  readonly value: Buffer | null;
}

/** The key, value and headers of a record to write. */
export interface RecordContent {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers?: readonly { readonly key: string; readonly value: Uint8Array | null }[] | undefined;
}

/** A record's offset and timestamp relative to the base values of its batch. */
export interface RecordDeltas {
  readonly offsetDelta: number;
  readonly timestampDelta: number;
}

/** A decoded record. The key, value and header values are views of the batch's decompressed bytes. */
export interface DefaultRecord {
  readonly offsetDelta: number;
  readonly timestampDelta: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly RecordHeader[];
  /** Position of the record in the buffer that it was read from. */
  readonly start: number;
  readonly end: number;
}

/** Maximum size of the length (5), attributes (1), timestamp delta (10) and offset delta (5). */
const RECORD_OVERHEAD_MAX = 21;

/**
 * Returns the size in bytes of the key, value and headers with their length prefixes. It does not depend on the
 * record's deltas.
 */
export function computeContentSize({ key, value, headers }: RecordContent): number {
  let size = computeFieldSize(key) + computeFieldSize(value);
  if (headers === undefined) return size + 1;
  size += varintSize(headers.length);
  for (const header of headers) {
    const keySize = Buffer.byteLength(replaceLoneSurrogates(header.key));
    size += varintSize(keySize) + keySize + computeFieldSize(header.value);
  }
  return size;
}

function computeFieldSize(bytes: Uint8Array | null): number {
  return bytes === null ? 1 : varintSize(bytes.length) + bytes.length;
}

/** Returns a record's size in bytes, excluding its length field. */
export function computeBodySize({ offsetDelta, timestampDelta }: RecordDeltas, contentSize: number): number {
  return 1 + varlongSize(timestampDelta) + varintSize(offsetDelta) + contentSize;
}

/** Returns a record's size in bytes, including its length field. */
export function computeRecordSize(bodySize: number): number {
  return varintSize(bodySize) + bodySize;
}

/** Returns an upper bound on a record's size in bytes, for any offset and timestamp delta. */
export function recordSizeUpperBound(contentSize: number): number {
  return RECORD_OVERHEAD_MAX + contentSize;
}

/** Writes a record into a buffer that has room for it. Returns the position after the record. */
export function writeRecord(
  destination: { readonly target: Buffer; readonly offset: number },
  record: RecordContent,
  deltas: RecordDeltas,
  bodySize: number,
): number {
  const { target } = destination;
  let position = writeVarint(target, destination.offset, bodySize);
  target[position++] = 0;
  position = writeVarlong(target, position, deltas.timestampDelta);
  position = writeVarint(target, position, deltas.offsetDelta);
  position = writeBytes(target, position, record.key);
  position = writeBytes(target, position, record.value);
  if (record.headers === undefined) return writeVarint(target, position, 0);
  position = writeVarint(target, position, record.headers.length);
  for (const header of record.headers) {
    const key = replaceLoneSurrogates(header.key);
    position = writeVarint(target, position, Buffer.byteLength(key));
    position += target.write(key, position, 'utf8');
    position = writeBytes(target, position, header.value);
  }
  return position;
}

function writeBytes(target: Buffer, offset: number, bytes: Uint8Array | null): number {
  if (bytes === null) return writeVarint(target, offset, -1);
  const position = writeVarint(target, offset, bytes.length);
  target.set(bytes, position);
  return position + bytes.length;
}
