import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { type ActiveFault, getFaultPhase, isRepeating } from '#core/protocol/fault-rule.ts';
import type { Fault, Request, Transaction } from '../entities.ts';
import type { AddEntry } from '../entry.ts';
import { getCallerOutcome } from '../request.ts';
import { type Seq, Timeline, TimelineMap } from '../timeline.ts';
import type { Clients } from './clients.ts';
import type { Requests } from './requests.ts';
import type { Transactions } from './transactions.ts';

const SENDERS_MAX = 1_000;

/** A request or a response that waits to be released. */
export interface Hold {
  readonly request: Request;
  readonly fault: Fault;
  readonly applied: EventPayload<'fault.applied'>;
  /** The earlier request that a stepped one repeats. */
  readonly repeats: Request | undefined;
}

interface Sources {
  readonly clients: Clients;
  readonly requests: Requests;
  readonly transactions: Transactions;
}

/** Follows the active fault rules, the stepped producer, and the messages that wait to be released. */
export class Faults {
  /** By rule ID. */
  readonly rules = new TimelineMap<number, ActiveFault>();
  readonly stepping = new Timeline<EventPayload<'fault.steppingChanged'>>();
  /** By frame number. Omits the messages of a `fromBroker` rule, which are released together by removing the rule. */
  readonly held = new TimelineMap<number, Hold>();
  /** The stepped request of each process that the broker completed last. */
  readonly lastCompleted = new TimelineMap<string | null, Request>();
  /** The transaction that each held WriteTxnMarkers request was sent to end. */
  readonly markerTransactions = new WeakMap<Request, Transaction | undefined>();
  /** The position at which a fault was last applied to a request, or −1. */
  lastAppliedSeq = -1;
  readonly #add: AddEntry;
  readonly #sources: Sources;
  /** The latest stepped request of each instance with the same contents. */
  readonly #lastSent = new BoundedMap<string, Request>(SENDERS_MAX);

  constructor(add: AddEntry, sources: Sources) {
    this.#add = add;
    this.#sources = sources;
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'fault.added' && data.id !== undefined) {
      const { id, rule } = data;
      this.rules.set(id, seq, { id, rule, phase: getFaultPhase(rule), appliedCount: 0 });
    } else if (type === 'fault.removed' && data.id !== undefined) this.rules.set(data.id, seq, undefined);
    else if (type === 'fault.released') this.held.set(data.frame, seq, undefined);
    else if (type === 'fault.applied') this.#onApplied(event);
    else if (type === 'fault.steppingChanged') {
      this.stepping.set(seq, data);
      this.#lastSent.clear();
      for (const [processId] of this.lastCompleted.entries())
        this.lastCompleted.set(processId, seq, undefined);
      this.#add({ kind: 'steppingChanged', seq, atMs, ...data });
    } else if (type === 'frame.exchanged') {
      const request = this.#sources.requests.findOpen(data.frame);
      if (request?.faults[0]?.isStep && !request.abandoned)
        this.lastCompleted.set(request.processId, seq, request);
    }
  }

  trim(firstSeq: Seq): void {
    for (const timeline of [this.rules, this.stepping, this.held, this.lastCompleted])
      timeline.trim(firstSeq);
  }

  #onApplied({ seq, data: applied }: LabEvent<'fault.applied'>): void {
    const { requests, transactions } = this.#sources;
    this.lastAppliedSeq = seq;
    const rule = this.rules.get(applied.id ?? 0);
    if (rule) this.rules.set(rule.id, seq, { ...rule, appliedCount: rule.appliedCount + 1 });
    const request = requests.findOpen(applied.frame);
    const fault = request?.faults.at(-1);
    const isReleasedByRule = applied.rule.match.fromBroker && isRepeating(applied.rule);
    if (request === undefined || fault?.action !== 'hold' || isReleasedByRule) return;
    if (request.api === 'WriteTxnMarkers' && !this.markerTransactions.has(request))
      this.markerTransactions.set(request, transactions.findCurrent(request.arrival?.producerId ?? -1));
    const repeats = fault.isStep && fault.phase === 'request' ? this.#findRepeated(request) : undefined;
    // The broker cannot see that a connection was closed while requests are queued on it, but a retry on a newer one proves it.
    if (repeats && !repeats.completed && (repeats.arrival?.connection ?? 0) < (applied.connection ?? 0))
      repeats.abandoned ??= { seq };
    this.held.set(applied.frame, seq, { request, fault, applied, repeats });
  }

  #findRepeated(request: Request): Request | undefined {
    const {
      seq,
      api,
      processId,
      arrival,
      attempts: [attempt],
    } = request;
    // Equal contents alone do not prove a retry.
    if (attempt)
      return attempt.evidence === 'sameContent' ? undefined : attempt.batch.attempts.at(-2)?.request;
    const sender =
      this.markerTransactions.get(request)?.seq ??
      this.#sources.clients.findInstance(processId)?.seq ??
      processId;
    const key = [sender, api, arrival?.producerEpoch, arrival?.isCommit, arrival?.partitions].join();
    const previous = this.#lastSent.get(key);
    this.#lastSent.set(key, request);
    return previous && getCallerOutcome(previous, seq) !== 'ok' ? previous : undefined;
  }
}
