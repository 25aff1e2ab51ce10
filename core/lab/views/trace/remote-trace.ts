import { awaitCancellable, type YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { isTransactionStateLog } from '#core/inspect/transactions/transaction-log.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Cluster } from '../../sources/cluster.ts';
import { readTrace } from './read-trace.ts';
import type { FetchedPartition, TraceLogs, TraceScanSource } from './trace-source.ts';

/** The download limits of one scan and of a whole trace. A production log can hold terabytes. */
const SCAN_BYTES_MAX = 64 * 1024 * 1024;
const TRACE_BYTES_MAX = 512 * 1024 * 1024;

/**
 * Traces a record or a transaction on a remote cluster, as of now.
 * @throws {LabError} If the target does not exist or cannot be read.
 */
export async function readRemoteTrace(
  cluster: Cluster,
  source: TraceScanSource,
  target: TraceTarget,
  scanBytes = SCAN_BYTES_MAX,
): Promise<TransactionTraceView> {
  const { task } = source;
  const logs = await awaitCancellable(
    task,
    openFetchedLogs(cluster, { scanBytes, bytesLeft: TRACE_BYTES_MAX }, task),
  );
  const trace = await readTrace({ ...source, logs, recorded: null }, resolveFetchedTarget(logs, target));
  return {
    ...trace,
    target,
    transactionalId: trace.transactionalId ?? cluster.metadata.findTransactionalId(trace.producerId) ?? null,
  };
}

/** Prepares a remote cluster's logs for one trace. `__transaction_state` is omitted if the user may not read it. */
async function openFetchedLogs(
  cluster: Cluster,
  limits: FetchedPartition['limits'],
  task: YieldingTask,
): Promise<TraceLogs<FetchedPartition>> {
  const { logs, metadata, fetcher } = cluster;
  await cluster.refresh?.();
  const views = await logs.listPartitions(task);
  const stateLog = views.find((view) => isTransactionStateLog(view) && view.isEndKnown);
  const canReadStates = stateLog !== undefined && (await fetcher?.isReadable(stateLog));
  const partitions: FetchedPartition[] = [];
  for (const view of views) {
    if (isTransactionStateLog(view) && !canReadStates) continue;
    const reader = await logs.openPartition(view);
    partitions.push({
      reader,
      limits,
      isIncomplete: false,
      checkpointedLogStart: reader.logStartOffset,
      ...view,
    });
  }
  return {
    partitions,
    findStateLogs(producerId, transactionalId = metadata.findTransactionalId(producerId)) {
      if (transactionalId === undefined) return [];
      const name = partitionName({
        topic: TRANSACTION_STATE,
        partition: metadata.coordinatorPartition(transactionalId),
      });
      return partitions.filter((log) => partitionName(log) === name);
    },
  };
}

/**
 * Returns the trace target. If `__transaction_state` is unreadable, an open transaction is identified by its first record
 * instead.
 * @throws {LabError} NOT_AUTHORIZED if they are unreadable and the transaction is not open.
 */
function resolveFetchedTarget({ partitions }: TraceLogs<FetchedPartition>, target: TraceTarget): TraceTarget {
  if (target.kind === 'record' || partitions.some(isTransactionStateLog)) return target;
  for (const { topic, partition, openTransactions } of partitions) {
    const open = openTransactions.find(
      ({ producerId, epoch }) => producerId === target.producerId && epoch === target.epoch,
    );
    if (open !== undefined) return { kind: 'record', topic, partition, offset: open.firstOffset };
  }
  throw labError(
    'NOT_AUTHORIZED',
    labMessage('lab.readDenied', { topic: TRANSACTION_STATE }),
    'hint.traceRecord',
  );
}
