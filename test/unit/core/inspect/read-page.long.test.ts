import fs from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { createFileReader } from '#core/inspect/pages/file-partition-reader.ts';
import { findOffsetByTimestamp, findSegmentPosition } from '#core/inspect/pages/index-lookup.ts';
import { type ListedPartition, listPath } from '#core/inspect/pages/listing.ts';
import { readLogEnd, readPartitionState } from '#core/inspect/pages/partition-state.ts';
import { type BatchPageRequest, readBatchPage } from '#core/inspect/pages/read-page.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { type LargeSegment, writeLargeSegment } from '../../../support/large-segment.ts';
import { buildTestBatch, buildTestMarker } from '../../../support/log-harness.ts';
import { createTestDirectory, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const { disk, clock } = createNodePlatform();
const createControl = (): Task => new Task({ clock });
/** Somewhat larger than the range scanned around a page. */
const SIZE = 12 * 1024 * 1024;

let parent: string;
let segment: LargeSegment;
beforeEach(() => {
  parent = createTestDirectory();
  segment = writeLargeSegment(parent, SIZE);
});
afterEach(() => removeRecursively(parent));

async function loadPartition(): Promise<ListedPartition> {
  const { partitions } = await listPath(disk, segment.directory, createControl());
  return partitions[0] as ListedPartition;
}

async function read(
  fromOffset: number,
  direction: 'up' | 'down' = 'up',
  size: Pick<BatchPageRequest, 'recordsMax' | 'unit'> = { recordsMax: 200 },
): Promise<readonly BatchView[]> {
  const found = await loadPartition();
  const { files } = found;
  const end = await readLogEnd(disk, found, createControl());
  const openTransactions = async () =>
    (await readPartitionState(disk, { files, end }, createControl())).openTransactions;
  const partition = { disk, files, logStartOffset: end.logStartOffset, openTransactions };
  return readBatchPage(createFileReader(partition), { fromOffset, direction, ...size }, createControl());
}

/** Removes `transactionFirstOffset`, which depends on how much of the log was read. */
function omitFirstOffsets(views: readonly BatchView[]): unknown {
  return views.map(({ transactionFirstOffset, ...view }) => view);
}

/** Adds a batch at each end of the log, renumbers the existing batches from offset 1,000 and deletes the indexes. */
function surroundLog(first: Buffer, last: Buffer): void {
  const bytes = fs.readFileSync(segment.log);
  let next = 1000;
  for (let at = 0; at < bytes.length;) {
    const batch = new RecordBatch(bytes, at);
    const { lastOffsetDelta } = batch;
    batch.baseOffset = next;
    next += lastOffsetDelta + 1;
    at += batch.size;
  }
  new RecordBatch(first).baseOffset = 0;
  new RecordBatch(last).baseOffset = next;
  fs.writeFileSync(segment.log, Buffer.concat([first, bytes, last]));
  for (const suffix of ['index', 'timeindex']) removeRecursively(segment.log.replace(/log$/, suffix));
}

describe('reading a page of a large segment', () => {
  test('finds an offset through the offset index', async () => {
    const { files } = await loadPartition();
    const [only] = files.segments;
    if (only === undefined) throw new Error('no segment');
    const offset = Math.floor(segment.nextOffset / 2);
    expect(findSegmentPosition(disk, only, offset)).toBeGreaterThan(SIZE / 4);
    const [first] = await read(offset);
    expect(first?.baseOffset).toBeLessThanOrEqual(offset);
    expect(first?.lastOffset).toBeGreaterThanOrEqual(offset);
  });

  test.each([
    [
      'into the middle of a batch',
      (index: Buffer, at: number) => index.writeInt32BE(index.readInt32BE(at + 4) + 5, at + 4),
    ],
    [
      'past the offset',
      (index: Buffer, at: number) => index.writeInt32BE(index.readInt32BE(at + 4) + 200_000, at + 4),
    ],
    ['past the end', (index: Buffer, at: number) => index.writeInt32BE(2 ** 31 - 1, at + 4)],
  ])('finds an offset even if all index entries point %s', async (_, corrupt) => {
    const path = segment.log.replace(/log$/, 'index');
    const index = fs.readFileSync(path);
    const offset = Math.floor(segment.nextOffset / 2);
    const expected = await read(offset);
    for (let at = 0; at < index.length; at += 8) corrupt(index, at);
    fs.writeFileSync(path, index);
    expect(omitFirstOffsets(await read(offset))).toEqual(omitFirstOffsets(expected));
  });

  test('finds an offset without any index', async () => {
    const offset = Math.floor(segment.nextOffset / 3);
    const expected = await read(offset);
    for (const suffix of ['index', 'timeindex']) removeRecursively(segment.log.replace(/log$/, suffix));
    const found = await read(offset);
    expect(omitFirstOffsets(found)).toEqual(omitFirstOffsets(expected));
    expect(expected.map(({ transactionFirstOffset }) => transactionFirstOffset)).toContain(null);
    // Without an index the scan starts at byte 0, so it finds each transaction's first offset.
    expect(found.find(({ isTransactional }) => isTransactional)?.transactionFirstOffset).toBeGreaterThan(0);
  });

  test('reads backwards from an offset up to the record limit', async () => {
    const offset = Math.floor(segment.nextOffset / 2);
    const down = await read(offset, 'down');
    expect(down[0]?.baseOffset).toBeLessThanOrEqual(offset);
    expect(down[0]?.lastOffset).toBeGreaterThanOrEqual(offset);
    expect(down.reduce((sum, { recordCount }) => sum + recordCount, 0)).toBeGreaterThanOrEqual(200);
    const up = await read(down.at(-1)?.baseOffset ?? 0);
    expect(down.map(({ baseOffset }) => baseOffset)).toEqual(
      up.map(({ baseOffset }) => baseOffset).toReversed(),
    );
  });

  test.each(['up', 'down'] as const)(
    'returns the requested number of batches without records (direction: %s)',
    async (direction) => {
      const offset = Math.floor(segment.nextOffset / 2);
      const batches = await read(offset, direction, { recordsMax: 50, unit: 'batches' });
      expect(batches).toHaveLength(50);
      expect(batches.every(({ records }) => records.length === 0)).toBe(true);
      expect(new Set(batches.map(({ recordCount }) => recordCount))).toEqual(new Set([130, 1]));
      const withRecords = (await read(offset)).find(
        ({ baseOffset }) => baseOffset === batches[0]?.baseOffset,
      );
      expect(batches[0]).toMatchObject({
        verdict: withRecords?.verdict,
        markerOffset: withRecords?.markerOffset,
      });
    },
  );

  test('reads across a large offset gap in both directions', async () => {
    const far = new RecordBatch(buildTestBatch());
    const bytes = fs.readFileSync(segment.log);
    far.baseOffset = segment.nextOffset + 1_000_000_000;
    fs.writeFileSync(segment.log, Buffer.concat([bytes, far.batchBytes]));
    const [last] = await read(far.baseOffset - 1, 'down');
    expect(last?.lastOffset).toBe(segment.nextOffset - 1);
    expect((await read(segment.nextOffset))[0]?.baseOffset).toBe(far.baseOffset);
  });

  test('finds a record by timestamp', async () => {
    const { files } = await loadPartition();
    for (const fraction of [0, 0.3, 0.77, 1]) {
      const { firstTimestamp, lastTimestamp } = segment;
      const timestamp = Math.round(firstTimestamp + fraction * (lastTimestamp - firstTimestamp - 1));
      const found = await findOffsetByTimestamp(
        { disk, files },
        { timestamp, fromOffset: 0 },
        createControl(),
      );
      // Timestamps advance by 1 ms per record, within and across batches. A marker also takes up time.
      expect(found?.timestampMs).toBeGreaterThanOrEqual(timestamp);
      expect((found?.timestampMs ?? 0) - timestamp).toBeLessThan(131);
    }
  });

  test('returns batches newest first when reading backwards from the log end', async () => {
    const down = await read(segment.nextOffset - 1, 'down');
    expect(down[0]?.lastOffset).toBe(segment.nextOffset - 1);
    const offsets = down.map(({ baseOffset }) => baseOffset);
    expect(offsets).toEqual(offsets.toSorted((a, b) => b - a));
  });
});

describe('the status of a transaction that extends far beyond the page', () => {
  const data = (): Buffer => buildTestBatch({ producerId: 99, isTransactional: true });

  test('is aborted if the transaction index lists it', async () => {
    surroundLog(data(), buildTestMarker('ABORT', { producerId: 99 }));
    const entry = Buffer.alloc(34);
    entry.writeBigInt64BE(99n, 2);
    entry.writeBigInt64BE(0n, 10);
    entry.writeBigInt64BE(10_000_000n, 18);
    fs.writeFileSync(segment.log.replace(/log$/, 'txnindex'), entry);
    expect((await read(0))[0]).toMatchObject({
      producerId: 99,
      verdict: 'aborted',
      markerOffset: 10_000_000,
    });
  });

  test('is committed if a COMMIT marker follows', async () => {
    surroundLog(data(), buildTestMarker('COMMIT', { producerId: 99 }));
    expect((await read(0))[0]).toMatchObject({ producerId: 99, verdict: 'committed' });
  });

  test('is open if no marker follows', async () => {
    surroundLog(data(), buildTestBatch());
    expect((await read(0))[0]).toMatchObject({ producerId: 99, verdict: 'open', transactionFirstOffset: 0 });
  });
});

const LOG_DIRS = fixturePath('log-dirs');
const SETS = fs.readdirSync(LOG_DIRS).filter((name) => fs.existsSync(`${LOG_DIRS}/${name}/verdicts.json`));

/** The reference has only the start of a long content, with which a view must begin. */
function allowEnd(preview: string | null): unknown {
  return preview?.endsWith('…')
    ? expect.toSatisfy((shown: string) => shown.startsWith(preview.slice(0, -1)))
    : preview;
}

describe.each(SETS)('reading an Apache Kafka log directory: %s', (set) => {
  const reference = JSON.parse(fs.readFileSync(`${LOG_DIRS}/${set}/verdicts.json`, 'utf8')) as {
    readonly partitions: readonly PartitionReport[];
  };

  test("returns every record with the transaction status that Kafka's tools report", async () => {
    const { partitions } = await listPath(disk, `${LOG_DIRS}/${set}/data`, createControl());
    for (const found of partitions) {
      const { files } = found;
      const { topic, partition } = files;
      const expected = reference.partitions.find(
        (entry) => entry.topic === topic && entry.partition === partition,
      );
      const end = await readLogEnd(disk, found, createControl());
      const { openTransactions, ...view } = await readPartitionState(disk, { files, end }, createControl());
      expect(view).toMatchObject({
        logStartOffset: expected?.logStartOffset,
        lastStableOffset: expected?.lastStableOffset,
        logEndOffset: expected?.logEndOffset,
      });
      const browsed = { disk, files, logStartOffset: 0, openTransactions: async () => openTransactions };
      const views = await readBatchPage(
        createFileReader(browsed),
        { fromOffset: 0, direction: 'up', recordsMax: 5000 },
        createControl(),
      );
      const shown = views.flatMap(({ records, verdict }) =>
        records.map(({ offset, timestampMs, key, value, headers }) => {
          return { offset, verdict, timestamp: timestampMs, key, value, headers };
        }),
      );
      const data = expected?.records.filter(({ kind }) => kind === 'data') ?? [];
      expect(shown).toEqual(
        data.map(({ offset, verdict, timestamp, key, value, headers }) => {
          return { offset, verdict, timestamp, key: allowEnd(key), value: allowEnd(value), headers };
        }),
      );
    }
  });
});
