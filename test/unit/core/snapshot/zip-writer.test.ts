import { createHash, randomBytes } from 'node:crypto';
import { text as readText } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { crc32 } from '#core/protocol/records/checksum.ts';
import { trackProgress } from '#core/snapshot/save/write-file.ts';
import { readPrefix } from '#core/snapshot/source/log-snapshot.ts';
import { ZipReader } from '#core/snapshot/zip/zip-reader.ts';
import { ZipWriter } from '#core/snapshot/zip/zip-writer.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';

async function createZip() {
  const harness = new ArchiveHarness();
  const file = harness.disk.open(harness.path('a.zip'), 'write');
  onTestFinished(() => {
    file.close();
    harness.close();
  });
  return { harness, file, zip: await ZipWriter.create(file, harness.codecs) };
}

test('writes compressed and uncompressed entries from a source that reuses its buffer', async () => {
  const { harness, file, zip } = await createZip();
  const entries = [5, 300_000, 70_000, 2_000_000].map((size, i) => ({
    name: `로그/${i}`,
    modifiedMs: Date.UTC(2024, i),
    bytes: randomBytes(size),
  }));
  for (const [i, { bytes, ...entry }] of entries.entries()) {
    harness.disk.replace(harness.path('source'), bytes);
    const contents = readPrefix(harness.disk, harness.path('source'), bytes.length);
    const stored = i === 2 ? undefined : { uncompressedSize: bytes.length, crc32: crc32(bytes) };
    const { sha256 } = await zip.add({ ...entry, contents, stored });
    expect(sha256).toBe(createHash('sha256').update(bytes).digest('hex'));
  }
  await zip.finish();

  const limits = { entriesMax: 4, bytesMax: Infinity, yieldIfDue: () => undefined };
  const reader = await ZipReader.open(file, harness.codecs, limits);
  expect(reader.entries).toMatchObject(
    entries.map(({ bytes, ...entry }, i) => ({ ...entry, crc: crc32(bytes), isDeflated: i === 2 })),
  );
  // Reading checks the size and CRC-32.
  for (const entry of reader.entries) for await (const _ of reader.read(entry));
});

test('writes and reads many small entries without a zlib stream or a write for each', async () => {
  const { harness, file, zip } = await createZip();
  const write = vi.spyOn(file, 'writeAsync');
  const inflater = vi.spyOn(harness.codecs, 'inflater');
  const texts = Array.from({ length: 100 }, (_, i) => 'entry '.repeat(i));
  for (const [i, text] of texts.entries())
    await zip.add({ name: `${i}`, modifiedMs: 0, contents: [Buffer.from(text)] });
  await zip.finish();

  const limits = { entriesMax: texts.length, bytesMax: Infinity, yieldIfDue: () => undefined };
  const reader = await ZipReader.open(file, harness.codecs, limits);
  const read = await Promise.all(reader.entries.map((entry) => readText(reader.read(entry))));
  expect(read).toEqual(texts);
  expect(write).toHaveBeenCalledOnce();
  expect(inflater).not.toHaveBeenCalled();
});

test.each([
  ['source', 'compressed'],
  ['disk', 'compressed'],
  ['source', 'uncompressed'],
  ['disk', 'uncompressed'],
])('propagates a %s error and closes the source of a %s entry', async (failing, kind) => {
  const { file, zip } = await createZip();
  const error = new Error('injected');
  const write = vi.spyOn(file, 'writeAsync');
  const onClose = vi.fn();
  function* generateChunks(): Generator<Buffer> {
    try {
      // Ends only if the writer streams its output.
      while (file.size() < 1000) yield randomBytes(65_536);
      if (failing === 'source') throw error;
      write.mockRejectedValue(error);
      for (;;) yield randomBytes(65_536);
    } finally {
      onClose();
    }
  }
  const stored = kind === 'compressed' ? undefined : { uncompressedSize: 2 ** 30, crc32: 0 };
  await expect(zip.add({ name: 'a', modifiedMs: 0, contents: generateChunks(), stored })).rejects.toBe(error);
  expect(onClose).toHaveBeenCalledOnce();
  // The caller closes the file next, and its descriptor may be reused.
  expect(write.mock.settledResults.map(({ type }) => type)).not.toContain('incomplete');
});

test('can be cancelled from the event loop while it writes an uncompressed entry', async () => {
  const { harness, zip } = await createZip();
  const controller = new AbortController();
  const task = new Task({ clock: harness.clock, signal: controller.signal, sliceMs: 0 });
  const chunks = Array.from({ length: 10 }, () => Buffer.alloc(1));
  const stored = { uncompressedSize: chunks.length, crc32: 0 };
  setImmediate(() => controller.abort());
  await expect(
    zip.add({ name: 'a', modifiedMs: 0, contents: trackProgress(chunks, task), stored }),
  ).rejects.toThrow(TaskCancelledError);
});
