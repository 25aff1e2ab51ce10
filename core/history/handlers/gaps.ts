import { BoundedMap } from '#core/base/bounded-map.ts';
import { CLIENT_TOPICS_MAX } from '#core/events/client-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { AddEntry, Gap } from '../entry.ts';
import { PRESENT, type Seq, sliceBy, trimList } from '../timeline.ts';

/** A client's summaries belong to one gap unless they are further apart than this. */
const PAUSE_MS_MAX = 1_000;
const CLIENTS_MAX = 1_000;

/** Joins the summaries of each client above the recording rate into gaps. */
export class Gaps {
  readonly #add: AddEntry;
  /** Every state of every gap. */
  readonly #states: Gap[] = [];
  readonly #latest = new BoundedMap<string | null, Gap>(CLIENTS_MAX);

  constructor(add: AddEntry) {
    this.#add = add;
  }

  /** Returns the gaps as they were at a position, in the order in which they began. */
  list(at: Seq = PRESENT): readonly Gap[] {
    return [...new Map(sliceBy(this.#states, at).map((gap) => [gap.id, gap])).values()];
  }

  handle({ seq, atMs, type, data }: AnyEvent): void {
    if (type !== 'recording.skipped') return;
    const latest = this.#latest.get(data.clientId);
    const earlier = latest !== undefined && data.fromMs - latest.atMs <= PAUSE_MS_MAX ? latest : undefined;
    const gap: Gap = {
      seq,
      atMs,
      id: earlier?.id ?? seq,
      clientId: data.clientId,
      fromMs: earlier?.fromMs ?? data.fromMs,
      produceRequests: (earlier?.produceRequests ?? 0) + data.produceRequests,
      fetchRequests: (earlier?.fetchRequests ?? 0) + data.fetchRequests,
      topics: [...new Set([...(earlier?.topics ?? []), ...data.topics])].slice(0, CLIENT_TOPICS_MAX),
    };
    this.#latest.set(data.clientId, gap);
    this.#states.push(gap);
    this.#add({ kind: 'requestsSkipped', seq, atMs, gap });
  }

  trim(firstSeq: Seq): void {
    trimList(this.#states, firstSeq);
  }

  clear(): void {
    this.#latest.clear();
  }
}
