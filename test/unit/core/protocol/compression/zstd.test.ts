import { describe, expect, test } from 'vitest';
import { CODEC, compressAsync, decompressAsync } from '#core/protocol/compression/compression.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import { decompressZstd, isZstdSync, splitZstdFrames } from '#core/protocol/compression/zstd.ts';

/** Builds a frame with one raw 5-byte block. `flags` selects the encoding of the content size field. */
function buildFrame(flags: string, contentSize: string): Buffer {
  return Buffer.concat([Buffer.from(`28b52ffd${flags}${contentSize}290000`, 'hex'), Buffer.from('hello')]);
}

/** Returns the total declared and maximum decompressed sizes of all frames, in bytes. */
function sumSizes(bytes: Buffer): { declaredSize: number; maxOutputSize: number } {
  const frames = splitZstdFrames(bytes);
  return {
    declaredSize: frames.reduce((sum, { declaredSize }) => sum + declaredSize, 0),
    maxOutputSize: frames.reduce((sum, { maxOutputSize }) => sum + maxOutputSize, 0),
  };
}

describe('zstd frame sizes', () => {
  test.each([
    ['20', '05', 5],
    ['4058', '0500', 261],
    ['8058', '05000100', 65541],
    ['c058', '0500000001000000', 4294967301],
    ['0058', '', 0],
  ])('reads the declared size for flags %s and size field %s', (flags, field, declaredSize) => {
    expect(sumSizes(buildFrame(flags, field))).toEqual({ declaredSize, maxOutputSize: 5 });
  });

  test('bounds the output of the built-in compressor to within 128 KiB', async () => {
    for (const size of [10, 300, 70_000, 5_000_000]) {
      const { maxOutputSize } = sumSizes(await compressAsync(CODEC.zstd, Buffer.alloc(size)));
      expect(maxOutputSize).toBeGreaterThanOrEqual(size);
      expect(maxOutputSize).toBeLessThan(size + 131072);
    }
  });

  test('derives the bound from the blocks if the header declares no size', () => {
    // One byte repeated 100,000 times.
    const repeated = Buffer.from('28b52ffd0058', 'hex');
    const block = Buffer.alloc(4);
    block.writeUIntLE((100_000 << 3) | (1 << 1) | 1, 0, 3);
    expect(sumSizes(Buffer.concat([repeated, block]))).toEqual({ declaredSize: 0, maxOutputSize: 100_000 });
  });

  test('sums multiple frames and ignores skippable ones', () => {
    const skippable = Buffer.from('502a4d1803000000aabbcc', 'hex');
    const both = Buffer.concat([buildFrame('20', '05'), skippable, buildFrame('20', '05')]);
    expect(sumSizes(both)).toEqual({ declaredSize: 10, maxOutputSize: 10 });
  });

  test('rejects truncated and invalid frames', () => {
    for (const hex of ['', '28b5', '28b52ffd', '00000000ff', '502a4d18ff000000aa', '28b52ffd20']) {
      expect(() => sumSizes(Buffer.from(hex, 'hex'))).toThrow(CompressionError);
    }
    expect(() => sumSizes(buildFrame('20', '05').subarray(0, -1))).toThrow('within a block');
  });
});

describe('zstd decompression', () => {
  const read = async (frame: Buffer, maxSize: number) =>
    isZstdSync ? decompressZstd(frame, maxSize) : decompressAsync(CODEC.zstd, frame, maxSize);

  test.each([
    ['has a false content size', buildFrame('20', '04'), 100],
    ['has a corrupt block', Buffer.from('28b52ffd00582d0000ffffffffff', 'hex'), 100],
    ['exceeds the limit', buildFrame('20', '05'), 4],
    ['exceeds the limit and declares no size', buildFrame('0058', ''), 2],
  ])('rejects a frame that %s', async (_, frame, maxSize) => {
    await expect(read(frame, maxSize)).rejects.toThrow(CompressionError);
  });
});

describe('a zstd decompression bomb', () => {
  test('of 128 KiB RLE blocks is rejected before decompression', async () => {
    const block = Buffer.alloc(4);
    block.writeUIntLE((131072 << 3) | (1 << 1), 0, 3);
    const end = Buffer.from('010000', 'hex');
    const bomb = Buffer.concat([
      Buffer.from('28b52ffd0058', 'hex'),
      ...Array<Buffer>(16_000).fill(block),
      end,
    ]);
    expect(sumSizes(bomb).maxOutputSize).toBe(16_000 * 131072);
    const before = process.memoryUsage().rss;
    await expect(decompressAsync(CODEC.zstd, bomb, 10_000_000)).rejects.toThrow('more than 10000000 bytes');
    expect(process.memoryUsage().rss - before).toBeLessThan(200_000_000);
  });
});
