/** The messages of a system view that the embedded brokers recorded. */
import { partitionName } from '#core/base/topic-partition.ts';
import { findDuplicate, isLostToReusedSequence } from '#core/history/batch.ts';
import type { Attempt, Request, Transaction } from '#core/history/entities.ts';
import { findErrorCode, getBrokerOutcome, isDiscarded } from '#core/history/request.ts';
import { isBy, type Seq, type Stamp, sliceBy } from '#core/history/timeline.ts';
import type {
  SystemClient,
  SystemMessage,
  SystemNode,
  SystemTransaction,
} from '#core/lab-api/views/system-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { LabState } from '../../recording/lab-state.ts';
import { findBrokerRole } from '../diagrams/participants.ts';

/** The number of each client's latest requests that are read. */
const REQUESTS_MAX = 64;
/** Bounds the messages and links of one client or coordinator. A request or an assignment can have thousands of partitions. */
export const NODE_LINKS_MAX = 256;
/** Other requests to a coordinator are drawn only if they fail. */
const EPOCH_APIS = ['InitProducerId', 'EndTxn'];
/** Errors that are a step of joining a group. */
const JOIN_ERRORS = ['MEMBER_ID_REQUIRED', 'REBALANCE_IN_PROGRESS'];

/**
 * Returns the latest requests of each client's current OS process, and any that are held, newest first.
 * @param apis If there are any, the only requests to a coordinator that are listed, whether or not they succeed.
 */
export function listRequests(
  { history, at }: LabState,
  clients: readonly SystemClient[],
  apis: readonly string[],
): SystemMessage[] {
  const senders = new Map<
    string | null,
    { readonly client: SystemClient; requestsLeft: number; messagesLeft: number }
  >();
  for (const client of clients) {
    const sender = { client, requestsLeft: REQUESTS_MAX, messagesLeft: NODE_LINKS_MAX };
    senders.set(client.id, sender).set(client.consumer?.id ?? client.id, sender);
  }
  const messages: SystemMessage[] = [];
  for (const entry of history.listEntries(at, apis.includes('Heartbeat')).toReversed()) {
    if (entry.kind === 'processReplaced')
      for (const sender of senders.values())
        if (sender.client.id === entry.processId) sender.requestsLeft = 0;
    if (entry.kind !== 'requestReceived') continue;
    const { request } = entry;
    const sender = senders.get(request.processId);
    if (sender === undefined) continue;
    const isHeld = getBrokerOutcome(request, at) === 'held';
    // Later traffic does not displace a held request.
    const limit = sender.messagesLeft + (isHeld ? REQUESTS_MAX : 0);
    if (limit <= 0 || (sender.requestsLeft-- <= 0 && !isHeld)) continue;
    // A topic that was deleted and created again is another log.
    const isCurrent = ({ sent }: Attempt) =>
      (history.partitions.find(sent, at)?.createdSeq ?? 0) < request.seq;
    const added =
      request.attempts.length > 0
        ? request.attempts
            .filter(isCurrent)
            .slice(0, limit)
            .map((attempt) => toWrite(attempt, sender.client, at))
        : describeRequest(request, sender.client, at, apis).slice(0, limit);
    sender.messagesLeft -= added.length;
    messages.push(...added);
  }
  return messages;
}

/** Returns the markers of a transactional ID's latest transaction. */
export function listMarkers(
  { history, at }: LabState,
  { transactionalId, producerEpoch }: SystemTransaction,
): SystemMessage[] {
  const { copies = [], decision } = history.transactions.findLatest(transactionalId, at) ?? {};
  // A takeover raises the epoch once for its abort, and once more for the new instance.
  const isOfTakeover = decision?.cause === 'fence' && producerEpoch <= decision.epoch + 1;
  return sliceBy(copies, at)
    .filter(
      ({ append, partition }) => append.marker !== '' && history.partitions.find(append, at) === partition,
    )
    .slice(-NODE_LINKS_MAX)
    .map(({ seq, atMs, append }) => ({
      seq,
      atMs,
      from: `transaction:${transactionalId}`,
      to: `partition:${partitionName(append)}`,
      name: append.marker,
      outcome: 'delivered',
      ...(isOfTakeover && { isOfTakeover }),
    }));
}

/** Returns the coordinator that handles an API for a client, or else the whole cluster. */
export function findReceiver(
  api: string,
  { transactionalId, groupId }: Pick<SystemClient, 'transactionalId' | 'groupId'>,
): SystemNode {
  const nodes = {
    leader: 'broker:',
    transactionCoordinator: `transaction:${transactionalId}`,
    groupCoordinator: `group:${groupId}`,
  } as const;
  return nodes[findBrokerRole(api, transactionalId)];
}

/** Returns the moment at which a request was sent or, after a hold, released. */
export function findSending(request: Request, at: Seq): Stamp {
  return request.faults.findLast(({ release }) => isBy(release, at))?.release ?? request;
}

/** Returns the transaction that an EndTxn request was sent for, if a later EndTxn has ended it. */
export function findOvertaken(
  { history, at }: LabState,
  { api, arrival, seq }: Request,
): Transaction | undefined {
  if (api !== 'EndTxn') return undefined;
  const transaction = history.transactions.findLatest(arrival?.transactionalId, seq);
  const retry = isBy(transaction?.decision, at) ? transaction?.decision?.request : undefined;
  return retry?.api === api && retry.seq > seq ? transaction : undefined;
}

function toWrite(attempt: Attempt, client: SystemClient, at: Seq): SystemMessage {
  const { request, sent, batch } = attempt;
  const previous = request.isLate ? undefined : batch.attempts[batch.attempts.indexOf(attempt) - 1];
  return {
    ...toMessage(request, client, `partition:${partitionName(sent)}`, at),
    ...findResult(request, at, attempt),
    recordCount: sent.recordCount,
    key: sent.records[0]?.key,
    // Equal contents alone do not prove a retry.
    previousOutcome:
      previous && attempt.evidence !== 'sameContent'
        ? findResult(previous.request, at, previous).outcome
        : undefined,
  };
}

function describeRequest(
  request: Request,
  client: SystemClient,
  at: Seq,
  apis: readonly string[],
): SystemMessage[] {
  const { api, faults, completed } = request;
  const receiver = findReceiver(api, client);
  const message = { ...toMessage(request, client, receiver, at), ...findResult(request, at) };
  const isRetriable = message.outcome === 'rejected' && ERRORS[errorName(message.errorCode ?? 0)].retriable;
  if (message.outcome !== 'delivered' && isBy(faults[0], at) && !(isRetriable && faults[0]?.isStep))
    return [message];
  if (api === 'Fetch') {
    // The lab's own consumers report the records that reached the application.
    const isObserved = client.settings === null && message.outcome === 'delivered';
    return ((isObserved && completed?.data.fetched?.ranges) || []).map((range) => ({
      ...message,
      from: `partition:${partitionName(range)}`,
      to: message.from,
    }));
  }
  if (receiver === 'broker:') return [];
  if (apis.length > 0) return apis.includes(api) ? [message] : [];
  const error = errorName(message.errorCode ?? 0);
  if (error !== 'NONE' && !ERRORS[error].retriable && !JOIN_ERRORS.includes(error)) return [message];
  if (!EPOCH_APIS.includes(api)) return [];
  // A retriable error is not a result: the InitProducerId that aborts a transaction always gets CONCURRENT_TRANSACTIONS.
  return [error === 'NONE' ? message : { ...message, outcome: 'sent', errorCode: undefined }];
}

function toMessage(request: Request, { id }: SystemClient, to: SystemNode, at: Seq) {
  const { api: name, arrival } = request;
  const { seq, atMs } = findSending(request, at);
  const epoch = arrival?.transactionalId && arrival.producerEpoch >= 0 ? arrival.producerEpoch : undefined;
  return { seq, atMs, from: `client:${id}` as const, to, name, epoch };
}

/** Returns the outcome at a position of a request, or of one of its batches. */
export function findResult(
  request: Request,
  at: Seq,
  attempt?: Attempt,
): Pick<SystemMessage, 'outcome' | 'errorCode'> {
  const { completed, faults } = request;
  if (isDiscarded(request, 'request', at)) return { outcome: 'lost' };
  const brokerOutcome = getBrokerOutcome(request, at);
  if (brokerOutcome === 'held')
    return { outcome: sliceBy(faults, at).at(-1)?.phase === 'response' ? 'responseHeld' : 'held' };
  const errorCode =
    completed && isBy(completed, at) ? findErrorCode(completed.data, attempt?.sent) : undefined;
  const copy = isBy(attempt?.copy, at) ? attempt?.copy : undefined;
  // A batch can be appended and still get an error, as when replication times out.
  if (errorCode && !copy) return { outcome: 'rejected', errorCode };
  if (isDiscarded(request, 'response', at)) return { outcome: 'responseLost' };
  if (copy) {
    const evidence = findDuplicate(copy, at)?.evidence;
    return { outcome: evidence && evidence !== 'sameContent' ? 'duplicated' : 'delivered' };
  }
  if (errorCode === undefined) {
    const isDelayed =
      brokerOutcome === 'handling' &&
      sliceBy(faults, at).some(({ action, phase }) => action === 'delay' && phase === 'request');
    return { outcome: isDelayed ? 'delayed' : 'sent' };
  }
  if (attempt === undefined) return { outcome: 'delivered' };
  if (isLostToReusedSequence(attempt, at)) return { outcome: 'discarded' };
  return { outcome: attempt.baseOffset === undefined ? 'sent' : 'deduplicated' };
}
