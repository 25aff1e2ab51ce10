/**
 * Builds a transaction trace from logs, indexes, producer snapshots and both internal topics, adding the history and
 * frames where available. Each column reports any data that is missing.
 *
 * Logs may be large, so reading starts near the target and most batches are counted rather than retained.
 */

import { partitionName } from '#core/base/topic-partition.ts';
import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';
import { isTransactionStateLog } from '#core/inspect/transactions/transaction-log.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { findTracedRecord, type TracedRecord } from './find-record.ts';
import {
  findOpenTransactionStart,
  type PartitionTransaction,
  readPartitionTransaction,
} from './find-transaction.ts';
import { addHistory } from './history-nodes.ts';
import {
  addCoordinatorStates,
  addNonTransactionalRecord,
  addPartition,
  toBatchNodeId,
  toMarkerNodeId,
  toOffsetNodeId,
  toStateNodeId,
} from './log-nodes.ts';
import { findInOtherPartitions, findTransactionByHistory } from './other-partitions.ts';
import { describeColumns } from './trace-columns.ts';
import { TraceGraph } from './trace-graph.ts';
import { isFetched, type TraceSource } from './trace-source.ts';
import { selectTracedEntries } from './traced-entries.ts';
import {
  findHistory,
  groupByTransaction,
  readStates,
  type TracedStateRecord,
  type TransactionHistory,
} from './transaction-history.ts';

/**
 * Traces a record or a transaction.
 * @throws {LabError} If the target does not exist or its batch is corrupt.
 */
export async function readTrace(source: TraceSource, target: TraceTarget): Promise<TransactionTraceView> {
  if (target.kind === 'transaction')
    return buildTrace(source, target, await resolveTransaction(source, target));
  const found = await findTracedRecord(source, target);
  return buildTrace(
    source,
    target,
    (await resolveStateRecord(source, found)) ?? (await resolveRecord(source, found)),
  );
}

/** The transaction or non-transactional record that a target resolves to. */
interface TraceSubject
  extends Pick<TransactionTraceView, 'transactionalId' | 'producerId' | 'epoch' | 'outcome' | 'record'> {
  /** The transaction in the partition where it was first found; undefined if only coordinator records remain. */
  readonly primary?: PartitionTransaction | undefined;
  readonly history?: TransactionHistory | undefined;
  /** Set for a record that belongs to no transaction. */
  readonly nonTransactional?: TracedRecord;
}

async function resolveTransaction(
  source: TraceSource,
  target: Extract<TraceTarget, { kind: 'transaction' }>,
): Promise<TraceSubject> {
  const { transactionalId, producerId, epoch } = target;
  const states = await readStates(
    source,
    source.logs.findStateLogs?.(producerId, transactionalId) ?? source.logs.partitions,
    {
      matches: (record) => record.transactionalId === transactionalId,
      endedMs: null,
    },
  );
  const histories = groupByTransaction(states);
  const findLastHistory = (matches: (stateRecord: TracedStateRecord) => boolean) =>
    histories.findLast(({ records }) =>
      records.some((stateRecord) => stateRecord.producerId === producerId && matches(stateRecord)),
    );
  // The marker and its Prepare and Complete records may carry the next epoch.
  const history =
    findLastHistory(
      (stateRecord) => stateRecord.state === 'Ongoing' && stateRecord.producerEpoch === epoch,
    ) ??
    findLastHistory(
      (stateRecord) => stateRecord.producerEpoch === epoch || stateRecord.producerEpoch === epoch + 1,
    );
  const stateLogs = source.logs.partitions.filter(isTransactionStateLog);
  if (history === undefined && stateLogs.some((log) => isFetched(log) && log.isIncomplete))
    throw labError('CANNOT_READ', labMessage('lab.stateLogLimit', { transactionalId }), 'hint.traceRecord');
  const primary = await findTransactionByHistory(source, history, target, { isExact: false });
  if (primary !== undefined)
    return { ...primary.transaction, primary, history, transactionalId, record: null };
  throw labError(
    'NO_SUCH_TRANSACTION',
    labMessage('lab.noTransaction', { producerId, epoch }),
    'hint.compacted',
  );
}

async function resolveRecord(source: TraceSource, found: TracedRecord): Promise<TraceSubject> {
  const { producerId, log, view } = found;
  const { epoch, baseOffset } = found.batch;
  if (!found.isTransactional)
    return {
      transactionalId: null,
      producerId,
      epoch,
      outcome: 'plain',
      record: view,
      nonTransactional: found,
    };
  // If none of a marker's data remains, the trace starts at the marker.
  const start = await findOpenTransactionStart(source, log, { producerId, offset: baseOffset });
  const primary = await readPartitionTransaction(source, log, producerId, start ?? baseOffset);
  const markerMs = primary.marker?.timestampMs ?? null;
  const stateRecords = await readStates(
    source,
    source.logs.findStateLogs?.(producerId) ?? source.logs.partitions,
    {
      matches: (record) => record.producerId === producerId || record.previousProducerId === producerId,
      endedMs: markerMs,
    },
  );
  const history = findHistory(groupByTransaction(stateRecords), primary.transaction, {
    name: partitionName(primary.log),
    markerMs,
  });
  const transactionalId = (history?.records ?? stateRecords).at(-1)?.transactionalId ?? null;
  const record = found.isControl ? view : { ...view, verdict: primary.transaction.outcome };
  return { ...primary.transaction, primary, history, transactionalId, record };
}

/**
 * Finds the transaction that a `__transaction_state` record belongs to. Returns undefined for a tombstone, an
 * undecodable record, or a record that assigned an epoch that no transaction used.
 */
async function resolveStateRecord(
  source: TraceSource,
  { log, transactionalId, batch, view }: TracedRecord,
): Promise<TraceSubject | undefined> {
  if (transactionalId === undefined) return undefined;
  const states = await readStates(source, [log], {
    matches: (record) => record.transactionalId === transactionalId,
    endedMs: batch.timestampMs < 0 ? null : batch.timestampMs,
  });
  const histories = groupByTransaction(states);
  const history =
    histories.find(({ records }) => records.some(({ offset }) => offset === view.offset)) ??
    histories.find(({ before }) => before?.offset === view.offset);
  if (history === undefined) return undefined;
  const producer = inferDataProducer(history);
  const primary = await findTransactionByHistory(source, history, producer, { isExact: true });
  const outcome = primary?.transaction.outcome ?? inferOutcome(history);
  return { ...producer, outcome, primary, history, transactionalId, record: view };
}

/**
 * Returns the producer ID and epoch of the data batches. Under transaction.version 2, ending a transaction bumps the
 * epoch.
 */
function inferDataProducer({ records }: TransactionHistory): {
  readonly producerId: number;
  readonly epoch: number;
} {
  const ongoing = records.find(({ state }) => state === 'Ongoing');
  if (ongoing !== undefined) return { producerId: ongoing.producerId, epoch: ongoing.producerEpoch };
  const [first] = records;
  const { producerId = -1, producerEpoch: epoch = -1, clientTransactionVersion = 0 } = first ?? {};
  return { producerId, epoch: clientTransactionVersion >= 2 ? Math.max(0, epoch - 1) : epoch };
}

function inferOutcome({ records }: TransactionHistory): ScannedTransaction['outcome'] {
  const state = records.at(-1)?.state ?? '';
  if (state.endsWith('Commit')) return 'committed';
  return state.endsWith('Abort') ? 'aborted' : 'open';
}

async function buildTrace(
  source: TraceSource,
  target: TraceTarget,
  { primary, history, nonTransactional, transactionalId, record, producerId, epoch, outcome }: TraceSubject,
): Promise<TransactionTraceView> {
  const graph = new TraceGraph();
  const states = new Set(history && addCoordinatorStates(graph, history));
  const batches = new Map<string, { from: number; to: number }>();
  const recordNodeId = nonTransactional && (await addNonTransactionalRecord(graph, source, nonTransactional));
  if (nonTransactional !== undefined)
    batches.set(partitionName(nonTransactional.log), {
      from: nonTransactional.batch.baseOffset,
      to: nonTransactional.batch.lastOffset,
    });
  const partitionTxns =
    primary === undefined ? [] : [primary, ...(await findInOtherPartitions(source, primary, history))];
  const missingFiles: { readonly topicPartition: string; readonly files: readonly string[] }[] = [];
  for (const partitionTxn of partitionTxns) {
    const { log, transaction, marker } = partitionTxn;
    const topicPartition = partitionName(log);
    missingFiles.push({ topicPartition, files: await addPartition(graph, source, partitionTxn, history) });
    batches.set(topicPartition, { from: transaction.firstOffset, to: marker?.baseOffset ?? Infinity });
  }
  const write = { transactionalId, producerId, epoch, batches, states };
  const { recorded } = source;
  const traced = recorded && selectTracedEntries(recorded.history, write);
  if (recorded && traced) addHistory(graph, write, traced, recorded.frames);
  return {
    target,
    transactionalId,
    producerId,
    epoch,
    outcome,
    record,
    origin: recordNodeId ?? findOriginNodeId(graph, target, primary),
    columns: describeColumns(source, {
      nodes: graph.all(),
      history,
      nonTransactionalTopic: nonTransactional?.log.topic ?? null,
      isWriteRecorded: traced?.isWriteRecorded ?? false,
      partitionTxns,
      missingFiles,
    }),
    nodes: graph.toSortedNodes(),
  };
}

/** Returns the ID of the target record's node. Collapsed batches map to the first batch's node. */
function findOriginNodeId(
  graph: TraceGraph,
  target: TraceTarget,
  primary: PartitionTransaction | undefined,
): string | null {
  if (target.kind !== 'record') return null;
  const { topic, partition, offset } = target;
  const partitionLabel = partitionName(target);
  if (topic === TRANSACTION_STATE) return toStateNodeId(partition, offset);
  const batches = primary?.batches.filter(({ baseOffset }) => baseOffset <= offset) ?? [];
  return (
    [toOffsetNodeId(partitionLabel, offset), toMarkerNodeId(partitionLabel, offset)]
      .concat(batches.reverse().map(({ baseOffset }) => toBatchNodeId(partitionLabel, baseOffset)))
      .find((id) => graph.has(id)) ?? null
  );
}
