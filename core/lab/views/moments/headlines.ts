import { type Seq, type Stamp, Timeline } from '#core/history/timeline.ts';
import type { HeadlineView, MomentText } from '#core/lab-api/views/moment-views.ts';
import type { Change, Weight } from './change.ts';

/** The time for which a fault keeps the headline from clients that come and go, as they do when a program handles it. */
const FAULT_HOLD_MS = 30_000;
/** The time to read a notice while another program is at work. */
const NOTICE_HOLD_MS = 10_000;
const NEVER = Number.POSITIVE_INFINITY;

/** The time after which a moment (row) displaces the headline (column). */
const HOLDS_MS: Readonly<Record<Weight, Readonly<Record<Weight, number>>>> = {
  fault: { fault: 0, action: 0, notice: 0, arrival: 0, traffic: 0 },
  action: { fault: 0, action: 0, notice: 0, arrival: 0, traffic: 0 },
  notice: { fault: FAULT_HOLD_MS, action: 0, notice: 0, arrival: 0, traffic: 0 },
  arrival: { fault: FAULT_HOLD_MS, action: 0, notice: 0, arrival: 0, traffic: 0 },
  traffic: { fault: NEVER, action: NEVER, notice: NOTICE_HOLD_MS, arrival: 0, traffic: 0 },
};

/** This many moments of traffic within this time are too many to read. */
const PACE = { count: 12, periodMs: 10_000 };

/** A moment in the headline. */
export type Headline = NonNullable<HeadlineView['moment']>;

/** Follows the sandbox's latest moment, and the one that leads a live view because nothing of equal weight has followed it. */
export class Headlines {
  readonly latest = new Timeline<Headline>();
  readonly leading = new Timeline<Headline>();
  #lead: { readonly weight: Weight; readonly atMs: number } = { weight: 'traffic', atMs: 0 };
  /** The client whose arrival a fault kept from the headline. Its later traffic counts as that arrival. */
  #unannounced: string | null | undefined;
  /** The latest moments of traffic. */
  readonly #traffic: (Headline & { readonly atMs: number })[] = [];

  /** Adds a moment, or a later state of the last one. */
  add(
    moment: Change & MomentText & { readonly weight: Weight; readonly startSeq: Seq },
    { seq, atMs }: Stamp,
  ): void {
    const { name, values, weight, startSeq, process = null } = moment;
    const headline = { name, values, startSeq, process, topic: moment.partition?.topic ?? null };
    const leading = this.leading.latest;
    const isTooFast = weight === 'traffic' && this.#measurePace(headline, atMs);
    // The next run of a program makes the epochs of its last fault out of date.
    const isNextRun = name === 'replaced' && values['transactionalId'] === leading?.values['transactionalId'];
    const claim = weight === 'traffic' && process === this.#unannounced ? 'arrival' : weight;
    const isHeld = !isNextRun && Math.max(0, atMs - this.#lead.atMs) < HOLDS_MS[claim][this.#lead.weight];
    if (!isHeld || weight === 'arrival') this.#unannounced = isHeld ? process : undefined;
    this.latest.set(seq, headline);
    if (isHeld || (isTooFast && leading?.name === 'busy')) return;
    const isBusy = isTooFast && moment.isRoutine && this.#isRepeated(headline);
    const topic = headline.topic ?? '';
    this.leading.set(seq, isBusy ? { ...headline, name: 'busy', values: { ...values, topic } } : headline);
    this.#lead = { weight, atMs };
  }

  /** Discards what is needed only before `horizon`. The headline at that position remains. */
  trim(horizon: Seq): void {
    this.latest.trim(horizon);
    this.leading.trim(horizon);
  }

  /** Adds a moment of traffic, and returns true if they follow each other too quickly. */
  #measurePace(headline: Headline, atMs: number): boolean {
    const traffic = this.#traffic;
    if (traffic.at(-1)?.startSeq === headline.startSeq) traffic.pop();
    if (traffic.push({ ...headline, atMs }) > PACE.count) traffic.shift();
    return traffic.length === PACE.count && atMs - (traffic[0]?.atMs ?? 0) < PACE.periodMs;
  }

  /** Returns true if a client has done the same to the same topic earlier in the latest traffic. */
  #isRepeated({ name, process, topic }: Headline): boolean {
    const isSame = (each: Headline) => each.name === name && each.process === process && each.topic === topic;
    return process !== null && this.#traffic.slice(0, -1).some(isSame);
  }
}
