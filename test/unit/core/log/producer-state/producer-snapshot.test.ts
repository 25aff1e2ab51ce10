import { mkdirSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { ProducerSnapshotFiles } from '#core/log/producer-state/producer-snapshot.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { removeRecursively } from '#core/platform/node/remove.ts';
import { createTestDirectory } from '../../../../support/system/files.ts';

test('lists each producer snapshot file once, in offset order, and replaces its whole contents', () => {
  const directory = createTestDirectory();
  onTestFinished(() => removeRecursively(directory));
  mkdirSync(`${directory}/00000000000000000099.snapshot`);
  const files = new ProducerSnapshotFiles(new NodeDisk(), directory);
  files.write(10, Buffer.from('longer'));
  files.write(9, Buffer.from('other'));
  files.write(10, Buffer.from('new'));
  expect([files.offsets(), files.read(10).toString()]).toEqual([[9, 10], 'new']);
});
