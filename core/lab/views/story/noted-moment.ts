/** Relates a note on a position to the step that it is about. */
import type { History } from '#core/history/history.ts';
import type { Seq } from '#core/history/timeline.ts';
import { listMoments, type Moment } from '../moments/list-moments.ts';

/**
 * Returns the latest moment that had begun at a position, with which the window labels the note.
 * @param moments All moments of a recording, oldest first.
 */
export function findNotedMoment(moments: readonly Moment[], position: Seq): Moment | undefined {
  return moments.findLast(({ startSeq }) => startSeq <= position);
}

/**
 * Returns a function that gives the start of the demo's run whose step is at a position, or undefined if the step is not the demo's.
 * The first step of a run has no moment of its own.
 *
 * @param starts The `sinceSeq` of each run of the demo, oldest first.
 */
export function createDemoRunFinder(
  histories: readonly History[],
  starts: readonly Seq[],
): (position: Seq) => Seq | undefined {
  const moments = histories.flatMap((history) => listMoments(history));
  return (position) => {
    const start = starts.findLast((seq) => seq < position);
    const { isOfDemo = false, startSeq = 0 } = findNotedMoment(moments, position) ?? {};
    return isOfDemo || startSeq <= (start ?? 0) ? start : undefined;
  };
}
