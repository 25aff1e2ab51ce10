/**
 * Chooses the live headline, by three rules:
 *
 * 1. A fault or the result of the user's action shows at once, and gets `READING_MS` to be read.
 * 2. What programs and timers do meanwhile waits, and then the latest outcome shows.
 * 3. What a program keeps repeating does not take the headline from another client until it stops.
 */
import { BoundedMap } from '#core/base/bounded-map.ts';
import { type Seq, type Stamp, Timeline } from '#core/history/timeline.ts';
import type { HeadlineView, MomentText } from '#core/lab-api/views/moment-views.ts';
import type { Change, Weight } from './change.ts';

/** The time to read a headline. It is also the longest pause within a series of repetitions. */
const READING_MS = 8_000;
const SERIES_MAX = 1_000;
const WAITING_MAX = 20;

/** While a headline is being read, only a moment of at least its rank replaces it. */
const RANKS: Readonly<Record<Weight, number>> = {
  fault: 3,
  action: 3,
  outcome: 2,
  progress: 1,
  background: 0,
};

/** A moment in the headline. */
export type Headline = NonNullable<HeadlineView['moment']>;

interface Candidate {
  readonly headline: Headline;
  readonly weight: Weight;
  readonly isTimed: boolean;
  /** Equal for moments that repeat each other, such as the commits of one producer. */
  readonly series: string;
  /** The time (epoch ms) from which it is shown or, while it waits, from which it may be. */
  readonly fromMs: number;
}

interface State {
  readonly shown: Candidate;
  /** At most one per client, oldest first. */
  readonly waiting: readonly Candidate[];
}

/** Follows the sandbox's latest moment, and the one that a live view shows. */
export class Headlines {
  readonly latest = new Timeline<Headline>();
  /** The position of the first moment that the user or a client caused. */
  firstActionSeq: Seq | undefined;
  readonly #states = new Timeline<State>();
  /** The time of each series' latest moment. */
  readonly #seriesMs = new BoundedMap<string, number>(SERIES_MAX);

  /** Returns the headlines of a selection of moments, as if nothing else had happened. */
  static from(moments: readonly (Parameters<Headlines['add']>[0] & { readonly entry: Stamp })[]): Headlines {
    const headlines = new Headlines();
    for (const moment of moments) headlines.add(moment, moment.entry);
    return headlines;
  }

  /** Adds a moment, or a later state of the last one. */
  add(
    moment: Change & MomentText & { readonly weight: Weight; readonly startSeq: Seq },
    { seq, atMs }: Stamp,
  ): void {
    const { name, recordKey, weight, startSeq, processId = null, isTimed = false } = moment;
    const values = recordKey === undefined ? moment.values : { ...moment.values, key: recordKey };
    const headline = { name, values, startSeq, processId, topic: moment.partition?.topic ?? null };
    const added = { headline, weight, isTimed, series: `${name} ${processId}`, fromMs: atMs };
    const pauseMs = Math.abs(atMs - (this.#seriesMs.get(added.series) ?? -Infinity));
    this.#seriesMs.set(added.series, atMs);
    this.latest.set(seq, headline);
    if (!isUnprompted(moment)) this.firstActionSeq ??= seq;
    if (weight === 'background') return;
    const before = this.#states.latest;
    this.#states.set(seq, before ? advance(offer(advance(before, atMs), added, pauseMs), atMs) : show(added));
  }

  /**
   * Returns the live headline at a position, and the time (epoch ms) at which one that waits will replace it.
   * @param nowMs By default the time of the position's last moment.
   */
  findLive(at: Seq, nowMs = -Infinity): Omit<HeadlineView, 'condition'> {
    const recorded = this.#states.at(at);
    if (recorded === undefined) return { moment: this.latest.at(at) ?? null };
    const state = advance(recorded, nowMs);
    const next = findNext(state);
    return { moment: state.shown.headline, ...(next && { untilMs: next.dueMs }) };
  }

  /** Discards what is needed only before `firstSeq`. The headline at that position remains. */
  trim(firstSeq: Seq): void {
    this.latest.trim(firstSeq);
    this.#states.trim(firstSeq);
  }
}

/** Returns true for the work of brokers that have started on existing logs: elections, pending markers, timeouts and retention. */
function isUnprompted({ name, values, processId, weight, isTimed }: Change & MomentText): boolean {
  return isTimed || (!processId && weight !== 'action' && name !== 'broker' && values['cause'] !== 'timeout');
}

function show(shown: Candidate): State {
  return { shown, waiting: [] };
}

/**
 * Shows a new moment, or lets it wait in the place of its client's previous one.
 * @param pauseMs The time since the previous moment of its series. Infinite for the first.
 */
function offer(state: State, added: Candidate, pauseMs: number): State {
  const { shown, waiting } = state;
  // The system clock can be set back, which must not make a moment wait for as long.
  if (rank(added, shown) === RANKS.action || added.fromMs < shown.fromMs - READING_MS) return show(added);
  const own = waiting.find((each) => isSameClient(each, added));
  const others = waiting.filter((each) => each !== own);
  // A repetition of the headline updates its figures, such as the offset of the latest marker.
  if (added.series === shown.series && added.weight === shown.weight)
    return { shown: { ...shown, headline: added.headline }, waiting: others };
  // After "B fenced A", for example, B's first writes would only hide the zombie.
  const followsResult = isResult(own) || (isResult(shown) && added.fromMs < shown.fromMs + READING_MS);
  if (added.weight === 'progress' && followsResult) return state;
  const keepsTurn = own !== undefined && own.fromMs <= added.fromMs;
  const fromMs = keepsTurn || pauseMs === Infinity ? added.fromMs : delayRepetition(added, shown, pauseMs);
  return { shown, waiting: [...others, { ...added, fromMs }].slice(-WAITING_MAX) };
}

/**
 * Returns the time (epoch ms) from which a repeated moment may show, unless it is repeated again by then. For example, while A's
 * rejection is shown, a program that commits every second takes the headline only `READING_MS` after its last commit.
 */
function delayRepetition(added: Candidate, shown: Candidate, pauseMs: number): number {
  const isOwn = isSameClient(added, shown);
  if (isOwn && shown.weight === 'progress') return added.fromMs;
  const isBusy = pauseMs < READING_MS && !(isOwn && isResult(added));
  return isBusy ? added.fromMs + READING_MS : Math.max(added.fromMs, shown.fromMs + READING_MS);
}

/**
 * Shows the moments that are due by a time. Only later outcomes keep waiting, so the headline never goes back: if B committed and
 * then C aborted, showing C's abort discards B's commit.
 */
function advance(state: State, nowMs: number): State {
  const next = findNext(state);
  if (next === undefined || next.dueMs > nowMs) return state;
  const waiting = state.waiting.slice(state.waiting.indexOf(next.candidate) + 1).filter(isResult);
  return advance({ shown: { ...next.candidate, fromMs: next.dueMs }, waiting }, nowMs);
}

/** Returns the waiting moment that is due first: of several, the latest outcome. */
function findNext({ shown, waiting }: State) {
  return waiting
    .map((candidate) => {
      const readMs = shown.fromMs + (rank(candidate, shown) < RANKS[shown.weight] ? READING_MS : 0);
      return { candidate, dueMs: Math.max(candidate.fromMs, readMs) };
    })
    .sort((a, b) => b.dueMs - a.dueMs || rank(a.candidate, shown) - rank(b.candidate, shown))
    .at(-1);
}

/** A moment need not wait for a headline that it completes. After A is killed, A's timeout shows at once, but B's waits. */
function rank(candidate: Candidate, shown: Candidate): number {
  const isOwn = isSameClient(candidate, shown);
  if (candidate.isTimed) return isOwn ? RANKS.action : RANKS.outcome;
  return RANKS[isOwn && shown.weight === 'action' ? 'action' : candidate.weight];
}

function isSameClient(a: Candidate, b: Candidate): boolean {
  return a.headline.processId === b.headline.processId;
}

function isResult(candidate: Candidate | undefined): boolean {
  return candidate?.weight === 'outcome' || candidate?.weight === 'fault';
}
