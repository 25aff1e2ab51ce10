/** The consumer column of a transaction trace: the records that each isolation level receives now. */
import { partitionName } from '#core/base/topic-partition.ts';
import { findLastStableOffset } from '#core/inspect/pages/partition-state.ts';
import { dirName, readOffsetCheckpoint } from '#core/inspect/read/partition-files.ts';
import type { TraceMessageId } from '#core/lab-api/views/trace-messages.ts';
import type { TraceNode } from '#core/lab-api/views/trace-views.ts';
import { createTraceMessage, type TraceGraph, toRangeParams } from './trace-graph.ts';
import {
  beginPartitionSearch,
  isFetched,
  type TracePartition,
  type TraceScanSource,
} from './trace-source.ts';

/** The records of one transaction in one partition, or a single non-transactional record. */
interface TracedRecords {
  readonly log: TracePartition;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly markerOffset: number | null;
  readonly outcome: 'plain' | 'open' | 'committed' | 'aborted' | 'abortedUnindexed';
  /** IDs of the nodes for the write and for the outcome. */
  readonly causes: { readonly write: readonly string[]; readonly end: readonly string[] };
}

/** Adds the consumer nodes for the records, limited by the log start offset, the LSO and the high watermark. */
export async function addConsumers(
  graph: TraceGraph,
  source: TraceScanSource,
  records: TracedRecords,
): Promise<void> {
  const { log, lastOffset, markerOffset, outcome, causes } = records;
  const partitionLabel = partitionName(log);
  const firstOffset = Math.max(records.firstOffset, log.checkpointedLogStart);
  const add = (
    key: TraceMessageId,
    tone: TraceNode['tone'],
    params: TraceNode['description']['params'],
  ): void => {
    const phase = key === 'consumer.uncommittedReceives' ? 'write' : 'end';
    graph.add({
      id: `${key} ${partitionLabel}`,
      column: 'consumer',
      phase,
      atMs: null,
      description: createTraceMessage(key, { topicPartition: partitionLabel, ...params }),
      tone,
      causes: causes[phase],
      topicPartition: log,
    });
  };
  const addBelow = (endOffset: number, key: TraceMessageId, tone: TraceNode['tone']): void => {
    if (firstOffset < endOffset)
      add(key, tone, toRangeParams(firstOffset, Math.min(lastOffset, endOffset - 1)));
  };
  if (firstOffset > lastOffset)
    return add('consumer.belowLogStart', 'signal', { logStartOffset: firstOffset });

  const highWatermark = findCheckpointedHighWatermark(source, log) ?? Number.POSITIVE_INFINITY;
  addBelow(highWatermark, 'consumer.uncommittedReceives', 'normal');
  const isReplicated = (markerOffset ?? lastOffset) < highWatermark;
  if (!isReplicated) add('consumer.aboveHighWatermark', 'signal', { highWatermark });
  // Return before finding the LSO, which may scan the log: read_committed skips records in the abort index regardless of
  // the LSO.
  if (outcome === 'aborted') return addBelow(lastOffset + 1, 'consumer.committedSkips', 'rejected');
  if (!isReplicated && outcome !== 'open') return;

  const lastStableOffset = isFetched(log)
    ? log.lastStableOffset
    : (log.lastStableOffset ??
      (await findLastStableOffset(source.disk, log, beginPartitionSearch(source, log))));
  if (outcome === 'abortedUnindexed')
    addBelow(lastStableOffset, 'consumer.committedReceivesAborted', 'signal');
  else if (outcome !== 'open') addBelow(lastStableOffset, 'consumer.committedReceives', 'good');
  if (lastOffset >= lastStableOffset) add('consumer.committedWaits', 'signal', { lastStableOffset });
}

/** Returns undefined for a running broker, whose readable log ends at the high watermark. */
function findCheckpointedHighWatermark({ disk }: TraceScanSource, log: TracePartition): number | undefined {
  if (isFetched(log) || log.lastStableOffset !== undefined) return undefined;
  const path = `${dirName(log.directory)}/replication-offset-checkpoint`;
  return readOffsetCheckpoint(disk, path).get(partitionName(log));
}
