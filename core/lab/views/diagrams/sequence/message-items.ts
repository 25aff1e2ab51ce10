/** Draws requests and responses, and what a request did to a partition or a group. */

import { partitionName } from '#core/base/topic-partition.ts';
import { findRetryEvidence } from '#core/history/batch.ts';
import type { Fault, Request } from '#core/history/entities.ts';
import type { Entry } from '#core/history/entry.ts';
import { findErrorCode, isDiscarded } from '#core/history/request.ts';
import { isBy, type Seq, type Stamp } from '#core/history/timeline.ts';
import type { MessageDelivery, SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import { toConfidence, toDuplicateView } from '../../write-views.ts';
import { findBrokerRole, findSender, type Participants } from '../participants.ts';

/** The clients, requests and position that a sequence diagram includes. */
export interface SequenceScope {
  readonly participants: Participants;
  readonly showsPolling: boolean;
  readonly at: Seq;
}

/** Returns true if a diagram draws a request. */
export function isDrawn(request: Request | undefined, scope: SequenceScope): request is Request {
  const { participants, showsPolling } = scope;
  if (request === undefined || findSender(participants, request) < 0) return false;
  const { api, arrival, faults, completed } = request;
  if (arrival === null) return showsPolling || faults.length > 0 || Boolean(completed?.data.fetchedBytes);
  return api !== 'Produce' || arrival.partitions.some((name) => participants.partitions.has(name));
}

/** Returns the item for an entry about a client's request, if the diagram shows one. */
export function toMessageItem(entry: Entry, scope: SequenceScope): SequenceItem | undefined {
  const request = findRequest(entry);
  if (!isDrawn(request, scope)) return undefined;
  const { seq, atMs } = entry;
  const { frame, api } = request;
  switch (entry.kind) {
    case 'requestReceived':
      return toRequestItem(request, scope);
    case 'faultApplied':
      return isWithheld(entry.fault, 'response')
        ? toResponseItem(entry, request, isDiscarded(request, 'response', scope.at) ? 'lost' : 'held', scope)
        : undefined;
    case 'faultReleased':
      return entry.fault.phase === 'request' && entry.fault.release?.outcome === 'released'
        ? { ...toRequestItem(request, scope), seq, atMs, delivery: 'released' }
        : undefined;
    case 'requestCompleted':
      return toCompletionItem(entry, scope);
    case 'requestAbandoned': {
      const { failure } = request.report ?? {};
      const isTimeout = failure !== undefined && failure.seq <= scope.at && failure.isTimeout;
      const client = findSender(scope.participants, request);
      return { kind: 'noResponse', seq, atMs, client, frame, api, waitedMs: atMs - request.atMs, isTimeout };
    }
    case 'offsetCommitted': {
      const { request: _, ...commit } = entry;
      return { ...commit, frame };
    }
    case 'appended':
    case 'deduplicated':
    case 'rejected': {
      const note = toLeaderNote(entry, frame);
      return scope.participants.partitions.has(partitionName(note)) ? note : undefined;
    }
    default:
      return undefined;
  }
}

/** Returns the request that an entry is about. */
export function findRequest(entry: Entry): Request | undefined {
  if (entry.kind === 'appended') return entry.copy.attempt?.request;
  if ('attempt' in entry) return entry.attempt?.request;
  return 'request' in entry ? entry.request : undefined;
}

/** Returns the arrow of a request from its client. */
export function toRequestItem(
  request: Request,
  { participants, at }: SequenceScope,
): SequenceItem<'request'> {
  const { seq, atMs, frame, api, nodeId, arrival, isLate } = request;
  const faults = request.faults.filter((fault) => fault.phase === 'request' && isBy(fault, at));
  let delivery: MessageDelivery = 'delivered';
  if (isDiscarded(request, 'request', at)) delivery = 'lost';
  else if (faults.some(({ action }) => action === 'hold')) delivery = 'held';
  else if (isLate || faults.some(({ action }) => action === 'delay')) delivery = 'delayed';
  return {
    kind: 'request',
    seq,
    atMs,
    from: findSender(participants, request),
    to: findBrokerRole(api, arrival?.transactionalId ?? null),
    frame,
    api,
    delivery,
    nodeId,
    details: arrival,
    resend: toConfidence(findRetryEvidence(request)),
  };
}

function toCompletionItem(entry: Entry<'requestCompleted'>, scope: SequenceScope): SequenceItem | undefined {
  const { request, completion } = entry;
  if (completion.responseSize < 0 || isBy(request.interrupted, entry.seq)) return undefined;
  const action = request.faults.findLast(({ phase }) => phase === 'response')?.action;
  let delivery: MessageDelivery = 'delivered';
  if (isBy(request.abandoned, entry.seq)) delivery = 'lost';
  else if (action === 'hold') delivery = 'released';
  else if (action === 'delay') delivery = 'delayed';
  const { assigned, fetchedBytes, coordinatorId } = completion;
  return {
    ...toResponseItem(entry, request, delivery, scope),
    errorCode: findErrorCode(completion),
    assigned,
    fetchedBytes,
    coordinatorId,
  };
}

/** Returns the arrow of a response to its client, without the response's own fields. */
export function toResponseItem(
  { seq, atMs }: Stamp,
  request: Request,
  delivery: MessageDelivery,
  { participants }: SequenceScope,
): SequenceItem<'response'> {
  const { frame, api, arrival, faults, attempts } = request;
  return {
    kind: 'response',
    seq,
    atMs,
    from: findBrokerRole(api, arrival?.transactionalId ?? null),
    to: findSender(participants, request),
    frame,
    api,
    delivery,
    errorCode: null,
    isInjected: faults.some(({ action }) => action === 'error'),
    offsets: attempts
      .filter(({ sent }) => participants.partitions.has(partitionName(sent)))
      .flatMap(({ baseOffset }) => baseOffset ?? []),
  };
}

function toLeaderNote(
  entry: Entry<'appended' | 'deduplicated' | 'rejected'>,
  frame: number,
): SequenceItem<'appended' | 'deduplicated' | 'rejected'> {
  const { seq, atMs, producers } = entry;
  const note = { seq, atMs, frame, ...producers };
  if (entry.kind === 'rejected') {
    const { topic, partition, checks } = entry.write;
    const { check = null, inputs = {} } = checks.find(({ outcome }) => outcome === 'failed') ?? {};
    const { earliestSequence } = inputs;
    return {
      kind: 'rejected',
      topic,
      partition,
      check,
      ...note,
      ...(typeof earliestSequence === 'number' && { earliestSequence }),
    };
  }
  if (entry.kind === 'deduplicated') {
    const { topic, partition, baseOffset, baseSequence } = entry.duplicate;
    const lastSequence = entry.attempt?.sent.lastSequence ?? null;
    const hasReusedSequence = entry.attempt?.hasReusedSequence === true;
    const batch = { baseOffset, baseSequence, lastSequence, hasReusedSequence };
    return { kind: 'deduplicated', topic, partition, ...batch, ...note };
  }
  const { topic, partition, baseOffset, lastOffset } = entry.copy.append;
  const duplicate = toDuplicateView(entry.copy, seq)?.confidence ?? null;
  return { kind: 'appended', topic, partition, baseOffset, lastOffset, duplicate, ...note };
}

/** Returns true if a fault holds or discards a request or its response. */
function isWithheld({ phase, action }: Fault, wanted: Fault['phase']): boolean {
  return phase === wanted && action !== 'error' && action !== 'delay';
}
