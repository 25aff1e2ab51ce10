import { describe, expect, test } from 'vitest';
import { CODEC, decompressAsync } from '#core/protocol/compression/compression.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import { decompressZstd } from '#core/protocol/compression/zstd.ts';

/** Builds a frame with one raw 5-byte block. `flags` selects the encoding of the content size field. */
function buildFrame(flags: string, contentSize: string): Buffer {
  return Buffer.concat([Buffer.from(`28b52ffd${flags}${contentSize}290000`, 'hex'), Buffer.from('hello')]);
}

describe('zstd decompression', () => {
  const read = async (frame: Buffer, maxSize: number) => decompressZstd(frame, maxSize);

  test.each([
    ['20', '05'],
    ['8058', '05000000'],
    ['c058', '0500000000000000'],
    ['0058', ''],
  ])('reads frames with flags %s and size field %s, and ignores skippable ones', (flags, field) => {
    const frame = buildFrame(flags, field);
    const skippable = Buffer.from('502a4d1803000000aabbcc', 'hex');
    expect(String(decompressZstd(Buffer.concat([frame, skippable, frame]), 100))).toBe('hellohello');
  });

  test('rejects truncated and invalid frames', () => {
    for (const hex of ['', '28b5', '28b52ffd', '00000000ff', '502a4d18ff000000aa', '28b52ffd20']) {
      expect(() => decompressZstd(Buffer.from(hex, 'hex'), 100)).toThrow(CompressionError);
    }
    expect(() => decompressZstd(buildFrame('20', '05').subarray(0, -1), 100)).toThrow('within a block');
  });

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
  test('of 128 KiB RLE blocks is rejected at the limit', async () => {
    const block = Buffer.alloc(4);
    block.writeUIntLE((131072 << 3) | (1 << 1), 0, 3);
    const end = Buffer.from('010000', 'hex');
    const bomb = Buffer.concat([
      Buffer.from('28b52ffd0058', 'hex'),
      ...Array<Buffer>(16_000).fill(block),
      end,
    ]);
    const before = process.memoryUsage().rss;
    await expect(decompressAsync(CODEC.zstd, bomb, 10_000_000)).rejects.toThrow('more than 10000000 bytes');
    expect(process.memoryUsage().rss - before).toBeLessThan(200_000_000);
  });
});
