/**
 * Verifies the logs of an extracted snapshot against its manifest. The archive's checksums detect corruption in
 * transit, but do not prove that the manifest is accurate.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import { findLastStableOffset } from '#core/inspect/pages/partition-state.ts';
import {
  findPartitions,
  type PartitionFiles,
  readOffsetCheckpoint,
  sumSegmentBytes,
} from '#core/inspect/read/partition-files.ts';
import type {
  RecordStatusCounts,
  SnapshotCheck,
  SnapshotPartitionView,
} from '#core/lab-api/views/snapshot-views.ts';
import { HIGH_WATERMARK_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import { createPartitionScanner } from '../source/export-planner.ts';
import { createCorruptionChecks, createCorruptionChecksAfterCrash } from '../summary/corruption-checks.ts';
import { ARCHIVE_FILES } from './entries.ts';
import type { SnapshotManifest } from './manifest.ts';

/** Result of verifying a snapshot's logs. */
export interface VerifiedLogs {
  /** Record counts per transaction status, by partition name. */
  readonly statusCounts: ReadonlyMap<string, RecordStatusCounts>;
  /** The manifest's checks. Those whose corruption was also found in the extracted logs have translatable messages. */
  readonly checks: readonly SnapshotCheck[];
  /** Corruption found in the logs that the manifest does not list. */
  readonly corruptions: readonly SnapshotCheck[];
}

type Offsets = Pick<
  SnapshotPartitionView,
  'logStartOffset' | 'lastStableOffset' | 'logEndOffset' | 'sizeBytes'
>;

/**
 * Reads the logs extracted to `folder` and verifies their partitions, offsets and sizes.
 * @throws {InvalidSnapshotError} If they do not match the manifest.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function verifyExtractedLogs(
  disk: Disk,
  folder: string,
  { manifest, task }: { readonly manifest: SnapshotManifest; readonly task: Task },
): Promise<VerifiedLogs> {
  const directory = `${folder}/${ARCHIVE_FILES.logs}`;
  const partitions = findPartitionsOrEmpty(disk, directory);
  const declared = new Map(manifest.partitions.map((entry) => [partitionName(entry), entry]));
  assertSamePartitions(declared, partitions);
  // Each log is read twice: for transaction statuses and for the offset summary.
  task.beginPhase('read', 2 * sumSegmentBytes(partitions));
  const scan = createPartitionScanner({ disk, directory, task }, manifest.point !== 'crashed');
  const highWatermarks = readOffsetCheckpoint(disk, `${directory}/${HIGH_WATERMARK_CHECKPOINT}`);
  const statusCounts = new Map<string, RecordStatusCounts>();
  const corruptions: SnapshotCheck[] = [];
  const filesByName = new Map(partitions.map((files) => [partitionName(files), files]));
  for (const [name, entry] of declared) {
    const files = filesByName.get(name);
    if (files === undefined) continue;
    const { summary, offsetSummary, flushedSegmentCount } = await scan(files, (batch) =>
      task.advance(batch.size),
    );
    const lastStableOffset = await findLastStableOffset(disk, files, { yieldIfDue: () => task.yieldIfDue() });
    const sizeBytes = summary.validBytes.reduce((sum, bytes) => sum + bytes, 0);
    assertSameOffsets(entry, highWatermarks.get(name) ?? entry.logEndOffset, [
      { ...summary, sizeBytes },
      offsetSummary,
      { ...offsetSummary, lastStableOffset },
    ]);
    statusCounts.set(name, summary.statusCounts);
    const keptBytes = files.segments.map(({ size }) => size);
    corruptions.push(
      ...(manifest.point === 'crashed'
        ? createCorruptionChecksAfterCrash(files, offsetSummary, { keptBytes, flushedSegmentCount })
        : createCorruptionChecks(offsetSummary)),
    );
  }
  const byParams = new Map(corruptions.map(({ params, messages }) => [JSON.stringify(params), messages]));
  const checks = manifest.checks.map((check) => {
    const messages = byParams.get(JSON.stringify(check.params));
    return messages === undefined ? check : { ...check, messages };
  });
  const unlisted: SnapshotCheck[] = [];
  for (const corruption of new Set(corruptions)) {
    if (!isInManifest(manifest.checks, corruption)) unlisted.push(corruption);
    await task.yieldIfDue();
  }
  return { statusCounts, checks, corruptions: unlisted };
}

function findPartitionsOrEmpty(disk: Disk, directory: string): readonly PartitionFiles[] {
  const hasPartitions = disk.list(directory).some(({ name }) => parsePartitionName(name) !== undefined);
  return hasPartitions ? findPartitions(disk, directory) : [];
}

/** @throws {InvalidSnapshotError} If the partitions differ from those in the manifest. */
function assertSamePartitions(
  declared: ReadonlyMap<string, SnapshotPartitionView>,
  partitions: readonly PartitionFiles[],
): void {
  const found = new Set(partitions.map(partitionName));
  for (const name of declared.keys()) {
    if (!found.has(name)) throw new InvalidSnapshotError(snapshotMessage('snapshot.logMissing', { name }));
  }
  for (const name of found) {
    if (!declared.has(name))
      throw new InvalidSnapshotError(snapshotMessage('snapshot.logUnlisted', { name }));
  }
}

/**
 * @param accepted The acceptable values. For a corrupt log they differ depending on whether reading stops at the
 *   corruption, skips it, or uses the producer snapshot.
 * @throws {InvalidSnapshotError} If a partition's offsets or size differ from the manifest.
 */
function assertSameOffsets(
  entry: SnapshotPartitionView,
  highWatermark: number,
  accepted: readonly [Offsets, ...Offsets[]],
): void {
  const name = partitionName(entry);
  for (const [field, key] of [
    ['logStartOffset', 'snapshot.logStartOffset'],
    ['logEndOffset', 'snapshot.logEndOffset'],
    ['lastStableOffset', 'snapshot.lastStableOffset'],
    ['highWatermark', 'snapshot.highWatermark'],
    ['sizeBytes', 'snapshot.logSize'],
  ] as const) {
    const declared = entry[field];
    const read = (offsets: Offsets): number => (field === 'highWatermark' ? highWatermark : offsets[field]);
    // A broker ignores the records and markers above its high watermark, so its LSO can be lower than that of its files.
    const mayBeLower =
      field === 'lastStableOffset' && highWatermark < entry.logEndOffset && declared <= highWatermark;
    if (!accepted.map(read).some((found) => found === declared || (mayBeLower && found > declared)))
      throw new InvalidSnapshotError(snapshotMessage(key, { name, declared, found: read(accepted[0]) }));
  }
}

/** Returns true if the manifest already lists this corruption. Older snapshots record only the file name. */
function isInManifest(checks: readonly SnapshotCheck[], { check, params }: SnapshotCheck): boolean {
  return checks.some((listed) => {
    if (listed.check === 'damagedFile') return listed.params['file'] === params['file'];
    if (listed.check !== check) return false;
    if (check === 'damageNotListed') return listed.params['partition'] === params['partition'];
    return listed.params['file'] === params['file'] && listed.params['position'] === params['position'];
  });
}
