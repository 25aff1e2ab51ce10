import { randomBytes } from 'node:crypto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ZipWriter } from '#core/snapshot/zip/zip-writer.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';

test.each(['source', 'disk'])('propagates a %s error and closes the source', async (failing) => {
  const harness = new ArchiveHarness();
  const file = harness.disk.open(harness.path('a.zip'), 'write');
  onTestFinished(() => {
    file.close();
    harness.close();
  });
  const error = new Error('injected');
  const fail = (): never => {
    throw error;
  };
  const onClose = vi.fn();
  function* generateChunks(): Generator<Buffer> {
    try {
      // Ends only if the writer streams its output.
      while (file.size() < 1000) yield randomBytes(65_536);
      if (failing === 'source') fail();
      vi.spyOn(file, 'write').mockImplementation(fail);
      for (;;) yield randomBytes(65_536);
    } finally {
      onClose();
    }
  }
  const zip = await ZipWriter.create(file, harness.packing);
  await expect(zip.add({ name: 'a', modifiedMs: 0, contents: generateChunks() })).rejects.toBe(error);
  expect(onClose).toHaveBeenCalledOnce();
});
