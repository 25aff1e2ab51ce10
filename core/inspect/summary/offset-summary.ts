import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import { comparePartitions, partitionName } from '#core/base/topic-partition.ts';
import { findSourcePartitions } from '../cluster-copies.ts';
import {
  dirName,
  findPartitions,
  type PartitionFiles,
  readOffsetCheckpoint,
  sumSegmentBytes,
} from '../read/partition-files.ts';
import { createSourceDisk } from '../read/source-disk.ts';
import { isTransactionStateLog, readTransactionalIds } from '../transactions/transaction-log.ts';
import type { OffsetSummaryView, PartitionSummaryView } from '../views/summary-views.ts';
import { addCounts, ZERO_COUNTS } from './offset-counter.ts';
import { PartitionSummarizer } from './partition-summarizer.ts';

/** The scope and depth of an offset summary. */
export interface OffsetSummaryOptions {
  readonly path: string;
  /** Null selects all topics. */
  readonly topic: string | null;
  /** Null selects all partitions of `topic`. */
  readonly partition: number | null;
  readonly depth: 'contents' | 'records';
  /** Base offset of the first segment to scan. Earlier segments are treated as absent. */
  readonly fromSegment?: number | undefined;
  /** A running broker's offsets by partition name, which override the checkpoint files. */
  readonly liveOffsets?: { readonly [partition: string]: LivePartitionOffsets } | undefined;
}

/** A partition's offsets and segment sizes as reported by a running broker. */
export interface LivePartitionOffsets {
  /** The directory of the replica to scan. With several brokers, it is not directly inside `path`. */
  readonly directory: string;
  readonly logStartOffset: number;
  readonly highWatermark: number;
  /** Fully written bytes of each segment, by base offset. An append may be in progress beyond them. */
  readonly sizes: { readonly [baseOffset: string]: number };
}

async function findScannedPartitions(
  disk: Disk,
  { path, liveOffsets = {} }: OffsetSummaryOptions,
  task: YieldingTask,
): Promise<readonly PartitionFiles[]> {
  const directories = new Set(Object.values(liveOffsets).map(({ directory }) => directory));
  if (directories.size === 0) return findSourcePartitions(disk, path, task);
  return [...new Set([...directories].map(dirName))]
    .flatMap((logDirectory) => findPartitions(disk, logDirectory))
    .filter(({ directory }) => directories.has(directory))
    .sort(comparePartitions);
}

function selectPartitions(
  all: readonly PartitionFiles[],
  { topic, partition, liveOffsets, fromSegment = 0 }: OffsetSummaryOptions,
): readonly PartitionFiles[] {
  return all
    .filter(
      (files) =>
        topic === null ||
        ((files.topic === topic || files.copy?.storedTopic === topic) &&
          files.partition === (partition ?? files.partition)),
    )
    .map((files) => applyLiveSizes(files, liveOffsets?.[partitionName(files)]))
    .map((files) => ({
      ...files,
      segments: files.segments.filter((segment) => segment.baseOffset >= fromSegment),
    }));
}

function applyLiveSizes(
  files: PartitionFiles,
  liveOffsets: LivePartitionOffsets | undefined,
): PartitionFiles {
  if (liveOffsets === undefined) return files;
  const segments = files.segments.flatMap((segment) => {
    const size = liveOffsets.sizes[String(segment.baseOffset)];
    return size === undefined ? [] : [{ ...segment, size }];
  });
  return { ...files, segments };
}

/**
 * Scans the partitions at a path and classifies every offset by transaction status or gap cause.
 * @throws {NotALogError} If the path contains no Kafka files.
 * @throws {TaskCancelledError}
 */
export async function computeOffsetSummary(
  { disk: hostDisk, clock }: { readonly disk: Disk; readonly clock: Clock },
  options: OffsetSummaryOptions,
  task: Task,
): Promise<OffsetSummaryView> {
  // Only a running broker's own files are trusted.
  const disk = options.liveOffsets === undefined ? createSourceDisk(hostDisk, options.path) : hostDisk;
  const startedAtMs = clock.monotonicMs();
  const all = await findScannedPartitions(disk, options, task);
  const found = selectPartitions(all, options);
  const stateLogs = all.filter(isTransactionStateLog);
  task.beginPhase('read', sumSegmentBytes(found) + sumSegmentBytes(stateLogs));
  const transactionalIds = await readTransactionalIds(disk, stateLogs, task);
  const partitions: PartitionSummaryView[] = [];
  const checkpoints = new CheckpointCache(disk);
  for (const files of found) {
    const [first] = files.segments;
    const context = resolveOffsets(files, options, checkpoints);
    const summarizer = new PartitionSummarizer(disk, files, {
      ...context,
      fromOffset: isSingleFile(disk, options.path) ? (first?.baseOffset ?? 0) : 0,
      transactionalIds,
      depth: options.depth,
      checksAuxiliaryFiles: options.liveOffsets === undefined && !isSingleFile(disk, options.path),
    });
    partitions.push(await summarizer.summarize(task));
  }
  return {
    atMs: clock.nowMs(),
    tookMs: clock.monotonicMs() - startedAtMs,
    bytesRead: task.progress.doneBytes,
    partitions,
    counts: partitions.reduce((sum, { counts }) => addCounts(sum, counts), ZERO_COUNTS),
  };
}

/**
 * Returns a function that summarises one partition of a log directory that is not in use. It validates auxiliary files
 * but does not resolve transactional IDs. An error thrown by `task` aborts the scan.
 */
export function createOffsetSummarizer(
  disk: Disk,
): (files: PartitionFiles, task: YieldingTask) => Promise<PartitionSummaryView> {
  const checkpoints = new CheckpointCache(disk);
  return (files, task) =>
    new PartitionSummarizer(disk, files, {
      ...resolveOffsets(files, {}, checkpoints),
      fromOffset: 0,
      transactionalIds: new Map(),
      depth: 'records',
      checksAuxiliaryFiles: true,
    }).summarize(task);
}

function isSingleFile(disk: Disk, path: string): boolean {
  return disk.stat(path)?.isDirectory === false;
}

/** Caches checkpoint files, each of which covers all partitions. */
class CheckpointCache {
  readonly #disk: Disk;
  readonly #cache = new Map<string, ReadonlyMap<string, number>>();

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  getOffset(files: PartitionFiles, file: string): number | undefined {
    const path = `${dirName(files.directory)}/${file}`;
    const offsets = this.#cache.getOrInsertComputed(path, () => readOffsetCheckpoint(this.#disk, path));
    return offsets.get(partitionName({ ...files, topic: files.copy?.storedTopic ?? files.topic }));
  }
}

function resolveOffsets(
  files: PartitionFiles,
  { liveOffsets }: Pick<OffsetSummaryOptions, 'liveOffsets'>,
  checkpoints: CheckpointCache,
) {
  const base = files.segments[0]?.baseOffset ?? 0;
  const live = liveOffsets?.[partitionName(files)];
  return {
    logStartOffset: live?.logStartOffset ?? Math.max(files.checkpointedLogStart, base),
    highWatermark: live?.highWatermark ?? checkpoints.getOffset(files, 'replication-offset-checkpoint'),
    recoveryPoint: checkpoints.getOffset(files, 'recovery-point-offset-checkpoint') ?? 0,
    cleanerCheckpointOffset: checkpoints.getOffset(files, 'cleaner-offset-checkpoint') ?? 0,
  };
}
