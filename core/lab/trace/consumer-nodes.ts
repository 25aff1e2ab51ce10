/** The consumer column of a transaction trace: the records that each isolation level receives now. */
import { partitionName } from '#core/base/topic-partition.ts';
import { findLastStableOffset } from '#core/inspect/pages/partition-state.ts';
import { dirName, readOffsetCheckpoint } from '#core/inspect/read/partition-files.ts';
import type { TraceMessageId } from '#core/lab-api/views/trace-messages.ts';
import type { TraceNode } from '#core/lab-api/views/trace-views.ts';
import type { CapturedPartition } from '#core/snapshot/source/captured-logs.ts';
import { createTraceMessage, type TraceGraph, toRangeParams } from './trace-graph.ts';
import { beginPartitionSearch, type TraceScanSource } from './trace-source.ts';

/** The records of one transaction in one partition, or a single non-transactional record. */
interface TracedRecords {
  readonly files: CapturedPartition;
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
  const { files, lastOffset, markerOffset, outcome, causes } = records;
  const partitionLabel = partitionName(files);
  const firstOffset = Math.max(records.firstOffset, files.checkpointedLogStart);
  const add = (
    key: TraceMessageId,
    tone: TraceNode['tone'],
    params: TraceNode['description']['params'],
  ): void => {
    const chapter = key === 'consumer.uncommittedGets' ? 'write' : 'end';
    graph.add({
      id: `${key} ${partitionLabel}`,
      column: 'consumer',
      chapter,
      atMs: null,
      description: createTraceMessage(key, { topicPartition: partitionLabel, ...params }),
      tone,
      causes: causes[chapter],
      topicPartition: files,
    });
  };
  const addBelow = (endOffset: number, key: TraceMessageId, tone: TraceNode['tone']): void => {
    if (firstOffset < endOffset)
      add(key, tone, toRangeParams(firstOffset, Math.min(lastOffset, endOffset - 1)));
  };
  if (firstOffset > lastOffset)
    return add('consumer.belowLogStart', 'signal', { logStartOffset: firstOffset });

  const highWatermark = findCheckpointedHighWatermark(source, files) ?? Number.POSITIVE_INFINITY;
  addBelow(highWatermark, 'consumer.uncommittedGets', 'normal');
  const isReplicated = (markerOffset ?? lastOffset) < highWatermark;
  if (!isReplicated) add('consumer.aboveHighWatermark', 'signal', { highWatermark });
  // Finding the LSO may scan the log, and an indexed abort is skipped wherever the LSO is.
  if (outcome === 'aborted') return addBelow(lastOffset + 1, 'consumer.committedSkips', 'rejected');
  if (!isReplicated && outcome !== 'open') return;

  const lastStableOffset =
    files.lastStableOffset ??
    (await findLastStableOffset(source.disk, files, beginPartitionSearch(source, files)));
  if (outcome === 'abortedUnindexed') addBelow(lastStableOffset, 'consumer.committedGetsAborted', 'signal');
  else if (outcome !== 'open') addBelow(lastStableOffset, 'consumer.committedGets', 'good');
  if (lastOffset >= lastStableOffset) add('consumer.committedWaits', 'signal', { lastStableOffset });
}

/** Returns undefined for the running broker, whose high watermark is always its log end offset. */
function findCheckpointedHighWatermark(
  { disk }: TraceScanSource,
  files: CapturedPartition,
): number | undefined {
  if (files.lastStableOffset !== undefined) return undefined;
  const path = `${dirName(files.directory)}/replication-offset-checkpoint`;
  return readOffsetCheckpoint(disk, path).get(partitionName(files));
}
