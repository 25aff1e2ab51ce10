import fs from 'node:fs';
import os from 'node:os';
import { afterAll, bench, describe } from 'vitest';
import { Task } from '#core/base/task.ts';
import { searchFiles } from '#core/inspect/inspect.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { findOffsetByTimestamp } from '#core/inspect/pages/index-lookup.ts';
import { listPath } from '#core/inspect/pages/listing.ts';
import { readLogEnd, readPartitionState } from '#core/inspect/pages/partition-state.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { SeededRandom } from '#core/sim/seeded-random.ts';
import { writeLargeSegment } from './large-segment.ts';

/** Size of the benchmark segment, which consists of 16 KiB batches. */
const SIZE_MB = Number(process.env['BENCH_SEGMENT_MB'] ?? 1024);
const FEW_ITERATIONS = { iterations: 3, time: 0, warmupIterations: 1, warmupTime: 0 };

const parent = fs.mkdtempSync(`${os.tmpdir()}/fencepost-bench-`);
const segment = writeLargeSegment(parent, SIZE_MB * 1024 * 1024);
afterAll(() => fs.rmSync(parent, { recursive: true, force: true }));

const { disk, clock } = createNodePlatform();
const random = new SeededRandom(7);
const createControl = (): Task => new Task({ clock });

async function loadFirstPage() {
  const [listed] = (await listPath(disk, segment.directory, createControl())).partitions;
  if (listed === undefined) throw new Error('nothing is listed');
  const { files } = listed;
  const end = await readLogEnd(disk, listed, createControl());
  const openTransactions = async () =>
    (await readPartitionState(disk, { files, end }, createControl())).openTransactions;
  const partition = { disk, files, logStartOffset: end.logStartOffset, openTransactions };
  const newest = { fromOffset: end.logEndOffset - 1, direction: 'down', recordsMax: 200 } as const;
  await readBatchPage(createFileReader(partition), newest, createControl());
  return { partition, files };
}

const { partition, files } = await loadFirstPage();

function seek(fromOffset: number) {
  return readBatchPage(
    createFileReader(partition),
    { fromOffset, direction: 'up', recordsMax: 200 },
    createControl(),
  );
}

describe(`a segment of ${SIZE_MB} MiB, ${segment.records} records`, () => {
  bench('open and load the first page', async () => {
    await loadFirstPage();
  });
  bench(
    'search for absent text',
    async () => {
      await searchFiles(
        disk,
        { path: segment.directory, text: 'order-42', matchesMax: 1, select: (all) => all },
        createControl(),
      );
    },
    FEW_ITERATIONS,
  );
  bench('seek to an offset', async () => {
    await seek(random.nextInt(segment.nextOffset));
  });
  bench('seek to a timestamp', async () => {
    const { firstTimestamp, lastTimestamp } = segment;
    const timestamp = firstTimestamp + random.nextInt(lastTimestamp - firstTimestamp);
    const found = await findOffsetByTimestamp({ disk, files }, { timestamp, fromOffset: 0 }, createControl());
    await seek(found?.offset ?? 0);
  });
});

function scan(depth: 'headers' | 'contents', onBatch: (scanner: SegmentScanner) => void): void {
  const file = disk.open(segment.log, 'read');
  const scanner = new SegmentScanner(file, { segment: 0, depth });
  while (scanner.next() === 'batch') onBatch(scanner);
  file.close();
}

describe(`full scan of ${SIZE_MB} MiB`, () => {
  bench('headers', () => scan('headers', () => undefined), FEW_ITERATIONS);
  bench('checksums', () => scan('contents', () => undefined), FEW_ITERATIONS);
  bench(
    'every record decoded',
    () =>
      scan('contents', (scanner) => {
        const cursor = scanner.records();
        if (cursor instanceof Promise) throw new Error('these batches are not compressed');
        while (cursor.next());
      }),
    FEW_ITERATIONS,
  );
  const summarize = (depth: 'contents' | 'records') => async () => {
    const options = { path: segment.directory, topic: null, partition: 0, depth };
    await computeOffsetSummary({ disk, clock }, options, createControl());
  };
  bench('offset summary', summarize('contents'), FEW_ITERATIONS);
  bench('offset summary with every record decoded', summarize('records'), FEW_ITERATIONS);
});
