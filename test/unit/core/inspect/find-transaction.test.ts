import fs from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { readFileHexView } from '#core/inspect/pages/hex-view.ts';
import {
  findTransaction,
  type TransactionSearchOptions,
} from '#core/inspect/transactions/find-transaction.ts';
import { createLiveReader } from '#core/lab/backends/embedded/live-partition-reader.ts';
import {
  append,
  appendMarker,
  appendVerified,
  buildTestBatch,
  createOrders,
  LogHarness,
} from '../../../support/log-harness.ts';

/**
 * Writes one offset for each character: `r` is a record of PID 1, `A` and `C` are its markers, `o` is a record of PID 2, and `.` is
 * not transactional. `|` rolls the segment.
 */
async function write(script: string) {
  const harness = new LogHarness();
  const manager = await harness.open();
  onTestFinished(() => {
    manager.abandon();
    harness.remove();
  });
  const log = createOrders(manager);
  const sequences = { r: 0, o: 0 };
  for (const step of script) {
    if (step === 'r' || step === 'o')
      appendVerified(log, { producerId: step === 'r' ? 1 : 2, sequence: sequences[step]++ });
    else if (step === '|') log.roll();
    else if (step === '.') append(log, buildTestBatch());
    else appendMarker(log, step === 'A' ? 'ABORT' : 'COMMIT', { producerId: 1 });
  }
  const { disk, clock } = harness;
  const { directory } = log;
  const task = new Task({ clock });
  const find = (options: Partial<TransactionSearchOptions> = {}, reader = createLiveReader(() => log)) =>
    findTransaction(
      reader,
      { baseOffset: log.logEndOffset - 1, files: { disk, directory }, bytesMax: Infinity, ...options },
      task,
    );
  /** Returns a reader of the files, as if one segment had not been copied. */
  const omitSegment = (omitted: number) => {
    const segments = log
      .segments()
      .filter(({ baseOffset }) => baseOffset !== omitted)
      .map(({ baseOffset, sizeBytes }) => ({
        baseOffset,
        size: sizeBytes,
        path: `${directory}/${segmentFileName(baseOffset, 'log')}`,
      }));
    const files = { ...log.topicPartition, directory, segments, checkpointedLogStart: 0 };
    return createFileReader({
      disk,
      files,
      logStartOffset: segments[0]?.baseOffset ?? 0,
      openTransactions: async () => [],
    });
  };
  return { log, disk, clock, task, find, omitSegment };
}

const FAR = '.'.repeat(500);

describe.each([
  ['with', {}],
  ['without', { files: undefined }],
])('%s index and snapshot files', (_, options) => {
  test('finds the same transaction from each of its batches, across segments', async () => {
    const { find } = await write(`rCror|${FAR}|r|oArC`);
    for (const baseOffset of [2, 4, 505, 507]) {
      expect(await find({ ...options, baseOffset })).toMatchObject({
        status: 'aborted',
        marker: { offset: 507 },
        completeness: 'complete',
        segments: [
          { segment: 0, firstOffset: 2, lastOffset: 4, recordCount: 2 },
          { segment: 505, recordCount: 1 },
        ],
      });
    }
    expect(await find({ ...options, baseOffset: 3 })).toMatchObject({ status: 'open', marker: null });
    expect(await find({ ...options, baseOffset: 5 })).toBeNull();
  });

  test.each(['A', 'rCAA', 'o.|oC', 'rA|.|A'])(
    'proves that the last marker of %s has no records',
    async (script) => {
      expect(await (await write(script)).find(options)).toMatchObject({
        segments: [],
        completeness: 'complete',
      });
    },
  );

  test('does not count records below the log start offset', async () => {
    const { log, find } = await write('rrrC');
    log.deleteRecordsBefore(2);
    expect(await find(options)).toMatchObject({
      segments: [{ firstOffset: 2, recordCount: 1 }],
      completeness: 'deleted',
    });
  });
});

test.each([
  ['r|C', 0, 'deleted', 'unknown'],
  ['r|rA', 0, 'deleted', 'unknown'],
  ['.|A', 0, 'unknown', 'unknown'],
  ['rC|A', 0, 'complete', 'unknown'],
  ['rC|rC', 0, 'complete', 'unknown'],
  ['.|rC', 0, 'complete', 'complete'],
  ['r|CA', 0, 'complete', 'complete'],
  ['r|.|rC', 1, 'complete', 'complete'],
  ['r|r|rC', 1, 'missing', 'missing'],
  ['.|r|A', 1, 'missing', 'unknown'],
  ['r|.|C', 1, 'complete', 'unknown'],
])('%s without segment %i is %s, or %s from the log alone', async (script, segment, withFiles, alone) => {
  const { find, omitSegment } = await write(script);
  expect((await find({}, omitSegment(segment)))?.completeness).toBe(withFiles);
  expect((await find({ files: undefined }, omitSegment(segment)))?.completeness).toBe(alone);
});

test('skips segments by a valid producer snapshot, and otherwise reports the read limit', async () => {
  const { log, find } = await write(`r|${FAR}|C`);
  const bytesMax = 1000;
  expect(await find({ bytesMax })).toMatchObject({
    segments: [{ recordCount: 1 }],
    completeness: 'complete',
  });
  expect(await find({ bytesMax, baseOffset: 0 })).toMatchObject({ status: null, completeness: 'limited' });
  fs.writeFileSync(`${log.directory}/${segmentFileName(501, 'snapshot')}`, 'corrupt');
  expect(await find({ bytesMax })).toMatchObject({ status: 'committed', completeness: 'limited' });
});

test('locates an index entry beyond 64 KiB for the hex view', async () => {
  const { log, disk, task, find } = await write('rA'.repeat(2001));
  const position = 68_000;
  expect((await find())?.indexEntry).toEqual({
    segment: 0,
    position,
    firstOffset: 4000,
    lastOffset: 4001,
    lastStableOffset: 4002,
  });
  const path = `${log.directory}/${segmentFileName(0, 'txnindex')}`;
  const { fields } = await readFileHexView(
    disk,
    { path, kind: 'txnindex', baseOffset: 0, position, topic: null },
    task,
  );
  expect(fields[2]).toMatchObject({ name: '[2000].firstOffset', value: '4000' });
});

test('can be cancelled', async () => {
  const { log, clock } = await write(`r${FAR}C`);
  const task = new Task({ clock, signal: AbortSignal.abort() });
  await expect(
    findTransaction(
      createLiveReader(() => log),
      { baseOffset: 0, bytesMax: Infinity },
      task,
    ),
  ).rejects.toThrow(TaskCancelledError);
});
