import { expect, it, onTestFinished } from 'vitest';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { createLiveReader } from '#core/lab/backends/embedded/live-partition-reader.ts';
import { append, buildTestBatch, createOrders, LogHarness } from '../../../../../support/log-harness.ts';

const task = { yieldIfDue: () => undefined };

/** Creates a log of 30 batches in four segments, each larger than the reader's chunk. */
async function createSegmentedLog() {
  const harness = new LogHarness();
  const manager = await harness.open();
  onTestFinished(async () => {
    await manager.close();
    harness.remove();
  });
  const log = createOrders(manager, { 'segment.bytes': '250000', 'retention.bytes': '1' });
  for (let i = 0; i < 30; i++) append(log, buildTestBatch({ valueSize: 30_000 }));
  return { log, disk: harness.disk };
}

it.each(['up', 'down'] as const)(
  'returns the same page as the files across segments (%s)',
  async (direction) => {
    const { log, disk } = await createSegmentedLog();
    const [files] = findPartitions(disk, log.directory);
    if (files === undefined) throw new Error('The partition has no files.');
    const fileReader = createFileReader({ disk, files, logStartOffset: 0, openTransactions: async () => [] });
    const request = { fromOffset: 17, direction, recordsMax: 12 };
    const page = await readBatchPage(
      createLiveReader(() => log),
      request,
      task,
    );
    expect(new Set(page.map(({ segment }) => segment)).size).toBeGreaterThan(1);
    expect(page).toEqual(await readBatchPage(fileReader, request, task));
  },
);

it('continues at the log start offset if retention deletes segments during a scan', async () => {
  const { log } = await createSegmentedLog();
  const offsets: number[] = [];
  for await (const { head } of createLiveReader(() => log).scan(0, task).batches) {
    if (head.baseOffset === 0) log.applyRetention();
    offsets.push(head.baseOffset);
  }
  expect(offsets.filter((offset) => offset >= 8)).toEqual([24, 25, 26, 27, 28, 29]);
});
