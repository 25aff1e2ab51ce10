/**
 * Builds a transaction trace from logs, indexes, producer snapshots and both internal topics, adding events and frames
 * where available. Each column reports any data that is missing.
 *
 * Logs may be large, so reading starts near the target and most batches are counted rather than retained.
 */
import { partitionName } from '#core/base/topic-partition.ts';
import type { RecordStatus } from '#core/inspect/views/log-views.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { TraceTarget, TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { addEvents } from './event-nodes.ts';
import { findTracedRecord, type RecordTarget, type TracedRecord } from './find-record.ts';
import { findTraceBounds } from './find-trace-bounds.ts';
import { findOpenTransactionStart } from './find-transaction.ts';
import {
  addCoordinatorStates,
  addPartition,
  toBatchNodeId,
  toMarkerNodeId,
  toOffsetNodeId,
  toStateNodeId,
} from './log-nodes.ts';
import { findInOtherPartitions, findTransactionByHistory } from './other-partitions.ts';
import { type PartitionTransaction, readPartitionTransaction } from './partition-transaction.ts';
import { resolveStateRecord } from './resolve-state-record.ts';
import { describeColumns } from './trace-columns.ts';
import { TraceGraph } from './trace-graph.ts';
import { tracePlainRecord } from './trace-plain-record.ts';
import { isDataPartition, type TraceSource } from './trace-source.ts';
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
  if (target.kind === 'transaction') return traceTransaction(source, target);
  const found = await findTracedRecord(source, target);
  const state = await resolveStateRecord(source, target, found);
  if (state !== undefined)
    return buildTrace(source, { ...state, target, record: toRecordView(target, found, found.verdict) });
  if (!found.isTransactional || (found.isControl && found.marker === undefined)) {
    return tracePlainRecord(source, target, found);
  }
  const { producerId, files, batch } = found;
  const { baseOffset } = batch;
  // If none of a marker's data remains, the trace starts at the marker.
  const start = await findOpenTransactionStart(source, files, { producerId, offset: baseOffset });
  const primary = await readPartitionTransaction(source, files, {
    producerId,
    firstOffset: start ?? baseOffset,
  });
  const { history, transactionalId } = await readHistory(source, primary);
  const { outcome } = primary.transaction;
  const record = toRecordView(target, found, found.marker === undefined ? outcome : found.verdict);
  return buildTrace(source, { ...toSubjectFields(primary), target, history, transactionalId, record });
}

function toSubjectFields(
  primary: PartitionTransaction,
): Pick<TraceSubject, 'primary' | 'producerId' | 'epoch' | 'outcome'> {
  const { producerId, epoch, outcome } = primary.transaction;
  return { primary, producerId, epoch, outcome };
}

async function traceTransaction(
  source: TraceSource,
  target: Extract<TraceTarget, { kind: 'transaction' }>,
): Promise<TransactionTraceView> {
  const { transactionalId, producerId, epoch } = target;
  const states = await readStates(source, source.logs, {
    matches: (record) => record.transactionalId === transactionalId,
    endedMs: null,
  });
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
  const names = new Set(history?.records.flatMap(({ partitions }) => partitions) ?? []);
  for (const files of source.logs.partitions) {
    if (names.size > 0 ? !names.has(partitionName(files)) : !isDataPartition(files)) continue;
    const primary = await findTransactionByHistory(source, files, { producerId, epoch, episode: history });
    if (primary !== undefined)
      return buildTrace(source, {
        ...toSubjectFields(primary),
        target,
        history,
        transactionalId,
        record: null,
      });
  }
  throw labError(
    'NO_SUCH_TRANSACTION',
    labMessage('lab.noTransaction', { producerId, epoch }),
    'hint.compacted',
  );
}

function toRecordView(
  target: RecordTarget,
  found: TracedRecord,
  verdict: RecordStatus,
): TransactionTraceView['record'] {
  const { topic, partition, offset } = target;
  return { topic, partition, offset, verdict, key: found.key, value: found.value };
}

async function readHistory(
  source: TraceSource,
  primary: PartitionTransaction,
): Promise<{ readonly history: TransactionHistory | undefined; readonly transactionalId: string | null }> {
  const { producerId } = primary.transaction;
  const markerMs = primary.marker?.timestampMs ?? null;
  const stateRecords = await readStates(source, source.logs, {
    matches: (record) => record.producerId === producerId || record.previousProducerId === producerId,
    endedMs: markerMs,
  });
  const history = findHistory(groupByTransaction(stateRecords), primary.transaction, {
    name: partitionName(primary.files),
    markerMs,
  });
  const transactionalId = (history?.records ?? stateRecords).at(-1)?.transactionalId ?? null;
  return { history, transactionalId };
}

interface TraceSubject {
  readonly target: TraceTarget;
  /** The transaction in the partition where it was first found; undefined if only coordinator records remain. */
  readonly primary: PartitionTransaction | undefined;
  readonly producerId: number;
  readonly epoch: number;
  readonly outcome: TransactionTraceView['outcome'];
  readonly history: TransactionHistory | undefined;
  readonly transactionalId: string | null;
  readonly record: TransactionTraceView['record'];
}

async function buildTrace(source: TraceSource, subject: TraceSubject): Promise<TransactionTraceView> {
  const { primary, history, transactionalId, target, record, producerId, epoch, outcome } = subject;
  const graph = new TraceGraph();
  if (history !== undefined) addCoordinatorStates(graph, history);
  const findStateNodeId = (matches: (state: string) => boolean): string | undefined => {
    const stateRecord = history?.records.find(({ state }) => matches(state));
    return stateRecord === undefined ? undefined : toStateNodeId(stateRecord.partition, stateRecord.offset);
  };
  const states = {
    ongoing: findStateNodeId((state) => state === 'Ongoing'),
    decided: findStateNodeId((state) => state.startsWith('Prepare')),
    done: findStateNodeId((state) => state.startsWith('Complete')),
  };
  const partitionTxns =
    primary === undefined ? [] : [primary, ...(await findInOtherPartitions(source, primary, history))];
  const missingFiles: { readonly topicPartition: string; readonly files: readonly string[] }[] = [];
  for (const partitionTxn of partitionTxns) {
    missingFiles.push({
      topicPartition: partitionName(partitionTxn.files),
      files: await addPartition(graph, source, partitionTxn, states),
    });
  }
  const markers = partitionTxns.flatMap(({ marker }) => marker ?? []);
  const bounds = findTraceBounds(source.lab, {
    transactionalId,
    producerId,
    epoch,
    partitions: new Set(partitionTxns.map(({ files }) => partitionName(files))),
    batches: new Map(
      partitionTxns.map((partitionTxn) => [partitionName(partitionTxn.files), toOffsetRange(partitionTxn)]),
    ),
    states: new Set(
      (history === undefined
        ? []
        : [...(history.before === null ? [] : [history.before]), ...history.records]
      ).map(({ partition, offset }) => toStateNodeId(partition, offset)),
    ),
  });
  if (source.lab !== null && bounds !== undefined) addEvents(graph, source.lab, bounds);
  return {
    target,
    transactionalId,
    producerId,
    epoch,
    markerEpoch: markers[0]?.epoch ?? null,
    outcome,
    record,
    origin: findOriginNodeId(graph, target, primary),
    columns: describeColumns(source, {
      nodes: graph.all(),
      history,
      plainTopic: null,
      isWriteRecorded: bounds?.isWriteRecorded ?? false,
      partitionTxns,
      missingFiles,
    }),
    nodes: graph.toSortedNodes(),
  };
}

function toOffsetRange({ transaction, marker }: PartitionTransaction): {
  readonly from: number;
  readonly to: number;
} {
  return { from: transaction.firstOffset, to: marker?.baseOffset ?? Number.POSITIVE_INFINITY };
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
