import { randomBytes } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';

async function importModules() {
  vi.resetModules();
  return {
    ...(await import('#core/protocol/reader.ts')),
    ...(await import('#core/protocol/records/checksum.ts')),
    ...(await import('#core/protocol/records/compression.ts')),
  };
}

const native = await importModules();
vi.doMock('node:module', () => ({
  createRequire: () => () => {
    throw new Error('The specified module could not be found.');
  },
}));
const fallback = await importModules();

describe('when no native addon loads', () => {
  it.each([
    ['crc32', 0xcbf43926],
    ['crc32c', 0xe3069283],
  ] as const)('%s matches its check value and the addon, whole and in chunks', (name, checkValue) => {
    const checksum = fallback[name];
    expect(checksum).not.toBe(native[name]);
    expect(checksum(Buffer.from('123456789'))).toBe(checkValue);
    const bytes = randomBytes(5_000);
    for (const split of [0, 1, 777, bytes.length]) {
      expect(checksum(bytes.subarray(split), checksum(bytes.subarray(0, split)))).toBe(native[name](bytes));
    }
  });

  it.each(['lz4', 'snappy'] as const)('%s reports the missing addon, not corruption', async (name) => {
    const codec = native.CODEC[name];
    const compressed = native.compress(codec, Buffer.from('order'));
    const message = /^The native addon \S+ failed to load\. Reinstall/;
    expect(() => fallback.compress(codec, compressed)).toThrow(message);
    expect(() => fallback.decompress(codec, compressed)).toThrow(message);
    await expect(fallback.decompressAsync(codec, compressed)).rejects.not.toBeInstanceOf(
      fallback.DecodeError,
    );
  });
});
