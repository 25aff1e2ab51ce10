/**
 * Loads a partition's log: completes interrupted swaps and deletions, loads the segments, recovers them after an
 * unclean shutdown, finds the log end offset and rebuilds the producer state.
 *
 * The resulting files match Kafka's, but loading is safer in four ways:
 * - A leader epoch checkpoint that is empty or malformed after an unclean shutdown is rebuilt from the batches.
 * - If the last segment does not match its index, it is recovered even after a clean shutdown.
 * - Offsets that decrease or are out of range for the segment are treated as corruption.
 * - The producer state built during recovery is kept, with five batches per producer. Kafka reloads it from a producer
 *   snapshot, which has only one. After a crash, Kafka therefore rejects retries of earlier in-flight batches with
 *   OUT_OF_ORDER_SEQUENCE_NUMBER, and the client may duplicate them under a new epoch.
 *
 * @see Kafka's `LogLoader`
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import {
  CLEANED_SUFFIX,
  DELETED_SUFFIX,
  parseSegmentFileName,
  type SegmentFileName,
  SWAP_SUFFIX,
  segmentFileName,
} from '#core/format/file-names.ts';
import { LeaderEpochCache } from '../leader-epoch-cache.ts';
import type { LogConfig } from '../log-config.ts';
import { type LogEnvironment, LogState } from '../log-state.ts';
import { ProducerSnapshotFiles } from '../producer-state/producer-snapshot.ts';
import { ProducerStateManager } from '../producer-state/producer-state-manager.ts';
import { rebuildProducerState } from '../producer-state/rebuild-producer-state.ts';
import { BatchWalker } from '../segment/batch-walker.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { getLastOffset } from '../segment/stored-batch.ts';
import { readSegmentEnd, recoverSegment, type SegmentEnd } from './segment-recovery.ts';

/** Options for creating or loading a log. The directory must exist. */
export interface CreateLogOptions {
  readonly environment: LogEnvironment;
  readonly topicPartition: TopicPartition;
  readonly directory: string;
  readonly topicId: string;
  readonly config: LogConfig;
}

export interface LoadLogOptions extends CreateLogOptions {
  readonly hadCleanShutdown: boolean;
  /** This and the following offsets come from the checkpoint files and default to 0. */
  readonly logStartOffset: number;
  readonly recoveryPoint: number;
  readonly highWatermark: number;
  readonly task: Task;
}

/** The number of bytes that recovery truncated, and the reason. */
interface Truncation {
  bytes: number;
  reason: string;
}

/**
 * Loads and, if necessary, recovers a log, yielding to the event loop periodically.
 * @throws {CheckpointError} If `leader-epoch-checkpoint` is malformed after a clean shutdown.
 * @throws On an I/O error.
 */
export async function loadLog(options: LoadLogOptions): Promise<LogState> {
  // Run this before listing the directory, because it deletes files.
  recoverTemporaryFiles(options.environment.disk, options.directory);
  const state = createLogState(options, options.hadCleanShutdown);
  const truncation: Truncation = { bytes: 0, reason: '' };
  await loadSegments(state, options, truncation);
  if (!options.hadCleanShutdown) await recoverUnflushed(state, options, truncation);
  // Read the epoch before truncating the epoch cache, so that no leader epoch is reused.
  const seenEpoch = state.epochs.latestEpoch;
  const { offset: logEndOffset, leaderEpoch } = await recoverLogEnd(state, options, truncation);
  state.leaderEpoch = Math.max(seenEpoch, leaderEpoch);
  state.epochs.truncateFromEnd(logEndOffset);
  state.epochs.truncateFromStart(options.logStartOffset);
  state.logStartOffset = Math.max(options.logStartOffset, state.segments.first.baseOffset);
  state.snapshots.removeStray(state.segments.baseOffsets());
  await rebuildProducerState(state.producers, {
    segments: state.segments,
    logStartOffset: state.logStartOffset,
    endOffset: logEndOffset,
    assumesEmptyWithoutSnapshots: options.hadCleanShutdown,
    nowMs: options.environment.clock.nowMs(),
    task: options.task,
  });
  state.logEndOffset = logEndOffset;
  state.updateHighWatermark(options.highWatermark);
  state.recoveryPoint =
    options.hadCleanShutdown && truncation.bytes === 0
      ? logEndOffset
      : Math.min(options.recoveryPoint, logEndOffset);
  if (truncation.reason !== '' || (!options.hadCleanShutdown && logEndOffset > state.logStartOffset)) {
    publishRecovered(state, truncation);
  }
  return state;
}

/**
 * Creates the log of a new partition, with one empty segment at offset 0.
 * @throws On an I/O error.
 */
export function createLog(options: CreateLogOptions): LogState {
  const state = createLogState(options);
  const segment = state.openSegment(0);
  segment.createFiles();
  state.segments.add(segment);
  return state;
}

function createLogState(options: CreateLogOptions, hadCleanShutdown = true): LogState {
  const { environment, directory } = options;
  const snapshots = new ProducerSnapshotFiles(environment.disk, directory);
  return new LogState({
    environment,
    topicPartition: options.topicPartition,
    directory,
    topicId: options.topicId,
    config: options.config,
    snapshots,
    producers: new ProducerStateManager(snapshots, environment.settings),
    epochs: new LeaderEpochCache(environment.disk, directory, hadCleanShutdown),
  });
}

/** Loads all segments, recovering those with a missing offset index or an invalid transaction index. */
async function loadSegments(state: LogState, options: LoadLogOptions, truncation: Truncation): Promise<void> {
  const { disk } = options.environment;
  for (const baseOffset of loadSegmentBaseOffsets(disk, options.directory)) {
    const segment = state.openSegment(baseOffset);
    const { offsets, times, transactions } = segment.indexes;
    if (!disk.exists(times.path)) times.create();
    const hasIndex = disk.exists(offsets.path);
    if (!hasIndex) offsets.create();
    if (!hasIndex || !transactions.passesSanityCheck(baseOffset)) {
      options.task.setRemaining(segment.size);
      await recover(state, { segment, options, truncation });
    }
    state.segments.add(segment);
    const pause = options.task.yieldIfDue();
    if (pause !== undefined) await pause;
  }
}

async function recoverUnflushed(
  state: LogState,
  options: LoadLogOptions,
  truncation: Truncation,
): Promise<void> {
  if (state.segments.count === 0) return;
  let isTruncated = false;
  const unflushed = state.segments.from(state.epochs.wasLost ? 0 : options.recoveryPoint);
  options.task.setRemaining(unflushed.reduce((bytes, { size }) => bytes + size, 0));
  for (const segment of unflushed) {
    if (isTruncated) deleteSegment(state, segment, truncation);
    else isTruncated = (await recover(state, { segment, options, truncation })) > 0;
  }
}

/** Recovers one segment and returns the number of bytes truncated. */
async function recover(
  state: LogState,
  params: { readonly segment: LogSegment; readonly options: LoadLogOptions; readonly truncation: Truncation },
): Promise<number> {
  const { segment, options, truncation } = params;
  const { producers, segments } = state;
  await rebuildProducerState(producers, {
    segments,
    logStartOffset: options.logStartOffset,
    endOffset: segment.baseOffset,
    assumesEmptyWithoutSnapshots: false,
    nowMs: options.environment.clock.nowMs(),
    task: options.task,
  });
  const { truncatedBytes, corruption } = await recoverSegment(segment, {
    producers,
    epochs: state.epochs,
    intervalBytes: state.config['index.interval.bytes'],
    task: options.task,
  });
  segment.markDirty();
  // As in Kafka, take a producer snapshot from which the next segment's recovery starts.
  producers.takeSnapshot();
  truncation.bytes += truncatedBytes;
  if (corruption !== undefined && truncation.reason === '') truncation.reason = corruption;
  return truncatedBytes;
}

function deleteSegment(state: LogState, segment: LogSegment, truncation: Truncation): void {
  truncation.bytes += segment.size;
  state.deleteSegment(segment);
}

async function recoverLogEnd(
  state: LogState,
  options: LoadLogOptions,
  truncation: Truncation,
): Promise<SegmentEnd> {
  const { segments } = state;
  if (segments.count > 0) {
    const end = await findLastSegmentEnd(state, options, truncation);
    if (end.offset >= options.logStartOffset) return end;
    truncation.reason = `the log ended at ${end.offset}, below the log start ${options.logStartOffset}`;
    for (const segment of segments.all()) deleteSegment(state, segment, truncation);
    state.epochs.clear();
    state.producers.truncateFullyAndStartAt(options.logStartOffset);
  }
  const segment = state.openSegment(options.logStartOffset);
  segment.createFiles();
  segments.add(segment);
  return { offset: options.logStartOffset, leaderEpoch: -1 };
}

async function findLastSegmentEnd(
  state: LogState,
  options: LoadLogOptions,
  truncation: Truncation,
): Promise<SegmentEnd> {
  const segment = state.segments.active;
  const end = await readSegmentEnd(segment, options.task);
  if (end !== undefined) return end;
  state.segments.remove(segment);
  options.task.setRemaining(segment.size);
  await recover(state, { segment, options, truncation });
  state.segments.add(segment);
  const recovered = await readSegmentEnd(segment, options.task);
  return recovered ?? { offset: segment.baseOffset, leaderEpoch: -1 };
}

function publishRecovered(state: LogState, truncation: Truncation): void {
  state.environment.bus.publish('log.recovered', {
    ...state.topicPartition,
    truncatedBytes: truncation.bytes,
    logEndOffset: state.logEndOffset,
    reason: truncation.reason === '' ? 'unclean shutdown; no corruption found' : truncation.reason,
  });
}

interface SegmentFileEntry extends SegmentFileName {
  readonly path: string;
}

/** Returns the segment base offsets in ascending order and deletes orphaned index files. */
function loadSegmentBaseOffsets(disk: Disk, directory: string): number[] {
  const files = listSegmentFiles(disk, directory).filter((file) => file.temporary === '');
  const baseOffsets = new Set(files.filter((file) => file.kind === 'log').map((file) => file.baseOffset));
  for (const file of files) {
    if (file.kind !== 'snapshot' && !baseOffsets.has(file.baseOffset)) disk.remove(file.path);
  }
  return [...baseOffsets].sort((a, b) => a - b);
}

/** Deletes `.deleted` and `.cleaned` files and completes any interrupted segment swap. */
function recoverTemporaryFiles(disk: Disk, directory: string): void {
  const files = listSegmentFiles(disk, directory);
  const cleaned = files.filter((file) => file.temporary === CLEANED_SUFFIX);
  const firstCleaned = Math.min(...cleaned.map((file) => file.baseOffset));
  for (const file of files) {
    // A `.swap` file at or above the first `.cleaned` file belongs to the same incomplete operation.
    const isUnfinished = file.temporary === SWAP_SUFFIX && file.baseOffset >= firstCleaned;
    if (file.temporary === DELETED_SUFFIX || isUnfinished) disk.remove(file.path);
  }
  for (const file of cleaned) disk.remove(file.path);
  completeSwap(disk, directory);
}

/** Deletes the segments that the `.swap` files replace, then removes the `.swap` suffix. */
function completeSwap(disk: Disk, directory: string): void {
  const files = listSegmentFiles(disk, directory);
  const swaps = files.filter((file) => file.temporary === SWAP_SUFFIX);
  if (swaps.length === 0) return;
  const logs = swaps.filter((file) => file.kind === 'log');
  const from = Math.min(...logs.map((file) => file.baseOffset));
  const end = Math.max(...logs.map((file) => readEndOffset(disk, file)));
  for (const file of files) {
    if (file.temporary === '' && file.baseOffset >= from && file.baseOffset < end) disk.remove(file.path);
  }
  for (const file of swaps) {
    disk.rename(file.path, `${directory}/${segmentFileName(file.baseOffset, file.kind)}`);
  }
}

function readEndOffset(disk: Disk, { path, baseOffset }: SegmentFileEntry): number {
  using file = disk.open(path, 'read');
  const walker = new BatchWalker((position, target, length) => file.read(position, target, 0, length), {
    position: 0,
    end: file.size(),
    mode: 'headers',
    reusesBuffer: true,
  });
  let end = baseOffset;
  for (let batch = walker.next(); batch !== undefined; batch = walker.next()) end = getLastOffset(batch) + 1;
  return end;
}

function listSegmentFiles(disk: Disk, directory: string): SegmentFileEntry[] {
  return disk.list(directory).flatMap(({ name, isDirectory }) => {
    const file = isDirectory ? undefined : parseSegmentFileName(name);
    return file === undefined ? [] : [{ ...file, path: `${directory}/${name}` }];
  });
}
