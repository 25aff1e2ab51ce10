import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { CODEC, compress } from '#core/protocol/compression/compression.ts';
import { crc32, crc32c } from '#core/protocol/records/checksum.ts';

const BYTES = Buffer.from(Array.from({ length: 5_000 }, (_, index) => index * 7));

/** Runs a script that sets `result` in a process that cannot load addons. The script receives `input` as Buffers. */
function runWithoutAddons(script: string, ...input: readonly Buffer[]): unknown {
  const source = `const input = process.argv.slice(1).map((hex) => Buffer.from(hex, 'hex'));
    ${script}; console.log(JSON.stringify(result));`;
  const args = ['--no-addons', '--input-type=module', '-e', source];
  return JSON.parse(
    execFileSync(process.execPath, [...args, ...input.map((bytes) => bytes.toString('hex'))]).toString(),
  );
}

it('checksums continue from one chunk to the next', () => {
  const chunks = [BYTES.subarray(0, 9), BYTES.subarray(9, -9), BYTES.subarray(-9)];
  for (const crc of [crc32, crc32c])
    expect(chunks.reduce((previous, chunk) => crc(chunk, previous), 0)).toBe(crc(BYTES));
});

describe('when no native addon loads', () => {
  it('checksums match their check values and the addon, whole and in chunks', () => {
    const script = `import { crc32, crc32c } from '#core/protocol/records/checksum.ts';
      const result = [crc32, crc32c].map((crc) => [crc(Buffer.alloc(0)), crc(input[0]), crc(input[2], crc(input[1]))])`;
    expect(
      runWithoutAddons(script, Buffer.from('123456789'), BYTES.subarray(0, 777), BYTES.subarray(777)),
    ).toEqual([
      [0, 0xcbf43926, crc32(BYTES)],
      [0, 0xe3069283, crc32c(BYTES)],
    ]);
  });

  it('asynchronous zstd compression falls back to node:zlib', () => {
    const script = `import zlib from 'node:zlib';
      zlib.zstdCompress = (bytes, options, done) => done(null, 'zlib');
      const { compressZstdAsync } = await import('#core/protocol/compression/zstd.ts');
      const result = await compressZstdAsync(input[0])`;
    expect(runWithoutAddons(script, BYTES)).toBe('zlib');
  });

  it('codecs report the missing addon, not corruption', () => {
    const script = `import { CODEC, decompress, decompressAsync } from '#core/protocol/compression/compression.ts';
      const attempts = [decompress, decompressAsync].flatMap((run) =>
        [CODEC.lz4, CODEC.snappy].map(async (codec, index) => run(codec, input[index])));
      const result = await Promise.all(attempts.map((attempt) => attempt.catch(String)))`;
    // A frame of one block is decoded without the addon.
    const twoBlocks = compress(CODEC.lz4, Buffer.alloc(100_000, BYTES));
    expect(runWithoutAddons(script, twoBlocks, compress(CODEC.snappy, BYTES))).toEqual(
      Array(4).fill(expect.stringMatching(/^Error: The native addon \S+ failed to load\. Reinstall/)),
    );
  });
});
