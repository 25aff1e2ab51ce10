/**
 * Loads a partition's log: completes interrupted swaps and deletions, loads the segments, recovers them after an
 * unclean shutdown, finds the log end offset and rebuilds the producer state.
 *
 * The resulting files match Kafka's, but loading is safer in three ways:
 * - If the last segment does not match its index, it is recovered even after a clean shutdown.
 * - Offsets that decrease or are out of range for the segment are treated as corruption.
 * - The producer state built during recovery is kept, with five batches per producer. Kafka reloads it from a producer
 *   snapshot, which has only one. After a crash, Kafka therefore rejects retries of earlier in-flight batches with
 *   OUT_OF_ORDER_SEQUENCE_NUMBER, and the client may duplicate them under a new epoch.
 *
 * @see Kafka's `LogLoader`
 */
import type { Task } from '#core/base/task.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { LeaderEpochCache } from '../leader-epoch-cache.ts';
import type { LogConfig } from '../log-config.ts';
import type { LogEnvironment } from '../log-state.ts';
import { LogState } from '../log-state.ts';
import { ProducerSnapshotFiles } from '../producer-state/producer-snapshot-files.ts';
import { ProducerStateManager } from '../producer-state/producer-state-manager.ts';
import { rebuildProducerState } from '../producer-state/rebuild-producer-state.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { readSegmentEnd, recoverSegment, type SegmentEnd } from './segment-recovery.ts';
import { loadSegmentBaseOffsets, recoverTemporaryFiles } from './temporary-files.ts';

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
 * @throws {CheckpointError} If `leader-epoch-checkpoint` is malformed.
 * @throws On an I/O error.
 */
export async function loadLog(options: LoadLogOptions): Promise<LogState> {
  // This deletes files, so it must run before the directory is listed.
  recoverTemporaryFiles(options.environment.disk, options.directory);
  const state = createLogState(options);
  const truncation: Truncation = { bytes: 0, reason: '' };
  await loadSegments(state, options, truncation);
  if (!options.hadCleanShutdown) await recoverUnflushed(state, options, truncation);
  // Read the epoch before truncating the epoch cache, so that no leader epoch is reused.
  const seenEpoch = state.epochs.latestEpoch;
  const { offset: logEndOffset, leaderEpoch } = await findLogEnd(state, options, truncation);
  state.leaderEpoch = Math.max(seenEpoch, leaderEpoch);
  state.epochs.truncateFromEnd(logEndOffset);
  state.epochs.truncateFromStart(options.logStartOffset);
  state.logStartOffset = Math.max(options.logStartOffset, state.segments.first.baseOffset);
  state.snapshots.removeStray(state.segments.baseOffsets());
  await rebuildProducerState(state.producers, {
    segments: state.segments,
    logStartOffset: state.logStartOffset,
    endOffset: logEndOffset,
    trustsMissingSnapshots: options.hadCleanShutdown,
    nowMs: options.environment.clock.nowMs(),
    task: options.task,
  });
  state.logEndOffset = logEndOffset;
  state.highWatermark = Math.min(Math.max(options.highWatermark, state.logStartOffset), logEndOffset);
  state.producers.onHighWatermarkUpdated(state.highWatermark);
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

function createLogState(options: CreateLogOptions): LogState {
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
    epochs: new LeaderEpochCache(environment.disk, directory),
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
  const unflushed = state.segments.from(options.recoveryPoint);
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
    trustsMissingSnapshots: false,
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
  // Kafka starts the next segment's recovery from this producer snapshot.
  producers.takeSnapshot();
  truncation.bytes += truncatedBytes;
  if (corruption !== undefined && truncation.reason === '') truncation.reason = corruption;
  return truncatedBytes;
}

/** Removes a segment from the log and schedules its files for deletion. */
function deleteSegment(state: LogState, segment: LogSegment, truncation: Truncation): void {
  truncation.bytes += segment.size;
  state.segments.remove(segment);
  const snapshot = state.snapshots.markDeleted(segment.baseOffset);
  const deletedPaths = [...segment.markDeleted(), ...(snapshot === undefined ? [] : [snapshot])];
  state.environment.removeLater(deletedPaths, state.config['file.delete.delay.ms']);
}

async function findLogEnd(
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
