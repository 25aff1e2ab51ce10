/** Chooses the steps of a story. The preview of an export, a log snapshot, a replay page and the presenter view all show this choice. */
import type { Seq } from '#core/history/timeline.ts';
import { classifyMoment, type Moment } from '../moments/list-moments.ts';

/** The moments between two that are kept. */
interface Stretch {
  readonly after?: Moment;
  readonly moments: Moment[];
}

/** A write, its decision and its commit are kept at each end of a routine stretch, as the consequence of one fault and the context of the next. */
const EDGE_MOMENTS = 3;
const UNSUMMARISED_MAX = 9;
/** However many faults there are, the story ends with the latest writes. */
const ROUTINE_STEPS_MIN = 10;

/**
 * Returns the faults and their consequences, and a few steps for each routine stretch between them, oldest first. `isPartial` is true
 * if they exceed `stepsMax`.
 * @param pinned The positions of the user's notes, whose moments are kept like faults.
 * @param isOfRecipe At the limit, the routine steps of recipes are kept before the others.
 */
export function chooseMoments(
  all: readonly Moment[],
  pinned: readonly Seq[],
  isOfRecipe: (moment: Moment) => boolean,
  stepsMax: number,
): {
  readonly chosen: readonly Moment[];
  readonly isPartial: boolean;
} {
  const noted = new Set(pinned.map((position) => all.find(({ seq }) => seq >= position)));
  // A program's first result is kept too, or that of a short one would vanish among the commits of a busy one.
  const outcomes = Map.groupBy(
    all.filter(({ weight, processId }) => weight === 'outcome' && processId),
    ({ processId }) => processId,
  );
  const incidents = all.filter(
    (moment) => !moment.isRoutine || noted.has(moment) || outcomes.get(moment.processId)?.[0] === moment,
  );
  const kept = new Set(rankIncidents(incidents, classifyMoment).slice(0, stepsMax - ROUTINE_STEPS_MIN));
  const stretches: Stretch[] = [{ moments: [] }];
  for (const moment of all) {
    if (kept.has(moment)) stretches.push({ after: moment, moments: [] });
    else stretches.at(-1)?.moments.push(moment);
  }
  // A transaction has no topic to summarise if it holds only offsets, or if an excerpt begins after its writes.
  const routine = stretches
    .flatMap(summarise)
    .filter(({ values }) => values['topic'] !== '')
    .sort(compareMoments);
  const ranked = [...routine.filter((moment) => !isOfRecipe(moment)), ...routine.filter(isOfRecipe)];
  const chosen = [...kept, ...ranked.slice(kept.size - stepsMax)].sort(compareMoments);
  return {
    chosen,
    isPartial: chosen.length < incidents.length + routine.length,
  };
}

/**
 * Orders incidents by importance: the latest of each kind, then the second latest of each kind, and so on. A fault that repeats
 * therefore displaces only its own earlier occurrences: after one kill and 100 lost ACKs, the kill is among the first two.
 * @param incidents Oldest first.
 */
export function rankIncidents<T>(incidents: readonly T[], getKind: (incident: T) => string): readonly T[] {
  return [...Map.groupBy(incidents.toReversed(), getKind).values()]
    .flatMap((ofKind) => ofKind.map((incident, rank) => ({ incident, rank })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ incident }) => incident);
}

/** Returns the routine steps from one incident to the next. Each topic is summarised by itself, because an export can exclude the others. */
function summarise({ after, moments: stretch }: Stretch): readonly Moment[] {
  const routine = stretch.filter(({ isRoutine }) => isRoutine);
  return [...Map.groupBy(routine, ({ partition }) => partition?.topic ?? '')].flatMap(([topic, moments]) => {
    const [before, last] = [moments[EDGE_MOMENTS - 1], moments.at(-EDGE_MOMENTS - 1)];
    if (before === undefined || last === undefined || moments.length <= UNSUMMARISED_MAX)
      return moments.map((moment, index) =>
        areAdjacent(moments[index - 1] ?? after ?? moment, moment) ? moment : toSummary(moment),
      );
    const replaced = stretch.filter(({ seq }) => seq > before.seq && seq <= last.seq);
    const writes = replaced.filter(({ name, partition }) => name === 'stored' && partition?.topic === topic);
    const hasGap = last.history.gaps.list().some((gap) => gap.seq > before.seq && gap.topics.includes(topic));
    const summary = toSummary(last, {
      records: writes.reduce((sum, { recordCount = 0 }) => sum + recordCount, 0),
      transactions: replaced.filter((moment) => commitsTo(moment, topic)).length,
      isCounted: String(!hasGap && areAdjacent(after ?? before, moments.at(-1) ?? last)),
    });
    return [...moments.slice(0, EDGE_MOMENTS), summary, ...moments.slice(-EDGE_MOMENTS)];
  });
}

/** Returns a step that stands for routine writes up to a moment. Without counts, some of their requests are not recorded. */
function toSummary(last: Moment, counts = { records: 0, transactions: 0, isCounted: 'false' }): Moment {
  return { ...last, name: 'routine', values: { topic: last.partition?.topic ?? '', ...counts } };
}

function commitsTo({ entry }: Moment, topic: string): boolean {
  if (entry.kind !== 'transactionChanged' || entry.change.to !== 'CompleteCommit') return false;
  return entry.transaction?.copies.some(({ append }) => append.topic === topic) ?? false;
}

/** Returns false if the events between the histories of two moments were discarded. */
function areAdjacent(earlier: Moment, later: Moment): boolean {
  return earlier.history.last >= later.history.first;
}

function compareMoments(a: Moment, b: Moment): number {
  return a.entry.seq - b.entry.seq;
}
