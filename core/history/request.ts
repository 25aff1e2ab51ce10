/**
 * A request and its two outcomes. They are separate because they can disagree: a broker may store a batch after its producer
 * has given up, and a producer with acks=0 succeeds whatever the broker does.
 */

import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { Completion, Fault, Request } from './entities.ts';
import { isBy, type Seq } from './timeline.ts';

/** The broker's outcome of a request. `dropped`: it sent no response, because of a fault, acks=0 or its own stop. */
export type BrokerOutcome = 'handling' | 'held' | 'responded' | 'dropped';

/** The caller's outcome of a request. As with Jepsen's `:info`, an `indeterminate` request may or may not have taken effect. */
export type CallerOutcome = 'waiting' | 'ok' | 'failed' | 'indeterminate';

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
