import fs from 'node:fs';
import path from 'pathe';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Task, type TaskProgress } from '#core/base/task.ts';
import { computeOffsetSummary } from '#core/inspect/summary/offset-summary.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type {
  OffsetCounts,
  OffsetSummaryView,
  PartitionSummaryView,
} from '#core/inspect/views/summary-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  copyRecursively,
  createTestDirectory,
  fixturePath,
  removeRecursively,
} from '../../../support/system/files.ts';

const LOG_DIRS = fixturePath('log-dirs');

function summarize(
  path: string,
  options: { readonly topic?: string; readonly depth?: 'contents' | 'records' } = {},
): Promise<OffsetSummaryView> {
  const { clock, disk } = createNodePlatform();
  const { topic = null, depth = 'contents' } = options;
  return computeOffsetSummary({ disk, clock }, { path, topic, partition: 0, depth }, new Task({ clock }));
}

async function summarizeOnlyPartition(path: string): Promise<PartitionSummaryView> {
  const { partitions } = await summarize(path);
  return partitions[0] as PartitionSummaryView;
}

interface KafkaReference {
  readonly partitions: readonly PartitionReport[];
}

/** Counts the records and markers at or above the log start offset, by the status that Kafka's tools reported. */
function countExpected({ records, logStartOffset }: PartitionReport): Partial<OffsetCounts> {
  const count = (status: string): number =>
    records.filter((record) => record.verdict === status && record.offset >= logStartOffset).length;
  return {
    plain: count('plain'),
    committed: count('committed'),
    aborted: count('aborted'),
    open: count('open'),
    commitMarkers: count('marker-commit'),
    abortMarkers: count('marker-abort'),
    deleted: logStartOffset,
    corrupt: 0,
    missing: 0,
  };
}

function sumCounts(counts: OffsetCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

test.each([0, Number.POSITIVE_INFINITY])(
  'reports the total size before it reads a batch, with time slices of %d ms',
  async (sliceMs) => {
    const platform = createNodePlatform();
    const reports: TaskProgress[] = [];
    const { bytesRead } = await computeOffsetSummary(
      platform,
      { path: `${LOG_DIRS}/txn-basic/data`, topic: null, partition: null, depth: 'contents' },
      new Task({ clock: platform.clock, sliceMs, onProgress: (progress) => reports.push(progress) }),
    );
    expect(reports[0]).toEqual({ phase: 'read', doneBytes: 0, totalBytes: bytesRead });
  },
);

const SETS = fs.readdirSync(LOG_DIRS).filter((name) => fs.existsSync(`${LOG_DIRS}/${name}/verdicts.json`));

describe.each(SETS)('offset summary of an Apache Kafka log directory: %s (INV-17)', (set) => {
  const reference = JSON.parse(fs.readFileSync(`${LOG_DIRS}/${set}/verdicts.json`, 'utf8')) as KafkaReference;

  test.each(['contents', 'records'] as const)(
    'counts every offset once and agrees with Kafka (depth: %s)',
    async (depth) => {
      const { partitions } = await summarize(`${LOG_DIRS}/${set}/data`, { depth });
      expect(partitions.map(({ topic, partition }) => `${topic}-${partition}`)).toEqual(
        reference.partitions.map(({ topic, partition }) => `${topic}-${partition}`),
      );
      for (const [i, expected] of reference.partitions.entries()) {
        const { counts, ...actual } = partitions[i] as PartitionSummaryView;
        const { logStartOffset, lastStableOffset, logEndOffset } = expected;
        expect(actual).toMatchObject({ logStartOffset, lastStableOffset, logEndOffset, corruptions: [] });
        expect(counts).toMatchObject(countExpected(expected));
        expect(sumCounts(counts)).toBe(logEndOffset);
        const offsets = actual.holes.reduce((sum, gap) => sum + gap.toOffset - gap.fromOffset + 1, 0);
        const { plain, committed, aborted, open } = counts;
        expect(offsets).toBe(sumCounts(counts) - plain - committed - aborted - open);
      }
    },
  );
});

describe('causes of offset gaps', () => {
  test('distinguishes compacted records, compacted aborted records and markers', async () => {
    const { partitions } = await summarize(`${LOG_DIRS}/compacted/data`, { topic: 'compact' });
    const gaps = partitions[0]?.holes.map((gap) => [gap.fromOffset, gap.toOffset, gap.cause]);
    expect(gaps).toEqual([
      [0, 1, 'compacted'],
      [3, 3, 'compacted'],
      [4, 4, 'compacted'],
      [6, 6, 'compacted'],
      [7, 7, 'commit-marker'],
      [8, 9, 'compacted-aborted'],
      [10, 10, 'abort-marker'],
      [12, 12, 'compacted'],
      [13, 13, 'commit-marker'],
      [16, 17, 'compacted-aborted'],
      [18, 18, 'abort-marker'],
      [19, 19, 'commit-marker'],
      [20, 49, 'compacted'],
      [51, 51, 'commit-marker'],
      [52, 99, 'compacted'],
    ]);
  });

  test('counts offsets below the log start offset as deleted, even if they are still in a segment', async () => {
    const { counts, holes: gaps } = await summarizeOnlyPartition(`${LOG_DIRS}/delete-records/data/trimmed-0`);
    expect(counts.deleted).toBe(7);
    expect(gaps[0]).toMatchObject({ fromOffset: 0, cause: 'deleted' });
  });
});

describe('producer state at the log end', () => {
  test('identifies the transaction that holds the last stable offset', async () => {
    const { partitions } = await summarize(`${LOG_DIRS}/compacted/data`, { topic: 'compact' });
    expect(partitions[0]?.pinnedBy).toMatchObject({
      producerId: 13,
      producerEpoch: 0,
      firstOffset: 112,
      transactionalId: 'tx-o-compact',
    });
    expect(partitions[0]?.producers[0]).toMatchObject({ producerId: 13, openSinceOffset: 112 });
  });

  test("lists a producer's last five batches, which are used to detect duplicates", async () => {
    const { producers } = await summarizeOnlyPartition(`${LOG_DIRS}/idempotent/data/idem-0`);
    const [producer] = producers.filter(({ batches }) => batches.length === 5);
    const { batches, lastSequence, lastOffset } = producer as (typeof producers)[number];
    for (const [i, { firstSequence }] of batches.entries()) {
      const before = batches[i - 1];
      if (before !== undefined) expect(firstSequence).toBe(before.lastSequence + 1);
    }
    expect(batches.at(-1)).toMatchObject({ lastSequence, lastOffset });
  });
});

describe('corruption and its observed effect on Kafka', () => {
  const last = '00000000000000000027';
  let directory: string;
  beforeEach(() => {
    directory = `${createTestDirectory()}/rolled-0`;
    copyRecursively(`${LOG_DIRS}/rolled/data/rolled-0`, directory);
  });
  afterEach(() => removeRecursively(path.dirname(directory)));

  function changed(name: string, change: (bytes: Buffer) => Buffer): void {
    fs.writeFileSync(`${directory}/${name}`, change(fs.readFileSync(`${directory}/${name}`)));
  }

  function flipBit(at: number, bit = 1): (bytes: Buffer) => Buffer {
    return (bytes) => {
      const changed = Buffer.from(bytes);
      changed[at] = (changed[at] as number) ^ bit;
      return changed;
    };
  }

  /** Base offset of the newest segment of the fixture. */
  const findNewestSegment = (): string =>
    fs
      .readdirSync(directory)
      .filter((name) => name.endsWith('.log'))
      .at(-1)
      ?.slice(0, 20) ?? last;

  test.each<[string, () => void, Partial<CorruptionView>]>([
    [
      'a flipped bit in a body',
      () => changed(`${findNewestSegment()}.log`, flipBit(70)),
      { kind: 'crc', cleanStart: 'readers-fail', uncleanStart: 'truncates' },
    ],
    [
      'magic 3',
      () => changed(`${findNewestSegment()}.log`, flipBit(16)),
      { kind: 'magic', cleanStart: 'readers-fail', uncleanStart: 'readers-fail' },
    ],
    [
      'a truncated batch',
      () => changed(`${findNewestSegment()}.log`, (bytes) => bytes.subarray(0, -5)),
      { kind: 'cut', cleanStart: 'end-falls', uncleanStart: 'truncates' },
    ],
    [
      'a length that is far too long',
      () => changed(`${findNewestSegment()}.log`, flipBit(9, 8)),
      { kind: 'cut', cleanStart: 'end-falls', uncleanStart: 'truncates' },
    ],
    [
      'zeros at the end',
      () => changed(`${findNewestSegment()}.log`, (bytes) => Buffer.concat([bytes, Buffer.alloc(4096)])),
      { kind: 'zeros', cleanStart: 'does-not-start', uncleanStart: 'truncates' },
    ],
    [
      'garbage at the end',
      () => changed(`${findNewestSegment()}.log`, (bytes) => Buffer.concat([bytes, Buffer.alloc(300, 0x7e)])),
      { kind: 'garbage', cleanStart: 'unnoticed', uncleanStart: 'truncates' },
    ],
    [
      'an offset that jumps',
      () => changed(`${findNewestSegment()}.log`, flipBit(3)),
      { kind: 'outside-segment', cleanStart: 'unnoticed', uncleanStart: 'unnoticed' },
    ],
    [
      'an index into the middle of a batch',
      () => changed('00000000000000000000.index', flipBit(7)),
      { kind: 'side-file', cleanStart: 'seekers-miss', uncleanStart: 'rebuilt' },
    ],
    [
      'a missing transaction index',
      () => removeRecursively(`${directory}/00000000000000000007.txnindex`),
      {
        kind: 'side-file',
        file: '00000000000000000007.txnindex',
        cleanStart: 'aborted-delivered',
        uncleanStart: 'rebuilt',
      },
    ],
  ])('reports %s', async (_, corrupt, expected) => {
    corrupt();
    const { corruptions } = await summarizeOnlyPartition(directory);
    expect(corruptions).toEqual([expect.objectContaining(expected)]);
  });
});
