import type { Rejection, RequestHistory, SequenceGap } from '#core/doctor/evidence.ts';
import type { Entry, RejectedWrite } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { getCallerOutcome } from '#core/history/request.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { formatClient } from '#core/lab-api/process-id.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findRedeliveries } from './find-redeliveries.ts';

const TRANSACTION_APIS = [
  'InitProducerId',
  'AddPartitionsToTxn',
  'AddOffsetsToTxn',
  'TxnOffsetCommit',
  'EndTxn',
];
/** Codes that report no failure of their own: clients treat a duplicate as success. */
const IGNORED_CODES: readonly number[] = [
  ERRORS.NONE.code,
  ERRORS.DUPLICATE_SEQUENCE_NUMBER.code,
  ERRORS.OPERATION_NOT_ATTEMPTED.code,
];
const REJECTIONS_MAX = 200;

type RejectionEntry = Pick<Entry<'rejected'>, 'kind' | 'seq' | 'atMs' | 'write'>;

/** Extracts the latest rejected producer requests, the held markers and the records that a group received twice from a source's history. */
export function readRequestHistory(
  history: History,
  cluster?: Pick<Cluster, 'brokerEvents'>,
): RequestHistory {
  const entries = history.listEntries();
  // A fenced write has its cause with it. Explaining any other rejection needs events that are evicted too.
  const evicted = history.rejections
    .listBefore(entries[0]?.seq ?? PRESENT)
    .filter(({ fencing }) => fencing)
    .map((write): RejectionEntry => ({ kind: 'rejected', seq: write.seq, atMs: write.atMs, write }));
  /** Holds only the latest of identical rejections, so that a retry loop cannot displace the others. The rest are never examined. */
  const rejections = new Map<string, () => Rejection>();
  for (const entry of [...evicted, ...entries]) {
    const request = toProducerRequest(entry, history);
    const code = request?.codes.find((each) => !IGNORED_CODES.includes(each));
    if (request === undefined || code === undefined || ERRORS[errorName(code)].retriable) continue;
    const { api, clientId, transactionalId, producerId, producerEpoch, topic, isInjected } = request;
    const fencing = history.epochs.findFencing(producerId, producerEpoch, entry.seq) ?? request.fencing;
    const key = JSON.stringify([api, clientId, transactionalId, producerId, producerEpoch, topic, code]);
    rejections.delete(key);
    rejections.set(key, () => ({
      atMs: entry.atMs,
      api,
      transactionalId,
      producerId,
      producerEpoch,
      topic,
      isCommit: request.isCommit,
      error: errorName(code),
      client: formatClient(request.processId) ?? clientId,
      isInjected,
      fencing: fencing && {
        cause: fencing.cause === 'timeout' ? 'timeout' : 'new-instance',
        by: formatClient(fencing.by),
      },
      gap: entry.kind === 'rejected' ? findSequenceGap(entry.write, history) : undefined,
    }));
  }
  return {
    rejections: [...rejections.values()].slice(-REJECTIONS_MAX).map((toRejection) => toRejection()),
    ...findRedeliveries(history),
    heldMarkers: history.faults.held
      .values()
      .flatMap(({ request: { api, arrival } }) =>
        api === 'WriteTxnMarkers' && arrival ? arrival.producerId : [],
      ),
    hasAllClients: cluster
      ? Boolean(cluster.brokerEvents)
      : entries.some(({ kind }) => kind === 'requestCompleted'),
    isComplete: history.isComplete && rejections.size <= REJECTIONS_MAX,
  };
}

/** Returns a rejected write to a topic that has not been deleted since, or a completed request of a transactional API. */
function toProducerRequest(entry: Entry | RejectionEntry, { rejections }: History) {
  if (entry.kind === 'rejected' && rejections.isCurrent(entry.write, PRESENT))
    return {
      ...entry.write,
      api: 'Produce',
      isCommit: undefined,
      codes: [entry.write.errorCode],
    };
  if (entry.kind !== 'requestCompleted' || !TRANSACTION_APIS.includes(entry.request.api)) return undefined;
  const { completion, request } = entry;
  return {
    ...completion,
    topic: undefined,
    fencing: undefined,
    processId: request.processId,
    isCommit: request.arrival?.isCommit,
    codes: [completion, ...completion.partitionErrors].map(({ errorCode }) => errorCode),
    isInjected: request.faults.some(({ action }) => action === 'error'),
  };
}

/** Returns the sequence numbers that a write skipped within its epoch, if that is why it was rejected. */
function findSequenceGap(write: RejectedWrite, { partitions }: History): SequenceGap | undefined {
  const { topic, partition, producerId, producerEpoch, baseSequence, checks, seq } = write;
  const findInputs = (name: string) => checks.find(({ check }) => check === name)?.inputs ?? {};
  const { lastSequence } = findInputs('sequence');
  if (findInputs('producerEpoch')['currentEpoch'] !== producerEpoch) return undefined;
  if (typeof lastSequence !== 'number' || baseSequence <= lastSequence + 1) return undefined;
  const inGap = (partitions.find(write)?.copies ?? []).filter(
    ({ append }) =>
      append.producerId === producerId &&
      append.producerEpoch === producerEpoch &&
      append.baseSequence > lastSequence &&
      append.baseSequence < baseSequence,
  );
  const lost = inGap.filter(
    (copy) =>
      copy.seq < seq &&
      copy.attempt?.batch.attempts.some(({ request }) => getCallerOutcome(request, seq, write) === 'ok'),
  );
  const count = lost.reduce((sum, { append }) => sum + append.recordCount, 0);
  return {
    topic,
    partition,
    lastSequence,
    baseSequence,
    acknowledged: lost[0] && { count, offset: lost[0].append.baseOffset },
    isFilled: inGap.some((copy) => copy.seq > seq),
  };
}
