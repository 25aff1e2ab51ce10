import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { TracePhase } from '#core/lab-api/views/trace-views.ts';

/** The range of journal events that belongs to a trace, and the boundaries of its phases. */
export interface TraceBounds {
  readonly transactionalId: string | null;
  readonly producerId: number;
  /** The epoch of the data batches. */
  readonly epoch: number;
  /** The partitions that the transaction wrote to. */
  readonly partitions: ReadonlySet<string>;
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
  return event.type !== 'frame.exchanged' || getFrameErrorCode(event) !== 0;
}

/** Returns the phase of the transaction in which an event occurred. */
export function getPhaseAt(seq: number, { firstWriteSeq, endSeq }: TraceBounds): TracePhase {
  if (seq < firstWriteSeq) return 'start';
  return seq < endSeq ? 'write' : 'end';
}

/** Returns a response's top-level error code, or else its first partition error code, or 0. */
export function getFrameErrorCode({ data }: FrameEvent): number {
  return data.errorCode !== 0 ? data.errorCode : (data.partitionErrors[0]?.errorCode ?? 0);
}
