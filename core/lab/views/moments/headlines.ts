import { type Seq, type Stamp, Timeline } from '#core/history/timeline.ts';
import type { HeadlineView, MomentText } from '#core/lab-api/views/moment-views.ts';
import type { Change, Weight } from './change.ts';

/** The time for which a fault keeps the headline from clients that come and go, as they do when a program handles it. */
const FAULT_HOLD_MS = 30_000;
const NEVER = Number.POSITIVE_INFINITY;

/** The time after which a moment (row) displaces the headline (column). */
const HOLDS_MS: Readonly<Record<Weight, Readonly<Record<Weight, number>>>> = {
  fault: { fault: 0, action: 0, notice: 0, arrival: 0, traffic: 0 },
  action: { fault: 0, action: 0, notice: 0, arrival: 0, traffic: 0 },
  notice: { fault: FAULT_HOLD_MS, action: 0, notice: 0, arrival: 0, traffic: 0 },
  arrival: { fault: FAULT_HOLD_MS, action: 0, notice: 0, arrival: 0, traffic: 0 },
  traffic: { fault: NEVER, action: NEVER, notice: NEVER, arrival: 0, traffic: 0 },
};

/** More moments of one weight than this, within this time, are too many to read. */
const PACE = { count: 12, periodMs: 10_000 };

/** A moment in the headline. */
export type Headline = NonNullable<HeadlineView['moment']>;

/** Follows the sandbox's latest moment, and the one that leads a live view because nothing of equal weight has followed it. */
export class Headlines {
  readonly latest = new Timeline<Headline>();
  readonly leading = new Timeline<Headline>();
  #lead: { readonly weight: Weight; readonly atMs: number } = { weight: 'traffic', atMs: 0 };
  /** The start times of the latest moments of each weight. */
  readonly #startsMs = new Map<Weight, number[]>();

  /** Adds a moment, or a later state of the last one. */
  add(
    moment: Change & MomentText & { readonly weight: Weight; readonly startSeq: Seq },
    { seq, atMs }: Stamp,
  ): void {
    const { name, values, weight, startSeq, process = null } = moment;
    const headline = { name, values, startSeq, process, topic: moment.partition?.topic ?? null };
    const leading = this.leading.latest;
    const isTooFast = this.#measurePace(weight, atMs, startSeq !== this.latest.latest?.startSeq);
    this.latest.set(seq, headline);
    if (Math.max(0, atMs - this.#lead.atMs) < HOLDS_MS[weight][this.#lead.weight]) return;
    if (!isTooFast) this.leading.set(seq, headline);
    else if (moment.isRoutine && process !== null && leading?.name !== 'busy')
      this.leading.set(seq, {
        ...headline,
        name: 'busy',
        values: { ...values, topic: headline.topic ?? '' },
      });
    else return;
    this.#lead = { weight, atMs };
  }

  /** Discards what is needed only before `horizon`. The headline at that position remains. */
  trim(horizon: Seq): void {
    this.latest.trim(horizon);
    this.leading.trim(horizon);
  }

  /** Returns true if the moments of a weight follow each other too quickly. Faults and the user's actions never do. */
  #measurePace(weight: Weight, atMs: number, isNew: boolean): boolean {
    if (weight === 'fault' || weight === 'action') return false;
    const startsMs = this.#startsMs.get(weight) ?? [];
    this.#startsMs.set(weight, startsMs);
    if (isNew && startsMs.push(atMs) > PACE.count) startsMs.shift();
    return startsMs.length === PACE.count && atMs - (startsMs[0] ?? 0) < PACE.periodMs;
  }
}
