import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { createLiveReader } from '#core/lab/backends/embedded/live-partition-reader.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { CODEC } from '#core/protocol/compression/compression.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { append, buildTestBatch, createOrders, LogHarness } from '../../../support/log-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const RECORD_COUNT = 100_000;
/** The log has three batches: offsets 0 to 1, 2 to 100,001, and 100,002. */
const FIRST = 2;
const LAST = RECORD_COUNT + 1;
const END = RECORD_COUNT + 3;

interface SliceRequest {
  readonly fromOffset: number;
  readonly direction: 'up' | 'down';
  readonly recordsMax: number;
  readonly unit?: 'batches';
}

interface PagedLog {
  read(request: SliceRequest): Promise<readonly BatchView[]>;
  close(): void;
}

async function createLabLog(codec: number): Promise<PagedLog> {
  const harness = new LogHarness();
  const manager = await harness.open();
  const log: PartitionLog = createOrders(manager, { 'max.message.bytes': '100000000' });
  append(log, buildTestBatch({ count: 2 }));
  await log.append(buildTestBatch({ count: RECORD_COUNT, codec }), {
    origin: 'client',
    leaderEpoch: log.leaderEpoch,
  });
  append(log, buildTestBatch({}));
  return {
    read: (request) =>
      readBatchPage(
        createLiveReader(() => log),
        request,
        new Task({ clock: new SimClock(0) }),
      ),
    close: () => harness.remove(),
  };
}

async function createExternalLog(codec: number): Promise<PagedLog> {
  const folder = createTestDirectory();
  mkdirSync(join(folder, 'wide-0'));
  const batches = [{ count: 2 }, { count: RECORD_COUNT, codec }, {}].map(
    (options) => new RecordBatch(buildTestBatch(options)),
  );
  for (const [i, batch] of batches.entries()) batch.baseOffset = [0, FIRST, LAST + 1][i] ?? 0;
  const bytes = Buffer.concat(batches.map(({ batchBytes: whole }) => whole));
  writeFileSync(join(folder, 'wide-0', '00000000000000000000.log'), bytes);
  const { disk } = new LogHarness();
  const [files] = findPartitions(disk, folder);
  if (files === undefined) throw new Error('nothing was written');
  const partition = { disk, files, logStartOffset: 0, openTransactions: () => Promise.resolve([]) };
  return {
    read: (request) =>
      readBatchPage(createFileReader(partition), request, new Task({ clock: new SimClock(0) })),
    close: () => removeRecursively(folder),
  };
}

const listOffsets = (views: readonly BatchView[]) =>
  views.flatMap(({ records }) => records.map(({ offset }) => offset));

const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

describe.each([
  { writer: 'the lab', make: createLabLog, codec: CODEC.none, packed: 'plain' },
  { writer: 'the lab', make: createLabLog, codec: CODEC.gzip, packed: 'in gzip' },
  { writer: 'another broker', make: createExternalLog, codec: CODEC.none, packed: 'plain' },
  { writer: 'another broker', make: createExternalLog, codec: CODEC.gzip, packed: 'in gzip' },
])('paging through a batch of 100,000 records ($packed, log written by $writer)', ({ make, codec }) => {
  let log: PagedLog;
  beforeAll(async () => {
    log = await make(codec);
  });
  afterAll(() => log.close());

  test('returns only the requested number of records', async () => {
    const views = await log.read({ fromOffset: 0, direction: 'up', recordsMax: 300 });
    expect(listOffsets(views)).toEqual(range(0, 299));
    expect(views.map(({ slice }) => slice)).toEqual([undefined, { from: FIRST, to: 299, index: 0 }]);
    expect(views[1]).toMatchObject({ recordCount: RECORD_COUNT, baseOffset: FIRST, lastOffset: LAST });
    expect(JSON.stringify(views).length).toBeLessThan(100_000);
  });

  test('reads forwards from the middle of the batch', async () => {
    const [view, ...more] = await log.read({ fromOffset: 50_000, direction: 'up', recordsMax: 300 });
    expect(more).toEqual([]);
    expect(view?.slice).toEqual({ from: 50_000, to: 50_299, index: 49_998 });
    expect(listOffsets(view === undefined ? [] : [view])).toEqual(range(50_000, 50_299));
    expect(view?.records[0]).toMatchObject({ key: 'key-49998' });
  });

  test('reads backwards from the middle of the batch', async () => {
    const [view, ...more] = await log.read({ fromOffset: 50_000, direction: 'down', recordsMax: 300 });
    expect(more).toEqual([]);
    expect(view?.slice).toEqual({ from: 49_701, to: 50_000, index: 49_699 });
    expect(listOffsets(view === undefined ? [] : [view])).toEqual(range(49_701, 50_000));
  });

  test('continues into the next batch when reading forwards', async () => {
    const views = await log.read({ fromOffset: LAST - 5, direction: 'up', recordsMax: 300 });
    expect(listOffsets(views)).toEqual(range(LAST - 5, END - 1));
    expect(views[0]?.slice).toEqual({ from: LAST - 5, to: LAST, index: RECORD_COUNT - 6 });
  });

  test('continues into the previous batch when reading backwards', async () => {
    const views = await log.read({ fromOffset: FIRST + 9, direction: 'down', recordsMax: 300 });
    expect(views.map(({ slice }) => slice)).toEqual([{ from: FIRST, to: FIRST + 9, index: 0 }, undefined]);
    expect(listOffsets(views.toReversed())).toEqual(range(0, FIRST + 9));
  });

  test('returns the newest records when reading backwards from the log end', async () => {
    const views = await log.read({ fromOffset: END, direction: 'down', recordsMax: 300 });
    expect(listOffsets(views.toReversed()).slice(-300)).toEqual(range(END - 300, END - 1));
    expect(listOffsets(views).length).toBeLessThanOrEqual(301);
  });

  test('returns batches without records when paging by batch', async () => {
    const views = await log.read({ fromOffset: 0, direction: 'up', recordsMax: 10, unit: 'batches' });
    expect(views.map(({ recordCount, slice }) => [recordCount, slice])).toEqual([
      [2, undefined],
      [RECORD_COUNT, undefined],
      [1, undefined],
    ]);
    expect(listOffsets(views)).toEqual([]);
  });
});
