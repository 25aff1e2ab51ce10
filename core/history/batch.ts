/** A producer batch across its attempts, and what became of it. */
import type { SentBatch } from '#core/events/sent-batch.ts';
import type { Copy, CopyStatus } from './partition.ts';
import { getCallerOutcome, type Request } from './request.ts';
import { countBy, isBy, type Seq } from './timeline.ts';

/**
 * Why an attempt is taken to repeat an earlier one. Only `sameContent` is uncertain.
 * - `reported`: the producer said so, although no broker has read the earlier attempt.
 * - `protocol`: it has the same PID, epoch, sequence numbers and records.
 * - `sameBytes`: it has the CRC of a batch whose producer received no ACK.
 * - `sameContent`: its records equal those of a batch that may not have been acknowledged.
 */
export type Evidence = 'reported' | 'protocol' | 'sameBytes' | 'sameContent';

/** One batch of a producer. */
export interface Batch {
  /** In the order in which brokers read them, which for a delayed request is not the order of sending. */
  readonly attempts: Attempt[];
}

/** One transmission of a batch. */
export interface Attempt {
  readonly request: Request;
  readonly sent: SentBatch;
  readonly batch: Batch;
  /** Null for the first attempt that a broker read. */
  readonly evidence: Evidence | null;
  /** The offset that the leader gave it, by writing a copy or recognising an earlier one. */
  baseOffset?: number;
  /** The copy that it wrote. */
  copy?: Copy;
  /** The earlier copy whose offset the leader returned instead of writing another. */
  original?: Copy | undefined;
}

/** What had become of a batch at a position. */
export interface Fate {
  /**
   * `lost`: the producer was told, or with acks=0 assumes, that it is stored, but the leader lacks it. `absent`: the leader lacks
   * it and the producer has no ACK. A batch with one copy has that copy's status.
   */
  readonly outcome: 'absent' | 'lost' | 'duplicated' | CopyStatus;
  readonly isAcknowledged: boolean;
  /** The copies that the leader has, in offset order. */
  readonly copies: readonly Copy[];
}

/** Returns the fate of a batch at a position. */
export function getFate(batch: Batch, at: Seq): Fate {
  const copies = listCopies(batch, at);
  const isAcknowledged = hasAck(batch, at);
  const [first, second] = copies;
  if (first !== undefined)
    return { outcome: second ? 'duplicated' : first.partition.getStatus(first, at), isAcknowledged, copies };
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

/** Returns the evidence that a copy repeats an earlier one on the leader at a position, or null if it does not. */
export function findDuplicateEvidence({ attempt }: Copy, at: Seq): Evidence | null {
  if (attempt === undefined || attempt.batch.attempts.length === 1) return null;
  const index = listCopies(attempt.batch, at).findIndex((copy) => copy.attempt === attempt);
  if (index <= 0) return null;
  // An original that was delayed can be appended after its retry.
  return attempt.evidence ?? attempt.batch.attempts[1]?.evidence ?? null;
}

/** Returns the evidence that a request is a retry, or null if there is none. */
export function findRetryEvidence({ attempts, report, isLate }: Request): Evidence | null {
  // What a late request repeats is its own retry.
  const inferred = isLate ? undefined : attempts.find(({ evidence }) => evidence !== null)?.evidence;
  return inferred ?? (report?.isRetry ? 'reported' : null);
}

/** Returns true if a copy follows that of a batch which its client first sent later. */
export function isOvertaken({ seq, attempt, partition }: Copy): boolean {
  const findFirstSeq = (each: Attempt | undefined) => each?.batch.attempts[0]?.request.seq ?? 0;
  const { copies } = partition;
  return copies
    .slice(countBy(copies, findFirstSeq(attempt)), countBy(copies, seq - 1))
    .some(
      (other) =>
        other.attempt?.request.clientId === attempt?.request.clientId &&
        findFirstSeq(other.attempt) > findFirstSeq(attempt),
    );
}

function listCopies({ attempts }: Batch, at: Seq): Copy[] {
  return attempts
    .flatMap(({ copy }) => (copy?.partition.isOnLeader(copy, at) ? copy : []))
    .sort((a, b) => a.append.baseOffset - b.append.baseOffset);
}
