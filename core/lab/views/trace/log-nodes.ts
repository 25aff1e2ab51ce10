/** Trace nodes derived from log files: coordinator states, data batches, markers and committed offsets. */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { decodeOffsetCommits } from '#core/inspect/stored/offset-commits.ts';
import type { BatchLocation } from '#core/inspect/transactions/transaction-log.ts';
import type { TraceBytesRef } from '#core/lab-api/views/trace-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { addConsumers } from './consumer-nodes.ts';
import type { TracedRecord } from './find-record.ts';
import { type PartitionTransaction, toTracedBatch } from './find-transaction.ts';
import { addAbortedIndex, addProducerState, toAbortIndexNodeId } from './index-nodes.ts';
import { createTraceMessage, type TraceGraph, toRangeParams } from './trace-graph.ts';
import { isFetched, scanBatchesFrom, type TraceSource } from './trace-source.ts';
import type { TransactionHistory } from './transaction-history.ts';

/** If a transaction has more batches than this in a partition, they are collapsed into one node. */
const COLLAPSE_THRESHOLD = 3;
/** Maximum nodes for committed offsets per partition. */
const OFFSETS_MAX = 50;

/** Returns the ID of the node for a `__transaction_state` record. */
export const toStateNodeId = (partition: number, offset: number): string => `state ${partition} ${offset}`;
/** Returns the ID of the node for a data batch. */
export const toBatchNodeId = (partitionLabel: string, baseOffset: number): string =>
  `batch ${partitionLabel} ${baseOffset}`;
/** Returns the ID of the node for an offset commit record. */
export const toOffsetNodeId = (partitionLabel: string, offset: number | 'others'): string =>
  `offset ${partitionLabel} ${offset}`;
/** Returns the ID of the node for a transaction marker. */
export const toMarkerNodeId = (partitionLabel: string, offset: number): string =>
  `marker ${partitionLabel} ${offset}`;

/** Adds a node for each coordinator state record, oldest first, and returns the node IDs. */
export function addCoordinatorStates(
  graph: TraceGraph,
  { before, records }: TransactionHistory,
): readonly string[] {
  let previous: string | undefined;
  return (before === null ? records : [before, ...records]).map((record) => {
    const { state, partition, offset } = record;
    const topicPartition = { topic: TRANSACTION_STATE, partition };
    previous = graph.add({
      id: toStateNodeId(partition, offset),
      column: 'coordinator',
      phase: record === before ? 'start' : state === 'Ongoing' ? 'write' : 'end',
      atMs: record.timestampMs,
      description: createTraceMessage('coordinator.recorded', {
        state,
        producerId: record.producerId,
        epoch: record.producerEpoch,
        partitions: record.partitions.length,
        topicPartition: partitionName(topicPartition),
        offset,
      }),
      tone: state === 'CompleteCommit' ? 'good' : state.endsWith('Abort') ? 'signal' : 'normal',
      causes: [previous],
      bytes: [toLogBytesRef(topicPartition, record.batch)],
      topicPartition,
    });
    return previous;
  });
}

function toLogBytesRef({ topic, partition }: TopicPartition, batch: BatchLocation): TraceBytesRef {
  const { segment, position, size, baseOffset } = batch;
  return { kind: 'file', topic, partition, segment, file: 'log', position, size, baseOffset };
}

/** Adds the batch and consumer nodes of a non-transactional record, and returns the ID of the batch node. */
export async function addNonTransactionalRecord(
  graph: TraceGraph,
  source: TraceSource,
  { log, batch, isControl, view }: TracedRecord,
): Promise<string> {
  const id = graph.add({
    id: toBatchNodeId(partitionName(log), batch.baseOffset),
    column: 'partition',
    phase: 'write',
    atMs: batch.timestampMs < 0 ? null : batch.timestampMs,
    description: createTraceMessage('partition.wroteNonTransactional', {
      topicPartition: partitionName(log),
      ...toRangeParams(batch.baseOffset, batch.lastOffset),
      records: batch.records,
    }),
    bytes: [toLogBytesRef(log, batch)],
    topicPartition: log,
  });
  const range = { firstOffset: view.offset, lastOffset: view.offset, markerOffset: null };
  const causes = { write: [id], end: [id] };
  if (!isControl) await addConsumers(graph, source, { ...range, log, outcome: 'plain', causes });
  return id;
}

/**
 * Adds the nodes for one partition's batches, marker, auxiliary files and consumers. Returns the extensions of missing
 * auxiliary files.
 */
export async function addPartition(
  graph: TraceGraph,
  source: TraceSource,
  partitionTxn: PartitionTransaction,
  history: TransactionHistory | undefined,
): Promise<readonly string[]> {
  const [ongoing, prepare, complete] = ['Ongoing', 'Prepare', 'Complete'].map((prefix) => {
    const record = history?.records.find(({ state }) => state.startsWith(prefix));
    return record && toStateNodeId(record.partition, record.offset);
  });
  const { log, marker } = partitionTxn;
  const partitionLabel = partitionName(log);
  const batchNodeIds = addBatches(graph, partitionTxn, ongoing);
  if (log.topic === CONSUMER_OFFSETS) await addOffsets(graph, source, partitionTxn, batchNodeIds);
  let markerNodeId: string | undefined;
  if (marker !== null) {
    markerNodeId = graph.add({
      id: toMarkerNodeId(partitionLabel, marker.baseOffset),
      column: 'partition',
      phase: 'end',
      atMs: marker.timestampMs,
      description: createTraceMessage(
        marker.type === 'COMMIT' ? 'partition.commitMarker' : 'partition.abortMarker',
        {
          topicPartition: partitionLabel,
          offset: marker.baseOffset,
          epoch: marker.epoch,
          coordinatorEpoch: marker.coordinatorEpoch,
        },
      ),
      tone: marker.type === 'COMMIT' ? 'good' : 'rejected',
      causes: [prepare, ...batchNodeIds],
      bytes: [toLogBytesRef(log, marker)],
      topicPartition: log,
    });
    if (complete !== undefined) graph.link(markerNodeId, complete);
  }
  const index = await addAbortedIndex(graph, source, partitionTxn, markerNodeId);
  const hasSnapshot = addProducerState(graph, source, partitionTxn, markerNodeId ?? batchNodeIds.at(-1));
  if (log.topic !== CONSUMER_OFFSETS && partitionTxn.batchCount > 0) {
    const write = batchNodeIds.slice(-1);
    const unindexed =
      marker === null || index === 'ok' ? undefined : toAbortIndexNodeId(log, marker.baseOffset);
    await addConsumers(graph, source, {
      ...partitionTxn.transaction,
      log,
      outcome: unindexed === undefined ? partitionTxn.transaction.outcome : 'abortedUnindexed',
      causes: { write, end: markerNodeId === undefined ? write : [unindexed ?? markerNodeId] },
    });
  }
  // A running broker may have no producer snapshot yet: it writes them on segment roll and on shutdown.
  const lacksSnapshot = !hasSnapshot && source.recorded === null && !isFetched(log);
  return [...(index === 'missing' ? ['.txnindex'] : []), ...(lacksSnapshot ? ['.snapshot'] : [])];
}

function addBatches(
  graph: TraceGraph,
  partitionTxn: PartitionTransaction,
  ongoing: string | undefined,
): readonly string[] {
  const { log, batches, batchCount, transaction } = partitionTxn;
  const partitionLabel = partitionName(log);
  const isCollapsed = batchCount > COLLAPSE_THRESHOLD;
  return (isCollapsed ? batches.slice(0, 1) : batches).map((batch) => {
    const { firstOffset, lastOffset, records } = isCollapsed
      ? transaction
      : { ...batch, firstOffset: batch.baseOffset };
    return graph.add({
      id: toBatchNodeId(partitionLabel, batch.baseOffset),
      column: 'partition',
      phase: 'write',
      atMs: batch.timestampMs,
      ...(isCollapsed && { lastAtMs: partitionTxn.lastTimestampMs, count: batchCount }),
      description: createTraceMessage('partition.wrote', {
        topicPartition: partitionLabel,
        ...toRangeParams(firstOffset, lastOffset),
        records,
        epoch: batch.epoch,
      }),
      causes: [ongoing],
      bytes: (isCollapsed ? batches : [batch]).map((shown) => toLogBytesRef(log, shown)),
      topicPartition: log,
    });
  });
}

/** Adds the nodes for the consumer group offsets committed in the transaction. */
async function addOffsets(
  graph: TraceGraph,
  source: TraceSource,
  { log, transaction }: PartitionTransaction,
  batchNodeIds: readonly string[],
): Promise<void> {
  const { producerId, firstOffset, lastOffset, outcome } = transaction;
  let count = 0;
  for await (const { head, segment, load } of scanBatchesFrom(source, log, firstOffset)) {
    if (head.baseOffset > lastOffset) return;
    if (head.producerId !== producerId || head.isControl || head.baseOffset < firstOffset) continue;
    const batch = await load();
    if (!(batch instanceof RecordBatch)) continue;
    for await (const { recordOffset, key, offset } of decodeOffsetCommits(batch)) {
      count++;
      graph.add({
        // Offsets beyond the limit are collapsed into the last node.
        id: toOffsetNodeId(partitionName(log), count < OFFSETS_MAX ? recordOffset : 'others'),
        column: 'coordinator',
        phase: 'write',
        atMs: head.maxTimestamp,
        count: Math.max(1, count - OFFSETS_MAX + 1),
        description: createTraceMessage('coordinator.offsets', {
          group: key.group,
          topicPartition: partitionName(key),
          offset,
          outcome,
        }),
        causes: batchNodeIds.slice(-1),
        bytes: [toLogBytesRef(log, toTracedBatch(head, segment))],
        topicPartition: log,
      });
    }
  }
}
