import type { Rejection, RequestHistory } from '#core/doctor/evidence.ts';
import type { Entry } from '#core/history/entry.ts';
import type { History } from '#core/history/history.ts';
import { PRESENT } from '#core/history/timeline.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { Cluster } from '../sources/cluster.ts';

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

/** Extracts the latest rejected producer requests from a source's history. */
export function readRequestHistory(
  history: History,
  cluster?: Pick<Cluster, 'brokerEvents'>,
): RequestHistory {
  const entries = history.listEntries();
  /** Holds only the latest of identical rejections, so that a retry loop cannot displace the others. */
  const rejections = new Map<string, Rejection>();
  for (const entry of entries) {
    const request = toProducerRequest(entry, history);
    const code = request?.codes.find((each) => !IGNORED_CODES.includes(each));
    if (request === undefined || code === undefined || ERRORS[errorName(code)].retriable) continue;
    const { api, clientId, transactionalId, producerId, producerEpoch, topic, isInjected } = request;
    const fencing = history.epochs.findFencing(producerId, producerEpoch);
    const key = JSON.stringify([api, clientId, transactionalId, producerId, producerEpoch, topic, code]);
    rejections.delete(key);
    rejections.set(key, {
      atMs: entry.atMs,
      api,
      transactionalId,
      producerId,
      producerEpoch,
      topic,
      error: errorName(code),
      client: toProcessLabel(request.process) ?? clientId,
      isInjected,
      fencing: fencing && {
        cause: fencing.cause === 'timeout' ? 'timeout' : 'new-instance',
        by: toProcessLabel(fencing.by),
      },
    });
  }
  return {
    rejections: [...rejections.values()].slice(-REJECTIONS_MAX),
    hasAllClients: cluster
      ? Boolean(cluster.brokerEvents)
      : entries.some(({ kind }) => kind === 'requestCompleted'),
    isComplete: history.isComplete && rejections.size <= REJECTIONS_MAX,
  };
}

/** Returns a rejected write to a topic that has not been deleted since, or a completed request of a transactional API. */
function toProducerRequest(entry: Entry, { rejections }: History) {
  if (entry.kind === 'rejected' && rejections.isCurrent(entry.write, PRESENT))
    return { ...entry.write, api: 'Produce', codes: [entry.write.errorCode] };
  if (entry.kind !== 'requestCompleted' || !TRANSACTION_APIS.includes(entry.request.api)) return undefined;
  const { completion, request } = entry;
  return {
    ...completion,
    topic: undefined,
    process: request.process,
    codes: [completion, ...completion.partitionErrors].map(({ errorCode }) => errorCode),
    isInjected: request.faults.some(({ action }) => action === 'error'),
  };
}
