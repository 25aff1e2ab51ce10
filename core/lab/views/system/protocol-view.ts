/** The details that the system view adds while a producer is stepped. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { Request } from '#core/history/entities.ts';
import type { Hold } from '#core/history/handlers/faults.ts';
import { findErrorCode, getCallerOutcome } from '#core/history/request.ts';
import { canTimeOut, isAbandoned, isBlocked, isStepped, listHolds } from '#core/history/stepping.ts';
import { isBy } from '#core/history/timeline.ts';
import { findFirstKey } from '#core/history/transaction.ts';
import type { NarrationValues } from '#core/lab-api/views/moment-views.ts';
import type {
  Comparison,
  ProducerCall,
  ProtocolView,
  StateRecord,
  WaitingMessage,
} from '#core/lab-api/views/protocol-views.ts';
import type { FigureScript } from '#core/lab-api/views/story-views.ts';
import type { SystemClient, SystemView } from '#core/lab-api/views/system-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { LabState } from '../../recording/lab-state.ts';
import { Headlines } from '../moments/headlines.ts';
import { getHeadlines } from '../moments/list-moments.ts';
import { listScopedMoments } from '../story/project-story.ts';
import { findOvertaken, findReceiver } from './recorded-requests.ts';

/** From one InitProducerId to the next, with an aborted transaction between them. */
const RECORDS_MAX = 5;
/** As many as fit in one row of a slide. */
const LESSON_RECORDS_MAX = 3;
/** Only a crafted file has more. */
const WAITING_MAX = 128;
/** The call behind each request. An EndTxn can also be an abort. */
const CALLS_BY_API = new Map<string, ProducerCall['name']>([
  ['InitProducerId', 'initTransactions'],
  ['AddPartitionsToTxn', 'send'],
  ['Produce', 'send'],
  ['AddOffsetsToTxn', 'sendOffsetsToTransaction'],
  ['TxnOffsetCommit', 'sendOffsetsToTransaction'],
  ['EndTxn', 'commitTransaction'],
]);
/** The call that a producer is in while it reports a state. */
const CALLS_BY_STATE = new Map<string | undefined, ProducerCall['name']>([
  ['INITIALIZING', 'initTransactions'],
  ['COMMITTING_TRANSACTION', 'commitTransaction'],
  ['ABORTING_TRANSACTION', 'abortTransaction'],
]);

/** Returns the details for the clients that are stepped or have a message held, or in a lesson for every client. */
export function buildProtocolView(
  state: LabState,
  { clients, transactions, topics }: Pick<SystemView, 'clients' | 'transactions' | 'topics'>,
  script: FigureScript | undefined,
): ProtocolView | null {
  const { history, at } = state;
  const { isOn, target } = history.faults.stepping.at(at) ?? {};
  const waiting = listHolds(history, at)
    .slice(0, WAITING_MAX)
    .map((hold) => toWaitingMessage(state, hold));
  const hasStops = isOn === true || waiting.length > 0;
  if (!hasStops && !script) return null;
  const senders = clients.filter(
    ({ id }) => script || isStepped(history, id, at) || waiting.some(({ from }) => from === `client:${id}`),
  );
  const coordinated = transactions.filter(({ transactionalId }) =>
    [target, ...senders].some((each) => each?.transactionalId === transactionalId),
  );
  const producers = senders
    .toReversed()
    .map(
      ({ id }) => history.processes.find(id, at)?.reported ?? history.externalClients.find(id, at)?.producer,
    );
  const producerIds = new Set(
    [...coordinated, ...producers, ...waiting].flatMap((each) => each?.producerId ?? []),
  );
  const partitions = history.partitions
    .list(at)
    .filter(({ topic }) => topics.some(({ name }) => name === topic));
  const delivered =
    hasStops && script && listHolds(history, script.afterSeq).find(({ fault }) => isBy(fault.release, at));
  return {
    hasStops,
    waiting,
    ...(delivered && { delivered: toWaitingMessage(state, delivered) }),
    retries: senders.flatMap(({ id, status }) => {
      const request = history.faults.lastCompleted.get(id, at);
      const isActive =
        !['paused', 'left', 'disconnected'].includes(status) &&
        (history.brokers.states.get(request?.nodeId, at) ?? 'running') === 'running';
      return request && isActive && isBlocked(history, id, at) ? toRoute(state, request) : [];
    }),
    records: coordinated.flatMap(({ transactionalId }) =>
      listStateRecords(state, transactionalId).slice(script ? -LESSON_RECORDS_MAX : 0),
    ),
    producerStates: partitions.flatMap((partition) =>
      [...producerIds].flatMap((producerId) => {
        const found = partition.findProducer(producerId, at);
        return found ? { partition: partitionName(partition), producerId, ...found } : [];
      }),
    ),
    calls: senders.flatMap((client) => findCall(state, client, waiting) ?? []),
    comparison: findComparison(findHeadlineValues(state, { clients, topics })),
  };
}

function toRoute(
  { history, at }: LabState,
  { api, processId, arrival }: Request,
): ProtocolView['retries'][number] {
  const { producerId = -1, partitions = [], transactionalId = null, groupId = null } = arrival ?? {};
  const coordinated = api === 'WriteTxnMarkers' && history.producerIds.findTransactionalId(producerId);
  const broker = coordinated ? (`transaction:${coordinated}` as const) : 'broker:';
  const receiver = findReceiver(api, { transactionalId, groupId });
  return {
    api,
    from: processId === null ? broker : `client:${history.externalClients.findCard(processId, at)}`,
    to:
      receiver === 'broker:' && partitions.length > 0
        ? partitions.map((name) => `partition:${name}` as const)
        : [receiver],
  };
}

function toWaitingMessage(state: LabState, hold: Hold): WaitingMessage {
  const { history, at } = state;
  const {
    request,
    fault: { phase },
  } = hold;
  const { frame, nodeId, arrival, attempts, processId, seq } = request;
  const [first] = attempts;
  const overtaken = phase === 'request' && findOvertaken(state, request);
  const omitNone = (value = -1) => (value < 0 ? undefined : value);
  return {
    ...toRoute(state, request),
    frame,
    phase,
    nodeId,
    producerId: omitNone(arrival?.producerId),
    epoch: omitNone(arrival?.producerEpoch),
    sequence: omitNone(first?.sent.baseSequence),
    key: first?.sent.records[0]?.key,
    recordCount: first && attempts.reduce((sum, { sent }) => sum + sent.recordCount, 0),
    ...(arrival?.isCommit !== undefined && { marker: arrival.isCommit ? 'COMMIT' : 'ABORT' }),
    offset: phase === 'response' && attempts.length === 1 ? first?.baseOffset : undefined,
    isRetry: hold.repeats !== undefined,
    isAbandoned: isAbandoned(history, request, at),
    ...(overtaken && { overtaken: { key: findFirstKey(overtaken, at) } }),
    hasSenderRestarted: processId !== null && history.processes.hasRestarted(processId, seq, at),
    canTimeOut: canTimeOut(history, hold, at),
  };
}

function listStateRecords({ history, at }: LabState, transactionalId: string): readonly StateRecord[] {
  const changes = history.transactions.listRecords(transactionalId, at);
  const epochs = history.epochs.list(transactionalId, at);
  const latest = history.transactions.findLatest(transactionalId, at);
  const isUndecided = latest !== undefined && !isBy(latest.decision?.replicated, at);
  // The decision of an earlier transaction would be taken for that of the latest.
  const begin = changes.findLastIndex(({ from, to }) => to === 'Ongoing' && from !== to);
  const isFromStart = changes[0]?.cause === 'initProducerId' && changes[0].producerEpoch === 0;
  return changes
    .slice(Math.max(0, begin - 1))
    .slice(-RECORDS_MAX)
    .map((change) => {
      const { from, to: state, producerEpoch: epoch, cause, partitions } = change;
      const index = changes.indexOf(change);
      const before = from === 'Ongoing' ? (changes[index - 1]?.partitions ?? partitions) : [];
      return {
        transactionalId,
        state,
        epoch,
        added: state === 'Ongoing' ? partitions.filter((name) => !before.includes(name)) : [],
        processId:
          (cause === 'initProducerId' && epochs.findLast((each) => each.epoch === epoch)?.processId) || null,
        ...(change === changes.at(-1) &&
          state.startsWith('Prepare') &&
          isUndecided && { isUnreplicated: true }),
        partition: change.logPartition,
        offset: change.logOffset,
        earlier: { count: index, isExact: isFromStart },
      };
    });
}

/** Derives a lab producer's latest call from the state that it reported, or else from its latest request. */
function findCall(
  state: LabState,
  { id: processId, transactionalId }: SystemClient,
  waiting: readonly WaitingMessage[],
): ProducerCall | undefined {
  const { history, at } = state;
  const own = history.processes.find(processId, at);
  if (own === undefined) return undefined;
  const pending = own.change?.state === 'dead' ? 'interrupted' : 'pending';
  const { state: reported, timedOutCall } = own.reported ?? {};
  if (timedOutCall) return { processId, name: `${timedOutCall}Transaction`, status: 'failed' };
  const current =
    (transactionalId !== null && CALLS_BY_STATE.get(reported)) || (own.pendingRecords > 0 && 'send');
  const awaited = waiting.filter(({ from, isAbandoned }) => from === `client:${processId}` && !isAbandoned);
  const queuedRecords = awaited.reduce((rest, { recordCount = 0 }) => rest - recordCount, own.pendingRecords);
  const isQueued = awaited.length > 0 && queuedRecords > 0;
  if (current) return { processId, name: current, status: pending, ...(isQueued && { queuedRecords }) };
  const entry = history
    .listEntries(at)
    .findLast((each) =>
      each.kind === 'requestReceived'
        ? each.request.processId === processId && !each.request.isLate && CALLS_BY_API.has(each.request.api)
        : (each.kind === 'processReplaced' || each.kind === 'sendFailed') && each.processId === processId,
    );
  if (entry?.kind === 'sendFailed') return { processId, name: 'send', status: 'failed' };
  if (entry?.kind !== 'requestReceived') return undefined;
  const { api, arrival, completed } = entry.request;
  const name = arrival?.isCommit === false ? 'abortTransaction' : CALLS_BY_API.get(api);
  // An idempotent producer requests its PID in the background.
  if (name === undefined || (name === 'initTransactions' && transactionalId === null)) return undefined;
  const outcome = getCallerOutcome(entry.request, at);
  if (outcome === 'ok' && !api.startsWith('Add')) return { processId, name, status: 'returned' };
  const hasFailed =
    outcome === 'failed' && completed && !ERRORS[errorName(findErrorCode(completed.data))].retriable;
  return { processId, name, status: hasFailed ? 'failed' : pending };
}

/** Returns the values of the lab's headline or, if its client is not drawn, of the headline that the drawn topics have. */
function findHeadlineValues(
  { history, at }: LabState,
  { clients, topics }: Pick<SystemView, 'clients' | 'topics'>,
): NarrationValues {
  const { moment } = getHeadlines(history).findLive(at);
  if (!moment?.processId || clients.some(({ id }) => id === moment.processId)) return moment?.values ?? {};
  const moments = listScopedMoments(history, { topics: topics.map(({ name }) => name), sinceSeq: 0 });
  return Headlines.from(moments).findLive(at).moment?.values ?? {};
}

/** Reads the headline's own values, so that the sentence and the picture cannot differ. */
function findComparison(values: NarrationValues): Comparison | null {
  const { checker, errorCode, partition, transactionalId, epoch, currentEpoch, sequence, lastSequence } =
    values;
  if (lastSequence !== undefined)
    return {
      node: `partition:${partition}`,
      field: 'sequence',
      sent: Number(sequence),
      current: Number(lastSequence),
    };
  // After a timeout under TV2, a commit's epoch passes as that of a retry, and the state rejects it.
  if (errorCode === ERRORS.INVALID_TXN_STATE.code) return null;
  if (checker !== 'partition' && checker !== 'coordinator') return null;
  const node =
    checker === 'partition'
      ? (`partition:${partition}` as const)
      : (`transaction:${transactionalId}` as const);
  return { node, field: 'epoch', sent: Number(epoch), current: Number(currentEpoch) };
}
