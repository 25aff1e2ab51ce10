/**
 * gzip (RFC 1952). Concatenated members are read as one stream, like Java's `GZIPInputStream`.
 * @see Kafka's `GzipCompression`
 */
import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { CompressionError, corruptDataError, outputTooLargeError } from './compression-error.ts';

const FLAGS_OFFSET = 3;
const RESERVED_FLAGS = 0xe0;
const CHUNKED_OUTPUT_BYTES_MAX = 32 * 1024 * 1024;
/** Each output chunk takes a round trip to the thread pool. With the default of 16 KiB, these dominate on a busy machine. */
const ASYNC_CHUNK_BYTES = 256 * 1024;

/** Runs a node:zlib function in the thread pool. */
export function runZlibAsync(
  name: 'gzip' | 'gunzip' | 'zstdCompress' | 'zstdDecompress',
  bytes: Buffer,
  options: zlib.ZlibOptions & zlib.ZstdOptions,
): Promise<Buffer> {
  return promisify<Buffer, typeof options, Buffer>(zlib[name])(bytes, options);
}

/** Compresses with gzip. `level` is 1 to 9, or −1 for zlib's default. */
export function compressGzip(bytes: Buffer, level = -1): Buffer {
  return zlib.gzipSync(bytes, { level });
}

/** Like `compressGzip`, but runs in the thread pool. */
export function compressGzipAsync(bytes: Buffer, level = -1): Promise<Buffer> {
  return runZlibAsync('gzip', bytes, { level });
}

/**
 * Decompresses gzip data.
 * @throws {CompressionError} If it is corrupt or expands beyond `maxSize` bytes.
 */
export function decompressGzip(bytes: Buffer, maxSize: number): Buffer {
  try {
    return checkOutputSize(
      'gzip',
      maxSize,
      zlib.gunzipSync(clearReservedFlags(bytes), outputLimitOptions(maxSize)),
    );
  } catch (error) {
    throw toCompressionError('gzip', maxSize, error);
  }
}

/** Like `decompressGzip`, but runs in the thread pool. */
export async function decompressGzipAsync(
  bytes: Buffer,
  maxSize: number,
  limitsMemory = false,
): Promise<Buffer> {
  const options = { chunkSize: ASYNC_CHUNK_BYTES, ...outputLimitOptions(maxSize, limitsMemory) };
  try {
    return checkOutputSize('gzip', maxSize, await runZlibAsync('gunzip', clearReservedFlags(bytes), options));
  } catch (error) {
    throw toCompressionError('gzip', maxSize, error);
  }
}

/** Clears the reserved header flags, which zlib rejects but Java ignores. */
function clearReservedFlags(bytes: Buffer): Buffer {
  const flags = bytes[FLAGS_OFFSET] ?? 0;
  if ((flags & RESERVED_FLAGS) === 0) return bytes;
  const cleared = Buffer.from(bytes);
  cleared[FLAGS_OFFSET] = flags & ~RESERVED_FLAGS;
  return cleared;
}

/**
 * Returns node:zlib options that limit output to `maxSize` bytes. The smallest limit it accepts is 1.
 * @param limitsMemory See `decompressAsync`.
 */
export function outputLimitOptions(
  maxSize: number,
  limitsMemory = false,
): { readonly maxOutputLength: number; readonly chunkSize?: number } {
  const maxOutputLength = Math.max(maxSize, 1);
  // Use a single output buffer. Joining chunks would double the memory, whereas unused pages of a large buffer take no
  // physical memory.
  return limitsMemory && maxSize > CHUNKED_OUTPUT_BYTES_MAX
    ? { maxOutputLength, chunkSize: maxSize + 1 }
    : { maxOutputLength };
}

/**
 * Returns `output` after checking its size.
 * @throws {CompressionError} If it exceeds `maxSize` bytes.
 */
export function checkOutputSize(codec: string, maxSize: number, output: Buffer): Buffer {
  if (output.length > maxSize) throw outputTooLargeError(codec, maxSize);
  return output;
}

/** Converts a node:zlib error to a `CompressionError`. */
export function toCompressionError(codec: string, maxSize: number, error: unknown): CompressionError {
  if (error instanceof CompressionError) return error;
  const code = (error as { readonly code?: unknown }).code;
  return code === 'ERR_BUFFER_TOO_LARGE'
    ? outputTooLargeError(codec, maxSize)
    : corruptDataError(codec, error);
}
