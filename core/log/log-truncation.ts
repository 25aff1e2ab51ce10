/**
 * Truncation of a follower's log.
 * @see Kafka's `UnifiedLog.truncateTo`, `UnifiedLog.truncateFullyAndStartAt`
 */
import { Task, TaskCancelledError } from '#core/base/task.ts';
import type { LogState } from './log-state.ts';
import { rebuildProducerState } from './producer-state/rebuild-producer-state.ts';

/** Implements `PartitionLog.truncateTo`. */
export async function truncateLog(state: LogState, offset: number): Promise<void> {
  state.isTruncating = true;
  state.truncationCount++;
  // Run after any pending flush, which would otherwise move the recovery point past the new log end offset.
  const truncation = state.flushing.then(() => (state.isClosed ? undefined : truncate(state, offset)));
  state.flushing = truncation.catch(() => undefined);
  try {
    await truncation;
  } catch (error) {
    if (!(error instanceof TaskCancelledError)) throw error;
  }
  state.isTruncating = false;
}

async function truncate(state: LogState, offset: number): Promise<void> {
  const { topicPartition, logEndOffset: previousEndOffset, highWatermark: previousHighWatermark } = state;
  if (offset < state.logStartOffset || offset > state.logEndOffset) restartLogAt(state, offset);
  else truncateSegments(state, offset);
  const { logEndOffset } = state;
  if (logEndOffset !== previousEndOffset)
    state.environment.bus.publish('log.truncated', {
      ...topicPartition,
      logEndOffset,
      previousEndOffset,
      previousHighWatermark,
    });
  const { clock } = state.environment;
  const task = new Task({ clock });
  const throwIfClosed = (): void => {
    if (state.isClosed) throw new TaskCancelledError();
  };
  await rebuildProducerState(state.producers, {
    segments: state.segments,
    logStartOffset: state.logStartOffset,
    endOffset: logEndOffset,
    assumesEmptyWithoutSnapshots: false,
    nowMs: clock.nowMs(),
    task: { yieldIfDue: () => task.yieldIfDue()?.then(throwIfClosed) },
  });
  state.updateHighWatermark(state.highWatermark);
  // Without the fsyncs, an OS crash could restore removed batches in front of the ones that replace them.
  await Promise.all([state.segments.active.sync(), state.epochs.sync()]);
}

/**
 * Removes the batch that contains `offset` and all later ones. The newest go first, so a crash leaves a
 * prefix of the log.
 */
function truncateSegments(state: LogState, offset: number): void {
  const { segments } = state;
  while (segments.active.baseOffset > offset) state.deleteSegment(segments.active);
  const endOffset = segments.active.truncateTo(offset);
  state.logStartOffset = Math.min(state.logStartOffset, endOffset);
  state.logEndOffset = endOffset;
  state.highWatermark = Math.min(state.highWatermark, endOffset);
  state.recoveryPoint = Math.min(state.recoveryPoint, endOffset);
  state.epochs.truncateFromEnd(endOffset);
  state.epochs.store();
}

/**
 * Deletes all records, producer state and leader epochs, and makes `offset` the start and end of the log.
 * @throws On an I/O error.
 */
export function restartLogAt(state: LogState, offset: number): void {
  const { segments } = state;
  while (segments.count > 1) state.deleteSegment(segments.active);
  const previous = segments.active;
  previous.truncateTo(previous.baseOffset);
  if (previous.baseOffset !== offset) {
    const segment = state.openSegment(offset);
    segment.createFiles();
    state.deleteSegment(previous);
    segments.add(segment);
  }
  state.logStartOffset = offset;
  state.logEndOffset = offset;
  state.highWatermark = offset;
  state.recoveryPoint = offset;
  state.producers.truncateFullyAndStartAt(offset);
  state.epochs.clear();
  state.epochs.store();
}
