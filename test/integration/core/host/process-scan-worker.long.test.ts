import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Task, TaskCancelledError, type TaskProgress } from '#core/base/task.ts';
import { ProcessScanWorker } from '#core/host/process-scan-worker.ts';
import { NotALogError } from '#core/inspect/read/partition-files.ts';
import { InlineScanWorker, type ScanWorker } from '#core/inspect/scan/scan-worker.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { writeLargeSegment } from '../../../support/large-segment.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const DATA = fixturePath('log-dirs/txn-basic/data');
const allPartitions = { topic: null, partition: 0, depth: 'contents' } as const;

/** Large enough for a scan to span several time slices. */
const SIZE = 128 * 1024 * 1024;

let worker: ScanWorker;
let directory: string;
beforeEach(() => {
  directory = createTestDirectory();
});
afterEach(async () => {
  await worker.close();
  removeRecursively(directory);
});

describe.each([
  ['in a process of its own', () => new ProcessScanWorker()],
  ['in slices of this thread', () => new InlineScanWorker(createNodePlatform())],
])('an offset summary computed %s', (_, createWorker) => {
  beforeEach(() => {
    worker = createWorker();
  });

  test('matches the result of a direct call', async () => {
    const { disk, clock } = createNodePlatform();
    const expected = await computeOffsetSummary(
      { disk, clock },
      { path: DATA, ...allPartitions },
      new Task({ clock }),
    );
    const { result } = worker.startSummary({ path: DATA, ...allPartitions }, () => undefined);
    expect((await result).partitions).toEqual(expected.partitions);
  });

  test('fails if the path is not a Kafka log', async () => {
    const { result } = worker.startSummary(
      { path: `${directory}/nowhere`, ...allPartitions },
      () => undefined,
    );
    await expect(result).rejects.toBeInstanceOf(NotALogError);
  });

  test('reports progress and can be cancelled', async () => {
    writeLargeSegment(directory, SIZE);
    const reports: TaskProgress[] = [];
    const running = worker.startSummary(
      { path: directory, ...allPartitions, depth: 'records' },
      (progress) => {
        reports.push(progress);
        running.cancel();
      },
    );
    await expect(running.result).rejects.toBeInstanceOf(TaskCancelledError);
    expect(reports[0]?.totalBytes).toBeGreaterThanOrEqual(SIZE);
    expect(reports[0]?.doneBytes).toBeLessThan(reports[0]?.totalBytes ?? 0);
  });

  test('is cancelled when the worker is closed', async () => {
    writeLargeSegment(directory, SIZE);
    const { result } = worker.startSummary(
      { path: directory, ...allPartitions, depth: 'records' },
      () => undefined,
    );
    const failed = expect(result).rejects.toBeInstanceOf(TaskCancelledError);
    await worker.close();
    await failed;
  });
});
