/** Trace nodes for a transaction's entries in the transaction index and the producer snapshot. */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { findProducerSnapshotOffsets, segmentFileName } from '#core/format/file-names.ts';
import { iterateTransactionIndex, TXN_INDEX_ENTRY } from '#core/format/indexes.ts';
import { getProducerEntryPosition, PRODUCER_SNAPSHOT_ENTRY } from '#core/format/producer-snapshot.ts';
import { tryReadProducerSnapshot } from '#core/inspect/summary/auxiliary-state.ts';
import type { TraceBytesRef } from '#core/lab-api/views/trace-views.ts';
import type { PartitionTransaction } from './find-transaction.ts';
import { createTraceMessage, type TraceGraph } from './trace-graph.ts';
import { isFetched, type TraceScanSource, type TraceSource } from './trace-source.ts';

/** Returns the ID of the node for a transaction index entry. */
export const toAbortIndexNodeId = (log: TopicPartition, markerOffset: number): string =>
  `aborted ${partitionName(log)} ${markerOffset}`;

/** The state of a `.txnindex` file that lacks an expected entry. */
type MissingEntryReason = 'missing' | 'truncated' | 'other';

/**
 * Adds the node for an aborted transaction's `.txnindex` entry, from which brokers report aborts to
 * read_committed consumers.
 * @returns `ok` if the entry exists or none is needed, otherwise the reason why it is missing.
 * @see Kafka's `TransactionIndex.collectAbortedTxns`
 */
export async function addAbortedIndex(
  graph: TraceGraph,
  { disk, task }: TraceSource,
  { log, marker, transaction }: PartitionTransaction,
  markerNodeId: string | undefined,
): Promise<'ok' | MissingEntryReason> {
  if (marker?.type !== 'ABORT' || markerNodeId === undefined || isFetched(log)) return 'ok';
  const partitionLabel = partitionName(log);
  const node = {
    id: toAbortIndexNodeId(log, marker.baseOffset),
    column: 'partition',
    phase: 'end',
    atMs: null,
    causes: [markerNodeId],
    topicPartition: log,
  } as const;
  const path = `${log.directory}/${segmentFileName(marker.segment, 'txnindex')}`;
  const target = { producerId: transaction.producerId, markerOffset: marker.baseOffset };
  const entry = await findIndexEntry({ disk, task }, path, target);
  if (entry === undefined) {
    // A transaction without records needs no index entry.
    if (transaction.records === 0) return 'ok';
    const size = disk.stat(path)?.size;
    const reason = size === undefined ? 'missing' : size % TXN_INDEX_ENTRY.size === 0 ? 'other' : 'truncated';
    graph.add({
      ...node,
      description: createTraceMessage('partition.noAbortedIndex', { topicPartition: partitionLabel, reason }),
      tone: 'rejected',
    });
    return reason;
  }
  const { position, firstOffset, lastStableOffset } = entry;
  graph.add({
    ...node,
    description: createTraceMessage('partition.abortedIndex', {
      topicPartition: partitionLabel,
      firstOffset,
      lastOffset: marker.baseOffset,
      lastStableOffset,
    }),
    bytes: [toEntryBytesRef(log, 'txnindex', marker.segment, position)],
  });
  return 'ok';
}

async function findIndexEntry(
  { disk, task }: TraceScanSource,
  path: string,
  { producerId, markerOffset }: { readonly producerId: number; readonly markerOffset: number },
): Promise<
  { readonly position: number; readonly firstOffset: number; readonly lastStableOffset: number } | undefined
> {
  if (!disk.exists(path)) return undefined;
  const file = disk.open(path, 'read');
  try {
    let position = 0;
    for (const bytes of iterateTransactionIndex(file)) {
      const entry = TXN_INDEX_ENTRY.read(bytes);
      if (entry.producerId === producerId && entry.lastOffset === markerOffset) return { position, ...entry };
      position += TXN_INDEX_ENTRY.size;
      const yielded = position % (1024 * TXN_INDEX_ENTRY.size) === 0 ? task.yieldIfDue() : undefined;
      if (yielded !== undefined) await yielded;
    }
    return undefined;
  } finally {
    file.close();
  }
}

/**
 * Adds the node for the producer's entry in the latest producer snapshot after the transaction's first
 * offset. Returns false if there is no such snapshot.
 */
export function addProducerState(
  graph: TraceGraph,
  { disk }: TraceSource,
  { log, transaction }: PartitionTransaction,
  cause: string | undefined,
): boolean {
  if (isFetched(log)) return false;
  const { directory } = log;
  const snapshotOffset = findProducerSnapshotOffsets(disk.list(directory)).findLast(
    (offset) => offset > transaction.firstOffset,
  );
  if (snapshotOffset === undefined) return false;
  const partitionLabel = partitionName(log);
  const producers =
    tryReadProducerSnapshot(disk, `${directory}/${segmentFileName(snapshotOffset, 'snapshot')}`) ?? [];
  const index = producers.findIndex(({ producerId }) => Number(producerId) === transaction.producerId);
  const entry = producers[index];
  if (entry === undefined) return true;
  graph.add({
    id: `snapshot ${partitionLabel} ${snapshotOffset}`,
    column: 'partition',
    phase: 'end',
    atMs: null,
    description: createTraceMessage('partition.producerState', {
      topicPartition: partitionLabel,
      snapshot: snapshotOffset,
      epoch: entry.producerEpoch,
      lastSequence: entry.lastSequence,
      openSince: Number(entry.currentTxnFirstOffset),
    }),
    causes: [cause],
    bytes: [toEntryBytesRef(log, 'snapshot', snapshotOffset, getProducerEntryPosition(index))],
    topicPartition: log,
  });
  return true;
}

function toEntryBytesRef(
  { topic, partition }: TopicPartition,
  file: 'txnindex' | 'snapshot',
  segment: number,
  position: number,
): TraceBytesRef {
  const { size } = file === 'txnindex' ? TXN_INDEX_ENTRY : PRODUCER_SNAPSHOT_ENTRY;
  return { kind: 'file', topic, partition, segment, file, position, size, baseOffset: null };
}
