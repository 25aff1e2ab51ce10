/**
 * zstd (RFC 8878). Asynchronous compression uses `@mongodb-js/zstd` where it can be loaded, and everything else node:zlib (ADR 0019).
 * Concatenated frames are read as one stream.
 * @see Kafka's `ZstdCompression`
 */
import zlib from 'node:zlib';
import { loadNativeAddon } from '../records/native-addon.ts';
import { corruptDataError } from './compression-error.ts';
import { checkOutputSize, outputLimitOptions, runZlibAsync, toCompressionError } from './gzip.ts';

/** Kafka's default level. */
const DEFAULT_LEVEL = 3;

/** The bindings are loaded directly, because the package's entry point drops the compression level. */
const addon = loadNativeAddon<typeof import('@mongodb-js/zstd')>('@mongodb-js/zstd/bindings.js');

/** A producer's batches compress alike. Output that fits into one chunk is not copied again, which saves a fifth of the time. */
let lastRatio = 1;
const CHUNK_SLACK_BYTES = 8 * 1024;
const CHUNK_BYTES_MAX = 1024 * 1024;

function levelOptions(level: number): zlib.ZstdOptions {
  return { params: { [zlib.constants.ZSTD_c_compressionLevel]: level } };
}

/** Compresses with zstd. */
export function compressZstd(bytes: Buffer, level = DEFAULT_LEVEL): Buffer {
  return zlib.zstdCompressSync(bytes, levelOptions(level));
}

/** Compresses with zstd in the thread pool. */
export async function compressZstdAsync(bytes: Buffer, level = DEFAULT_LEVEL): Promise<Buffer> {
  if (!addon.isAvailable) return runZlibAsync('zstdCompress', bytes, levelOptions(level));
  return addon.get().compress(bytes, level);
}

/**
 * Decompresses zstd data.
 * @throws {CompressionError} If it is corrupt or expands beyond `maxSize` bytes.
 */
export function decompressZstd(bytes: Buffer, maxSize: number): Buffer {
  const parts: Buffer[] = [];
  let remaining = maxSize;
  for (const frame of splitFrames(bytes)) {
    try {
      const chunkSize = Math.min(Math.ceil(frame.length * lastRatio) + CHUNK_SLACK_BYTES, CHUNK_BYTES_MAX);
      const output = zlib.zstdDecompressSync(frame, { chunkSize, ...outputLimitOptions(remaining) });
      lastRatio = output.length / frame.length;
      parts.push(checkOutputSize('zstd', remaining, output));
    } catch (error) {
      throw toCompressionError('zstd', maxSize, error);
    }
    remaining -= parts.at(-1)?.length ?? 0;
  }
  return concatParts(parts);
}

/** Like `decompressZstd`, but runs in the thread pool. */
export async function decompressZstdAsync(
  bytes: Buffer,
  maxSize: number,
  limitsMemory = false,
): Promise<Buffer> {
  const frames = splitFrames(bytes);
  const parts: Buffer[] = [];
  let remaining = maxSize;
  for (const frame of frames) {
    try {
      const options = outputLimitOptions(remaining, limitsMemory && frames.length === 1);
      parts.push(checkOutputSize('zstd', remaining, await runZlibAsync('zstdDecompress', frame, options)));
    } catch (error) {
      throw toCompressionError('zstd', maxSize, error);
    }
    remaining -= parts.at(-1)?.length ?? 0;
  }
  return concatParts(parts);
}

function concatParts(parts: readonly Buffer[]): Buffer {
  return parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts);
}

const FRAME_MAGIC = 0xfd2fb528;
const SKIPPABLE_MAGIC = 0x184d2a50;
const RLE_BLOCK = 1;
const DICTIONARY_ID_SIZES = [0, 1, 2, 4];

/**
 * Splits data into frames, omitting skippable ones. In Node 26.0, node:zlib stops after the first frame and accepts a truncated one.
 * @throws {CompressionError} If a frame is invalid or truncated.
 */
function splitFrames(bytes: Buffer): Buffer[] {
  const frames: Buffer[] = [];
  let position = 0;
  while (position < bytes.length) {
    requireBytes(bytes, position, 4);
    const magic = bytes.readUInt32LE(position);
    if ((magic & 0xfffffff0) >>> 0 === SKIPPABLE_MAGIC) {
      requireBytes(bytes, position, 8);
      position += 8 + bytes.readUInt32LE(position + 4);
      continue;
    }
    if (magic !== FRAME_MAGIC) throw corruptDataError('zstd', 'not a zstd frame', position);
    const end = findFrameEnd(bytes, position);
    frames.push(bytes.subarray(position, end));
    position = end;
  }
  if (position === 0 || position > bytes.length) {
    throw corruptDataError('zstd', 'ends within a frame', bytes.length);
  }
  return frames;
}

function requireBytes(bytes: Buffer, position: number, size: number): void {
  if (bytes.length - position < size) throw corruptDataError('zstd', 'ends within a frame', bytes.length);
}

function findFrameEnd(bytes: Buffer, start: number): number {
  requireBytes(bytes, start, 5);
  const descriptor = bytes[start + 4] as number;
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const sizeFlag = descriptor >> 6;
  const sizeBytes = sizeFlag === 0 ? Number(isSingleSegment) : 2 ** sizeFlag;
  const dictionaryIdBytes = DICTIONARY_ID_SIZES[descriptor & 0x03] as number;
  const checksumBytes = (descriptor & 0x04) === 0 ? 0 : 4;
  let position = start + 5 + (isSingleSegment ? 0 : 1) + dictionaryIdBytes + sizeBytes;
  for (;;) {
    requireBytes(bytes, position, 3);
    const header = bytes.readUIntLE(position, 3);
    position += 3 + (((header >> 1) & 0x03) === RLE_BLOCK ? 1 : header >> 3);
    if (position > bytes.length) throw corruptDataError('zstd', 'ends within a block', bytes.length);
    if ((header & 1) === 1) return position + checksumBytes;
  }
}
