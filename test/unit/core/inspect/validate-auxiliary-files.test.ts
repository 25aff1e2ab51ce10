import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../support/system/files.ts';

const LOG = '00000000000000000000.log';
let data: string;

beforeEach(() => {
  data = createTestDirectory();
  copyRecursively(path.join(fixturePath('log-dirs/txn-basic'), 'data'), data);
});
afterEach(() => removeRecursively(data));

const resolveFile = (name: string): string => path.join(data, 'orders-0', name);

async function findCorruptions() {
  const { clock, disk } = createNodePlatform();
  const request = { path: data, topic: 'orders', partition: 0, depth: 'contents' } as const;
  const { partitions } = await computeOffsetSummary({ disk, clock }, request, new Task({ clock }));
  return (partitions[0]?.corruptions ?? []).map(({ file, reason, cleanStart, uncleanStart }) => ({
    file,
    reason,
    starts: [cleanStart, uncleanStart],
  }));
}

function removeLastBatch(): void {
  const bytes = fs.readFileSync(resolveFile(LOG));
  let last = 0;
  for (let position = 0; position < bytes.length; position += 12 + bytes.readInt32BE(position + 8))
    last = position;
  fs.truncateSync(resolveFile(LOG), last);
}

test('reports a missing partition.metadata in a KRaft log directory', async () => {
  expect(await findCorruptions()).toEqual([]);
  removeRecursively(resolveFile('partition.metadata'));
  expect(await findCorruptions()).toEqual([
    { file: 'partition.metadata', reason: 'the file is missing', starts: ['set-aside', 'set-aside'] },
  ]);
});

test('accepts a missing partition.metadata in a ZooKeeper log directory', async () => {
  removeRecursively(resolveFile('partition.metadata'));
  fs.writeFileSync(path.join(data, 'meta.properties'), 'version=0\nbroker.id=1\n');
  expect(await findCorruptions()).toEqual([]);
});

test('reports a log that ends below its producer snapshot after a clean shutdown', async () => {
  removeLastBatch();
  expect(await findCorruptions()).toEqual([
    {
      file: '00000000000000000024.snapshot',
      reason:
        'the producer snapshot was taken at offset 24, but the log ends at 23: the log has been truncated',
      starts: ['end-falls', 'end-falls'],
    },
  ]);
});

test('accepts a log that ends below its producer snapshot after a crash', async () => {
  removeLastBatch();
  removeRecursively(path.join(data, '.kafka_cleanshutdown'));
  expect(await findCorruptions()).toEqual([]);
});
