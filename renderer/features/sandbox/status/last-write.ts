import { partitionName } from '#core/base/topic-partition.ts';
import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import { formatErrorLabel, getErrorTone } from '../../../drawings/error-labels.ts';
import { isWriteLost } from '../../diagrams/sequence/lost-writes.ts';
import type { Status } from './status.ts';

/** Describes the result of a client's latest Produce request or transaction, given its sequence diagram items, oldest first. */
export function describeLastWrite(items: readonly SequenceItem[]): Status | undefined {
  return describeLateEndTxn(items) ?? describeLastResult(omitAbandonedRejections(items));
}

/** Omits the exchanges that the broker rejected only after the client had stopped waiting for them. */
function omitAbandonedRejections(items: readonly SequenceItem[]): readonly SequenceItem[] {
  const delayed = new Set<number>();
  const abandoned = new Set<number>();
  for (const item of items) {
    if (item.kind === 'request' && item.delivery === 'delayed') delayed.add(item.frame);
    if (item.kind === 'response' && item.delivery === 'lost' && item.errorCode && delayed.has(item.frame))
      abandoned.add(item.frame);
  }
  return items.filter((item) => !('frame' in item && abandoned.has(item.frame)));
}

/**
 * Describes an EndTxn request that fault injection held until after the client's retry. The status applies until the
 * first activity after the request is released.
 */
function describeLateEndTxn(items: readonly SequenceItem[]): Status | undefined {
  const held = items
    .filter((item) => item.kind === 'request')
    .findLast(({ api, delivery }) => api === 'EndTxn' && delivery === 'held');
  if (held === undefined) return undefined;
  const later = items.slice(items.indexOf(held) + 1);
  const releaseIndex = later.findIndex((item) => item.kind === 'request' && item.frame === held.frame);
  const effects = releaseIndex < 0 ? undefined : later.splice(releaseIndex + 1);
  if (!later.some((item) => item.kind === 'response' && item.api === 'EndTxn' && item.errorCode === 0))
    return undefined;
  if (effects === undefined) return { name: 'overtaken' };
  const causes = effects.flatMap((item) => (item.kind === 'state' ? item.change.cause : []));
  const response = effects.find((item) => item.kind === 'response');
  const isSuperseded =
    effects.some(({ kind }) => kind === 'request' || kind === 'process') || causes.includes('timeout');
  if (response === undefined || isSuperseded) return undefined;
  if (response.errorCode) return { ...describeError(response), name: 'lateRejected' };
  return { name: causes.includes('endTxn') ? 'lateApplied' : 'lateIgnored' };
}

function describeLastResult(items: readonly SequenceItem[]): Status | undefined {
  const last = items.findLast(
    (item) =>
      item.kind === 'marker' ||
      (item.kind === 'response' && getErrorTone(item.errorCode ?? 0) === 'rejected') ||
      (item.kind === 'request' && ['Produce', 'EndTxn'].includes(item.api)) ||
      (item.kind === 'process' && ['restarted', 'began'].includes(item.change)),
  );
  const later = items.slice(last === undefined ? 0 : items.indexOf(last));
  if (last?.kind === 'marker') return describeMarker(last, items);
  if (last?.kind === 'response') return describeError(last);
  const result =
    last?.kind === 'request' ? (describeRetries(last, items) ?? describeRequest(last, later)) : undefined;
  const failure = later.findLast((item) => item.kind === 'sendFailed');
  return failure && result?.name !== 'rejected'
    ? { name: 'sendFailed', params: { error: failure.error } }
    : result;
}

/**
 * A timeout fails every request in flight on the connection. Returns the result of the first of their retries that the broker
 * had already stored, or undefined if there is none or `last` is not a retry.
 */
function describeRetries(last: SequenceItem<'request'>, items: readonly SequenceItem[]): Status | undefined {
  const failureIndex = items.findLastIndex(({ kind }) => kind === 'noResponse');
  if (last.resend === null || failureIndex < 0) return undefined;
  const later = items.slice(failureIndex);
  const retries = later.filter((item) => item.kind === 'request').filter(({ api }) => api === 'Produce');
  const results = retries.map((retry) => describeRequest(retry, later));
  if (retries.some(({ resend }) => resend === null) || results.at(-1)?.name !== 'retried') return undefined;
  return results.find((result) => result?.name === 'deduplicated' || result?.name === 'duplicated');
}

function describeError({ errorCode }: SequenceItem<'response'>): Status {
  return { name: 'rejected', params: { error: formatErrorLabel(errorCode ?? 0) } };
}

function describeMarker(marker: SequenceItem<'marker'>, items: readonly SequenceItem[]): Status {
  const decision = items
    .filter((item) => item.kind === 'state')
    .findLast(({ change }) => change.to === 'PrepareAbort');
  return {
    name: marker.marker === 'COMMIT' ? 'committed' : 'aborted',
    params: {
      partition: partitionName(marker),
      offset: marker.offset,
      cause: decision?.change.cause ?? 'other',
    },
  };
}

function describeRequest(
  request: SequenceItem<'request'>,
  later: readonly SequenceItem[],
): Status | undefined {
  const count = request.details?.batches.reduce((sum, batch) => sum + batch.recordCount, 0) ?? 0;
  if (request.delivery === 'lost')
    return { name: request.details?.acks === 0 ? 'recordsLost' : 'requestLost', params: { count } };
  const effects = later.filter((item) => 'frame' in item && item.frame === request.frame);
  const response = effects.findLast((item) => item.kind === 'response');
  if (response?.errorCode) return describeError(response);
  // A delayed first attempt can be appended after its retry.
  const write =
    later
      .filter((item) => item.kind === 'appended')
      .find(({ seq, duplicate }) => seq > request.seq && duplicate !== null) ??
    effects.find((item) => item.kind === 'appended' || item.kind === 'deduplicated');
  if (write === undefined) return undefined;
  const params = { count, partition: partitionName(write), offset: write.baseOffset };
  const leaderChanges = later.filter((item) => item.kind === 'leaderChanged');
  if (isWriteLost(write, leaderChanges))
    return response?.delivery === 'delivered' ? { name: 'lostInFailover', params } : undefined;
  if (response?.delivery === 'lost' && !response.isDisconnected) return { name: 'ackLost', params };
  if (write.kind === 'deduplicated')
    return { name: 'deduplicated', params: { ...params, sequence: write.baseSequence } };
  if (write.duplicate !== null)
    return { name: 'duplicated', params: { ...params, evidence: write.duplicate } };
  if (response?.isDisconnected) return { name: 'storedLate', params };
  return { name: request.resend === null ? 'stored' : 'retried', params };
}
