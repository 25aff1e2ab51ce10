import { expect, it, vi } from 'vitest';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { writeAtomically } from '#core/snapshot/save/write-file.ts';
import { createTestDirectory, listRecursively, removeRecursively } from '../../../support/system/files.ts';

it('keeps the earlier export unless the new one has reached the device', async ({ onTestFinished }) => {
  const folder = createTestDirectory();
  onTestFinished(() => removeRecursively(folder));
  const disk = new NodeDisk();
  const path = `${folder}/orders.csv`;
  await writeAtomically(disk, path, 'csv', async (file) => file.write(0, Buffer.from('earlier')));
  const failing = writeAtomically(disk, path, 'csv', async (file) => {
    file.write(0, Buffer.from('later'));
    vi.spyOn(file, 'sync').mockRejectedValue(new Error('EIO'));
  });
  await expect(failing).rejects.toThrow('EIO');
  expect([listRecursively(folder), disk.readFile(path).toString()]).toEqual([['orders.csv'], 'earlier']);
});
