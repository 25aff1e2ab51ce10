/**
 * Compresses and decompresses record batch payloads by codec ID.
 *
 * Small batches are processed synchronously, large ones in the thread pool to avoid blocking the event loop. Use `canRunSync`
 * to choose. Decompression always has an output limit.
 * @see Kafka's `CompressionType`
 */
import { threadPool } from '#core/base/thread-pool.ts';
import { decodeMessage } from '../decode-messages.ts';
import { CompressionError } from './compression-error.ts';
import { compressGzip, compressGzipAsync, decompressGzip, decompressGzipAsync } from './gzip.ts';
import { compressLz4, compressLz4Async, decompressLz4, decompressLz4Async } from './lz4.ts';
import { compressSnappy, compressSnappyAsync, decompressSnappy, decompressSnappyAsync } from './snappy.ts';
import { compressZstd, compressZstdAsync, decompressZstd, decompressZstdAsync } from './zstd.ts';

/** The `compression.type` names, indexed by codec ID. */
export const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const;
export type CodecName = (typeof CODECS)[number];

/** Codec IDs as stored in the batch attributes. */
export const CODEC = { none: 0, gzip: 1, snappy: 2, lz4: 3, zstd: 4 } as const satisfies {
  readonly [name in CodecName]: number;
};

/** Returns a codec's name, or undefined for the unassigned IDs 5 to 7. */
export function codecName(codec: number): CodecName | undefined {
  return CODECS[codec];
}

/** Returns a codec's name for display, or `codec 5` for an undefined ID. */
export function formatCodec(codec: number): string {
  return CODECS[codec] ?? `codec ${codec}`;
}

/** Inputs of this many bytes or more are processed in the thread pool. */
export const SYNC_SIZE_MAX = 65536;

/** Default limit on a batch's decompressed size (256 MiB): above any realistic batch, but safe to allocate. */
export const DECOMPRESSED_SIZE_MAX = 268435456;

/** Returns true if `compress` or `decompress` may be used for `size` bytes of input; otherwise use its asynchronous form. */
export function canRunSync(codec: number, size: number): boolean {
  return codec === CODEC.none || size < SYNC_SIZE_MAX;
}

/**
 * Compresses synchronously; large input blocks the event loop.
 * @param level 1 to 9 or −1 for gzip, −131072 to 22 for zstd. Ignored for lz4 and snappy.
 */
export function compress(codec: number, bytes: Buffer, level?: number): Buffer {
  switch (codec) {
    case CODEC.none:
      return bytes;
    case CODEC.gzip:
      return compressGzip(bytes, level);
    case CODEC.snappy:
      return compressSnappy(bytes);
    case CODEC.lz4:
      return compressLz4(bytes);
    case CODEC.zstd:
      return compressZstd(bytes, level);
    default:
      throw unknownCodecError(codec);
  }
}

/** Compresses in the thread pool. */
export function compressAsync(codec: number, bytes: Buffer, level?: number): Promise<Buffer> {
  return threadPool.run(() => compressInPool(codec, bytes, level));
}

async function compressInPool(codec: number, bytes: Buffer, level?: number): Promise<Buffer> {
  switch (codec) {
    case CODEC.none:
      return bytes;
    case CODEC.gzip:
      return compressGzipAsync(bytes, level);
    case CODEC.snappy:
      return compressSnappyAsync(bytes);
    case CODEC.lz4:
      return compressLz4Async(bytes);
    case CODEC.zstd:
      return compressZstdAsync(bytes, level);
    default:
      throw unknownCodecError(codec);
  }
}

/**
 * Decompresses synchronously.
 * @throws {CompressionError} If the codec is unknown, the data is corrupt or the output exceeds `maxSize` bytes.
 */
export function decompress(codec: number, bytes: Buffer, maxSize = DECOMPRESSED_SIZE_MAX): Buffer {
  switch (codec) {
    case CODEC.none:
      return bytes;
    case CODEC.gzip:
      return decompressGzip(bytes, maxSize);
    case CODEC.snappy:
      return decompressSnappy(bytes, maxSize);
    case CODEC.lz4:
      return decompressLz4(bytes, maxSize);
    case CODEC.zstd:
      return decompressZstd(bytes, maxSize);
    default:
      throw unknownCodecError(codec);
  }
}

/**
 * Like `decompress`, but runs in the thread pool.
 * @param limitsMemory If true, `maxSize` also limits peak memory.
 */
export function decompressAsync(
  codec: number,
  bytes: Buffer,
  maxSize = DECOMPRESSED_SIZE_MAX,
  limitsMemory = false,
): Promise<Buffer> {
  return threadPool.run(() => decompressInPool(codec, bytes, maxSize, limitsMemory));
}

async function decompressInPool(
  codec: number,
  bytes: Buffer,
  maxSize: number,
  limitsMemory: boolean,
): Promise<Buffer> {
  switch (codec) {
    case CODEC.none:
      return bytes;
    case CODEC.gzip:
      return decompressGzipAsync(bytes, maxSize, limitsMemory);
    case CODEC.snappy:
      return decompressSnappyAsync(bytes, maxSize);
    case CODEC.lz4:
      return decompressLz4Async(bytes, maxSize);
    case CODEC.zstd:
      return decompressZstdAsync(bytes, maxSize, limitsMemory);
    default:
      throw unknownCodecError(codec);
  }
}

function unknownCodecError(codec: number): CompressionError {
  return new CompressionError('unknown-codec', decodeMessage('lab.decode.unknownCodec', { codec }));
}

type LevelConfig = Readonly<Record<`compression.${'gzip' | 'zstd'}.level`, number>>;

/** Returns the level that a producer or topic config sets for a codec, if the codec supports levels. */
export function getCompressionLevel(codec: number, config: LevelConfig): number | undefined {
  if (codec === CODEC.gzip) return config['compression.gzip.level'];
  return codec === CODEC.zstd ? config['compression.zstd.level'] : undefined;
}
