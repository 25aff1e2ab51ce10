import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { findRecord, readRecordAt } from '#core/inspect/pages/find-record.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { buildTestBatch } from '../../../support/log-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const RECORD_COUNT = 100_000;
const disk = new NodeDisk();
let folder: string;

beforeEach(() => {
  folder = createTestDirectory();
  mkdirSync(join(folder, 'wide-0'));
});
afterEach(() => removeRecursively(folder));

function write(...batches: readonly Buffer[]): void {
  let next = 0;
  for (const bytes of batches) {
    const batch = new RecordBatch(bytes);
    batch.baseOffset = next;
    next = batch.lastOffset + 1;
  }
  writeFileSync(join(folder, 'wide-0', '00000000000000000000.log'), Buffer.concat(batches));
}

function read(position: number, offset: number) {
  const [files] = findPartitions(disk, folder);
  if (files === undefined) throw new Error('nothing was written');
  const task = new Task({ clock: new SimClock(0) });
  const request = { topic: 'wide', offset, bytesMax: 100 };
  const reader = createFileReader({ disk, files, logStartOffset: 0, openTransactions: async () => [] });
  return readRecordAt(reader, { ...request, segment: 0, position }, task);
}

describe.each([
  { packed: 'plain', codec: CODEC.none },
  { packed: 'in gzip', codec: CODEC.gzip },
])('record lookup in a batch of 100,000 records ($packed)', ({ codec }) => {
  test('finds a record by batch position and offset', async () => {
    const small = buildTestBatch({});
    write(small, buildTestBatch({ count: RECORD_COUNT, codec }));
    expect(await read(small.length, 50_001)).toMatchObject({ offset: 50_001, key: { text: 'key-50000' } });
    expect(await read(small.length, RECORD_COUNT)).toMatchObject({
      key: { text: `key-${RECORD_COUNT - 1}` },
    });
    expect(await read(0, 0)).toMatchObject({ key: { text: 'key-0' } });
    // An offset outside the batch, then a position where no batch starts.
    expect(await read(small.length, RECORD_COUNT + 1)).toBeNull();
    expect(await read(small.length + 1, 50_001)).toBeNull();
  });

  test('checks whether to yield during the search', async () => {
    let yieldChecks = 0;
    const batch = new RecordBatch(buildTestBatch({ count: RECORD_COUNT, codec }));
    const found = await findRecord(batch, RECORD_COUNT - 1, () => {
      yieldChecks++;
      return undefined;
    });
    expect(found?.key?.toString()).toBe(`key-${RECORD_COUNT - 1}`);
    expect(yieldChecks).toBeGreaterThan(20);
  });
});

test('returns null for a record in a corrupt batch', async () => {
  const corrupt = buildTestBatch({ count: 3 });
  corrupt[corrupt.length - 5] = (corrupt[corrupt.length - 5] ?? 0) ^ 1;
  write(corrupt, buildTestBatch({}));
  expect(await read(0, 0)).toBeNull();
  expect(await read(corrupt.length, 3)).toMatchObject({ offset: 3 });
});
