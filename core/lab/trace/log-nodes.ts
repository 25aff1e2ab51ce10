/** Trace nodes derived from log files: coordinator states, data batches, markers and committed offsets. */

import { partitionName } from '#core/base/topic-partition.ts';
import type { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import type { TraceBytesRef } from '#core/lab-api/views/trace-views.ts';
import { CONSUMER_OFFSETS, TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { decodeStored } from '#core/protocol/schema/codec.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { addConsumers } from './consumer-nodes.ts';
import { toLogBytesRef } from './file-bytes.ts';
import { addAbortedIndex, addProducerState, toAbortIndexNodeId } from './index-nodes.ts';
import type { PartitionTransaction, TracedBatch } from './partition-transaction.ts';
import { findScanStart, scanBatchesFrom } from './scan-batches.ts';
import { createTraceMessage, type TraceGraph, toRangeParams } from './trace-graph.ts';
import type { TraceSource } from './trace-source.ts';
import type { TracedStateRecord, TransactionHistory } from './transaction-history.ts';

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
  const ids: string[] = [];
  for (const stateRecord of before === null ? records : [before, ...records]) {
    const cause = ids.at(-1);
    const isBefore = stateRecord === before;
    const chapter = isBefore ? 'start' : stateRecord.state === 'Ongoing' ? 'write' : 'end';
    ids.push(
      graph.add({
        id: toStateNodeId(stateRecord.partition, stateRecord.offset),
        column: 'coordinator',
        chapter,
        atMs: stateRecord.timestampMs,
        description: createTraceMessage('coordinator.recorded', {
          state: stateRecord.state,
          producerId: stateRecord.producerId,
          epoch: stateRecord.producerEpoch,
          partitions: stateRecord.partitions.length,
          topicPartition: `${TRANSACTION_STATE}-${stateRecord.partition}`,
          offset: stateRecord.offset,
        }),
        tone:
          stateRecord.state === 'CompleteCommit'
            ? 'good'
            : stateRecord.state.endsWith('Abort')
              ? 'signal'
              : 'normal',
        causes: cause === undefined ? [] : [cause],
        bytes: [toStateBytesRef(stateRecord)],
        topicPartition: { topic: TRANSACTION_STATE, partition: stateRecord.partition },
      }),
    );
  }
  return ids;
}

function toStateBytesRef(stateRecord: TracedStateRecord): TraceBytesRef {
  return toLogBytesRef({ topic: TRANSACTION_STATE, partition: stateRecord.partition }, stateRecord.batch);
}

/**
 * Adds the nodes for one partition's batches, marker, auxiliary files and consumers. Returns the extensions of missing
 * auxiliary files.
 */
export async function addPartition(
  graph: TraceGraph,
  source: TraceSource,
  partitionTxn: PartitionTransaction,
  states: {
    readonly ongoing: string | undefined;
    readonly decided: string | undefined;
    readonly done: string | undefined;
  },
): Promise<readonly string[]> {
  const { files, marker } = partitionTxn;
  const partitionLabel = partitionName(files);
  const batchNodeIds = addBatches(graph, partitionTxn, states.ongoing);
  if (files.topic === CONSUMER_OFFSETS) await addOffsets(graph, source, partitionTxn, batchNodeIds);
  let markerNodeId: string | undefined;
  if (marker !== null) {
    markerNodeId = graph.add({
      id: toMarkerNodeId(partitionLabel, marker.baseOffset),
      column: 'partition',
      chapter: 'end',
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
      causes: [...(states.decided === undefined ? [] : [states.decided]), ...batchNodeIds],
      bytes: [toLogBytesRef(files, marker)],
      topicPartition: { topic: files.topic, partition: files.partition },
    });
    if (states.done !== undefined) graph.link(markerNodeId, states.done);
  }
  const index = await addAbortedIndex(graph, source, partitionTxn, markerNodeId);
  const hasSnapshot = addProducerState(graph, source, partitionTxn, markerNodeId ?? batchNodeIds.at(-1));
  if (files.topic !== CONSUMER_OFFSETS && partitionTxn.batchCount > 0) {
    const write = batchNodeIds.slice(-1);
    const unindexed =
      marker === null || index === 'has' ? undefined : toAbortIndexNodeId(files, marker.baseOffset);
    await addConsumers(graph, source, {
      ...partitionTxn.transaction,
      files,
      outcome: unindexed === undefined ? partitionTxn.transaction.outcome : 'abortedUnindexed',
      causes: { write, end: markerNodeId === undefined ? write : [unindexed ?? markerNodeId] },
    });
  }
  // A running broker may have no producer snapshot yet: it writes them on segment roll and on shutdown.
  const lacksSnapshot = !hasSnapshot && source.lab === null;
  return [...(index === 'gone' ? ['.txnindex'] : []), ...(lacksSnapshot ? ['.snapshot'] : [])];
}

function addBatches(
  graph: TraceGraph,
  partitionTxn: PartitionTransaction,
  ongoing: string | undefined,
): readonly string[] {
  const { files, batches, batchCount, transaction } = partitionTxn;
  const partitionLabel = partitionName(files);
  const causes = ongoing === undefined ? [] : [ongoing];
  const common = {
    column: 'partition',
    chapter: 'write',
    causes,
    topicPartition: { topic: files.topic, partition: files.partition },
  } as const;
  if (batchCount <= COLLAPSE_THRESHOLD) {
    return batches.map((batch) =>
      graph.add({
        ...common,
        id: toBatchNodeId(partitionLabel, batch.baseOffset),
        atMs: batch.timestampMs,
        description: createWriteMessage(partitionLabel, batch),
        bytes: [toLogBytesRef(files, batch)],
      }),
    );
  }
  const [first] = batches;
  if (first === undefined) return [];
  return [
    graph.add({
      ...common,
      id: toBatchNodeId(partitionLabel, first.baseOffset),
      atMs: first.timestampMs,
      lastAtMs: partitionTxn.lastTimestampMs,
      count: batchCount,
      description: createWriteMessage(partitionLabel, {
        baseOffset: transaction.firstOffset,
        lastOffset: transaction.lastOffset,
        records: transaction.records,
        epoch: first.epoch,
      }),
      bytes: batches.map((batch) => toLogBytesRef(files, batch)),
    }),
  ];
}

function createWriteMessage(
  partitionLabel: string,
  batch: Pick<TracedBatch, 'baseOffset' | 'lastOffset' | 'records' | 'epoch'>,
) {
  return createTraceMessage('partition.wrote', {
    topicPartition: partitionLabel,
    ...toRangeParams({ firstOffset: batch.baseOffset, lastOffset: batch.lastOffset }),
    records: batch.records,
    epoch: batch.epoch,
  });
}

/** Adds the nodes for the consumer group offsets committed in the transaction. */
async function addOffsets(
  graph: TraceGraph,
  source: TraceSource,
  partitionTxn: PartitionTransaction,
  batchNodeIds: readonly string[],
): Promise<void> {
  const { files } = partitionTxn;
  const partitionLabel = partitionName(files);
  let count = 0;
  for await (const offset of readCommittedOffsets(source, partitionTxn)) {
    count++;
    // Offsets beyond the limit are collapsed into the last node.
    const id = toOffsetNodeId(partitionLabel, count < OFFSETS_MAX ? offset.at : 'others');
    graph.add({
      id,
      column: 'coordinator',
      chapter: 'write',
      atMs: offset.timestampMs,
      count: Math.max(1, count - OFFSETS_MAX + 1),
      description: createTraceMessage('coordinator.offsets', {
        ...offset.params,
        outcome: partitionTxn.transaction.outcome,
      }),
      causes: batchNodeIds.slice(-1),
      bytes: [toLogBytesRef(files, offset.batch)],
      topicPartition: { topic: files.topic, partition: files.partition },
    });
  }
}

interface CommittedOffset {
  readonly at: number;
  readonly timestampMs: number;
  readonly batch: Parameters<typeof toLogBytesRef>[1];
  readonly params: {
    readonly group: string;
    readonly topicPartition: string;
    readonly offset: number;
  };
}

async function* readCommittedOffsets(
  source: TraceSource,
  { files, transaction }: PartitionTransaction,
): AsyncGenerator<CommittedOffset, void> {
  const { producerId, firstOffset, lastOffset } = transaction;
  for await (const { segment, scanner } of scanBatchesFrom(
    source,
    files,
    findScanStart(source, files, firstOffset),
  )) {
    const { head } = scanner;
    if (head.baseOffset > lastOffset) return;
    if (head.producerId !== producerId || head.isControl || head.baseOffset < firstOffset) continue;
    const { position, size, baseOffset, maxTimestamp: timestampMs } = head;
    const batch = { segment, position, size, baseOffset };
    for (const { at, params } of await decodeOffsetCommits(scanner)) yield { at, timestampMs, batch, params };
  }
}

async function decodeOffsetCommits(
  scanner: SegmentScanner,
): Promise<readonly Pick<CommittedOffset, 'at' | 'params'>[]> {
  const found: Pick<CommittedOffset, 'at' | 'params'>[] = [];
  try {
    const cursor = await scanner.records();
    while (cursor.next()) {
      if (cursor.key === null || cursor.key.readInt16BE(0) > OffsetCommitKey.versions[1]) continue;
      const key = decodeStored(OffsetCommitKey, cursor.key).value;
      const offset = cursor.value === null ? -1 : decodeStored(OffsetCommitValue, cursor.value).value.offset;
      const params = { group: key.group, topicPartition: partitionName(key), offset };
      found.push({ at: scanner.head.baseOffset + cursor.offsetDelta, params });
    }
  } catch (error) {
    // Skip undecodable records; the offset summary reports them.
    if (!(error instanceof RangeError)) throw error;
  }
  return found;
}
