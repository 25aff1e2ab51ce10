/**
 * A request and its two outcomes. They are separate because they can disagree: a broker may store a batch after its producer
 * has given up, and a producer with acks=0 succeeds whatever the broker does.
 */
import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { Attempt } from './batch.ts';
import { isBy, type Seq, type Stamp } from './timeline.ts';

/** What the broker did. `dropped`: it sent no response, because of a fault, acks=0 or its own stop. */
export type BrokerOutcome = 'handling' | 'held' | 'responded' | 'dropped';

/** What the caller knows. As with Jepsen's `:info`, an `indeterminate` request may or may not have taken effect. */
export type CallerOutcome = 'waiting' | 'ok' | 'failed' | 'indeterminate';

/** The summary of a completed request and its response. */
export type Completion = EventPayload<'frame.exchanged'>;

/** A fault that was injected into a request or its response. */
export interface Fault extends Stamp, Pick<EventPayload<'fault.applied'>, 'action' | 'phase'> {
  /** The end of a hold. */
  release?: Stamp & Pick<EventPayload<'fault.released'>, 'outcome'>;
}

/** What one of the lab's producers reported about a request. It can arrive before or after the broker's events. */
export interface CallerReport {
  request?: Request;
  /** The period in flight, as positions among the producer's own events. */
  sentSeq?: Seq;
  endedSeq?: Seq;
  /** True if the request carried a batch for the second or a later time. */
  isRetry?: boolean;
  /** Set if the connection closed before a response arrived. */
  failure?: { readonly seq: Seq; readonly isTimeout: boolean };
}

/** A request as the broker saw it. Its stamp is that of its arrival. */
export interface Request extends Stamp {
  /** The broker's number for the request, which also identifies its captured bytes. */
  readonly frame: number;
  /** Undefined if there is one broker. */
  readonly nodeId: number | undefined;
  readonly clientId: string | null;
  /** The lab process or external client that sent it; null for the lab's and the brokers' own clients. */
  readonly process: string | null;
  readonly api: string;
  /** Null for an API that is recorded only on completion, such as Fetch. */
  readonly arrival: EventPayload<'frame.received'> | null;
  /** True if the caller had given up on the connection before the broker read the request from it. */
  readonly isLate: boolean;
  readonly faults: Fault[];
  /** The batches of a Produce request. */
  readonly attempts: Attempt[];
  report?: CallerReport | undefined;
  completed?: { readonly seq: Seq; readonly data: Completion };
  /** Set if the broker was killed or stopped while it had the request. */
  interrupted?: Pick<Stamp, 'seq'>;
  /** Set once it is known that no response has reached or will reach the caller. */
  abandoned?: Pick<Stamp, 'seq'>;
}

/** Returns what the broker had done with a request at a position. */
export function getBrokerOutcome({ completed, interrupted, faults }: Request, at: Seq): BrokerOutcome {
  if (isBy(interrupted, at)) return 'dropped';
  if (completed !== undefined && completed.seq <= at)
    return completed.data.responseSize < 0 ? 'dropped' : 'responded';
  const isHeld = faults.some(
    (fault) => fault.action === 'hold' && isBy(fault, at) && !isBy(fault.release, at),
  );
  return isHeld ? 'held' : 'handling';
}

/**
 * Returns what the caller knew about a request at a position. Only the lab's producers report a timeout. Any other client is
 * assumed to receive a response that was sent on an open connection.
 * @param partition Ignores the errors of the request's other partitions.
 */
export function getCallerOutcome(request: Request, at: Seq, partition?: TopicPartition): CallerOutcome {
  if (request.arrival?.acks === 0) return 'ok';
  if (isBy(request.abandoned, at)) return 'indeterminate';
  if (request.completed === undefined || getBrokerOutcome(request, at) !== 'responded') return 'waiting';
  return findErrorCode(request.completed.data, partition) === 0 ? 'ok' : 'failed';
}

/** Returns a response's top-level error code or, if that is 0, that of `partition` or of the first partition that has one. */
export function findErrorCode(
  { errorCode, partitionErrors }: Pick<Completion, 'errorCode' | 'partitionErrors'>,
  partition?: TopicPartition,
): number {
  const failed = partitionErrors.find(
    (error) => partition === undefined || isSamePartition(error, partition),
  );
  return errorCode || (failed?.errorCode ?? 0);
}

/** Returns true if, at a position, a fault or a stop had discarded the request (`phase`) or its response. */
export function isDiscarded(request: Request, phase: Fault['phase'], at: Seq): boolean {
  return request.faults.some((fault) => {
    if (fault.phase !== phase || !isBy(fault, at)) return false;
    if (fault.action !== 'hold') return ['loseRequest', 'loseResponse', 'disconnect'].includes(fault.action);
    return isBy(fault.release, at) ? fault.release?.outcome === 'dropped' : isBy(request.interrupted, at);
  });
}
