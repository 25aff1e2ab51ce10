import { mkdirSync, readdirSync, unlinkSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { ProducerSnapshotFiles } from '#core/log/producer-state/producer-snapshot.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { append, buildTestBatch, createOrders, LogHarness } from '../../../../support/log-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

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

test("a rebuild writes a producer snapshot at a segment's base offset, also after an offset gap", async () => {
  const harness = new LogHarness();
  onTestFinished(() => harness.remove());
  const manager = await harness.open();
  const log = createOrders(manager);
  for (const sequence of [0, 1, 2]) {
    log.roll();
    append(log, buildTestBatch({ producerId: 7, sequence }));
  }
  await manager.close();
  for (const name of readdirSync(log.directory)) {
    if (Number.parseInt(name, 10) === 1) unlinkSync(`${log.directory}/${name}`);
    else if (name.endsWith('.snapshot')) writeFileSync(`${log.directory}/${name}`, 'corrupt');
  }
  await (await harness.open()).close();
  expect(new ProducerSnapshotFiles(harness.disk, log.directory).offsets()).toEqual([2, 3]);
});
