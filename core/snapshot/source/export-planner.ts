import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { findLastStableOffset } from '#core/inspect/pages/partition-state.ts';
import { baseName, type PartitionFiles, readOffsetCheckpoint } from '#core/inspect/read/partition-files.ts';
import { createOffsetSummarizer } from '#core/inspect/summary/offset-summary.ts';
import type { PartitionSummaryView } from '#core/inspect/views/summary-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { RECOVERY_POINT_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { createCorruptionChecks, createCorruptionChecksAfterCrash } from '../summary/corruption-checks.ts';
import {
  type PartitionScanSummary,
  type SummarizeOptions,
  summarizePartition,
} from '../summary/summarize-partition.ts';

/**
 * The part of a partition to export: everything that a broker would keep on startup. After a clean shutdown it trusts
 * every file. After a crash it validates segments from the recovery point on and truncates at the first corrupt batch;
 * earlier segments were flushed and are trusted.
 * @see Kafka's `LogLoader.recoverLog`
 */
export interface ExportRange extends Omit<PartitionScan, 'offsetSummary'> {
  readonly logEndOffset: number;
  readonly lastStableOffset: number;
  /** Bytes to export from each segment, in order. Excluded segments have no entry. */
  readonly keptBytes: readonly number[];
  /** Corruption that is exported unchanged. */
  readonly corruptions: readonly SnapshotCheck[];
  /** Truncated tails and excluded segments. */
  readonly truncations: readonly SnapshotCheck[];
}

interface PartitionScan {
  readonly files: PartitionFiles;
  /** Summary of the log up to the first corruption. */
  readonly summary: PartitionScanSummary;
  readonly offsetSummary: PartitionSummaryView;
  /** Number of leading segments that a broker does not validate on startup. */
  readonly flushedSegmentCount: number;
  /** The checkpointed recovery point after an unclean shutdown, otherwise 0. */
  readonly recoveryPoint: number;
}

interface ScannedDirectory {
  readonly disk: Disk;
  readonly directory: string;
  readonly task: Task;
}

/**
 * Returns a function that reads a partition twice: for offsets and transactions, and for corruption in segments and
 * auxiliary files. Export and verification both use it, so that they agree.
 */
export function createPartitionScanner({ disk, directory, task }: ScannedDirectory, isClean: boolean) {
  const summarizeOffsets = createOffsetSummarizer(disk);
  const recoveryPoints = readOffsetCheckpoint(disk, `${directory}/${RECOVERY_POINT_CHECKPOINT}`);
  const { yieldIfDue } = task;
  return async (files: PartitionFiles, onBatch?: SummarizeOptions['onBatch']): Promise<PartitionScan> => {
    const recoveryPoint = isClean ? 0 : (recoveryPoints.get(partitionName(files)) ?? 0);
    const firstRecovered = files.segments.findLastIndex(({ baseOffset }) => baseOffset <= recoveryPoint);
    return {
      files,
      summary: await summarizePartition(disk, files, { checksCrc: !isClean, yieldIfDue, onBatch }),
      offsetSummary: await summarizeOffsets(files, task),
      flushedSegmentCount: isClean ? files.segments.length : Math.max(0, firstRecovered),
      recoveryPoint,
    };
  };
}

/** Returns the export range of a cleanly shut down partition, which includes all its files. */
export async function planAfterCleanShutdown(
  source: ScannedDirectory,
  { offsetSummary, ...scan }: PartitionScan,
): Promise<ExportRange> {
  const { files, summary } = scan;
  const { logEndOffset } = summary.corruption === null ? summary : offsetSummary;
  // Use the scan's transaction state only if no segment is corrupt, because a batch with a CRC mismatch may carry the
  // wrong producer ID.
  const isLogValid =
    summary.corruption === null && offsetSummary.corruptions.every(({ kind }) => kind === 'side-file');
  return {
    ...scan,
    logEndOffset,
    lastStableOffset: isLogValid ? summary.lastStableOffset : await recoverLso(source, files, logEndOffset),
    keptBytes: files.segments.map(({ size }) => size),
    corruptions: createCorruptionChecks(offsetSummary),
    truncations: [],
  };
}

/** Returns the export range of a partition that a broker would recover. */
export async function planAfterCrash(
  source: ScannedDirectory,
  { offsetSummary, ...scan }: PartitionScan,
): Promise<ExportRange> {
  const { files, summary, flushedSegmentCount } = scan;
  const { segments } = files;
  const isFlushedSegmentCorrupt =
    summary.corruption !== null && summary.validBytes.length <= flushedSegmentCount;
  const options = { checksCrc: true, yieldIfDue: source.task.yieldIfDue };
  const { logEndOffset, validBytes, corruption } = isFlushedSegmentCorrupt
    ? await summarizePartition(
        source.disk,
        { ...files, segments: segments.slice(flushedSegmentCount) },
        options,
      )
    : summary;
  const hasOnlyUnusedSpace =
    segments.at(-1)?.isPreallocated && offsetSummary.corruptions.every(({ kind }) => kind === 'side-file');
  const keptBytes = [
    ...segments.slice(0, flushedSegmentCount).map(({ size }) => size),
    ...validBytes.slice(isFlushedSegmentCorrupt ? 0 : flushedSegmentCount),
  ];
  return {
    ...scan,
    logEndOffset,
    lastStableOffset: isFlushedSegmentCorrupt
      ? await recoverLso(source, files, logEndOffset)
      : summary.lastStableOffset,
    keptBytes,
    recoveryPoint: Math.min(scan.recoveryPoint, logEndOffset),
    corruptions: createCorruptionChecksAfterCrash(files, offsetSummary, { keptBytes, flushedSegmentCount }),
    truncations: hasOnlyUnusedSpace ? [] : createTruncationChecks(files, corruption, keptBytes),
  };
}

/** Computes the LSO of a corrupt log as a broker does: from the latest producer snapshot and the batches after it. */
async function recoverLso({ disk, task }: ScannedDirectory, files: PartitionFiles, logEndOffset: number) {
  const stable = await findLastStableOffset(disk, files, { yieldIfDue: () => task.yieldIfDue() });
  return Math.min(stable, logEndOffset);
}

function createTruncationChecks(
  files: PartitionFiles,
  corruption: PartitionScanSummary['corruption'],
  keptBytes: readonly number[],
): readonly SnapshotCheck[] {
  if (corruption === null) return [];
  const { path, position, reason } = corruption;
  const partition = partitionName(files);
  const truncation: SnapshotCheck = {
    check: 'cutTail',
    outcome: 'note',
    params: {
      file: `${partition}/${baseName(path)}`,
      bytes: (files.segments[keptBytes.length - 1]?.size ?? position) - position,
      reason: reason.text,
    },
    messages: { reason },
  };
  const segments = files.segments.length - keptBytes.length;
  return segments === 0
    ? [truncation]
    : [truncation, { check: 'segmentsLeftOut', outcome: 'bad', params: { partition, segments } }];
}
