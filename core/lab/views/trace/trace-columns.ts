import { partitionName } from '#core/base/topic-partition.ts';
import { isTransactionStateLog } from '#core/inspect/transactions/transaction-log.ts';
import type { TraceMessage, TraceNode, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { PartitionTransaction } from './find-transaction.ts';
import { createTraceMessage } from './trace-graph.ts';
import { isFetched, type TracePartition, type TraceSource } from './trace-source.ts';
import type { TransactionHistory } from './transaction-history.ts';

/** The data that was found for a trace. */
export interface TraceFindings {
  readonly nodes: readonly TraceNode[];
  readonly history: TransactionHistory | undefined;
  /** The topic of a non-transactional record; null for a transaction. */
  readonly nonTransactionalTopic: string | null;
  /** False if the retained events do not include the write. */
  readonly isWriteRecorded: boolean;
  /** The transaction's data in each partition. */
  readonly partitionTxns: readonly PartitionTransaction[];
  /** The missing auxiliary files of each partition. */
  readonly missingFiles: readonly { readonly topicPartition: string; readonly files: readonly string[] }[];
}

/** Returns the columns of a trace, each with the reason for any missing data. */
export function describeColumns(
  source: TraceSource,
  findings: TraceFindings,
): TransactionTraceView['columns'] {
  const processCount = findings.nodes.filter(({ column }) => column === 'process').length;
  const fetched = source.logs.partitions.filter(isFetched);
  const remoteReason = fetched.length > 0 ? createTraceMessage('missing.remote') : null;
  const incompleteFetchReason = explainIncompleteFetch(fetched.filter((log) => !isTransactionStateLog(log)));
  return [
    { column: 'process', reason: remoteReason ?? explainMissingProcesses(source, findings, processCount) },
    { column: 'requests', reason: remoteReason ?? explainMissingRequests(source, findings) },
    { column: 'coordinator', reason: explainMissingStates(source, findings) },
    { column: 'partition', reason: incompleteFetchReason ?? explainMissingPartitionData(findings) },
    { column: 'consumer', reason: null },
  ];
}

function explainMissingPartitionData({
  partitionTxns,
  history,
  missingFiles,
}: TraceFindings): TraceMessage | null {
  if (partitionTxns.some(({ isCorrupt }) => isCorrupt)) return createTraceMessage('missing.corrupt');
  if (partitionTxns.some(({ log, transaction }) => transaction.firstOffset < log.checkpointedLogStart))
    return createTraceMessage('missing.startDeleted');
  if (partitionTxns.some(({ batchCount }) => batchCount === 0))
    return createTraceMessage('missing.recordsDeleted');
  const found = new Set(partitionTxns.map(({ log }) => partitionName(log)));
  const partitionNames = new Set(history?.records.flatMap(({ partitions }) => partitions) ?? []);
  const missingPartitions = [...partitionNames].filter((name) => !found.has(name));
  const [topicPartition] = missingPartitions;
  if (topicPartition !== undefined)
    return createTraceMessage('missing.partitions', { count: missingPartitions.length, topicPartition });
  const incomplete = missingFiles.find(({ files }) => files.length > 0);
  return incomplete === undefined
    ? null
    : createTraceMessage('missing.auxiliaryFiles', {
        topicPartition: incomplete.topicPartition,
        files: incomplete.files.join(', '),
      });
}

function explainIncompleteFetch(logs: readonly TracePartition[]): TraceMessage | undefined {
  const incomplete = logs.find((log) => isFetched(log) && log.isIncomplete);
  return incomplete && createTraceMessage('missing.unread', { topicPartition: partitionName(incomplete) });
}

function explainMissingProcesses(
  { recorded }: TraceSource,
  findings: TraceFindings,
  count: number,
): TraceMessage | null {
  if (recorded === null) return createTraceMessage('missing.notInSnapshot');
  if (count > 0) return null;
  if (!recorded.history.isComplete) return createTraceMessage('missing.eventsEvicted');
  return findings.isWriteRecorded
    ? createTraceMessage('missing.noProcess')
    : createTraceMessage('missing.earlierProcess');
}

function explainMissingRequests(
  { recorded }: TraceSource,
  { nodes, isWriteRecorded }: TraceFindings,
): TraceMessage | null {
  if (recorded === null) return createTraceMessage('missing.notInSnapshot');
  const requestNodes = nodes.filter(({ column }) => column === 'requests');
  if (requestNodes.length === 0)
    return createTraceMessage(
      recorded.history.isComplete && !isWriteRecorded ? 'missing.earlierRequests' : 'missing.eventsEvicted',
    );
  return requestNodes.some(({ bytes }) => bytes.length === 0)
    ? createTraceMessage('missing.framesEvicted')
    : null;
}

function explainMissingStates(
  { logs }: TraceSource,
  { history, nonTransactionalTopic }: TraceFindings,
): TraceMessage | null {
  if (nonTransactionalTopic !== null)
    return createTraceMessage(
      nonTransactionalTopic === TRANSACTION_STATE ? 'missing.noTransactionYet' : 'missing.nonTransactional',
    );
  if (!logs.partitions.some(({ topic }) => topic === TRANSACTION_STATE))
    return createTraceMessage(
      logs.partitions.some(isFetched) ? 'missing.stateDenied' : 'missing.noTransactionState',
    );
  if (history === undefined || !history.records.some(({ state }) => state === 'Ongoing')) {
    return (
      explainIncompleteFetch(logs.partitions.filter(isTransactionStateLog)) ??
      createTraceMessage('missing.transactionStateCompacted')
    );
  }
  return null;
}
