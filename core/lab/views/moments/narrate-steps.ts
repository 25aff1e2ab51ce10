/** The moments of a message that is stepped or held by a fault rule, and of what the user does with it. */
import { isExternalProcess } from '#core/base/external-process.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { getCallerOutcome, isDiscarded } from '#core/history/request.ts';
import { hasSenderDied, isAbandoned, listHolds } from '#core/history/stepping.ts';
import { isBy, sliceBy } from '#core/history/timeline.ts';
import { getTransactionStatus } from '#core/history/transaction.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import { type Change, type Context, findPreparedEnd, isAlive, isPaused, type Position } from './change.ts';
import { describeUnconfirmedCommit } from './describe-restart.ts';

/** A request that follows a fault within this time is not the user's, and leaves the fault in the headline. */
const REACTION_MS = 250;

/** Narrates the switch, unless it is turned off because its producer was removed. */
export function narrateStepping(
  { isOn, target }: Entry<'steppingChanged'>,
  { history, at }: Context,
): Change | undefined {
  const processId = (isOn ? target : history.faults.stepping.at(at - 1)?.target)?.process;
  if (!isOn && processId && !isExternalProcess(processId) && !history.processes.find(processId, at))
    return undefined;
  const scope = !isOn ? 'off' : target === null ? 'next' : target.transactionalId === null ? 'client' : 'id';
  return {
    name: 'stepping',
    processId,
    values: { scope },
    key: 'stepping',
    weight: 'action',
  };
}

/** Narrates a request that begins to wait. A response, and the first request with markers, belong to the moment that caused them. */
export function narrateHold({ request, fault }: Entry<'faultApplied'>, context: Context): Change | undefined {
  const { history, at } = context;
  const hold = history.faults.held.get(request.frame, at);
  if (hold === undefined || fault.phase === 'response') return undefined;
  const { repeats } = hold;
  const base = describeMessage(request, context);
  if (request.processId === null) {
    const isLoaded = isFromNewCoordinator(request, context, repeats);
    const cause = isLoaded ? 'loaded' : repeats && findRetryCause(repeats, context);
    if (cause === undefined) return undefined;
    return { ...base, name: 'markersResent', key: cause, values: { ...base.values, cause } };
  }
  if (!fault.isStep) return { ...base, name: 'sent', weight: 'fault' };
  const followsFault = context.last?.weight === 'fault' && context.sinceLastMs < REACTION_MS;
  if (repeats === undefined) return { ...base, name: 'sent', weight: followsFault ? 'background' : 'action' };
  return { ...base, name: 'resent', values: { ...base.values, cause: findRetryCause(repeats, context) } };
}

/**
 * Narrates the end of a hold. The first row that applies decides.
 *
 * | The message                                                            | Moment                               |
 * | ---------------------------------------------------------------------- | ------------------------------------ |
 * | was dropped                                                            | messageLost                          |
 * | is a request                                                           | delivered, until its effect is known |
 * | gives an epoch while a request of an earlier instance is still waiting | overtook                             |
 * | gives an epoch to the successor of a producer that died in its commit  | commitSurvived                       |
 * | is any other response                                                  | responded                            |
 */
export function narrateRelease(
  { request, fault }: Entry<'faultReleased'>,
  context: Context,
): Change | undefined {
  const { history, at } = context;
  // Switching stepping off, or removing a rule for brokers, releases many messages at once.
  const isSingle = fault.isStep ? history.faults.stepping.at(at)?.isOn : request.processId !== null;
  if (!isSingle || isLostWithBroker(request, context)) return undefined;
  const base = describeMessage(request, context);
  const { phase, release } = fault;
  if (release?.outcome === 'dropped')
    return { ...base, name: 'messageLost', weight: 'fault', values: { ...base.values, phase } };
  if (phase === 'request') return { ...base, name: 'delivered', awaits: request };
  const receiver = classifyReceiver({ request, fault }, context);
  const givesEpoch = receiver === 'client' && request.api === 'InitProducerId';
  const late = givesEpoch && findOvertaken(request, context);
  if (late) {
    const overtaken = describeMessage(late, context);
    const values = {
      by: toProcessLabel(request.processId) ?? '?',
      isDead: String(hasSenderDied(history, late, at)),
    };
    return { ...overtaken, name: 'overtook', values: { ...overtaken.values, ...values } };
  }
  const survived = givesEpoch && narrateSurvivedCommit(request, context);
  if (survived) return survived;
  const key = history.faults.markerTransactions.get(request) ?? request;
  const restart = givesEpoch && describeUnconfirmedCommit(context, request.processId);
  return { ...base, name: 'responded', key, values: { ...base.values, receiver, ...restart } };
}

function narrateSurvivedCommit(
  { processId: by, arrival }: Request,
  { history, at }: Context,
): Change | undefined {
  const transaction = history.transactions.findLatest(arrival?.transactionalId, at);
  if (
    !transaction?.processId ||
    !transaction.completed ||
    getTransactionStatus(transaction, at) !== 'committed'
  )
    return undefined;
  const { processId, epochSeq, transactionalId, completed } = transaction;
  const isFirstSuccessor =
    history.epochs.list(transactionalId, at).filter(({ seq }) => seq > completed.seq).length === 1;
  if (!isFirstSuccessor || isAlive({ history, at: completed.seq }, processId, epochSeq)) return undefined;
  const values = {
    transactionalId,
    by: toProcessLabel(by) ?? '?',
    ...describeUnconfirmedCommit({ history, at }, by),
  };
  return { name: 'commitSurvived', processId, actedSeq: epochSeq, weight: 'action', values };
}

/** Narrates an external client that stops waiting. For a lab process, its retry or its death gives the reason. */
export function narrateAbandonment(
  { request }: Entry<'requestAbandoned'>,
  context: Context,
): Change | undefined {
  const { fault } = context.history.faults.held.get(request.frame, context.at) ?? {};
  if (!fault?.isStep || !isExternalProcess(request.processId ?? '') || isBy(request.interrupted, context.at))
    return undefined;
  const end = request.api === 'EndTxn' ? findPreparedEnd(context, request.processId) : undefined;
  const base = describeMessage(request, context);
  if (end?.isReplicated === false) {
    const values = { change: 'disconnected', isOpen: 'false', unreplicated: end.marker };
    return { ...base, name: 'connection', weight: 'fault', values };
  }
  // The response to an EndTxn that has decided is sent once the decision is replicated.
  const hasDecided = request.api === 'EndTxn' && fault.phase === 'response' && request.hasDecided;
  return {
    ...base,
    name: 'gaveUp',
    weight: 'fault',
    values: {
      ...base.values,
      phase: fault.phase,
      decision: hasDecided ? (base.values['marker'] ?? 'none') : (end?.marker ?? 'none'),
    },
  };
}

/** Narrates the offsets of a stepped TxnOffsetCommit. */
export function narratePendingOffsets(entry: Entry<'offsetCommitted'>, context: Context): Change | undefined {
  const { request, offset } = entry;
  if (!request?.faults[0]?.isStep) return undefined;
  const values = { partition: partitionName(entry), offset };
  return { ...describeMessage(request, context), name: 'offsetsPending', key: request, values };
}

/** Narrates the state record of a stepped AddPartitionsToTxn or AddOffsetsToTxn. */
export function narrateAddition(
  { request }: Entry<'transactionChanged'>,
  context: Context,
): Change | undefined {
  if (!request?.faults[0]?.isStep || !request.api.startsWith('Add')) return undefined;
  return { ...describeMessage(request, context), name: 'partitionAdded' };
}

/**
 * Narrates CONCURRENT_TRANSACTIONS for a stepped request. For example, A's next write meets the waiting markers of its commit.
 * The client's retries are not held, and get no moment.
 */
export function narrateBlocked(request: Request, context: Context): Change | undefined {
  const { history, at } = context;
  if (!request.faults[0]?.isStep || request.hasDecided) return undefined;
  const {
    processId = null,
    epochSeq: seq,
    decision,
  } = history.transactions.findLatest(request.arrival?.transactionalId, at) ?? {};
  if (!isBy(decision?.replicated, at)) return undefined;
  const isOwn =
    processId === request.processId &&
    !history.processes.hasRestarted(processId ?? '', seq ?? at, request.seq);
  const isDead = processId !== null && !isExternalProcess(processId) && !isAlive(context, processId, seq);
  const values = {
    api: request.api,
    transactionalId: request.arrival?.transactionalId ?? '',
    marker: decision?.isCommit ? 'COMMIT' : 'ABORT',
    owner: isOwn ? 'caller' : isDead ? 'dead' : 'other',
    ...(!isOwn && { by: toProcessLabel(request.processId) ?? '?' }),
  };
  return { name: 'concurrent', processId, actedSeq: seq, key: request, weight: 'action', values };
}

/** Narrates the kill of a lab process whose request, or whose transaction's markers, are still on their way. */
export function narrateOutlived(processId: string, context: Context): Change | undefined {
  const { history, at } = context;
  // Once the coordinator has prepared the end, a waiting EndTxn is a retry on which the outcome does not depend.
  const isPrepared = findPreparedEnd(context, processId) !== undefined;
  const own = listHolds(history, at)
    .filter(({ request }) => !(isPrepared && request.api === 'EndTxn'))
    .filter(
      ({ request, fault }) =>
        fault.isStep && fault.phase === 'request' && (request.processId !== null || !request.abandoned),
    )
    .map(({ request }) => describeMessage(request, context))
    .find(
      (each) =>
        each.processId === processId && !history.processes.hasRestarted(processId, each.actedSeq ?? at, at),
    );
  return own && { ...own, name: 'outlived', weight: 'fault' };
}

/** Returns the client and the values of a message. Markers are about the owner of their transaction. */
export function describeMessage(
  request: Request,
  { history }: Position,
): Omit<Change, 'name'> & { values: NarrationValues } {
  const { api, arrival } = request;
  const transaction = history.faults.markerTransactions.get(request);
  const { processId } = transaction ?? request;
  const { partitions = [], isCommit, producerEpoch = -1 } = arrival ?? {};
  const transactionalId = transaction?.transactionalId ?? arrival?.transactionalId ?? '';
  const written =
    api === 'TxnOffsetCommit' ? [] : partitions.flatMap((name) => parsePartitionName(name) ?? []);
  return {
    processId,
    actedSeq: transaction?.epochSeq ?? request.seq,
    originSeq: request.seq,
    partition: written.find(({ topic }) => !isInternalTopic(topic)),
    weight: 'action',
    values: {
      api,
      transactionalId,
      epoch: producerEpoch,
      count: partitions.length,
      partition: partitions[0] ?? '',
      marker: isCommit ? 'COMMIT' : 'ABORT',
    },
  };
}

/** `delayed` is a client whose response a rule held. Unlike a stepped response, that one can be an error. */
function classifyReceiver(
  { request, fault }: Pick<Entry<'faultReleased'>, 'request' | 'fault'>,
  { history, at }: Context,
): 'gone' | 'coordinator' | 'paused' | 'delayed' | 'client' {
  if (isAbandoned(history, request, at)) return 'gone';
  if (request.processId === null) return 'coordinator';
  if (isPaused({ history, at }, request.processId)) return 'paused';
  return fault.isStep ? 'client' : 'delayed';
}

function isLostWithBroker({ nodeId, faults, interrupted }: Request, { history, at }: Context): boolean {
  const { release } = sliceBy(faults, at).at(-1) ?? {};
  return (
    isBy(interrupted, at) ||
    (isBy(release, at) && history.brokers.states.get(nodeId, release?.seq) === 'stopping')
  );
}

function findRetryCause(previous: Request, context: Context): string {
  const { history, at } = context;
  if (isLostWithBroker(previous, context)) return 'brokerDown';
  if (previous.report?.failure?.isTimeout) return 'timeout';
  if (isDiscarded(previous, 'request', at)) return 'requestLost';
  if (isDiscarded(previous, 'response', at)) return 'responseLost';
  if (getCallerOutcome(previous, at) !== 'failed') return 'noResponse';
  const { completed } = history.transactions.findLatest(previous.arrival?.transactionalId, at) ?? {};
  return isBy(completed, at) && !isBy(completed, previous.completed?.seq ?? at) ? 'completed' : 'error';
}

/** Returns true if a coordinator has loaded the transaction of a marker request since its decision, or since an earlier request. */
function isFromNewCoordinator(request: Request, { history, at }: Context, earlier?: Request): boolean {
  const { transactionalId = '' } = history.faults.markerTransactions.get(request) ?? {};
  const state = history.transactions.findState(transactionalId, at);
  return (
    state?.cause === 'loaded' && state !== history.transactions.findState(transactionalId, earlier?.seq ?? 0)
  );
}

/** Returns a waiting request that an InitProducerId has fenced, such as A's Produce with epoch 0 once B has epoch 1. */
function findOvertaken({ processId }: Request, { history, at }: Context): Request | undefined {
  return listHolds(history, at).find(({ request: { arrival, processId: sender }, fault }) => {
    if (fault.phase !== 'request' || sender === null || arrival === null) return false;
    return (
      history.epochs.findEndings(arrival.producerId, arrival.producerEpoch, at).takeover?.by === processId
    );
  })?.request;
}
