import { partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { findErrorCode } from '#core/history/request.ts';
import type { TracePhase } from '#core/lab-api/views/trace-views.ts';
import { toStateNodeId } from './log-nodes.ts';
import type { TraceEvents } from './trace-source.ts';

/**
 * The time after a transaction's end during which events, such as the EndTxn response and rejected zombie requests, still
 * belong to it.
 */
const TRAILING_WINDOW_MS = 5_000;

/** The identity and log locations of a transaction, used to match its events. */
interface TransactionEventFilter {
  readonly transactionalId: string | null;
  readonly producerId: number;
  /** The epoch of the data batches. */
  readonly epoch: number;
  /** The offset range of the batches and marker, by partition. */
  readonly batches: ReadonlyMap<string, { readonly from: number; readonly to: number }>;
  /** The node IDs of the state records. */
  readonly states: ReadonlySet<string>;
}

/** The range of journal events that belongs to a trace, and the boundaries of its phases. */
export interface TraceBounds extends TransactionEventFilter {
  /** The sequence numbers of the first and last event, inclusive. */
  readonly fromSeq: number;
  readonly toSeq: number;
  readonly firstWriteSeq: number;
  /** False if the data was written before the first recorded event, for example in an earlier session. */
  readonly isWriteRecorded: boolean;
  readonly endSeq: number;
  /** The sequence number of the last event in which a zombie used the stale epoch; 0 if there is none. */
  readonly lastStaleEpochSeq: number;
}

/** A recorded request and its response. */
export type FrameEvent = LabEvent<'frame.exchanged'>;

/** Returns true if an event is in the trace's sequence range. */
export function isWithin({ seq }: AnyEvent, { fromSeq, toSeq }: TraceBounds): boolean {
  return seq >= fromSeq && seq <= toSeq;
}

/** Returns true for a request after the end of the transaction that still used its epoch and was rejected. */
export function isLateRejection(
  event: AnyEvent,
  { producerId, epoch, toSeq, lastStaleEpochSeq }: TraceBounds,
): boolean {
  if (event.seq <= toSeq || event.seq > lastStaleEpochSeq) return false;
  if (event.type !== 'frame.exchanged' && event.type !== 'txn.refused') return false;
  const { data } = event;
  if (data.producerId !== producerId || data.producerEpoch !== epoch) return false;
  return event.type !== 'frame.exchanged' || findErrorCode(event.data) !== 0;
}

/** Returns the phase of the transaction in which an event occurred. */
export function getPhaseAt(seq: number, { firstWriteSeq, endSeq }: TraceBounds): TracePhase {
  if (seq < firstWriteSeq) return 'start';
  return seq < endSeq ? 'write' : 'end';
}

/**
 * Finds a transaction's range in the journal, from the assignment of its epoch to the effects of its end. Returns
 * undefined if none of its events are retained.
 */
export function findTraceBounds(
  recorded: TraceEvents | null,
  filter: TransactionEventFilter,
): TraceBounds | undefined {
  if (recorded === null) return undefined;
  const matching = recorded.events.filter((event) => matchesFilter(event, filter));
  const first = matching[0];
  const last = matching.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const firstWrite = matching.find((event) => event.type === 'log.appended' && event.data.marker === '');
  const end = matching.find(
    (event) =>
      (event.type === 'txn.stateChanged' && event.data.to.startsWith('Prepare')) ||
      (event.type === 'log.appended' && event.data.marker !== ''),
  );
  const next = recorded.events.find((event) => event.seq > last.seq && beginsNext(event, filter));
  const until = recorded.events.findLast(
    (event) => event.atMs <= last.atMs + TRAILING_WINDOW_MS && (next === undefined || event.seq < next.seq),
  );
  return {
    ...filter,
    fromSeq: first.seq,
    toSeq: Math.max(until?.seq ?? 0, last.seq),
    firstWriteSeq: firstWrite?.seq ?? first.seq,
    isWriteRecorded: firstWrite !== undefined || matching.some(isBeginning),
    endSeq: end?.seq ?? Number.POSITIVE_INFINITY,
    lastStaleEpochSeq: findLastStaleEpochSeq(recorded.events, filter, last.seq),
  };
}

/**
 * Returns the sequence number of the last request that used the epoch after `endSeq`. Returns 0 if there is none, or if
 * a later transaction wrote with the same epoch.
 */
function findLastStaleEpochSeq(
  events: readonly AnyEvent[],
  { producerId, epoch }: TransactionEventFilter,
  endSeq: number,
): number {
  let lastSeq = 0;
  for (const event of events) {
    if (event.seq <= endSeq) continue;
    if (event.type === 'log.appended') {
      const { data } = event;
      if (data.producerId === producerId && data.producerEpoch === epoch && data.marker === '') return 0;
    }
    if (event.type !== 'txn.refused' && event.type !== 'frame.exchanged') continue;
    const { data } = event;
    if (data.producerId === producerId && data.producerEpoch === epoch) lastSeq = event.seq;
  }
  return lastSeq;
}

function matchesFilter(event: AnyEvent, filter: TransactionEventFilter): boolean {
  if (event.type === 'txn.stateChanged')
    return filter.states.has(toStateNodeId(event.data.logPartition, event.data.logOffset));
  return event.type === 'log.appended' && isTracedBatch(event.data, filter);
}

/**
 * Returns true for a transition to Ongoing. Ignores state loaded at startup, which does not indicate when the
 * transaction began.
 */
function isBeginning(event: AnyEvent): boolean {
  return event.type === 'txn.stateChanged' && event.data.to === 'Ongoing' && event.data.cause !== 'loaded';
}

function isTracedBatch(
  { producerId, baseOffset, ...topicPartition }: EventPayload<'log.appended'>,
  filter: TransactionEventFilter,
): boolean {
  const range = filter.batches.get(partitionName(topicPartition));
  return (
    range !== undefined &&
    producerId === filter.producerId &&
    range.from <= baseOffset &&
    baseOffset <= range.to
  );
}

/** Returns true if an event belongs to the same producer's next transaction. */
function beginsNext(event: AnyEvent, filter: TransactionEventFilter): boolean {
  const { transactionalId, producerId } = filter;
  if (event.type === 'txn.stateChanged') {
    return (
      transactionalId !== null &&
      event.data.transactionalId === transactionalId &&
      event.data.to === 'Ongoing'
    );
  }
  if (event.type !== 'log.appended' || event.data.producerId !== producerId || event.data.marker !== '')
    return false;
  return !isTracedBatch(event.data, filter);
}
