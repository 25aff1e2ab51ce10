/** Chooses the steps of a story. The preview of an export, a log snapshot, a replay page and the presenter view all show this choice. */
import { groupBy } from '#core/base/group-by.ts';
import { STORY_LIMITS } from '#core/lab-api/views/story-views.ts';
import type { Moment } from './list-moments.ts';

/** The routine writes to one topic that a single step stands for. */
export type RoutineSummary = {
  readonly topic: string;
  readonly records: number;
  readonly transactions: number;
  /** False if some requests of the period are not recorded, so that the counts are too low. */
  readonly isCounted: boolean;
};

/** A moment that becomes a step. With a summary, it is the last of the moments that the summary replaces. */
export interface ChosenMoment extends Moment {
  readonly summary?: RoutineSummary;
}

/** A write and its commit are kept at each end of a routine stretch, as the consequence of one fault and the context of the next. */
const EDGE_MOMENTS = 2;
const UNSUMMARISED_MAX = 6;
/** However many faults there are, the story ends with the latest writes. */
const ROUTINE_STEPS_MIN = 10;

/**
 * Returns the faults and their consequences, and a few steps for each routine stretch between them, oldest first. `isPartial` is true
 * if they exceed `STORY_LIMITS.steps`.
 */
export function chooseMoments(all: readonly Moment[]): {
  readonly chosen: readonly ChosenMoment[];
  readonly isPartial: boolean;
} {
  const incidents = all.filter(({ isRoutine }) => !isRoutine);
  const kept = new Set(rankIncidents(incidents).slice(0, STORY_LIMITS.steps - ROUTINE_STEPS_MIN));
  const stretches: Moment[][] = [[]];
  for (const moment of all) {
    if (kept.has(moment)) stretches.push([moment]);
    else stretches.at(-1)?.push(moment);
  }
  const routine = stretches.flatMap(summarise).sort(compareMoments);
  const chosen = [...kept, ...routine.slice(kept.size - STORY_LIMITS.steps)].sort(compareMoments);
  return { chosen, isPartial: chosen.length < incidents.length + routine.length };
}

/**
 * Orders incidents by importance: the latest of each kind, then the second latest of each kind, and so on. A fault that repeats
 * therefore displaces only its own earlier occurrences.
 * @param incidents Oldest first.
 */
export function rankIncidents<T extends Pick<Moment, 'kind'>>(incidents: readonly T[]): readonly T[] {
  return [...groupBy(incidents.toReversed(), ({ kind }) => kind).values()]
    .flatMap((ofKind) => ofKind.map((incident, rank) => ({ incident, rank })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ incident }) => incident);
}

/** Returns the routine steps from one incident to the next. Each topic is summarised by itself, because an export can exclude the others. */
function summarise(stretch: readonly Moment[]): readonly ChosenMoment[] {
  const routine = stretch.filter(({ isRoutine }) => isRoutine);
  const copies = groupBy(
    stretch.flatMap((moment) => moment.copies),
    ({ append }) => append.topic,
  );
  return [...groupBy(routine, ({ partition }) => partition?.topic ?? '')].flatMap(([topic, moments]) => {
    const [before, last] = [moments[EDGE_MOMENTS - 1], moments.at(-EDGE_MOMENTS - 1)];
    if (before === undefined || last === undefined || moments.length <= UNSUMMARISED_MAX)
      return moments.map((moment, index) =>
        areAdjacent(moments[index - 1] ?? stretch[0] ?? moment, moment)
          ? moment
          : { ...moment, summary: { topic, records: 0, transactions: 0, isCounted: false } },
      );
    const replaced = (copies.get(topic) ?? []).filter(({ seq }) => seq > before.seq && seq <= last.seq);
    const commits = replaced.filter(({ append }) => append.marker === 'COMMIT');
    const hasGap = last.history.gaps.list().some((gap) => gap.seq > before.seq && gap.topics.includes(topic));
    const summary = {
      topic,
      records: replaced.reduce((sum, { append }) => sum + (append.marker === '' ? append.recordCount : 0), 0),
      transactions: new Set(commits.map(({ transaction }) => transaction)).size,
      isCounted: !hasGap && areAdjacent(stretch[0] ?? before, moments.at(-1) ?? last),
    };
    return [...moments.slice(0, EDGE_MOMENTS), { ...last, summary }, ...moments.slice(-EDGE_MOMENTS)];
  });
}

/** Returns false if the events between the histories of two moments were discarded. */
function areAdjacent(earlier: Moment, later: Moment): boolean {
  return earlier.history.last >= later.history.first;
}

function compareMoments(a: Moment, b: Moment): number {
  return a.entry.seq - b.entry.seq;
}
