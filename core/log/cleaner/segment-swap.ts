/**
 * Replaces segments with their cleaned segment in three crash-safe steps:
 *
 * 1. Rename `.cleaned` to `.swap`. After a crash before this completes, recovery discards the cleaned segment.
 * 2. Rename the originals to `.deleted`. After a crash from here on, recovery completes the swap.
 * 3. Remove the `.swap` suffix.
 *
 * The steps run synchronously, so a fetch sees either the old segments or the new one.
 * @see Kafka's `LocalLog.replaceSegments`
 */
import { CLEANED_SUFFIX, SWAP_SUFFIX } from '#core/format/file-names.ts';
import type { LogState } from '../log-state.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import type { CleanedSegment } from './cleaned-segment.ts';

/**
 * Thrown when a segment swap fails midway. Reads continue from the old files, and the next startup recovers the swap.
 */
export class SwapError extends Error {
  override readonly name = 'SwapError';
}

/**
 * Replaces the original segments and schedules their deletion.
 * @throws {SwapError} If a step fails.
 */
export function replaceSegments(
  state: LogState,
  cleaned: CleanedSegment,
  originals: readonly LogSegment[],
): void {
  try {
    cleaned.changeFileSuffixes(CLEANED_SUFFIX, SWAP_SUFFIX);
    const deletedPaths = originals.flatMap((segment) => {
      const snapshot =
        segment.baseOffset === cleaned.baseOffset
          ? undefined
          : state.snapshots.markDeleted(segment.baseOffset);
      return [...segment.markDeleted(), ...(snapshot === undefined ? [] : [snapshot])];
    });
    cleaned.changeFileSuffixes(SWAP_SUFFIX, '');
    for (const segment of originals) state.segments.remove(segment);
    state.segments.add(state.openSegment(cleaned.baseOffset));
    state.environment.removeLater(deletedPaths, state.config['file.delete.delay.ms']);
  } catch (error) {
    throw new SwapError(`segment ${cleaned.baseOffset} could not be replaced`, { cause: error });
  }
}
