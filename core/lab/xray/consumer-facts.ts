/** The consumer column of a transaction trace: the records that each isolation level receives now. */
import { partitionName } from '#core/base/topic-partition.ts';
import type { SidePartition } from '#core/evidence/compare/snapshot-side.ts';
import { findStableOffset } from '#core/inspect/browse/survey.ts';
import { readOffsetCheckpoint } from '#core/inspect/read/offset-checkpoint.ts';
import type { XraySay } from '#core/lab-api/xray-says.ts';
import type { XrayNode } from '#core/lab-api/xray-views.ts';
import { controlOfSearch, type WalkSource } from './walk.ts';
import { say, spanOf, type XrayGraph } from './xray-graph.ts';

/** The records of one transaction in one partition, or a single non-transactional record. */
interface TracedRecords {
  readonly files: SidePartition;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly markerOffset: number | null;
  readonly outcome: 'plain' | 'open' | 'committed' | 'aborted' | 'abortedUnindexed';
  /** IDs of the nodes for the write and for the outcome. */
  readonly causes: { readonly write: readonly string[]; readonly end: readonly string[] };
}

/** Adds the consumer nodes for the records, limited by the log start offset, the LSO and the high watermark. */
export async function addConsumers(
  graph: XrayGraph,
  source: WalkSource,
  records: TracedRecords,
): Promise<void> {
  const { files, lastOffset, markerOffset, outcome, causes } = records;
  const place = partitionName(files);
  const firstOffset = Math.max(records.firstOffset, files.checkpointedLogStart);
  const add = (key: XraySay, tone: XrayNode['tone'], params: XrayNode['say']['params']): void => {
    const chapter = key === 'reader.uncommittedGets' ? 'write' : 'end';
    graph.add({
      id: `${key} ${place}`,
      column: 'reader',
      chapter,
      atMs: null,
      say: say(key, { place, ...params }),
      tone,
      causes: causes[chapter],
      place: { topic: files.topic, partition: files.partition },
    });
  };
  const addBelow = (endOffset: number, key: XraySay, tone: XrayNode['tone']): void => {
    if (firstOffset < endOffset)
      add(key, tone, spanOf({ firstOffset, lastOffset: Math.min(lastOffset, endOffset - 1) }));
  };
  if (firstOffset > lastOffset) return add('reader.belowLogStart', 'signal', { logStartOffset: firstOffset });

  const highWatermark = findCheckpointedHighWatermark(source, files) ?? Number.POSITIVE_INFINITY;
  addBelow(highWatermark, 'reader.uncommittedGets', 'normal');
  const isReplicated = (markerOffset ?? lastOffset) < highWatermark;
  if (!isReplicated) add('reader.aboveHighWatermark', 'signal', { highWatermark });
  // Finding the LSO may scan the log, and an indexed abort is skipped wherever the LSO is.
  if (outcome === 'aborted') return addBelow(lastOffset + 1, 'reader.committedSkips', 'refused');
  if (!isReplicated && outcome !== 'open') return;

  const lastStableOffset =
    files.lastStableOffset ?? (await findStableOffset(source.disk, files, controlOfSearch(source, files)));
  if (outcome === 'abortedUnindexed') addBelow(lastStableOffset, 'reader.committedGetsAborted', 'signal');
  else if (outcome !== 'open') addBelow(lastStableOffset, 'reader.committedGets', 'good');
  if (lastOffset >= lastStableOffset) add('reader.committedWaits', 'signal', { lastStableOffset });
}

/** Returns undefined for the running broker, whose high watermark is always its log end offset. */
function findCheckpointedHighWatermark({ disk }: WalkSource, files: SidePartition): number | undefined {
  if (files.lastStableOffset !== undefined) return undefined;
  const logDirectory = files.directory.slice(0, files.directory.lastIndexOf('/'));
  return readOffsetCheckpoint(disk, `${logDirectory}/replication-offset-checkpoint`).get(
    partitionName(files),
  );
}
