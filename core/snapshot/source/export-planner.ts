import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { findLastStableOffset } from '#core/inspect/pages/partition-state.ts';
import { readOffsetCheckpoint } from '#core/inspect/read/offset-checkpoint.ts';
import { baseName, type PartitionFiles } from '#core/inspect/read/partition-files.ts';
import { createOffsetSummarizer } from '#core/inspect/summary/offset-summary.ts';
import type { PartitionSummaryView } from '#core/inspect/views/summary-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { RECOVERY_POINT_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { createCorruptionChecks, createCorruptionChecksAfterCrash } from '../summary/corruption-checks.ts';
import { type PartitionScanSummary, summarizePartition } from '../summary/summarize-partition.ts';
import { countTrustedSegments } from '../summary/trusted-segments.ts';

/**
 * The part of a partition to export: everything that a broker would keep on startup. After a clean shutdown it trusts
 * every file. After a crash it validates segments from the recovery point on and truncates at the first corrupt batch;
 * earlier segments were flushed and are trusted.
 * @see Kafka's `LogLoader.recoverLog`
 */
export interface ExportRange {
  readonly files: PartitionFiles;
  /** Summary of the log up to the first corruption. */
  readonly summary: PartitionScanSummary;
  readonly logEndOffset: number;
  readonly lastStableOffset: number;
  /** Bytes to export from each segment, in order. Excluded segments have no entry. */
  readonly keptBytes: readonly number[];
  /** Number of leading segments that a broker does not validate on startup. */
  readonly trusted: number;
  /** The checkpointed recovery point after an unclean shutdown, otherwise 0. */
  readonly recoveryPoint: number;
  /** Corruption that is exported unchanged. */
  readonly corruptions: readonly SnapshotCheck[];
  /** Truncated tails and excluded segments. */
  readonly truncations: readonly SnapshotCheck[];
}

interface PartitionScan {
  readonly disk: Disk;
  readonly files: PartitionFiles;
  readonly summary: PartitionScanSummary;
  readonly offsetSummary: PartitionSummaryView;
  readonly yieldIfDue: (bytes: number) => Promise<void> | undefined;
}

/**
 * Returns a function that computes a partition's export range. It reads the partition twice: for offsets and
 * transactions, and for corruption in segments and auxiliary files.
 */
export function createExportPlanner(
  { disk, directory, task }: { readonly disk: Disk; readonly directory: string; readonly task: Task },
  isClean: boolean,
): (files: PartitionFiles) => Promise<ExportRange> {
  const summarizeOffsets = createOffsetSummarizer(disk);
  const recoveryPoints = readOffsetCheckpoint(disk, `${directory}/${RECOVERY_POINT_CHECKPOINT}`);
  const onBytesRead = task.yieldIfDue;
  return async (files) => {
    const summary = await summarizePartition(disk, files, {
      checksCrc: !isClean,
      yieldIfDue: task.yieldIfDue,
    });
    const offsetSummary = await summarizeOffsets(files, { yieldIfDue: onBytesRead });
    const scan = { disk, files, summary, offsetSummary, yieldIfDue: onBytesRead };
    return isClean
      ? planAfterCleanShutdown(scan)
      : planAfterCrash(scan, recoveryPoints.get(partitionName(files)) ?? 0, task);
  };
}

async function planAfterCleanShutdown({
  disk,
  files,
  summary,
  offsetSummary,
  yieldIfDue: onBytesRead,
}: PartitionScan): Promise<ExportRange> {
  const { segments } = files;
  const { logEndOffset } = summary.corruption === null ? summary : offsetSummary;
  // A batch with a CRC mismatch may carry the wrong producer ID.
  const isLogValid =
    summary.corruption === null && offsetSummary.damages.every(({ kind }) => kind === 'side-file');
  const ends = isLogValid
    ? summary
    : await findCorruptLogEnds(disk, files, { logEndOffset, yieldIfDue: onBytesRead });
  return {
    files,
    summary,
    logEndOffset: ends.logEndOffset,
    lastStableOffset: ends.lastStableOffset,
    keptBytes: segments.map(({ size }) => size),
    trusted: segments.length,
    recoveryPoint: 0,
    corruptions: createCorruptionChecks(offsetSummary),
    truncations: [],
  };
}

async function planAfterCrash(
  { disk, files, summary, offsetSummary, yieldIfDue: onBytesRead }: PartitionScan,
  recoveryPoint: number,
  { yieldIfDue }: Task,
): Promise<ExportRange> {
  const { segments } = files;
  const trusted = countTrustedSegments(segments, recoveryPoint);
  const isTrustedSegmentCorrupt = summary.corruption !== null && summary.validBytes.length <= trusted;
  const recovered = isTrustedSegmentCorrupt
    ? await summarizePartition(
        disk,
        { ...files, segments: segments.slice(trusted) },
        { checksCrc: true, yieldIfDue },
      )
    : summary;
  const ends = isTrustedSegmentCorrupt
    ? await findCorruptLogEnds(disk, files, { logEndOffset: recovered.logEndOffset, yieldIfDue: onBytesRead })
    : summary;
  const hasOnlyUnusedSpace =
    segments.at(-1)?.isPreallocated && offsetSummary.damages.every(({ kind }) => kind === 'side-file');
  const keptBytes = [
    ...segments.slice(0, trusted).map(({ size }) => size),
    ...recovered.validBytes.slice(isTrustedSegmentCorrupt ? 0 : trusted),
  ];
  return {
    files,
    summary,
    logEndOffset: ends.logEndOffset,
    lastStableOffset: ends.lastStableOffset,
    keptBytes,
    trusted,
    recoveryPoint: Math.min(recoveryPoint, ends.logEndOffset),
    corruptions: createCorruptionChecksAfterCrash(files, offsetSummary, { keptBytes, trusted }),
    truncations: hasOnlyUnusedSpace ? [] : createTruncationChecks(files, recovered.corruption, keptBytes),
  };
}

/** Computes the LSO of a corrupt log as a broker does: from the latest producer snapshot and the batches after it. */
async function findCorruptLogEnds(
  disk: Disk,
  files: PartitionFiles,
  {
    logEndOffset,
    yieldIfDue: onBytesRead,
  }: { readonly logEndOffset: number; readonly yieldIfDue: PartitionScan['yieldIfDue'] },
): Promise<Pick<ExportRange, 'logEndOffset' | 'lastStableOffset'>> {
  const stable = await findLastStableOffset(disk, files, { yieldIfDue: () => onBytesRead(0) });
  return { logEndOffset, lastStableOffset: Math.min(stable, logEndOffset) };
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
