import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'pathe';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Task } from '#core/base/task.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { type ScanStep, SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { buildTestBatch } from '../../../support/log-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../support/system/files.ts';

const MB = 1024 * 1024;
const disk = new NodeDisk();
let folder: string;

beforeEach(() => {
  folder = createTestDirectory();
  mkdirSync(join(folder, 'wide-0'));
});

afterEach(() => removeRecursively(folder));

function buildBatchAt(baseOffset: number, options: Parameters<typeof buildTestBatch>[0]): Buffer {
  const batch = new RecordBatch(buildTestBatch(options));
  batch.baseOffset = baseOffset;
  return batch.batchBytes;
}

function write(...parts: readonly Buffer[]): string {
  const path = join(folder, 'wide-0', '00000000000000000000.log');
  writeFileSync(path, Buffer.concat(parts));
  return path;
}

function scanSteps(path: string): readonly ScanStep[] {
  const file = disk.open(path, 'read');
  const scanner = new SegmentScanner(file, { segment: 0, depth: 'contents' });
  const steps: ScanStep[] = [];
  for (let step = scanner.next(); step !== 'end'; step = scanner.next()) steps.push(step);
  file.close();
  return steps;
}

/** Counts the points at which the scan could yield. */
async function readFirstPage(task: Task, recordsMax = 10): Promise<readonly BatchView[]> {
  const [files] = findPartitions(disk, folder);
  if (files === undefined) throw new Error('nothing was written');
  const openTransactions = () => Promise.resolve([]);
  return readBatchPage(
    createFileReader({ disk, files, logStartOffset: 0, openTransactions }),
    { fromOffset: 0, direction: 'up', recordsMax },
    task,
  );
}

describe('scanning large batches', () => {
  it('verifies 1 MiB per step', () => {
    const steps = scanSteps(write(buildBatchAt(0, { valueSize: 9 * MB }), buildBatchAt(1, {})));
    expect(steps.filter((step) => step === 'checking')).toHaveLength(9);
    expect(steps.filter((step) => step !== 'checking')).toEqual(['batch', 'batch']);
  });

  it('reports a corrupt large batch and continues with the next one', () => {
    const corrupt = buildBatchAt(0, { valueSize: 9 * MB });
    corrupt[8 * MB] = 1;
    const steps = scanSteps(write(corrupt, buildBatchAt(1, {})));
    expect(steps.filter((step) => step !== 'checking')).toEqual(['corrupt', 'batch']);
  });

  it('searches incrementally for a large batch after a corrupt one', () => {
    const corrupt = buildBatchAt(0, {});
    corrupt[70] = (corrupt[70] ?? 0) ^ 1;
    const steps = scanSteps(write(corrupt, buildBatchAt(1, { valueSize: 9 * MB }), buildBatchAt(2, {})));
    expect(steps.filter((step) => step === 'searching').length).toBeGreaterThanOrEqual(8);
    expect(steps.filter((step) => step === 'corrupt' || step === 'found' || step === 'batch')).toEqual([
      'corrupt',
      'found',
      'batch',
      'batch',
    ]);
  });

  it('checks whether to yield while decoding records', async () => {
    write(buildBatchAt(0, { count: 20_000 }));
    const task = new Task({ clock: new SimClock(0) });
    const yieldIfDue = vi.spyOn(task, 'yieldIfDue');
    const [batch] = await readFirstPage(task, 5000);
    expect(batch?.records).toHaveLength(5000);
    expect(yieldIfDue.mock.calls.length).toBeGreaterThan(70);
  });

  it('lists an oversized batch without its records and still reads its neighbours', async () => {
    write(buildBatchAt(0, {}), buildBatchAt(1, { valueSize: 33 * MB }), buildBatchAt(2, {}));
    const page = await readFirstPage(new Task({ clock: new SimClock(0) }));
    expect(page.map(({ recordCount, records }) => [recordCount, records.length])).toEqual([
      [1, 1],
      [1, 0],
      [1, 1],
    ]);
  });
});
