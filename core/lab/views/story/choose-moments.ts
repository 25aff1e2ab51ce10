/** Chooses the steps of a story. The preview of an export, a log snapshot, a replay page and the presenter view all show this choice. */
import { groupBy } from '#core/base/group-by.ts';
import type { Seq } from '#core/history/timeline.ts';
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

/** The moments between two that are kept. */
interface Stretch {
  readonly after?: Moment;
  readonly moments: Moment[];
}

/** A write and its commit are kept at each end of a routine stretch, as the consequence of one fault and the context of the next. */
const EDGE_MOMENTS = 2;
const UNSUMMARISED_MAX = 6;
/** However many faults there are, the story ends with the latest writes. */
const ROUTINE_STEPS_MIN = 10;

/**
 * Returns the faults and their consequences, and a few steps for each routine stretch between them, oldest first. `isPartial` is true
 * if they exceed `STORY_LIMITS.steps`.
 * @param pinned The positions of the user's notes, whose moments are kept like faults.
 */
export function chooseMoments(
  all: readonly Moment[],
  pinned: readonly Seq[],
): {
  readonly chosen: readonly ChosenMoment[];
  readonly isPartial: boolean;
} {
  const noted = new Set(pinned.map((position) => all.find(({ seq }) => seq >= position)));
  const incidents = all.filter((moment) => !moment.isRoutine || noted.has(moment));
  const kept = new Set(rankIncidents(incidents).slice(0, STORY_LIMITS.steps - ROUTINE_STEPS_MIN));
  const stretches: Stretch[] = [{ moments: [] }];
  for (const moment of all) {
    if (kept.has(moment)) stretches.push({ after: moment, moments: [] });
    else stretches.at(-1)?.moments.push(moment);
  }
  const routine = stretches.flatMap(summarise).sort(compareMoments);
  const chosen = [...kept, ...routine.slice(kept.size - STORY_LIMITS.steps)].sort(compareMoments);
  return {
    chosen: chosen.map((moment) => (hasSkippedWrites(moment) ? leaveUncounted(moment) : moment)),
    isPartial: chosen.length < incidents.length + routine.length,
  };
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
function summarise({ after, moments: stretch }: Stretch): readonly ChosenMoment[] {
  const routine = stretch.filter(({ isRoutine }) => isRoutine);
  const copies = groupBy(
    stretch.flatMap((moment) => moment.copies),
    ({ append }) => append.topic,
  );
  return [...groupBy(routine, ({ partition }) => partition?.topic ?? '')].flatMap(([topic, moments]) => {
    const [before, last] = [moments[EDGE_MOMENTS - 1], moments.at(-EDGE_MOMENTS - 1)];
    if (before === undefined || last === undefined || moments.length <= UNSUMMARISED_MAX)
      return moments.map((moment, index) =>
        areAdjacent(moments[index - 1] ?? after ?? moment, moment) ? moment : leaveUncounted(moment),
      );
    const replaced = (copies.get(topic) ?? []).filter(({ seq }) => seq > before.seq && seq <= last.seq);
    const commits = replaced.filter(({ append }) => append.marker === 'COMMIT');
    const hasGap = last.history.gaps.list().some((gap) => gap.seq > before.seq && gap.topics.includes(topic));
    const summary = {
      topic,
      records: replaced.reduce((sum, { append }) => sum + (append.marker === '' ? append.recordCount : 0), 0),
      transactions: new Set(commits.map(({ transaction }) => transaction)).size,
      isCounted: !hasGap && areAdjacent(after ?? before, moments.at(-1) ?? last),
    };
    return [...moments.slice(0, EDGE_MOMENTS), { ...last, summary }, ...moments.slice(-EDGE_MOMENTS)];
  });
}

function leaveUncounted(moment: Moment): ChosenMoment {
  return {
    ...moment,
    summary: { topic: moment.partition?.topic ?? '', records: 0, transactions: 0, isCounted: false },
  };
}

/** Returns true for routine writes among which the lab only counted some requests, because their client was too fast. */
function hasSkippedWrites({ isRoutine, copies: [first], history, seq }: Moment): boolean {
  if (!isRoutine || first?.attempt === undefined) return false;
  const { clientId } = first.attempt.request;
  const endMs = history.timeAt(seq) ?? Infinity;
  return history.gaps
    .list()
    .some((gap) => gap.clientId === clientId && gap.seq > first.seq && gap.fromMs <= endMs);
}

/** Returns false if the events between the histories of two moments were discarded. */
function areAdjacent(earlier: Moment, later: Moment): boolean {
  return earlier.history.last >= later.history.first;
}

function compareMoments(a: Moment, b: Moment): number {
  return a.entry.seq - b.entry.seq;
}
