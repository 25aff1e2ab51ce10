import { toProcessLabel } from '#core/lab-api/process-id.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Recording } from '../sources/recording.ts';
import type { Rejection, RequestHistory } from './evidence.ts';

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

type Request = Pick<Rejection, 'api' | 'transactionalId' | 'producerId' | 'producerEpoch' | 'topic'> & {
  readonly frame: number;
  readonly clientId: string | null;
};

/** Extracts the latest rejected producer requests from a source's history. */
export function readRequestHistory(
  history: Recording,
  cluster?: Pick<Cluster, 'brokerEvents'>,
): RequestHistory {
  const { journal } = history;
  const injected = new Set<number>();
  /** Holds only the latest of identical rejections, so that a retry loop cannot displace the others. */
  const rejections = new Map<string, Rejection>();
  const add = (request: Request, codes: readonly number[], atMs: number): void => {
    const code = codes.find((each) => !IGNORED_CODES.includes(each));
    if (code === undefined || ERRORS[errorName(code)].retriable) return;
    const { api, clientId, transactionalId, producerId, producerEpoch, topic, frame } = request;
    const fencing = history.history.epochs.findFencing(producerId, producerEpoch);
    const key = JSON.stringify([api, clientId, transactionalId, producerId, producerEpoch, topic, code]);
    rejections.delete(key);
    rejections.set(key, {
      atMs,
      api,
      transactionalId,
      producerId,
      producerEpoch,
      topic,
      error: errorName(code),
      client: toProcessLabel(history.findProcessId(clientId)) ?? clientId,
      isInjected: injected.has(frame),
      fencing: fencing && {
        cause: fencing.cause === 'timeout' ? 'timeout' : 'new-instance',
        by: toProcessLabel(fencing.by),
      },
    });
  };
  const events = journal.since(0);
  for (const { type, data, atMs } of events) {
    if (type === 'fault.applied' && data.action === 'error') injected.add(data.frame);
    else if (type === 'topic.deleted') {
      for (const [key, { topic }] of rejections) if (topic === data.topic) rejections.delete(key);
    } else if (type === 'produce.rejected') add({ ...data, api: 'Produce' }, [data.errorCode], atMs);
    else if (type === 'frame.exchanged' && TRANSACTION_APIS.includes(data.api))
      add(data, [data.errorCode, ...data.partitionErrors.map(({ errorCode }) => errorCode)], atMs);
  }
  return {
    rejections: [...rejections.values()].slice(-REJECTIONS_MAX),
    hasAllClients: cluster
      ? Boolean(cluster.brokerEvents)
      : events.some(({ type }) => type === 'frame.exchanged'),
    isComplete: journal.hasAllSince(0) && rejections.size <= REJECTIONS_MAX,
  };
}
