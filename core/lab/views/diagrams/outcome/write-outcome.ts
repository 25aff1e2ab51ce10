import { partitionName } from '#core/base/topic-partition.ts';
import { findDuplicateEvidence, findRetryEvidence, getFate } from '#core/history/batch.ts';
import type { Batch, Copy, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import type { History } from '#core/history/history.ts';
import { findErrorCode, getBrokerOutcome, isDiscarded } from '#core/history/request.ts';
import { isBy, PRESENT, type Seq } from '#core/history/timeline.ts';
import type { WriteOutcome } from '#core/lab-api/views/write-outcome.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { toConfidence } from '../../write-views.ts';
import { findParticipants } from '../participants.ts';
import { findRequest } from '../sequence/message-items.ts';
import { findInputReads } from './input-reads.ts';

/**
 * Returns the most important result of a client's latest write at a position: lost, duplicated, fenced, and then committed or
 * stored. A result holds until the client sends a new batch. Returns null if there is none yet.
 */
export function findWriteOutcome(history: History, clientId: string, at: Seq = PRESENT): WriteOutcome | null {
  const { clients, transactionalIds } = findParticipants(history, { clientIds: [clientId], topics: [], at });
  const process = clients.find((client) => client.clientId === clientId)?.process;
  // On a remote cluster, only the producer's own reports show that it has moved on from a failure.
  const accumulator = history.accumulators
    .list()
    .findLast(({ instance }) => instance.clientId === clientId && isBy(instance, at));
  const bufferedSeq = accumulator?.records.findLast((record) => isBy(record, at))?.seq ?? 0;
  const all = history.listEntries(at);
  const entries = all.filter((entry) => {
    if (entry.kind === 'sendFailed') return entry.clientId === clientId && entry.seq > bufferedSeq;
    if (entry.kind === 'processChanged' || entry.kind === 'transactionBegun')
      return entry.process === process;
    if (!isMarker(entry)) return findRequest(entry)?.clientId === clientId;
    const { producerId, topic } = entry.copy.append;
    const transactionalId = history.producerIds.findTransactionalId(producerId);
    return topic !== CONSUMER_OFFSETS && transactionalId !== null && transactionalIds.has(transactionalId);
  });
  const requests = entries.flatMap((entry) => (entry.kind === 'requestReceived' ? entry.request : []));
  const sinceSeq = requests.findLast(isNewWrite)?.seq ?? 0;
  const batches = [...new Set(requests.flatMap(({ attempts }) => attempts.map(({ batch }) => batch)))];
  const listChanged = (outcome: 'lost' | 'duplicated') =>
    batches.filter(
      (batch) => getFate(batch, at).outcome === outcome && getFate(batch, sinceSeq - 1).outcome !== outcome,
    );
  const outcome =
    describeLoss(listChanged('lost'), at) ??
    describeDuplicate(listChanged('duplicated'), at) ??
    describeLateEndTxn(entries, requests, at) ??
    describeLastResult(entries, sinceSeq, at);
  // Unrelated external producers and consumers can share a client.id, so only a lab process counts as a processor.
  if (!process) return outcome ?? null;
  const reads = findInputReads(history, all, new Set(clients.map((client) => client.clientId)), sinceSeq);
  if (reads === undefined) return outcome ?? null;
  const { hasEarlierOutput, ...input } = reads;
  if (outcome?.name === 'committed') return { name: 'processed', ...input };
  if (outcome?.name !== 'stored' || !hasEarlierOutput) return outcome ?? null;
  return { name: transactionalIds.size > 0 ? 'reprocessing' : 'outputDuplicated', ...input };
}

function isMarker(entry: Entry): entry is Entry<'appended'> {
  return entry.kind === 'appended' && entry.copy.append.marker !== '';
}

function isNewWrite({ api, report, attempts }: Request): boolean {
  return api === 'Produce' && !report?.isRetry && attempts.every(({ evidence }) => evidence === null);
}

function locate({ append }: Copy) {
  return { partition: partitionName(append), offset: append.baseOffset };
}

/** Returns the error code of a request's response at a position, or 0 if there is none. */
function getErrorCode(request: Request, at: Seq): number {
  const { completed } = request;
  return completed && getBrokerOutcome(request, at) === 'responded' ? findErrorCode(completed.data) : 0;
}

function describeLoss(lost: readonly Batch[], at: Seq): WriteOutcome | undefined {
  const attempts = lost.flatMap((batch) => batch.attempts);
  const count = lost.reduce((sum, batch) => sum + (batch.attempts[0]?.sent.recordCount ?? 0), 0);
  const copy = attempts.find((attempt) => isBy(attempt.copy, at))?.copy;
  const request = attempts[0]?.request;
  if (request?.arrival?.acks !== 0) return copy && { name: 'lostInFailover', count, ...locate(copy) };
  const isUnread = isDiscarded(request, 'request', at) || isBy(request.interrupted, at);
  return { name: 'recordsLost', count, cause: copy ? 'removed' : isUnread ? 'network' : 'rejected' };
}

function describeDuplicate([batch]: readonly Batch[], at: Seq): WriteOutcome | undefined {
  const copy = batch && getFate(batch, at).copies.at(-1);
  const evidence = copy && toConfidence(findDuplicateEvidence(copy, at));
  return evidence ? { name: 'duplicated', evidence, ...locate(copy) } : undefined;
}

/** Describes an EndTxn request that was held until after its retry, up to the first activity after its release. */
function describeLateEndTxn(
  entries: readonly Entry[],
  requests: readonly Request[],
  at: Seq,
): WriteOutcome | undefined {
  const findHold = ({ faults }: Request) =>
    faults.find((fault) => fault.action === 'hold' && fault.phase === 'request' && isBy(fault, at));
  const ends = requests.filter(({ api }) => api === 'EndTxn');
  const held = ends.findLast(findHold);
  if (held === undefined || isDiscarded(held, 'request', at)) return undefined;
  const releaseSeq = Math.min(at, findHold(held)?.release?.seq ?? at);
  const hasSucceeded = (retry: Request) =>
    getBrokerOutcome(retry, releaseSeq) === 'responded' && getErrorCode(retry, releaseSeq) === 0;
  if (!ends.some((retry) => retry.seq > held.seq && hasSucceeded(retry))) return undefined;
  if (getBrokerOutcome(held, at) === 'held') return { name: 'overtaken' };
  const effects = entries.filter(({ seq }) => seq > releaseSeq);
  const isSuperseded = effects.some((entry) =>
    isMarker(entry) ? entry.copy.markerCause === 'timeout' : isStep(entry) || entry.kind === 'processChanged',
  );
  if (isSuperseded || !isBy(held.completed, at)) return undefined;
  const errorCode = getErrorCode(held, at);
  if (errorCode !== 0) return { name: 'lateRejected', errorCode };
  const isApplied = effects.some((entry) => entry.kind === 'transactionChanged' && entry.request === held);
  return { name: isApplied ? 'lateApplied' : 'lateIgnored' };
}

/** Returns true if an entry begins something new, which replaces the result of the previous write. */
function isStep(entry: Entry): boolean {
  if (entry.kind === 'requestReceived') return ['Produce', 'EndTxn'].includes(entry.request.api);
  return (
    entry.kind === 'transactionBegun' || (entry.kind === 'processChanged' && entry.change === 'restarted')
  );
}

function describeLastResult(entries: readonly Entry[], sinceSeq: Seq, at: Seq): WriteOutcome | undefined {
  const last = entries.findLast((entry) => {
    const request = findRequest(entry);
    const errorCode = request === undefined ? 0 : getErrorCode(request, at);
    // The client never learns that the broker rejected a request which it had given up.
    if (request?.isLate && errorCode !== 0) return false;
    return isStep(entry) || isMarker(entry) || (entry.kind === 'requestCompleted' && isEpochError(errorCode));
  });
  if (last !== undefined && isMarker(last)) {
    const name = last.copy.append.marker === 'COMMIT' ? 'committed' : 'aborted';
    return { name, cause: last.copy.markerCause ?? 'other', ...locate(last.copy) };
  }
  const request = last && findRequest(last);
  const errorCode = request === undefined ? 0 : getErrorCode(request, at);
  if (errorCode !== 0) return { name: 'rejected', errorCode };
  const effect = entries.findLast(
    ({ kind, seq }) => seq > (last?.seq ?? 0) && (kind === 'sendFailed' || kind === 'appended'),
  );
  if (effect?.kind === 'sendFailed') return { name: 'sendFailed', error: effect.error };
  const recent = entries.filter(({ seq }) => seq > sinceSeq);
  return request && describeRequest(request, recent, at);
}

/** @param recent The entries since the client's latest new batch. A timeout retries every request that was in flight. */
function describeRequest(request: Request, recent: readonly Entry[], at: Seq): WriteOutcome | undefined {
  if (request.api !== 'Produce') return undefined;
  if (isDiscarded(request, 'request', at)) return { name: 'requestLost' };
  const duplicate = recent.find((entry) => entry.kind === 'deduplicated')?.duplicate;
  const copy = request.attempts
    .flatMap((attempt) => attempt.copy ?? (duplicate && attempt.original) ?? [])
    .find((each) => each.partition.isOnLeader(each, at));
  if (copy === undefined) return undefined;
  const count = request.attempts.reduce((sum, { sent }) => sum + sent.recordCount, 0);
  const records = { count, ...locate(copy) };
  if (isDiscarded(request, 'response', at)) return { name: 'ackLost', ...records };
  if (duplicate !== undefined) {
    const { baseOffset: offset, baseSequence: sequence } = duplicate;
    return { name: 'deduplicated', partition: partitionName(duplicate), offset, sequence };
  }
  if (isBy(request.abandoned, copy.seq)) return { name: 'storedLate', ...records };
  return { name: findRetryEvidence(request) === null ? 'stored' : 'retried', ...records };
}
