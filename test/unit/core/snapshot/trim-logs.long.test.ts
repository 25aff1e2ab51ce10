/** Exports the logs that Apache Kafka wrote, with the log start offset at many places. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { partitionName } from '#core/base/topic-partition.ts';
import { parseSegmentFileName } from '#core/format/file-names.ts';
import { inspect } from '#core/inspect/inspect.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { formatOffsetCheckpoint } from '#core/log/directory/checkpoint-file.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { openArchive } from '#core/snapshot/archive/read-archive.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { trimLogs } from '#core/snapshot/source/trim-logs.ts';
import { sample } from '../../../support/sample.ts';
import { ArchiveHarness } from '../../../support/snapshot/archive-harness.ts';
import { copyRecursively, fixturePath, removeRecursively } from '../../../support/system/files.ts';

const FIXTURES = [
  'txn-basic',
  'txn-tv1',
  'compacted',
  'rolled',
  'old-formats',
  'plain',
  'logappendtime',
  'idempotent',
];
/** The share of each log that is deleted. */
const SHARES = [0.05, 0.15, 0.3, 0.42, 0.5, 0.63, 0.77, 0.9, 0.97, 1];
const CASES = FIXTURES.flatMap((fixture) =>
  SHARES.flatMap((share) => [true, false].map((isClean) => ({ fixture, share, isClean }))),
);

async function readReports({ disk }: ArchiveHarness, directory: string): Promise<readonly PartitionReport[]> {
  const reports: PartitionReport[] = [];
  for await (const report of inspect(disk, directory))
    if (!isInternalTopic(report.topic)) reports.push(report);
  return reports;
}

/** Returns what consumers can learn about a partition. */
function toVisible({ logStartOffset, records, ...report }: PartitionReport) {
  const { logEndOffset, lastStableOffset, damage, sideFiles, read_committed, read_uncommitted } = report;
  const remaining = records
    .filter(({ offset }) => offset >= logStartOffset)
    .map(({ offset, key, value, headers, timestamp, verdict }) => ({
      offset,
      key,
      value,
      headers,
      timestamp,
      verdict,
    }));
  const received = [read_committed.offsets, read_uncommitted.offsets];
  return { logStartOffset, logEndOffset, lastStableOffset, damage, sideFiles, remaining, received };
}

test.each(sample(CASES, { long: 23 }))(
  'keeps only the remaining records of $fixture without the first $share of each log (clean shutdown: $isClean)',
  async ({ fixture, share, isClean }) => {
    const harness = new ArchiveHarness();
    onTestFinished(() => harness.close());
    const [directory, task] = [harness.path('data'), harness.createTask()];
    const { disk, codecs } = harness;
    copyRecursively(fixturePath(`log-dirs/${fixture}/data`), directory);
    if (isClean) writeFileSync(`${directory}/.kafka_cleanshutdown`, '');
    else removeRecursively(`${directory}/.kafka_cleanshutdown`);
    const starts = (await readReports(harness, directory)).map((partition) => ({
      partition,
      offset: Math.max(partition.logStartOffset, Math.ceil(partition.logEndOffset * share)),
    }));
    writeFileSync(`${directory}/log-start-offset-checkpoint`, formatOffsetCheckpoint(starts));
    const before = await readReports(harness, directory);

    const whole = await snapshotDirectory({
      disk,
      codecs,
      directory,
      partitionFilter: () => true,
      nowMs: 0,
      task,
    });
    mkdirSync(harness.path('temporary'));
    const snapshot = await trimLogs(whole, {
      ...createNodePlatform(),
      task,
      directory: harness.path('temporary'),
    });
    await harness.write('out.fence', { snapshot });
    const opened = await openArchive(
      { disk, codecs, path: harness.path('out.fence'), task },
      harness.path('out'),
    );
    expect([...opened.corruptions, ...opened.checks.filter(({ outcome }) => outcome === 'bad')]).toEqual([]);
    expect(opened.checks.map(({ check }) => check)).toContain('deletedRecordsOmitted');

    const after = await readReports(harness, harness.path('out/logs'));
    expect(after.map(toVisible)).toEqual(before.map(toVisible));
    const files = harness.readFiles('out/logs');
    // Without the checkpoint, the report has every stored record.
    removeRecursively(harness.path('out/logs/log-start-offset-checkpoint'));
    const stored = await readReports(harness, harness.path('out/logs'));
    for (const [index, { logStartOffset, ...partition }] of before.entries()) {
      const deleted = stored[index]?.records.filter(
        ({ kind, offset }) => kind === 'data' && offset < logStartOffset,
      );
      expect(deleted, partitionName(partition)).toEqual([]);
      for (const [path, bytes] of files) {
        const [folder, name = ''] = path.split('/');
        const isLater = (parseSegmentFileName(name)?.baseOffset ?? 0) >= logStartOffset && bytes.length > 0;
        if (folder === partitionName(partition) && isLater)
          expect(bytes.equals(readFileSync(`${directory}/${path}`)), path).toBe(true);
      }
    }
  },
);
