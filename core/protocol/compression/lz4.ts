/**
 * LZ4 frames (little-endian), as written by Kafka's `KafkaLZ4BlockOutputStream`:
 *
 *   04 22 4D 18   FLG = 60   BD = 40   HC = 82   ( size:uint32  block )*   00 00 00 00
 *
 * FLG 60: version 1, independent blocks, no checksums, no content size. BD 40: blocks of up to 64 KiB. HC: second byte
 * of the xxHash32 of FLG and BD. A block is uncompressed if bit 31 of its size is set.
 *
 * Decompression accepts any frame with independent blocks. Like Kafka, it verifies block checksums and ignores the
 * content size, the content checksum and bytes after the end mark. Magic 0 frames have an incorrect HC, because Kafka's
 * original writer hashed too many bytes; see `lenientHeader`.
 * @see Kafka's `Lz4BlockInputStream`
 */

import { copyToRecyclable } from '#core/base/recycled-buffers.ts';
import { loadNativeAddon } from '../records/native-addon.ts';
import { corruptDataError, outputTooLargeError } from './compression-error.ts';
import { decodeLz4Block } from './lz4-block.ts';

const addon = loadNativeAddon<typeof import('lz4-napi')>('lz4-napi');

const MAGIC = 0x184d2204;
const BLOCK_SIZE = 65536;
const UNCOMPRESSED_FLAG = 0x80000000;
const FRAME_HEADER = Buffer.from('04224d18604082', 'hex');
const END_MARK = Buffer.alloc(4);

const FLG_OFFSET = 4;
const FLG_RESERVED = 0x03;
const FLG_CONTENT_CHECKSUM = 0x04;
const FLG_CONTENT_SIZE = 0x08;
const FLG_BLOCK_CHECKSUMS = 0x10;
const FLG_INDEPENDENT_BLOCKS = 0x20;
/** The library prefixes each block with its uncompressed size, which is not part of the frame format. */
const LIBRARY_PREFIX_SIZE = 4;

/** Decompression options. `lenientHeader` skips the header checksum, as message format v0 requires. */
export interface Lz4Options {
  readonly lenientHeader?: boolean;
}

function splitIntoBlocks(bytes: Buffer): Buffer[] {
  const blocks: Buffer[] = [];
  for (let position = 0; position < bytes.length; position += BLOCK_SIZE)
    blocks.push(bytes.subarray(position, position + BLOCK_SIZE));
  return blocks;
}

function buildFrame(inputs: readonly Buffer[], outputs: readonly Buffer[]): Buffer {
  const parts: Buffer[] = [FRAME_HEADER];
  for (const [i, input] of inputs.entries()) {
    const output = (outputs[i] as Buffer).subarray(LIBRARY_PREFIX_SIZE);
    const isUncompressed = output.length >= input.length;
    const size = Buffer.allocUnsafe(4);
    size.writeUInt32LE(isUncompressed ? input.length + UNCOMPRESSED_FLAG : output.length);
    parts.push(size, isUncompressed ? input : output);
  }
  parts.push(END_MARK);
  return Buffer.concat(parts);
}

/** Compresses to an LZ4 frame. There are no levels; this corresponds to Java's fast compressor. */
export function compressLz4(bytes: Buffer): Buffer {
  const blocks = splitIntoBlocks(bytes);
  return buildFrame(
    blocks,
    blocks.map((block) => addon.get().compressSync(block)),
  );
}

/** Like `compressLz4`, but runs in the thread pool. */
export async function compressLz4Async(bytes: Buffer): Promise<Buffer> {
  const blocks = splitIntoBlocks(bytes);
  return buildFrame(blocks, await Promise.all(blocks.map((block) => addon.get().compress(block))));
}

/**
 * Decompresses an LZ4 frame.
 * @throws {CompressionError} If it is corrupt or expands beyond `maxSize` bytes.
 */
export function decompressLz4(bytes: Buffer, maxSize: number, options: Lz4Options = {}): Buffer {
  const output = decompressSingleBlock(bytes, maxSize, options);
  if (output !== undefined) return output;
  const frame = normalizeFrame(bytes, maxSize, options);
  const { decompressFrameSync } = addon.get();
  try {
    return decompressFrameSync(frame);
  } catch (error) {
    throw corruptDataError('lz4', error);
  }
}

/**
 * Decompresses a frame of one compressed block, as most batches are. This is several times as fast as the general path, which first
 * counts the output and then allocates buffers of the declared block size, up to 4 MiB. Returns undefined for any other frame,
 * and for a corrupt or oversized block, which the general path then reports.
 */
function decompressSingleBlock(bytes: Buffer, maxSize: number, options: Lz4Options): Buffer | undefined {
  const { flags, maxBlockSize, blocksStart } = readDescriptor(bytes, options);
  if ((flags & FLG_BLOCK_CHECKSUMS) !== 0 || bytes.length < blocksStart + 4) return undefined;
  const size = bytes.readUInt32LE(blocksStart);
  const end = blocksStart + 4 + size;
  if (size > maxBlockSize || end + END_MARK.length > bytes.length || bytes.readUInt32LE(end) !== 0)
    return undefined;
  const decoded = decodeLz4Block(bytes.subarray(blocksStart + 4, end), Math.min(maxBlockSize, maxSize));
  return decoded && copyToRecyclable(decoded);
}

/** Like `decompressLz4`, but runs in the thread pool. */
export async function decompressLz4Async(bytes: Buffer, maxSize: number): Promise<Buffer> {
  const frame = normalizeFrame(bytes, maxSize, {});
  const { decompressFrame } = addon.get();
  try {
    return await decompressFrame(frame);
  } catch (error) {
    throw corruptDataError('lz4', error);
  }
}

function fail(message: string, position: number): never {
  throw corruptDataError('lz4', message, position);
}

/**
 * Strips the fields that Kafka ignores, so that the library does not validate them. Also enforces `maxSize` from the
 * block structure, because the library has no output limit.
 */
function normalizeFrame(bytes: Buffer, maxSize: number, options: Lz4Options): Buffer {
  const { flags, maxBlockSize, blocksStart } = readDescriptor(bytes, options);
  const checksumSize = (flags & FLG_BLOCK_CHECKSUMS) === 0 ? 0 : 4;
  const blocksEnd = checkBlocks(bytes, { blocksStart, maxBlockSize, checksumSize, maxSize });
  const hasNoIgnoredFields = (flags & (FLG_CONTENT_CHECKSUM | FLG_CONTENT_SIZE)) === 0;
  const isEndMarkZero = bytes.readUInt32LE(blocksEnd - END_MARK.length) === 0;
  if (hasNoIgnoredFields && isEndMarkZero && options.lenientHeader !== true)
    return bytes.subarray(0, blocksEnd);

  const descriptor = Buffer.from([
    flags & ~(FLG_CONTENT_CHECKSUM | FLG_CONTENT_SIZE),
    bytes[FLG_OFFSET + 1] as number,
  ]);
  const header = Buffer.concat([
    bytes.subarray(0, FLG_OFFSET),
    descriptor,
    Buffer.from([headerChecksum(descriptor)]),
  ]);
  return Buffer.concat([header, bytes.subarray(blocksStart, blocksEnd - END_MARK.length), END_MARK]);
}

interface Descriptor {
  readonly flags: number;
  /** Maximum decompressed size of a block, in bytes. */
  readonly maxBlockSize: number;
  readonly blocksStart: number;
}

function readDescriptor(bytes: Buffer, { lenientHeader = false }: Lz4Options): Descriptor {
  if (bytes.length < FRAME_HEADER.length) fail('shorter than a frame header', bytes.length);
  if (bytes.readUInt32LE(0) !== MAGIC) fail('not an LZ4 frame', 0);
  const flags = bytes[FLG_OFFSET] as number;
  const blockDescriptor = bytes[FLG_OFFSET + 1] as number;
  if (flags >> 6 !== 1) fail(`frame version ${flags >> 6} is not known`, FLG_OFFSET);
  if ((flags & FLG_RESERVED) !== 0) fail('reserved flags are set', FLG_OFFSET);
  if ((flags & FLG_INDEPENDENT_BLOCKS) === 0) fail('blocks depend on each other', FLG_OFFSET);
  const sizeCode = (blockDescriptor >> 4) & 0x07;
  if ((blockDescriptor & 0x8f) !== 0 || sizeCode < 4) fail('invalid block descriptor', FLG_OFFSET + 1);
  const checksumPosition = FLG_OFFSET + 2 + ((flags & FLG_CONTENT_SIZE) === 0 ? 0 : 8);
  if (checksumPosition >= bytes.length) fail('truncated within the frame header', bytes.length);
  if (
    !lenientHeader &&
    bytes[checksumPosition] !== headerChecksum(bytes.subarray(FLG_OFFSET, checksumPosition))
  ) {
    fail('header checksum does not match', checksumPosition);
  }
  return { flags, maxBlockSize: 2 ** (8 + 2 * sizeCode), blocksStart: checksumPosition + 1 };
}

interface BlockLimits {
  readonly blocksStart: number;
  readonly maxBlockSize: number;
  readonly checksumSize: number;
  readonly maxSize: number;
}

/** Validates the block sizes and the total decompressed size. Returns the position after the end mark. */
function checkBlocks(
  bytes: Buffer,
  { blocksStart, maxBlockSize, checksumSize, maxSize }: BlockLimits,
): number {
  let position = blocksStart;
  let total = 0;
  for (;;) {
    if (bytes.length - position < 4) fail('ends before the end mark', position);
    const size = bytes.readUInt32LE(position);
    position += 4;
    const blockSize = size % UNCOMPRESSED_FLAG;
    // Kafka also treats an empty uncompressed block as the end mark.
    if (blockSize === 0) return position;
    if (blockSize > maxBlockSize) fail(`block of ${blockSize} bytes, ${maxBlockSize} are allowed`, position);
    if (blockSize + checksumSize > bytes.length - position) {
      fail(`block of ${blockSize} bytes, ${bytes.length - position} remain`, position);
    }
    total += size >= UNCOMPRESSED_FLAG ? blockSize : blockOutputSize(bytes, position, position + blockSize);
    if (total > maxSize) throw outputTooLargeError('lz4', maxSize);
    position += blockSize + checksumSize;
  }
}

/**
 * Computes a block's decompressed size from its tokens. Each token has literals and, except for the last, a match. A
 * corrupt block is counted as far as possible and rejected later by the library.
 */
function blockOutputSize(bytes: Buffer, start: number, end: number): number {
  let size = 0;
  let position = start;
  while (position < end) {
    const token = bytes[position++] as number;
    let literals = token >> 4;
    if (literals === 15) {
      let lengthByte = 255;
      while (lengthByte === 255 && position < end) {
        lengthByte = bytes[position++] as number;
        literals += lengthByte;
      }
    }
    size += literals;
    position += literals;
    if (position >= end) return size;
    position += 2;
    let match = (token & 0x0f) + 4;
    if (match === 19) {
      let lengthByte = 255;
      while (lengthByte === 255 && position < end) {
        lengthByte = bytes[position++] as number;
        match += lengthByte;
      }
    }
    size += match;
  }
  return size;
}

const PRIME_1 = 0x9e3779b1;
const PRIME_2 = 0x85ebca77;
const PRIME_3 = 0xc2b2ae3d;
const PRIME_4 = 0x27d4eb2f;
const PRIME_5 = 0x165667b1;

function rotateLeft(value: number, bits: number): number {
  return (value << bits) | (value >>> (32 - bits));
}

/** Returns the second byte of the xxHash32 of a frame descriptor. Valid only for input shorter than 16 bytes. */
export function headerChecksum(descriptor: Buffer): number {
  let hash = (PRIME_5 + descriptor.length) | 0;
  let position = 0;
  for (; position + 4 <= descriptor.length; position += 4) {
    hash = (hash + Math.imul(descriptor.readInt32LE(position), PRIME_3)) | 0;
    hash = Math.imul(rotateLeft(hash, 17), PRIME_4);
  }
  for (; position < descriptor.length; position++) {
    hash = (hash + Math.imul(descriptor[position] as number, PRIME_5)) | 0;
    hash = Math.imul(rotateLeft(hash, 11), PRIME_1);
  }
  hash = Math.imul(hash ^ (hash >>> 15), PRIME_2);
  hash = Math.imul(hash ^ (hash >>> 13), PRIME_3);
  return ((hash ^ (hash >>> 16)) >>> 8) & 0xff;
}
