/**
 * Verifies the logs of an extracted snapshot against its manifest. The archive's checksums detect corruption in
 * transit, but do not prove that the manifest is accurate.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import { findLastStableOffset } from '#core/inspect/pages/partition-state.ts';
import { readOffsetCheckpoint } from '#core/inspect/read/offset-checkpoint.ts';
import { findPartitions, type PartitionFiles } from '#core/inspect/read/partition-files.ts';
import { createOffsetSummarizer } from '#core/inspect/summary/offset-summary.ts';
import type {
  RecordStatusCounts,
  SnapshotCheck,
  SnapshotPartitionView,
} from '#core/lab-api/views/snapshot-views.ts';
import { HIGH_WATERMARK_CHECKPOINT, RECOVERY_POINT_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { InvalidSnapshotError } from '../invalid-snapshot-error.ts';
import { snapshotMessage } from '../snapshot-messages.ts';
import { createCorruptionChecks, createCorruptionChecksAfterCrash } from '../summary/corruption-checks.ts';
import { summarizePartition } from '../summary/summarize-partition.ts';
import { countTrustedSegments } from '../summary/trusted-segments.ts';
import { ARCHIVE_FILES, type SnapshotManifest } from './manifest.ts';

/** Result of verifying a snapshot's logs. */
export interface VerifiedLogs {
  /** Record counts per transaction status, by partition name. */
  readonly verdicts: ReadonlyMap<string, RecordStatusCounts>;
  /** The manifest's checks, with translatable messages for the corruption that was found again. */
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
  { facts, task }: { readonly facts: SnapshotManifest; readonly task: Task },
): Promise<VerifiedLogs> {
  const directory = `${folder}/${ARCHIVE_FILES.logs}`;
  const partitions = findPartitionsOrEmpty(disk, directory);
  const declared = new Map(facts.partitions.map((entry) => [partitionName(entry), entry]));
  assertSamePartitions(declared, partitions);
  const sizeBytes = partitions.flatMap(({ segments }) => segments).reduce((sum, { size }) => sum + size, 0);
  // Each log is read twice: for transaction statuses and for the offset summary.
  task.beginPhase('read', 2 * sizeBytes);
  const read = createPartitionScanner(disk, { directory, point: facts.point, task });
  const verdicts = new Map<string, RecordStatusCounts>();
  const corruptions: SnapshotCheck[] = [];
  for (const [name, entry] of declared) {
    const files = partitions.find((found) => partitionName(found) === name);
    if (files === undefined) continue;
    const found = await read(files);
    assertSameOffsets(entry, found);
    verdicts.set(name, found.verdicts);
    corruptions.push(...found.corruptions);
  }
  const byParams = new Map(corruptions.map(({ params, messages }) => [JSON.stringify(params), messages]));
  const checks = facts.checks.map((check) => {
    const messages = byParams.get(JSON.stringify(check.params));
    return messages === undefined ? check : { ...check, messages };
  });
  return {
    verdicts,
    checks,
    corruptions: corruptions.filter((corruption) => !isInManifest(facts.checks, corruption)),
  };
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

interface PartitionScan {
  /**
   * Acceptable values. For a corrupt log they differ depending on whether reading stops at the corruption, skips it, or
   * uses the producer snapshot.
   */
  readonly offsets: readonly [Offsets, ...Offsets[]];
  readonly highWatermark: number | undefined;
  readonly verdicts: RecordStatusCounts;
  readonly corruptions: readonly SnapshotCheck[];
}

/** Returns a function that scans a partition the way `snapshotDirectory` did on export. */
function createPartitionScanner(
  disk: Disk,
  {
    directory,
    point,
    task,
  }: {
    readonly directory: string;
    readonly point: SnapshotManifest['point'];
    readonly task: Task;
  },
): (files: PartitionFiles) => Promise<PartitionScan> {
  const summarizeOffsets = createOffsetSummarizer(disk);
  const highWatermarks = readOffsetCheckpoint(disk, `${directory}/${HIGH_WATERMARK_CHECKPOINT}`);
  const recoveryPoints = readOffsetCheckpoint(disk, `${directory}/${RECOVERY_POINT_CHECKPOINT}`);
  const isCrashed = point === 'crashed';
  const { yieldIfDue } = task;
  return async (files) => {
    const summary = await summarizePartition(disk, files, {
      checksCrc: isCrashed,
      yieldIfDue: task.yieldIfDue,
      onBatch: ({ batch }) => task.advance(batch.size),
    });
    const offsetSummary = await summarizeOffsets(files, { yieldIfDue });
    const lastStableOffset = await findLastStableOffset(disk, files, { yieldIfDue: () => yieldIfDue() });
    const { segments } = files;
    const trusted = countTrustedSegments(segments, recoveryPoints.get(partitionName(files)) ?? 0);
    const validBytes = summary.validBytes.reduce((sum, bytes) => sum + bytes, 0);
    return {
      offsets: [{ ...summary, sizeBytes: validBytes }, offsetSummary, { ...offsetSummary, lastStableOffset }],
      highWatermark: highWatermarks.get(partitionName(files)),
      verdicts: summary.verdicts,
      corruptions: isCrashed
        ? createCorruptionChecksAfterCrash(files, offsetSummary, {
            keptBytes: segments.map(({ size }) => size),
            trusted,
          })
        : createCorruptionChecks(offsetSummary),
    };
  };
}

/** @throws {InvalidSnapshotError} If a partition's offsets or size differ from the manifest. */
function assertSameOffsets(declared: SnapshotPartitionView, { offsets, highWatermark }: PartitionScan): void {
  const name = partitionName(declared);
  const [found] = offsets;
  const matches = (key: keyof Offsets): boolean => offsets.some((entry) => entry[key] === declared[key]);
  if (!matches('logStartOffset')) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.logStartOffset', {
        name,
        declared: declared.logStartOffset,
        found: found.logStartOffset,
      }),
    );
  }
  if (!matches('logEndOffset')) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.logEndOffset', {
        name,
        declared: declared.logEndOffset,
        found: found.logEndOffset,
      }),
    );
  }
  if (!matches('lastStableOffset')) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.lastStableOffset', {
        name,
        declared: declared.lastStableOffset,
        found: found.lastStableOffset,
      }),
    );
  }
  if (declared.highWatermark !== (highWatermark ?? declared.logEndOffset)) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.highWatermark', {
        name,
        declared: declared.highWatermark,
        found: highWatermark ?? declared.logEndOffset,
      }),
    );
  }
  if (!matches('sizeBytes')) {
    throw new InvalidSnapshotError(
      snapshotMessage('snapshot.logSize', { name, declared: declared.sizeBytes, found: found.sizeBytes }),
    );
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
