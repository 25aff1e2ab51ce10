/** The moments of a batch on its way into a log, and of the faults that it meets. */

import { isExternalProcess } from '#core/base/external-process.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import {
  type Duplicate,
  findDuplicate,
  getFate,
  isCertainRetry,
  isLostToReusedSequence,
  isOvertaken,
} from '#core/history/batch.ts';
import type { Attempt, Copy, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { isDiscarded } from '#core/history/request.ts';
import { isStepped } from '#core/history/stepping.ts';
import { isBy } from '#core/history/timeline.ts';
import type { MomentName, NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { countRecords, toConfidence } from '../write-views.ts';
import {
  type Change,
  type Context,
  isSameSend,
  isUnattended,
  locate,
  nameTopics,
  type Position,
  type Weight,
} from './change.ts';
import { narrateKeyMove } from './narrate-keys.ts';

/** After these, an ordinary retry is the result that the user waits for. */
const RETRY_CAUSES: readonly (MomentName | undefined)[] = [
  'requestLost',
  'fault',
  'sent',
  'messageLost',
  'rejected',
];

const REPEATS: readonly MomentName[] = ['reprocessing', 'duplicated', 'deduplicated', 'retried'];

type StoredBatch = TopicPartition & { readonly baseOffset: number; readonly recordCount: number };

/**
 * Narrates the append of a data batch. The first row that applies decides.
 *
 * | The batch                                          | Moment                          |
 * | -------------------------------------------------- | ------------------------------- |
 * | is in the log already                              | duplicated                      |
 * | arrived after its sender had closed the connection | storedLate                      |
 * | is a processor's second output for the same input  | reprocessing, outputDuplicated  |
 * | is a retry                                         | retried                         |
 * | has a key that was in another partition            | keyMoved                        |
 * | any other                                          | stored                          |
 */
export function narrateAppend({ copy }: Entry<'appended'>, context: Context): Change | undefined {
  const { append, attempt } = copy;
  if (attempt === undefined || isInternalTopic(append.topic)) return undefined;
  const { request } = attempt;
  const { processId, clientId } = request;
  // A card and its faults are matched by client.id. The lab's own clients always have one.
  if (processId === null) {
    const stored = narrateStored({ ...append, processId }, context);
    return clientId ? undefined : (narrateKeyMove(copy, stored, context) ?? stored);
  }
  const base = { ...describeRequest(request, attempt), values: locate(append) };
  const duplicate = findDuplicate(copy, context.at);
  if (duplicate !== null) {
    const values = {
      ...base.values,
      evidence: toConfidence(duplicate.evidence) ?? '',
      count: duplicate.count,
      cause: findDuplicateCause(copy, duplicate),
      ...countLosses(attempt, context),
    };
    return { ...base, name: 'duplicated', weight: 'fault', values };
  }
  if (isBy(request.abandoned, context.at)) return { ...base, name: 'storedLate' };
  const reads = context.inputs.findRepeat(copy);
  // A request that repeats something is one moment: after its batch for partition 0, an ordinary one for partition 1 adds none.
  if (!reads && context.last?.key === request && REPEATS.includes(context.last.name)) return undefined;
  if (!reads && (request.report?.isRetry || (isCertainRetry(attempt) && !request.isLate))) {
    const cause = context.findPrevious(processId);
    // An earlier copy that is no duplicate was lost with its leader.
    const wasLost = attempt.batch.attempts.some((each) => each.copy && each.copy.seq < copy.seq);
    // The headline would otherwise keep calling the batch that overtook this one the latest.
    const isReordered = isOvertaken(copy);
    const isAwaited =
      wasLost || RETRY_CAUSES.includes(cause?.name) || (isReordered && cause?.name === 'stored');
    return {
      ...base,
      name: 'retried',
      values: { ...base.values, ...(isReordered && { reordered: 'true' }) },
      isProgress: append.isTransactional,
      weight: isAwaited ? cause?.weight : weighUnrequested(processId, context),
    };
  }
  if (reads === undefined) {
    const stored = narrateStored({ ...append, processId }, context);
    const moved = narrateKeyMove(copy, stored, context);
    if (moved) return moved;
    const values = { ...stored.values, ...nameTopics(context, copy.transaction) };
    return { ...base, ...stored, values, isProgress: append.isTransactional };
  }
  return {
    ...base,
    name: append.isTransactional ? 'reprocessing' : 'outputDuplicated',
    weight: 'fault',
    values: reads,
  };
}

/** Returns the reason why the leader did not recognise a duplicate. */
function findDuplicateCause({ append }: Copy, { original }: Duplicate): string {
  if (append.producerId < 0) return 'noPid';
  if (original.append.producerId < 0) return 'unknown';
  if (append.partition !== original.append.partition) return 'otherPartition';
  if (append.producerId !== original.append.producerId) return 'otherPid';
  if (append.producerEpoch !== original.append.producerEpoch) return 'otherEpoch';
  return append.baseSequence === original.append.baseSequence ? 'unknown' : 'otherSequence';
}

/**
 * Returns the number of records that an attempt's PID has lost to reused sequence numbers, so that its next headline does not hide them.
 * Other topics do not count, because an export can exclude them.
 */
function countLosses({ request, sent }: Attempt, { history, at }: Position): { readonly lostCount?: number } {
  const isOwn = (each: Attempt) =>
    each.sent.topic === sent.topic && each.request.arrival?.producerId === request.arrival?.producerId;
  const lostCount = countRecords(history.partitions.listSequenceLosses(at).filter(isOwn));
  return lostCount > 0 ? { lostCount } : {};
}

/** Narrates a record that the user sent, and that waits in its batch. If it made a batch leave, that write is the moment instead. */
export function narrateBuffering(
  { instance, record, atMs }: Entry<'batchChanged'>,
  context: Context,
): Change | undefined {
  const accumulator = context.history.accumulators.list().find((each) => each.instance === instance);
  if (!record || !accumulator || isUnattended(context, record.process)) return undefined;
  const { at, last, sinceLastMs } = context;
  const { process: processId, topic, partition, recordIndex } = record;
  const { batches, clockOffsetMs, totals } = accumulator;
  const previous = batches.findLast((each) => isSamePartition(each, record) && each.number < record.batch);
  if (recordIndex === 0 && previous?.progress.at(at)?.closed?.reason === 'noRoom') return undefined;
  // A producer's report can arrive after the broker has stored the record.
  const ageMs = atMs - record.monotonicMs - (clockOffsetMs.at(at) ?? 0);
  if (last?.processId === processId && last.name !== 'buffered' && ageMs > sinceLastMs) return undefined;
  return {
    name: 'buffered',
    processId,
    partition: { topic, partition },
    values: { partition: partitionName(record), count: recordIndex + 1 },
    // Each report from the producer ends with new totals, so this key merges the records of one Send into one moment.
    key: totals.at(at) ?? accumulator,
  };
}

/** Narrates an ordinary write, together with those that directly precede it. `processId` is null for a producer without a client.id. */
export function narrateStored(
  batch: StoredBatch & { readonly processId: string | null },
  context: Context,
): Change {
  const { history, at, last } = context;
  const { processId, topic, partition, recordCount } = batch;
  const previous = isSameSend(context, processId) ? last : undefined;
  const continued = previous?.name === 'stored' && previous.partition?.topic === topic ? previous : undefined;
  const followsMove =
    !isUnattended(context, processId) && (previous?.name === 'keyMoved' || previous?.followsMove === true);
  const count = (continued?.recordCount ?? 0) + recordCount;
  return {
    name: 'stored',
    processId,
    partition: { topic, partition },
    values: {
      ...locate(batch),
      count,
      ...countSend(previous, batch),
      ...(processId === null && { noClientId: 'true' }),
    },
    recordCount: count,
    key: continued?.key ?? at,
    isRoutine: true,
    // A processor writes whenever it has input, also if the user commits for it.
    ...(processId !== null &&
      history.processes.find(processId, at)?.settings.consumer && {
        weight: weighUnrequested(processId, context),
      }),
    ...(followsMove && { followsMove, weight: 'background' }),
  };
}

/**
 * Returns the values that count the records of a Send to several topics. Each topic keeps a moment of its own, because an export can
 * exclude the others.
 */
function countSend(previous: Change | undefined, { topic, recordCount }: StoredBatch): NarrationValues {
  const { firstTopic, secondTopic, sendCount } = previous?.values ?? {};
  const other = previous?.partition?.topic ?? topic;
  const total = Number(sendCount ?? previous?.recordCount ?? 1) + recordCount;
  if (other !== topic) return { firstTopic: other, secondTopic: topic, sendCount: total };
  return sendCount && firstTopic && secondTopic ? { firstTopic, secondTopic, sendCount: total } : {};
}

/** Returns `background` for a write that a lab client makes by itself, unless the user has delivered it. */
function weighUnrequested(processId: string, { history, at }: Position): Weight | undefined {
  return isExternalProcess(processId) || isStepped(history, processId, at) ? undefined : 'background';
}

/** Narrates a batch whose sequence numbers the leader already had. If they belong to other records, its ACK is the moment instead. */
export function narrateDeduplication(
  { attempt, duplicate, producers }: Entry<'deduplicated'>,
  context: Context,
): Change | undefined {
  if (!attempt?.request.processId || attempt.hasReusedSequence) return undefined;
  const { request, batch, original } = attempt;
  const [state] = producers.producers;
  const isRetry = original?.attempt?.batch === batch || request.report?.isRetry === true;
  const values = {
    ...locate(duplicate),
    sequence: duplicate.baseSequence,
    ...(state && { lastSequence: state.lastSequence }),
    evidence: isRetry ? 'certain' : 'none',
    ...countLosses(attempt, context),
  };
  return { ...describeRequest(request, attempt), name: 'deduplicated', weight: 'fault', values };
}

/** Narrates the ACK of records that the leader took for a retry of others, and therefore did not store. */
export function narrateSequenceLoss(
  { request }: Entry<'requestCompleted'>,
  context: Context,
): Change | undefined {
  const attempt = request.attempts.find((each) => isLostToReusedSequence(each, context.at));
  if (!attempt?.original || request.processId === null) return undefined;
  const { lostCount: count = 0 } = countLosses(attempt, context);
  const values = { ...locate(attempt.original.append), sequence: attempt.sent.baseSequence, count };
  return { ...describeRequest(request, attempt), name: 'sequenceReused', weight: 'fault', values };
}

/** Narrates the loss of acknowledged records when a leader's log loses its end. */
export function narrateRemoval(entry: Entry<'copiesRemoved'>, { history, at }: Context): Change | undefined {
  const { partition, missingFromOffset } = entry;
  const isDeleted = history.partitions.find(partition, at) !== partition;
  if (isDeleted || isInternalTopic(partition.topic)) return undefined;
  const lost = partition.copies
    .filter((copy) => copy.append.lastOffset >= missingFromOffset && partition.isOnLeader(copy, at - 1))
    .filter(({ attempt }) => attempt && getFate(attempt.batch, at).outcome === 'lost');
  const [first] = lost;
  if (!first?.attempt?.request.processId) return undefined;
  const { request } = first.attempt;
  const count = lost
    .filter(({ attempt }) => attempt?.request.processId === request.processId)
    .reduce((sum, { append }) => sum + append.recordCount, 0);
  return {
    ...describeRequest(request, first.attempt),
    name: request.arrival?.acks === 0 ? 'recordsLost' : 'lostInFailover',
    weight: 'fault',
    values: { ...locate(first.append), count, cause: 'removed' },
    key: undefined,
  };
}

/** Narrates the writes of a client that is too fast to be recorded. */
export function narrateGap({ gap }: Entry<'requestsSkipped'>): Change | undefined {
  const [topic] = gap.topics;
  if (topic === undefined || gap.produceRequests === 0) return undefined;
  const values = { topic, records: 0, transactions: 0, isCounted: 'false' };
  const partition = { topic, partition: 0 };
  return { name: 'routine', values, partition, weight: 'background', isRoutine: true, key: `gap ${gap.id}` };
}

/**
 * Narrates an injected fault.
 *
 * | The fault discarded                  | Moment      |
 * | ------------------------------------ | ----------- |
 * | a write with acks=0                  | recordsLost |
 * | any other write, without an error    | requestLost |
 * | the ACK of a stored batch, likewise  | ackLost     |
 * | anything else, or nothing            | fault       |
 */
export function narrateFault(
  { request, fault }: Entry<'faultApplied'>,
  context: Context,
): Change | undefined {
  if (request.processId === null || fault.isStep) return undefined;
  const { api, attempts } = request;
  const { action, phase } = fault;
  const base = { ...describeRequest(request), weight: 'fault' } as const;
  const loss = narrateSilentLoss(request, context);
  if (loss !== undefined) return loss;
  if (action === 'loseRequest' && api === 'Produce') return { ...base, name: 'requestLost' };
  const [stored] = attempts.flatMap((each) =>
    each.hasReusedSequence ? [] : (each.copy ?? each.original ?? []),
  );
  // The write before a lost ACK can be a duplicate, which keeps its own moment.
  if (action === 'loseResponse' && stored)
    return { ...base, name: 'ackLost', values: locate(stored.append), key: undefined };
  return { ...base, name: 'fault', values: { api, action, phase }, key: undefined };
}

/** Returns the fields that relate a change to a request, by default to its first batch. */
export function describeRequest(
  request: Request,
  attempt: Attempt | undefined = request.attempts[0],
): Omit<Change, 'name'> {
  const { seq: originSeq } = attempt?.batch.attempts[0]?.request ?? request;
  return {
    processId: request.processId,
    // Equal contents can come from a later instance.
    actedSeq: attempt?.evidence === 'sameContent' ? request.seq : originSeq,
    partition: attempt?.sent,
    key: request,
    originSeq,
  };
}

/** Narrates a write with acks=0 that a fault has discarded. */
export function narrateSilentLoss(request: Request, { at }: Context): Change | undefined {
  if (request.arrival?.acks !== 0 || !isDiscarded(request, 'request', at)) return undefined;
  return {
    ...describeRequest(request),
    name: 'recordsLost',
    weight: 'fault',
    values: { count: countRecords(request.attempts), cause: 'network' },
  };
}
