/** Relates a note on a position to the step that it is about. */
import type { Seq } from '#core/history/timeline.ts';
import type { RecordedRun } from '#core/lab-api/recorded-run.ts';
import type { Moment } from '../moments/list-moments.ts';

/**
 * Returns the latest moment that had begun at a position, with which the window labels the note.
 * @param moments All moments of a recording, oldest first.
 */
export function findNotedMoment(moments: readonly Moment[], position: Seq): Moment | undefined {
  return moments.findLast(({ startSeq }) => startSeq <= position);
}

/** Returns true for a position in a step of any run of the demo. The first step of `current` has no moment of its own. */
export function isDemoPosition(
  moments: readonly Moment[],
  current: RecordedRun | undefined,
  position: Seq,
): boolean {
  const { isOfDemo = false, startSeq = 0 } = findNotedMoment(moments, position) ?? {};
  return isOfDemo || (current !== undefined && startSeq <= current.sinceSeq && current.sinceSeq < position);
}
