/**
 * Decodes one LZ4 block into a reused buffer. lz4-napi decodes faster, but returns external buffers, for which V8 runs
 * several full garbage collections per second under a produce load.
 *
 * A block is a series of sequences. Each has a token, literals and, except for the last, a match that repeats earlier
 * output.
 * @see https://github.com/lz4/lz4/blob/dev/doc/lz4_Block_format.md
 */

const OUTPUT_BYTES_MAX = 1024 * 1024;
/** A length in a token that has this value continues in the following bytes. */
const LENGTH_CONTINUES = 15;
const MATCH_BYTES_MIN = 4;
const WORD_BYTES = 4;
/** The bytes that `copyChunk` copies. */
const CHUNK_BYTES = 16;
/** Longer runs are copied by a built-in method, whose call costs more than a short loop. */
const LOOP_BYTES_MAX = 128;

/** Has spare room at the end, because a copy may extend beyond its run. */
const output = Buffer.allocUnsafeSlow(OUTPUT_BYTES_MAX + CHUNK_BYTES);
const outputWords = new DataView(output.buffer);

/**
 * Returns the decoded bytes, which are valid until the next call. Returns undefined if the block is corrupt or decodes
 * to more than `maxSize` bytes or 1 MiB.
 */
export function decodeLz4Block(block: Buffer, maxSize: number): Buffer | undefined {
  const end = block.length;
  const input = new DataView(block.buffer, block.byteOffset, end);
  const target = outputWords;
  const limit = Math.min(maxSize, OUTPUT_BYTES_MAX);
  const shortPositionMax = end - CHUNK_BYTES;
  const shortSizeMax = limit - 2 * CHUNK_BYTES;
  let position = 0;
  let size = 0;
  while (position < end) {
    const token = input.getUint8(position++);
    let literalBytes = token >> 4;
    let matchBytes = (token & 0x0f) + MATCH_BYTES_MIN;
    // Most sequences are short. Copying a fixed number of bytes for them avoids loops, whose ends the CPU mispredicts.
    if (
      literalBytes < LENGTH_CONTINUES &&
      matchBytes <= CHUNK_BYTES &&
      position <= shortPositionMax &&
      size <= shortSizeMax
    ) {
      const distance = input.getUint16(position + literalBytes, true);
      const matchStart = size + literalBytes;
      if (distance >= CHUNK_BYTES && distance <= matchStart) {
        copyChunk(input, position, target, size);
        copyChunk(target, matchStart - distance, target, matchStart);
        position += literalBytes + 2;
        size = matchStart + matchBytes;
        continue;
      }
    }

    if (literalBytes === LENGTH_CONTINUES)
      for (let byte = 255; byte === 255; literalBytes += byte) byte = block[position++] ?? 0;
    const literalsEnd = position + literalBytes;
    if (literalsEnd > end || size + literalBytes > limit) return undefined;
    if (literalBytes > LOOP_BYTES_MAX || literalsEnd + WORD_BYTES > end)
      output.set(block.subarray(position, literalsEnd), size);
    else copyWords(input, position, size, literalBytes);
    size += literalBytes;
    if (literalsEnd === end) return output.subarray(0, size);

    position = literalsEnd + 2;
    if (position > end) return undefined;
    const distance = input.getUint16(literalsEnd, true);
    if ((token & 0x0f) === LENGTH_CONTINUES)
      for (let byte = 255; byte === 255; matchBytes += byte) byte = block[position++] ?? 0;
    if (distance === 0 || distance > size || size + matchBytes > limit) return undefined;
    copyMatch(size - distance, size, matchBytes);
    size += matchBytes;
  }
  return undefined;
}

/** Repeats earlier output. A match that is longer than its distance reads the bytes that it has just written. */
function copyMatch(from: number, to: number, length: number): void {
  if (length > LOOP_BYTES_MAX && from + length <= to) output.copyWithin(to, from, from + length);
  else if (from + WORD_BYTES <= to) copyWords(outputWords, from, to, length);
  else for (let i = 0; i < length; i++) output[to + i] = output[from + i] as number;
}

function copyWords(source: DataView, from: number, to: number, length: number): void {
  for (let i = 0; i < length; i += WORD_BYTES)
    outputWords.setInt32(to + i, source.getInt32(from + i, true), true);
}

/** Copies 16 bytes as two doubles, the widest values that need no allocation. Only a NaN may not keep its bits. */
function copyChunk(source: DataView, from: number, target: DataView, to: number): void {
  const low = source.getFloat64(from, true);
  const high = source.getFloat64(from + 8, true);
  if (Number.isNaN(low) || Number.isNaN(high)) copyWords(source, from, to, CHUNK_BYTES);
  else {
    target.setFloat64(to, low, true);
    target.setFloat64(to + 8, high, true);
  }
}
