/** Finds the mistake behind a violation. A rule names a cause only if the recorded requests and command results prove it. */
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import { getFate } from '#core/history/batch.ts';
import type { Attempt, Request } from '#core/history/entities.ts';
import { PRESENT } from '#core/history/timeline.ts';
import type { Cause } from '#core/lab-api/texts/violation-messages.ts';
import { ERRORS } from '#core/protocol/errors.ts';
import { WRITE_APIS } from '../fault-points.ts';
import { FENCING_ERRORS } from '../trial/traffic.ts';
import { findInputIds } from '../workload.ts';
import { type Commit, findError, type RecordTrail } from './record-trail.ts';

/** An application that failed this often at one record was retrying it. */
const RETRIED_ATTEMPTS_MIN = 3;
const TRANSACTION_APIS = ['AddPartitionsToTxn', 'AddOffsetsToTxn', 'TxnOffsetCommit', 'EndTxn'];

/** Returns the cause of a trail's finding, if there is evidence for one. */
export function findCause(trail: RecordTrail): Cause | undefined {
  const { trial, finding, rows, input } = trail;
  if (finding.rejection !== undefined) return undefined;
  if (finding.anomaly === 'stuck') return 'swallowedFencing';
  // Several causes rest on the absence of a request.
  if (!trial.lab.history.isComplete) return undefined;
  switch (finding.anomaly) {
    case 'duplicate':
      return findDuplicateCause(trail);
    case 'lost':
      return findClientLoss(trail) ?? (input?.record ? findSkipCause(trail) : findUnsentCause(trail));
    case 'aborted-read':
      return findAbortedReadCause(trail);
    case 'reordered':
      return isOvertakenRetry(trail) ? 'noIdempotence' : undefined;
    case 'partial':
      return rows.expected > 0 ? 'dualWrite' : 'separateOutputs';
    default:
      return undefined;
  }
}

/** Even under read_committed, a broker returns aborted records. It lists their transactions, and the client discards them (KIP-98). */
function findAbortedReadCause({ trial, requests, reads, input }: RecordTrail): Cause | undefined {
  if (requests.some(({ completed }) => completed?.data.fetched?.isReadCommitted === false))
    return 'readUncommitted';
  const record = input?.record;
  const fetches = requests.filter(({ completed }) => reads.some(({ seq }) => seq === completed?.seq));
  if (record === undefined || fetches.length === 0) return undefined;
  const listings = trial.traffic.listedAborts.filter(
    (each) => isSamePartition(each, record) && each.firstOffset <= record.offset,
  );
  return fetches.every(({ frame }) => listings.some((each) => each.frame === frame))
    ? 'ignoresAborts'
    : undefined;
}

/** Returns whether the late record is a client's own retry without a producer ID. After any other error, the application resent it. */
function isOvertakenRetry({ writes }: RecordTrail): boolean {
  const late = writes.at(-1)?.copy;
  const attempts = late?.attempt?.batch.attempts ?? [];
  const errors = attempts.flatMap(({ request }) => findError(request) ?? []);
  return (
    late !== undefined &&
    late.append.producerId < 0 &&
    attempts.length > 1 &&
    errors.every((error) => ERRORS[error].retriable)
  );
}

function findDuplicateCause(trail: RecordTrail): Cause | undefined {
  const { trial, requests, writes, rows } = trail;
  if (rows.count > rows.expected) return findRowCause(trail);
  const committed = writes.filter(({ isCommitted }) => isCommitted).map(({ copy }) => copy);
  const [first, last] = [committed[0], committed.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const writers = trial.instances.filter(({ clientId }) =>
    committed.some(({ attempt }) => attempt?.request.clientId === clientId),
  );
  const isRetry = first !== last && writers.length === 1 && first.attempt?.batch === last.attempt?.batch;
  if (isRetry && last.append.producerId < 0) return 'noIdempotence';
  if (trial.context.commands.send !== undefined) return first === last ? undefined : 'resent';
  if (!first.append.isTransactional) return 'noTransaction';
  if (!requests.some(({ api }) => api === 'TxnOffsetCommit')) return 'offsetsOutside';
  const record = trail.input?.record;
  const own = trail.commits.findLast(({ request }) =>
    first.transaction?.copies.some(({ frame }) => frame === request?.frame),
  );
  if (record === undefined || own === undefined) return undefined;
  if (own.offset <= record.offset) return 'offsetBehind';
  if (writers.length === 1) return first.transaction === last.transaction ? undefined : 'repeatedCommit';
  const hasTwoIds = first.transaction?.transactionalId !== last.transaction?.transactionalId;
  return hasTwoIds && writers.some((writer) => trial.traffic.getActivity(writer).omitsGeneration)
    ? 'unfencedZombie'
    : 'stalePosition';
}

function findRowCause({ trial, reads }: RecordTrail): Cause | undefined {
  if (reads.length > 1) return 'noUniqueKey';
  const isResponseLost = trial.database?.failures.some(({ lost }) => lost === 'response');
  return reads.length === 1 && isResponseLost ? 'repeatedStatement' : undefined;
}

/** Returns the first failure of a database connection in a range of positions, whose end is exclusive. */
function findDatabaseFailure({ trial }: RecordTrail, fromSeq: number, toSeq: number) {
  return trial.database?.failures.find(({ seq }) => fromSeq <= seq && seq < toSeq);
}

/** Returns the cause if the producer regarded the record as stored. */
function findClientLoss({ sends }: RecordTrail): Cause | undefined {
  const isLostWithWeakAcks = ({ arrival, attempts }: Request) =>
    arrival?.acks !== -1 && attempts.some(({ batch }) => getFate(batch, PRESENT).outcome === 'lost');
  if (sends.some(isLostWithWeakAcks)) return 'weakAcks';
  const isWronglyDeduplicated = ({ batch, original }: Attempt) =>
    original?.attempt !== undefined && original.attempt.batch !== batch;
  return sends.some(({ attempts }) => attempts.some(isWronglyDeduplicated)) ? 'reusedSequence' : undefined;
}

/** Returns the reason why a consumer moved past a record that has no output. */
function findSkipCause(trail: RecordTrail): Cause | undefined {
  const { trial, input, starts, commits } = trail;
  const record = input?.record;
  if (record === undefined) return undefined;
  const resetsToLatest = starts.some(
    (start) =>
      start.offset > record.offset &&
      trial.traffic.getActivity(start).latestLookups.has(partitionName(record)) &&
      // An instance may commit the position that it has looked up before it fetches from there.
      commits.every(
        ({ seq, offset, request }) =>
          seq > start.seq || (offset === start.offset && request?.clientId === start.clientId),
      ),
  );
  if (resetsToLatest) return 'startsAtLatest';
  const commit = commits.find(({ offset }) => offset > record.offset);
  return commit && findCommitCause(trail, commit);
}

/** Returns the reason why an offset commit passed a record that has no output. */
function findCommitCause(trail: RecordTrail, commit: Commit): Cause | undefined {
  const { finding, rows, observations } = trail;
  const clientId = commit.request?.clientId;
  const commitSeq = commit.request?.seq ?? commit.seq;
  const reads = trail.reads.filter((read) => read.clientId === clientId && read.seq < commit.seq);
  const [firstRead, lastRead] = [reads[0], reads.at(-1)];
  if (firstRead === undefined || lastRead === undefined) return undefined;
  const listBetween = (requests: readonly Request[], fromSeq: number) =>
    requests.filter((each) => each.clientId === clientId && fromSeq < each.seq && each.seq < commitSeq);
  const failed = listBetween(trail.requests, firstRead.seq).filter(
    (each) => WRITE_APIS.includes(each.api) && findError(each),
  );
  const sends = listBetween(trail.sends, firstRead.seq);
  const attempts = Math.max(reads.length, finding.id === null ? 0 : sends.filter(findError).length);
  const hasRetried = Math.min(attempts, failed.length) >= RETRIED_ATTEMPTS_MIN;

  const sinceRead = listBetween(trail.requests, lastRead.seq);
  const isAbortedByBroker =
    sinceRead.some((each) => FENCING_ERRORS.some((error) => error === findError(each))) ||
    trail.aborts.some(
      ({ decision: { seq, cause } }) => cause === 'timeout' && lastRead.seq < seq && seq < commitSeq,
    );
  if (isAbortedByBroker && !hasRetried) return 'noRewindAfterBrokerAbort';
  if (hasRetried) return 'skippedAfterRetries';
  if (sinceRead.some(abandonsTransaction)) return 'noRewind';
  // Without IDs, nothing shows which request carried the record, or that this record is the missing one.
  if (finding.id === null) return undefined;
  // A row that was stored and has disappeared since is not the consumer's mistake.
  if (observations.length > rows.count) return undefined;

  const send = trail.sends.findLast((each) => each.clientId === clientId);
  const unhandled =
    send === undefined || rows.count < rows.expected
      ? findUnhandledCause(trail, reads, commitSeq)
      : undefined;
  if (unhandled !== undefined) return unhandled;
  if (send === undefined || send.seq > commitSeq)
    return rows.count < rows.expected ? 'commitBeforeStore' : 'earlyCommit';
  const isAnswered = send.completed !== undefined && send.completed.seq < commitSeq;
  if (isAnswered && findError(send)) return 'commitAfterFailedSend';
  if (!isAnswered || send.completed?.data.responseSize === -1) return 'commitBeforeAck';
  return rows.count < rows.expected ? 'commitBeforeStore' : 'earlyCommit';
}

/** Returns the event after which an instance committed a record that it had not written. `reads` are its deliveries to that instance. */
function findUnhandledCause(
  trail: RecordTrail,
  reads: RecordTrail['reads'],
  commitSeq: number,
): Cause | undefined {
  const { trial } = trail;
  const [read] = reads;
  const instance = trial.instances.find(({ clientId }) => clientId === read?.clientId);
  if (read === undefined || instance === undefined) return undefined;
  const failure = findDatabaseFailure(trail, read.seq, commitSeq);
  // After a single failure, the application may also have retried, and taken its own first attempt for a duplicate.
  if (failure && failure.lost !== 'outage') return 'commitWithoutDatabaseResponse';
  if (failure)
    return reads.length >= RETRIED_ATTEMPTS_MIN ? 'skippedAfterRetries' : 'commitAfterDatabaseFailure';
  if ((instance.terminatedSeq ?? Infinity) < commitSeq) return 'commitOnShutdown';
  // An instance that was itself interrupted may only have buffered the record.
  const hadTime = (instance.endSeq ?? Infinity) >= (trial.restartSeq ?? Infinity);
  const isUndisturbed =
    hadTime &&
    !trail.requests.some(
      (each) => each.clientId === read.clientId && WRITE_APIS.includes(each.api) && findError(each),
    );
  return isUndisturbed && trail.reads[0] !== read ? 'skippedRedelivery' : undefined;
}

/** Returns whether a request aborts its transaction, or fails so that the transaction cannot commit. */
function abandonsTransaction(request: Request): boolean {
  const error = findError(request);
  return (
    request.arrival?.isCommit === false ||
    (TRANSACTION_APIS.includes(request.api) && error !== undefined && !ERRORS[error].retriable)
  );
}

/** Returns the reason why a service did not publish an input that it took from a command. */
function findUnsentCause(trail: RecordTrail): Cause | undefined {
  const { trial, input, sends, observations, rows, writes } = trail;
  if (input === undefined || writes.some(({ isCommitted }) => isCommitted)) return undefined;
  const accepted = observations.find(({ observation }) => observation.kind === 'accepted');
  if (rows.count > 0) return 'dualWrite';
  if (accepted === undefined) return undefined;
  // The record reached a topic that is no output, so it was lost further on.
  if (trial.topics.records.some((record) => record.isCommitted && findInputIds(record).includes(input.id)))
    return undefined;
  const send = sends.at(-1);
  if (send === undefined && findDatabaseFailure(trail, observations[0]?.seq ?? 0, accepted.seq))
    return 'acceptedAfterDatabaseFailure';
  const isAnswered =
    send?.completed !== undefined &&
    send.completed.seq < accepted.seq &&
    send.completed.data.responseSize >= 0;
  if (send === undefined || !isAnswered) return 'acceptedBeforeAck';
  if (findError(send)) return 'acceptedAfterFailedSend';
  return send.attempts.some(({ copy }) => copy?.transaction?.decision?.isCommit === false)
    ? 'acceptedBeforeAck'
    : undefined;
}
