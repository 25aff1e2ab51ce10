import { partitionName } from '#core/base/topic-partition.ts';
import type { TransactionTraceView } from '#core/lab-api/views/trace-views.ts';
import { addConsumers } from './consumer-nodes.ts';
import { addEvents } from './event-nodes.ts';
import { toLogBytesRef } from './file-bytes.ts';
import type { RecordTarget, TracedRecord } from './find-record.ts';
import { findTraceBounds } from './find-trace-bounds.ts';
import { describeColumns } from './trace-columns.ts';
import { createTraceMessage, TraceGraph, toRangeParams } from './trace-graph.ts';
import type { TraceSource } from './trace-source.ts';

/** Traces a non-transactional record: its batch, its delivery to consumers and any recorded events. */
export async function tracePlainRecord(
  source: TraceSource,
  target: RecordTarget,
  found: TracedRecord,
): Promise<TransactionTraceView> {
  const graph = new TraceGraph();
  const partitionLabel = partitionName(target);
  const topicPartition = { topic: target.topic, partition: target.partition };
  const batchNodeId = graph.add({
    id: `batch ${partitionLabel} ${found.batch.baseOffset}`,
    column: 'partition',
    chapter: 'write',
    atMs: found.timestampMs < 0 ? null : found.timestampMs,
    description: createTraceMessage('partition.wrotePlain', {
      topicPartition: partitionLabel,
      ...toRangeParams({ firstOffset: found.batch.baseOffset, lastOffset: found.batch.lastOffset }),
      records: found.batch.records,
    }),
    bytes: [toLogBytesRef(topicPartition, found.location)],
    topicPartition,
  });
  if (!found.isControl) {
    await addConsumers(graph, source, {
      files: found.files,
      firstOffset: target.offset,
      lastOffset: target.offset,
      markerOffset: null,
      outcome: 'plain',
      causes: { write: [batchNodeId], end: [batchNodeId] },
    });
  }
  const { baseOffset: from, lastOffset: to } = found.batch;
  const bounds = findTraceBounds(source.lab, {
    transactionalId: null,
    producerId: found.producerId,
    epoch: found.epoch,
    partitions: new Set([partitionLabel]),
    batches: new Map([[partitionLabel, { from, to }]]),
    states: new Set(),
  });
  if (source.lab !== null && bounds !== undefined) addEvents(graph, source.lab, bounds);
  const { topic, partition, offset } = target;
  const { verdict, key, value } = found;
  return {
    target,
    transactionalId: null,
    producerId: found.producerId,
    epoch: found.epoch,
    markerEpoch: null,
    outcome: 'plain',
    origin: batchNodeId,
    record: { topic, partition, offset, verdict, key, value },
    columns: describeColumns(source, {
      nodes: graph.all(),
      history: undefined,
      plainTopic: topic,
      isWriteRecorded: bounds?.isWriteRecorded ?? false,
      partitionTxns: [],
      missingFiles: [],
    }),
    nodes: graph.toSortedNodes(),
  };
}
