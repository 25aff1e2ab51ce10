/** The moments that only a response shows: rejections, and requests that succeed without a change of a transaction. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { Attempt, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { isEpochError } from '#core/history/handlers/producer-responses.ts';
import { findErrorCode, getCallerOutcome, isDiscarded } from '#core/history/request.ts';
import { isAbandoned, isStepped } from '#core/history/stepping.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import { type Change, type Context, isUnattended } from './change.ts';
import { describeMessage, narrateBlocked } from './narrate-steps.ts';
import { describeRequest } from './narrate-writes.ts';

/** The application's call behind each request to a coordinator. */
const CALLS: ReadonlyMap<string, string> = new Map([
  ['InitProducerId', 'init'],
  ['AddPartitionsToTxn', 'write'],
  ['AddOffsetsToTxn', 'offsets'],
  ['TxnOffsetCommit', 'offsets'],
  ['OffsetCommit', 'offsets'],
  ['EndTxn', 'end'],
]);
const MEMBER_ERRORS = [
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'FENCED_INSTANCE_ID',
  'FENCED_MEMBER_EPOCH',
];
/** Not retriable in the protocol, but clients continue after them. */
const PASSING_ERRORS = ['REBALANCE_IN_PROGRESS', 'STALE_MEMBER_EPOCH', 'OPERATION_NOT_ATTEMPTED'];

/** A request that returned an error. */
interface Failure {
  readonly processId: string | null;
  readonly call: string;
  readonly errorCode: number;
  readonly transactionalId: string | null;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The epoch in the partition's producer state, if that rejected it. */
  readonly partitionEpoch?: number | null;
  readonly isInjected?: boolean;
  /** For an EndTxn that was held, the position at which it was sent. */
  readonly heldSeq?: number | undefined;
  readonly isRetry?: boolean;
}

/** Returns true for a moment that reports an error to a client. */
export function isFailure(change: Change | undefined): boolean {
  return (
    change?.weight === 'fault' && ['rejected', 'fenced', 'groupFenced', 'sendFailed'].includes(change.name)
  );
}

/** Narrates a batch that was not appended. */
export function narrateRejectedWrite(
  { write, attempt }: Entry<'rejected'>,
  context: Context,
): Change | undefined {
  const { processId, recordCount, acks, currentEpoch } = write;
  // A broker that resumes rejects the requests that their clients have long retried elsewhere.
  if (processId === null || (attempt?.request.isLate && isPassing(write.errorCode))) return undefined;
  if (attempt && isStepBlocked(attempt.request, write.errorCode, context))
    return narrateBlocked(attempt.request, context);
  const base = { ...(attempt && describeRequest(attempt.request, attempt)), processId, partition: write };
  if (acks === 0 && recordCount !== null)
    return {
      ...base,
      name: 'recordsLost',
      weight: 'fault',
      values: { count: recordCount, cause: 'rejected' },
    };
  const partitionEpoch = write.checker === 'partition' ? currentEpoch : null;
  const isRetry = Boolean(attempt?.evidence);
  const failure = narrateFailure({ ...write, call: 'write', partitionEpoch, isRetry }, context);
  const isOutOfOrder = write.errorCode === ERRORS.OUT_OF_ORDER_SEQUENCE_NUMBER.code && !write.isInjected;
  const overtaking = isOutOfOrder && attempt && describeOvertaking(attempt, write, context);
  const values = { ...failure?.values, ...overtaking, partition: partitionName(write) };
  return failure && { ...base, ...failure, values };
}

/** Returns the sequence number with which a later batch began a producer's state in a partition, before its first batch was retried. */
function describeOvertaking(
  { sent, batch }: Attempt,
  { producerId, producerEpoch }: Entry<'rejected'>['write'],
  { history, at }: Context,
): NarrationValues | undefined {
  if (sent.baseSequence !== 0) return undefined;
  const first = history.partitions
    .find(sent, at)
    ?.read(at)
    .find(({ append }) => append.producerId === producerId && append.producerEpoch === producerEpoch);
  const isLater =
    first && first.append.baseSequence > 0 && first.seq > (batch.attempts[0]?.request.seq ?? at);
  return isLater ? { firstSequence: first.append.baseSequence } : undefined;
}

/**
 * Narrates a coordinator's response.
 *
 * | The response                                   | Moment               |
 * | ---------------------------------------------- | -------------------- |
 * | an error for stepped markers                   | markersRejected      |
 * | CONCURRENT_TRANSACTIONS for a stepped client   | see `narrateBlocked` |
 * | an error that the client does not retry        | see `narrateFailure` |
 * | to an OffsetCommit that the user requested     | offsetsCommitted     |
 * | to an EndTxn that decided nothing and was held | lateIgnored          |
 * | to any other EndTxn that decided nothing       | endRepeated          |
 */
export function narrateResponse(entry: Entry<'requestCompleted'>, context: Context): Change | undefined {
  const { request, completion } = entry;
  const { api, processId, arrival, faults } = request;
  const call = findCall(api, arrival?.isCommit);
  const errorCode = findErrorCode(completion);
  const isStep = faults[0]?.isStep === true;
  if (!wasHandled(request, context)) return undefined;
  if (isStep && processId === null && errorCode !== 0) {
    const markers = describeMessage(request, context);
    return { ...markers, name: 'markersRejected', values: { ...markers.values, errorCode } };
  }
  if (call === undefined || processId === null) return undefined;
  if (isStepBlocked(request, errorCode, context)) return narrateBlocked(request, context);
  const base = describeRequest(request);
  const hold = faults.find(({ action, phase }) => action === 'hold' && phase === 'request');
  const isLate =
    api === 'EndTxn' &&
    hold !== undefined &&
    (!isStep || isAbandoned(context.history, request, hold.release?.seq ?? 0));
  if (errorCode !== 0) {
    if (isPassing(errorCode) && !isStep) return undefined;
    const isInjected = faults.some(({ action }) => action === 'error');
    const heldSeq = isLate ? request.seq : undefined;
    const failure = narrateFailure(
      { ...completion, processId, call, errorCode, isInjected, heldSeq },
      context,
    );
    return failure && { ...base, ...failure };
  }
  if (api === 'OffsetCommit' && !isUnattended(context, processId))
    return { ...base, name: 'offsetsCommitted', values: { groupId: completion.groupId ?? '' } };
  if (api !== 'EndTxn' || arrival === null || request.hasDecided) return undefined;
  if (isStep && !isLate && getCallerOutcome(request, context.at) !== 'ok') return undefined;
  return isLate
    ? { ...base, name: 'lateIgnored', weight: 'action' }
    : { ...base, name: 'endRepeated', values: { call } };
}

/** Narrates a response of a remote cluster's coordinator. */
export function narrateReportedResponse(
  entry: Entry<'responseReported'>,
  context: Context,
): Change | undefined {
  const { process: processId, api, errorCode, transactionalId = null } = entry;
  const { reported, settings, writtenTopics } = context.history.processes.find(processId, context.at) ?? {};
  const { state, producerId = -1 } = reported ?? {};
  const call = findCall(api, state === 'COMMITTING_TRANSACTION');
  if (call === undefined || isPassing(errorCode)) return undefined;
  if (errorCode !== 0)
    return narrateFailure({ ...entry, processId, call, transactionalId, producerId }, context);
  if (api !== 'EndTxn' || settings === undefined) return undefined;
  const partition = { topic: writtenTopics?.[0] ?? settings.topic, partition: 0 };
  return { name: 'endReported', processId, partition, values: { cause: call }, isRoutine: call === 'commit' };
}

/** Narrates a failed `send()`, unless it only reports the rejection before it. */
export function narrateSendFailure(entry: Entry<'sendFailed'>, context: Context): Change | undefined {
  const { processId, exception: error, topic } = entry;
  // A batch that got no response has not failed because of an earlier rejection.
  const isUnanswered = error === 'TimeoutException' || error === 'NetworkException';
  const mayRepeat = (topic !== undefined && !isUnanswered) || isUnattended(context, processId);
  if (mayRepeat && isFailure(context.findPrevious(processId))) return undefined;
  return {
    name: 'sendFailed',
    processId,
    weight: 'fault',
    values: { error },
    key: toKey(processId, 'write'),
  };
}

/** Narrates an error, unless its client only repeats what has just failed. */
function narrateFailure(failure: Failure, context: Context): Change | undefined {
  const { processId, call, errorCode, isRetry } = failure;
  const { name, values } = explainFailure(failure, context);
  const previous = context.findPrevious(processId);
  const isSame =
    previous?.name === name && (name !== 'rejected' || previous.values?.['errorCode'] === errorCode);
  if (isSame && (isRetry || isUnattended(context, processId))) return undefined;
  return {
    name,
    processId,
    values: { ...values, call, errorCode },
    weight: isPassing(errorCode) ? undefined : 'fault',
    key: toKey(processId, call),
  };
}

/**
 * Returns the reason for an error. The first row that applies decides.
 *
 * | The error                 | Recorded before it                         | Moment       |
 * | ------------------------- | ------------------------------------------ | ------------ |
 * | was injected              |                                            | rejected     |
 * | is about a group member   |                                            | groupFenced  |
 * | is about the epoch        | a takeover or a timeout ended that epoch   | fenced       |
 * | INVALID_TXN_STATE         | likewise                                   | fenced       |
 * | any, for a held EndTxn    |                                            | lateRejected |
 * | any other                 |                                            | rejected     |
 */
function explainFailure(failure: Failure, context: Context): Pick<Change, 'name' | 'values'> {
  const { errorCode, producerId, producerEpoch: epoch, transactionalId } = failure;
  const error = errorName(errorCode);
  if (failure.isInjected) return { name: 'rejected', values: { isInjected: 'true' } };
  if (MEMBER_ERRORS.includes(error)) return { name: 'groupFenced' };
  const { timeout, takeover } = context.history.epochs.findEndings(producerId, epoch, context.at);
  const ending = (isEpochError(errorCode) || error === 'INVALID_TXN_STATE') && (timeout ?? takeover);
  const sent = { transactionalId: transactionalId ?? '', epoch };
  const comparison = describeComparison(failure, context);
  if (!ending) {
    const values = {
      isInjected: 'false',
      ...(isEpochError(errorCode) &&
        comparison['checker'] !== 'unknown' && { ...sent, ...comparison, staleEpoch: epoch }),
    };
    if (failure.heldSeq === undefined)
      return { name: 'rejected', values: { ...values, ...describeOwnBump(failure, context) } };
    const latestSeq = context.history.transactions.findLatest(transactionalId, context.at)?.seq ?? 0;
    return { name: 'lateRejected', values: { ...values, isEarlier: String(failure.heldSeq < latestSeq) } };
  }
  const values = {
    cause: timeout && takeover ? 'both' : ending.cause,
    ...sent,
    ...(takeover && { by: toProcessLabel(takeover.by) ?? '?' }),
    ...comparison,
  };
  return { name: 'fenced', values };
}

/** Returns the newer epoch that a request met. On a remote cluster, the latest poll may not have it yet. */
function describeComparison(failure: Failure, { history, at }: Context): NarrationValues {
  const { partitionEpoch, transactionalId, producerEpoch } = failure;
  if (typeof partitionEpoch === 'number') return { checker: 'partition', currentEpoch: partitionEpoch };
  const currentEpoch = history.epochs.list(transactionalId ?? '', at).at(-1)?.epoch ?? -1;
  return { checker: currentEpoch > producerEpoch ? 'coordinator' : 'unknown', currentEpoch };
}

/**
 * Returns the call with which a producer itself ended the epoch of its rejected request. Under TV2, for example, A's abort raises its
 * epoch to 1, so its delayed write with epoch 0 is rejected.
 */
function describeOwnBump(failure: Failure, { history, at }: Context): NarrationValues | undefined {
  const { call, errorCode, transactionalId, producerId, producerEpoch } = failure;
  const { cause } =
    history.epochs
      .list(transactionalId ?? '', at)
      .find((each) => each.producerId === producerId && each.epoch === producerEpoch + 1) ?? {};
  if (!isEpochError(errorCode) || !cause?.startsWith('endTxn')) return undefined;
  return { endedBy: cause === 'endTxnAbort' ? 'abort' : call === 'commit' ? 'sameCommit' : 'commit' };
}

function isStepBlocked(request: Request, errorCode: number, { history, at }: Context): boolean {
  return (
    errorCode === ERRORS.CONCURRENT_TRANSACTIONS.code &&
    isStepped(history, request.processId, at) &&
    !isAbandoned(history, request, at)
  );
}

function findCall(api: string, isCommit: boolean | undefined): string | undefined {
  if (api !== 'EndTxn' || isCommit === undefined) return CALLS.get(api);
  return isCommit ? 'commit' : 'abort';
}

function wasHandled(request: Request, { at }: Context): boolean {
  return request.interrupted === undefined && !isDiscarded(request, 'request', at);
}

function isPassing(errorCode: number): boolean {
  const error = errorName(errorCode);
  return ERRORS[error].retriable || PASSING_ERRORS.includes(error);
}

function toKey(processId: string | null, call: string): string {
  return `failed ${processId} ${call}`;
}
