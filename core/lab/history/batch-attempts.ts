import type { EventPayload } from '#core/events/events.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import type { ResendConfidence } from '#core/lab-api/views/sequence-views.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';

/** The number of a client's recent batches in which to look for the original of a resend. */
const ATTEMPTS_MAX = 16;

type Request = EventPayload<'frame.received'>;

/** One transmission of a batch. */
export interface Attempt {
  readonly request: Request;
  readonly batch: SentBatch;
  /** How certain it is that this attempt repeats an earlier one. Null for a first transmission. */
  readonly resend: ResendConfidence | null;
  /**
   * The base offsets at which the batch was appended. Shared by all its attempts, because a delayed original can be appended
   * after its retry.
   */
  readonly appends: { offsets: number[]; resend?: ResendConfidence };
  /** True once no further retry of this attempt is expected: it succeeded, used acks=0, or has been resent. */
  isSettled: boolean;
}

/**
 * Adds a transmission to one client's recent `attempts` on one partition, and links it to the batch that it repeats.
 * @param isLate True if the request was read from an abandoned connection, so that its retry may already have succeeded.
 */
export function recordAttempt(
  attempts: Attempt[],
  request: Request,
  batch: SentBatch,
  isLate: boolean,
): Attempt {
  const identical = attempts.findLast((earlier) => isSameBatch(earlier, request, batch, isLate));
  const original = identical ?? attempts.findLast((earlier) => mayBeReencoded(earlier, request, batch));
  const isSettled = request.acks === 0 || (isLate && identical?.isSettled === true);
  const appends = original?.appends ?? { offsets: [] };
  if (original !== undefined) {
    original.isSettled = true;
    appends.resend = identical === undefined ? 'likely' : (appends.resend ?? 'certain');
  }
  const attempt = { request, batch, resend: appends.resend ?? null, appends, isSettled };
  if (attempts.push(attempt) > ATTEMPTS_MAX) attempts.shift();
  return attempt;
}

/** Records that an attempt was appended. Returns how certain it is that the append is a duplicate, or null if it is not one. */
export function recordAppend({ appends }: Attempt, baseOffset: number): ResendConfidence | null {
  return appends.offsets.push(baseOffset) > 1 ? (appends.resend ?? null) : null;
}

/** Discards the appends at or above an offset after the log has lost them, so that a retry is not taken for a duplicate. */
export function forgetAppends(attempts: readonly Attempt[], fromOffset: number): void {
  for (const { appends } of attempts)
    appends.offsets = appends.offsets.filter((offset) => offset < fromOffset);
}

function isSameBatch(earlier: Attempt, request: Request, batch: SentBatch, isLate: boolean): boolean {
  if (request.producerId === NONE) return (isLate || !earlier.isSettled) && earlier.batch.crc === batch.crc;
  return (
    earlier.batch.baseSequence === batch.baseSequence &&
    isSameSession(earlier.request, request) &&
    (earlier.batch.crc === batch.crc || hasSameRecords(earlier.batch, batch))
  );
}

/**
 * Returns true if a batch may be a retry that the client encoded again. Never true within one PID and epoch, where sequence
 * numbers identify retries, or in a transaction.
 */
function mayBeReencoded(earlier: Attempt, request: Request, batch: SentBatch): boolean {
  if (earlier.isSettled || request.transactionalId !== null) return false;
  return !isSameSession(earlier.request, request) && hasSameRecords(earlier.batch, batch);
}

function isSameSession(a: Request, b: Request): boolean {
  return a.producerId !== NONE && a.producerId === b.producerId && a.producerEpoch === b.producerEpoch;
}

function hasSameRecords(a: SentBatch, b: SentBatch): boolean {
  return (
    a.recordCount === b.recordCount &&
    a.records.length > 0 &&
    a.records.every(({ key, value }, i) => key === b.records[i]?.key && value === b.records[i]?.value)
  );
}
