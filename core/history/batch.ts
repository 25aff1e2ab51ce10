/** A producer batch across its attempts, and what became of it. */

import type { Attempt, Batch, Copy, CopyStatus, Evidence, Request } from './entities.ts';
import { getCallerOutcome } from './request.ts';
import { countBy, isBy, type Seq } from './timeline.ts';

/** The outcome of a batch at a position. */
export interface Fate {
  /**
   * `lost`: the producer was told, or with acks=0 assumes, that it is stored, but the leader lacks it. `absent`: the leader lacks
   * it and the producer has no ACK. `unknown`: no copy is recorded, but `Batch.unrecorded` says why there may be one.
   * A batch with one copy has that copy's status.
   */
  readonly outcome: 'absent' | 'unknown' | 'lost' | 'duplicated' | CopyStatus;
  readonly isAcknowledged: boolean;
  /** The copies that the leader has, in offset order. */
  readonly copies: readonly Copy[];
}

/** The records at the start of a copy that the leader already had. */
export interface Duplicate {
  readonly evidence: Evidence;
  readonly count: number;
  /** The batch's first copy. */
  readonly original: Copy;
}

/** Returns the fate of a batch at a position. */
export function getFate(batch: Batch, at: Seq): Fate {
  const copies = listCopies(batch, at);
  const isAcknowledged = hasAck(batch, at);
  const [first, second] = copies;
  // The copy of a first attempt lacks the records that joined its retry.
  const sentCount = batch.attempts.findLast((each) => isBy(each.copy, at))?.sent.recordCount ?? 0;
  if (first !== undefined && copies.some(({ append }) => append.recordCount >= sentCount))
    return { outcome: second ? 'duplicated' : first.partition.getStatus(first, at), isAcknowledged, copies };
  if (isBy(batch.unrecorded, at)) return { outcome: 'unknown', isAcknowledged, copies };
  // With acks=0 the producer has succeeded before the broker handles the request.
  const isDecided = batch.attempts.every(
    ({ request }) => request.arrival?.acks !== 0 || isBy(request.completed ?? request.interrupted, at),
  );
  return { outcome: isAcknowledged && isDecided ? 'lost' : 'absent', isAcknowledged, copies };
}

/** Returns true if the producer regarded a batch as stored at a position. */
export function hasAck({ attempts }: Batch, at: Seq): boolean {
  return attempts.some(
    ({ request, sent }) => isBy(request, at) && getCallerOutcome(request, at, sent) === 'ok',
  );
}

/** Returns the records of a copy that repeat an earlier copy on the leader at a position, or null if there are none. */
export function findDuplicate({ attempt, append }: Copy, at: Seq): Duplicate | null {
  if (attempt === undefined) return null;
  const { attempts, earlierCopy } = attempt.batch;
  // An original that was delayed can be appended after its retry.
  const evidence = attempt.evidence ?? attempts[1]?.evidence;
  if (!evidence) return null;
  const copies = listCopies(attempt.batch, at);
  if (earlierCopy?.partition.isOnLeader(earlierCopy, at)) copies.unshift(earlierCopy);
  const earlier = copies.slice(
    0,
    Math.max(
      0,
      copies.findIndex((copy) => copy.attempt === attempt),
    ),
  );
  const [original] = earlier;
  if (original === undefined) return null;
  const count = Math.min(append.recordCount, Math.max(...earlier.map((copy) => copy.append.recordCount)));
  return { evidence: original === earlierCopy ? 'sameContent' : evidence, count, original };
}

/** Returns true if, at a position, the producer had an ACK for records that the leader had discarded as a retry of others. */
export function isLostToReusedSequence({ hasReusedSequence, request, sent }: Attempt, at: Seq): boolean {
  return (
    hasReusedSequence === true && isBy(request.completed, at) && getCallerOutcome(request, at, sent) === 'ok'
  );
}

/** Returns the evidence that a request is a retry, or null if there is none. */
export function findRetryEvidence({ attempts, report, isLate }: Request): Evidence | null {
  // What a late request repeats is its own retry.
  const inferred = isLate ? undefined : attempts.find(({ evidence }) => evidence !== null)?.evidence;
  // A producer that reports its attempts needs no guess.
  if (inferred && (inferred !== 'sameContent' || report === undefined)) return inferred;
  return report?.isRetry ? 'reported' : null;
}

/** Returns true if an attempt certainly repeats an earlier one. Equal contents do not prove that, because an application can send them too. */
export function isCertainRetry({ evidence, request }: Attempt): boolean {
  return evidence !== null && (evidence !== 'sameContent' || request.report?.isRetry === true);
}

/** Returns true if a copy follows one of records that its client sent later. */
export function isOvertaken({ seq, attempt, partition }: Copy): boolean {
  const [own] = attempt?.batch.attempts ?? [];
  if (own === undefined) return false;
  const { copies } = partition;
  return copies.slice(countBy(copies, own.request.seq), countBy(copies, seq - 1)).some((copy) => {
    const [other] = copy.attempt?.batch.attempts ?? [];
    const isOwn =
      other?.request.processId === own.request.processId && other.request.clientId === own.request.clientId;
    return isOwn && hasLaterRecords(other, own);
  });
}

/** The parts of a split batch are sent after the batches behind it, but keep their sequence numbers. */
function hasLaterRecords(a: Attempt, b: Attempt): boolean {
  const [first, second] = [a.request.arrival, b.request.arrival];
  const isNumbered =
    a.sent.baseSequence >= 0 &&
    first?.producerId === second?.producerId &&
    first?.producerEpoch === second?.producerEpoch;
  return isNumbered ? a.sent.baseSequence > b.sent.baseSequence : a.request.seq > b.request.seq;
}

function listCopies({ attempts }: Batch, at: Seq): Copy[] {
  return attempts
    .flatMap(({ copy }) => (copy?.partition.isOnLeader(copy, at) ? copy : []))
    .sort((a, b) => a.append.baseOffset - b.append.baseOffset);
}
