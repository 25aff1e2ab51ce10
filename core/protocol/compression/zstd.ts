/**
 * zstd (RFC 8878). Asynchronous compression uses `@mongodb-js/zstd`; everything else prefers node:zlib, which lacks zstd
 * in Electron 25. Each is the other's fallback (ADR 0019). Concatenated frames are read as one stream.
 * @see Kafka's `ZstdCompression`
 */
import zlib from 'node:zlib';
import { loadNativeAddon, type NativeAddon } from '../records/native-addon.ts';
import { corruptDataError, outputTooLargeError } from './compression-error.ts';
import { checkOutputSize, outputLimitOptions, runZlibAsync, toCompressionError } from './gzip.ts';

/** Kafka's default level. */
const DEFAULT_LEVEL = 3;

/** True if this runtime supports synchronous zstd. */
export const isZstdSync = typeof zlib.zstdDecompressSync === 'function';

type ZstdAddon = NativeAddon<typeof import('@mongodb-js/zstd')>;
let addon: ZstdAddon | undefined;

/** Loads the bindings directly because the package's entry point drops the compression level. */
function loadAddon(): ZstdAddon {
  addon ??= loadNativeAddon('@mongodb-js/zstd/bindings.js');
  return addon;
}

function levelOptions(level: number): zlib.ZstdOptions {
  return { params: { [zlib.constants.ZSTD_c_compressionLevel]: level } };
}

/** Compresses with zstd. Requires `isZstdSync`. */
export function compressZstd(bytes: Buffer, level = DEFAULT_LEVEL): Buffer {
  return zlib.zstdCompressSync(bytes, levelOptions(level));
}

/** Compresses with zstd in the thread pool, on any runtime. */
export async function compressZstdAsync(bytes: Buffer, level = DEFAULT_LEVEL): Promise<Buffer> {
  if (!loadAddon().isAvailable && isZstdSync) return runZlibAsync('zstdCompress', bytes, levelOptions(level));
  return loadAddon().get().compress(bytes, level);
}

/**
 * Decompresses zstd data. Requires `isZstdSync`.
 * @throws {CompressionError} If it is corrupt or expands beyond `maxSize` bytes.
 */
export function decompressZstd(bytes: Buffer, maxSize: number): Buffer {
  const parts: Buffer[] = [];
  let remaining = maxSize;
  // Decompress one frame per call, because node:zlib silently stops after the first.
  for (const frame of splitZstdFrames(bytes)) {
    try {
      const output = zlib.zstdDecompressSync(frame.bytes, outputLimitOptions(remaining));
      parts.push(checkOutputSize('zstd', remaining, output));
    } catch (error) {
      throw toCompressionError('zstd', maxSize, error);
    }
    remaining -= parts.at(-1)?.length ?? 0;
  }
  return concatParts(parts);
}

/** Like `decompressZstd`, but runs in the thread pool, on any runtime. */
export async function decompressZstdAsync(
  bytes: Buffer,
  maxSize: number,
  limitsMemory = false,
): Promise<Buffer> {
  const frames = splitZstdFrames(bytes);
  if (!isZstdSync) return decompressWithAddon(bytes, frames, maxSize, limitsMemory);
  const parts: Buffer[] = [];
  let remaining = maxSize;
  for (const frame of frames) {
    try {
      parts.push(
        checkOutputSize(
          'zstd',
          remaining,
          await runZlibAsync(
            'zstdDecompress',
            frame.bytes,
            outputLimitOptions(remaining, limitsMemory && frames.length === 1),
          ),
        ),
      );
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

/**
 * The upper bound on the decompressed size is too high for short blocks, so it rejects data only if it also exceeds
 * this many bytes. The actual size is checked against the caller's limit after decompression.
 */
const OUTPUT_BOUND_THRESHOLD = 268435456;

/**
 * Decompresses with the native addon. It has no output limit, so the size is checked first against an upper bound from
 * the frame structure.
 */
async function decompressWithAddon(
  bytes: Buffer,
  frames: readonly ZstdFrame[],
  maxSize: number,
  limitsMemory: boolean,
): Promise<Buffer> {
  const declaredSize = frames.reduce((sum, frame) => sum + frame.declaredSize, 0);
  const maxOutputSize = frames.reduce((sum, frame) => sum + frame.maxOutputSize, 0);
  if (declaredSize > maxSize || maxOutputSize > Math.max(maxSize, limitsMemory ? 0 : OUTPUT_BOUND_THRESHOLD))
    throw outputTooLargeError('zstd', maxSize);
  const { decompress } = loadAddon().get();
  let output: Buffer;
  try {
    output = await decompress(bytes);
  } catch (error) {
    throw corruptDataError('zstd', error);
  }
  return checkOutputSize('zstd', maxSize, output);
}

const FRAME_MAGIC = 0xfd2fb528;
const SKIPPABLE_MAGIC = 0x184d2a50;
const BLOCK_MAX = 131072;
const DICTIONARY_ID_SIZES = [0, 1, 2, 4];

/** A frame with its declared content size (0 if absent) and an upper bound on its decompressed size, both in bytes. */
export interface ZstdFrame {
  readonly bytes: Buffer;
  readonly declaredSize: number;
  readonly maxOutputSize: number;
}

/**
 * Splits data into frames, omitting skippable ones.
 * @throws {CompressionError} If a frame is invalid or truncated.
 */
export function splitZstdFrames(bytes: Buffer): ZstdFrame[] {
  const frames: ZstdFrame[] = [];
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
    const header = readFrameHeader(bytes, position);
    const blocks = walkBlocks(bytes, header.end);
    const end = blocks.end + (header.hasChecksum ? 4 : 0);
    frames.push({
      bytes: bytes.subarray(position, end),
      declaredSize: header.contentSize,
      maxOutputSize: blocks.maxOutputSize,
    });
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

interface FrameHeader {
  readonly contentSize: number;
  readonly hasChecksum: boolean;
  readonly end: number;
}

function readFrameHeader(bytes: Buffer, start: number): FrameHeader {
  requireBytes(bytes, start, 5);
  const descriptor = bytes[start + 4] as number;
  const isSingleSegment = (descriptor & 0x20) !== 0;
  const sizeFlag = descriptor >> 6;
  const dictionaryIdSize = DICTIONARY_ID_SIZES[descriptor & 0x03] as number;
  const sizePosition = start + 5 + (isSingleSegment ? 0 : 1) + dictionaryIdSize;
  const sizeBytes = sizeFlag === 0 ? (isSingleSegment ? 1 : 0) : 2 ** sizeFlag;
  requireBytes(bytes, sizePosition, sizeBytes);
  return {
    contentSize: readContentSize(bytes, sizePosition, sizeBytes),
    hasChecksum: (descriptor & 0x04) !== 0,
    end: sizePosition + sizeBytes,
  };
}

function readContentSize(bytes: Buffer, position: number, size: number): number {
  switch (size) {
    case 0:
      return 0;
    case 1:
      return bytes[position] as number;
    case 2:
      return bytes.readUInt16LE(position) + 256;
    case 4:
      return bytes.readUInt32LE(position);
    default:
      return bytes.readUInt32LE(position) + bytes.readUInt32LE(position + 4) * 4294967296;
  }
}

/**
 * Returns a frame's end and output bound. Raw and RLE blocks declare their size; a compressed block expands to at most
 * 128 KiB.
 */
function walkBlocks(bytes: Buffer, start: number): { readonly maxOutputSize: number; readonly end: number } {
  let maxOutputSize = 0;
  let position = start;
  for (;;) {
    requireBytes(bytes, position, 3);
    const header = bytes.readUIntLE(position, 3);
    const type = (header >> 1) & 0x03;
    const size = header >> 3;
    maxOutputSize += type === 2 ? BLOCK_MAX : size;
    position += 3 + (type === 1 ? 1 : size);
    if (position > bytes.length) throw corruptDataError('zstd', 'ends within a block', bytes.length);
    if ((header & 1) === 1) return { maxOutputSize, end: position };
  }
}
