/** Keeps the events around each fault when the journal evicts them, so that minutes of routine writes do not erase an earlier kill. */
import type { AnyEvent } from '#core/events/event-bus.ts';
import { estimateBytes } from '#core/events/journal.ts';
import { createBaseline } from '#core/history/baseline.ts';
import { History } from '#core/history/history.ts';
import { countBy, type Seq } from '#core/history/timeline.ts';
import { EXCERPTS_MAX, type Recording, type RecordingExcerpt } from '../recording/recording.ts';
import { classifyMoment, listMoments } from '../views/moments/list-moments.ts';
import { rankIncidents } from '../views/story/choose-moments.ts';

/** The number of events that are kept before and after a fault: about two transactions. */
const MARGIN_EVENTS = 60;
/** Together with the journal, these stay within the limits of a log snapshot's timeline and baseline. */
const EVENTS_MAX = 8_000;
const BYTES_MAX = 4 * 1024 * 1024;
/** An excerpt ends at this length, so that a fault which repeats without a pause can be discarded in parts. */
const EXCERPT_EVENTS_MAX = 2_000;

/** The positions of an incident, from its cause to its result. */
type Incident = { readonly kind: string; readonly from: Seq; readonly to: Seq };

interface GrowingExcerpt extends RecordingExcerpt {
  readonly events: AnyEvent[];
  readonly kinds: Set<string>;
  /** Estimated, including the baseline. */
  bytes: number;
}

/** The excerpts of a live recording. If they exceed their limits, those whose incidents recur most often are discarded. */
export class ExcerptKeeper {
  readonly #recording: Recording;
  readonly #listPinned: () => readonly Seq[];
  #excerpts: GrowingExcerpt[] = [];
  /** The excerpt that has the latest evicted event, if any. */
  #open: GrowingExcerpt | undefined;
  /** The number of further events that belong to it. */
  #eventsLeft = 0;

  /** @param listPinned Returns other positions to keep: those of the demo's steps and of the user's notes. */
  constructor(recording: Recording, listPinned: () => readonly Seq[]) {
    this.#recording = recording;
    this.#listPinned = listPinned;
  }

  /** Oldest first. */
  get excerpts(): readonly RecordingExcerpt[] {
    return this.#excerpts;
  }

  /** Takes the events that the journal has just evicted. The recording's history must not have been trimmed yet. */
  keep(evicted: readonly AnyEvent[]): void {
    const events = [...evicted, ...this.#recording.journal.since(0)];
    const windows = this.#listIncidents()
      .map(({ kind, from, to }) => ({
        kind,
        start: Math.max(0, countBy(events, from) - MARGIN_EVENTS),
        end: countBy(events, to) + MARGIN_EVENTS,
      }))
      .filter(({ start }) => start < evicted.length);
    for (const [index, event] of evicted.entries()) {
      const covering = windows.filter(({ start, end }) => start <= index && index < end);
      this.#eventsLeft = Math.max(this.#eventsLeft - 1, ...covering.map(({ end }) => end - index));
      if (this.#eventsLeft > 0) this.#append(event, covering);
      else this.#open = undefined;
    }
    this.#discardExcess();
  }

  clear(): void {
    this.#excerpts = [];
    this.#open = undefined;
    this.#eventsLeft = 0;
  }

  #listIncidents(): readonly Incident[] {
    const { history } = this.#recording;
    const faults = listMoments(history)
      .filter(({ isRoutine, isOfDemo }) => !isRoutine && !isOfDemo)
      .map((moment) => ({
        kind: classifyMoment(moment),
        from: moment.originSeq ?? moment.startSeq,
        to: moment.entry.seq,
      }));
    const pinned = this.#listPinned().filter((seq) => seq > history.first);
    return [...faults, ...pinned.map((seq) => ({ kind: `pinned ${seq}`, from: seq, to: seq }))];
  }

  #append(event: AnyEvent, incidents: readonly Pick<Incident, 'kind'>[]): void {
    const excerpt = this.#open ?? this.#begin(event.seq - 1);
    excerpt.events.push(event);
    excerpt.history.add(event);
    excerpt.bytes += estimateBytes(event.data);
    for (const { kind } of incidents) excerpt.kinds.add(kind);
    this.#open = excerpt.events.length < EXCERPT_EVENTS_MAX ? excerpt : undefined;
  }

  #begin(firstSeq: Seq): GrowingExcerpt {
    const baseline = createBaseline(this.#recording.history, firstSeq);
    const history = new History((clientId) => this.#recording.findProcessId(clientId));
    for (const event of baseline) history.add(event);
    history.trim(firstSeq);
    const excerpt = { history, events: [], kinds: new Set<string>(), bytes: estimateBytes(baseline) };
    this.#excerpts.push(excerpt);
    return excerpt;
  }

  #discardExcess(): void {
    const incidents = this.#excerpts.flatMap((excerpt) =>
      [...excerpt.kinds].map((kind) => ({ kind, excerpt })),
    );
    const kept = new Set<GrowingExcerpt>();
    let [events, bytes] = [0, 0];
    for (const excerpt of new Set(
      rankIncidents(incidents, ({ kind }) => kind).map(({ excerpt }) => excerpt),
    )) {
      if (kept.size === EXCERPTS_MAX) break;
      if (events + excerpt.events.length > EVENTS_MAX || bytes + excerpt.bytes > BYTES_MAX) continue;
      events += excerpt.events.length;
      bytes += excerpt.bytes;
      kept.add(excerpt);
    }
    this.#excerpts = this.#excerpts.filter((excerpt) => kept.has(excerpt));
  }
}
