import * as fc from 'fast-check';
import { compressSync, uncompressSync } from 'lz4-napi';
import { expect, test } from 'vitest';
import { decodeLz4Block } from '#core/protocol/compression/lz4-block.ts';

const MAX_SIZE = 100_000;
/** lz4-napi prefixes a block with its decoded size. */
const PREFIX_BYTES = 4;

/** Repeated patterns, which produce long literals, and long, short and overlapping matches. */
const patterns = fc
  .array(fc.tuple(fc.uint8Array({ minLength: 1, maxLength: 300, size: 'max' }), fc.nat(8), fc.nat(600)), {
    minLength: 1,
  })
  .map((runs) =>
    Buffer.concat(
      runs.flatMap(([pattern, period, length]) => [
        pattern,
        Buffer.alloc(length, pattern.subarray(0, period || undefined)),
      ]),
    ),
  );

/** Short words in random order, which produce short sequences. Their bytes often form a NaN when read as a double. */
const words = fc
  .tuple(
    fc.array(
      fc.array(fc.oneof(fc.nat(255), fc.constantFrom(0xff, 0x7f, 0xf1)), {
        minLength: 1,
        maxLength: 18,
        size: 'max',
      }),
      { minLength: 20 },
    ),
    fc.array(fc.nat(), { minLength: 1, maxLength: 200, size: 'max' }),
  )
  .map(([dictionary, picks]) =>
    Buffer.from(picks.flatMap((pick) => dictionary[pick % dictionary.length] ?? [])),
  );

const input = fc.oneof(patterns, words);

function decodeWithLibrary(block: Buffer): Buffer | undefined {
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.writeUInt32LE(MAX_SIZE);
  try {
    return uncompressSync(Buffer.concat([prefix, block]));
  } catch {
    return undefined;
  }
}

test('decodes the blocks of lz4-napi, up to the size limit', async () => {
  await fc.assert(
    fc.property(input, (bytes) => {
      const block = compressSync(bytes).subarray(PREFIX_BYTES);
      expect(decodeLz4Block(block, bytes.length)?.equals(bytes)).toBe(true);
      expect(decodeLz4Block(block, bytes.length - 1)).toBeUndefined();
    }),
  );
});

test('agrees with lz4-napi on corrupt and truncated blocks', async () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.oneof(fc.nat(255), fc.constantFrom(0, 255))));
  await fc.assert(
    fc.property(input, changes, fc.nat(12), (bytes, replacements, truncatedBytes) => {
      const block = compressSync(bytes).subarray(PREFIX_BYTES, -truncatedBytes || undefined);
      for (const [position, byte] of replacements) block[position % block.length] = byte;
      expect(decodeLz4Block(block, MAX_SIZE)?.toString('hex')).toBe(
        decodeWithLibrary(block)?.toString('hex'),
      );
    }),
    { numRuns: 500 },
  );
});
