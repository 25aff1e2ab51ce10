import { deflateRawSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';

const nextTick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('streaming inflate', () => {
  const compressed = deflateRawSync(Buffer.from('contents'));

  it('decompresses input that arrives in chunks', async () => {
    const inflater = new NodeArchiveCodecs().inflater();
    const pieces = [
      await inflater.push(compressed.subarray(0, 3)),
      await inflater.push(compressed.subarray(3)),
    ];
    pieces.push(await inflater.end());
    expect(Buffer.concat(pieces).toString()).toBe('contents');
  });

  it('rejects trailing bytes after the deflate stream without hanging', async () => {
    const inflater = new NodeArchiveCodecs().inflater();
    await inflater.push(Buffer.concat([compressed, Buffer.from('behind')]));
    // Let the stream finish before end() is called.
    await nextTick();
    await nextTick();
    await expect(inflater.end()).rejects.toThrow('trailing bytes after the deflate stream');
    inflater.close();
  });

  it('rejects truncated input', async () => {
    const inflater = new NodeArchiveCodecs().inflater();
    await inflater.push(compressed.subarray(0, compressed.length - 2));
    await expect(inflater.end()).rejects.toThrow('unexpected end of file');
    inflater.close();
  });
});

it('rejects trailing bytes and truncated input when it inflates at once', () => {
  const codecs = new NodeArchiveCodecs();
  const compressed = codecs.deflate(Buffer.from('contents'), 4);
  expect(codecs.inflate(compressed).toString()).toBe('contents');
  expect(() => codecs.inflate(Buffer.concat([compressed, Buffer.from('behind')]))).toThrow('trailing bytes');
  expect(() => codecs.inflate(compressed.subarray(0, -2))).toThrow('unexpected end of file');
});
