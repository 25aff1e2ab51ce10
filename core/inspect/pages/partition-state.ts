/**
 * Determines a partition's state without a full scan. The log end offset is found by reading from the last valid index
 * entry, and open transactions by replaying from the latest valid producer snapshot.
 */

import type { Disk } from '#core/base/disk.ts';
import type { Task, YieldingTask } from '#core/base/task.ts';
import { findProducerSnapshotOffsets, LEADER_EPOCH_FILE, segmentFileName } from '#core/format/file-names.ts';
import { TransactionTracker } from '#core/format/transaction-tracker.ts';
import { parseEpochCheckpoint } from '#core/protocol/stored/text-files.ts';
import { openSegmentFile, tryListDirectory, tryReadText } from '../read/file-access.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import { toCorruptionView } from '../scan/corruption.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '../scan/segment-scanner.ts';
import { tryReadProducerSnapshot } from '../summary/auxiliary-state.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import type { PartitionView, SourcePartitionView } from '../views/log-views.ts';
import { findLogPosition, findSegmentPosition } from './index-lookup.ts';
import type { ListedPartition } from './listing.ts';
import { walkBatches } from './walk-batches.ts';

type OpenTransaction = PartitionView['openTransactions'][number];

/** The result of reading the tail of the active segment. */
type LogEnd = Pick<SourcePartitionView, 'logEndOffset' | 'leaderEpoch' | 'corruptions'>;

/** Returns a preliminary partition view, with offsets taken from the segment file names. */
export function toPreliminaryView(listed: ListedPartition): SourcePartitionView {
  const last = listed.files.segments.at(-1)?.baseOffset ?? 0;
  const { corruptions } = listed;
  return toView(listed, { logEndOffset: last, leaderEpoch: -1, corruptions });
}

/**
 * Returns a partition view with the log end offset, but without open transactions.
 * @throws {TaskCancelledError}
 */
export async function readLogEnd(
  disk: Disk,
  listed: ListedPartition,
  task: Task,
): Promise<SourcePartitionView> {
  const { files } = listed;
  const end = await findEnd(disk, files, task);
  const leaderEpoch = Math.max(end.leaderEpoch, readLatestLeaderEpoch(disk, files));
  const corruptions = [...listed.corruptions, ...end.corruptions];
  const view = { ...toView(listed, { ...end, corruptions, leaderEpoch }), isEndKnown: true };
  const { highWatermark } = listed;
  if (highWatermark === undefined) return view;
  const { logStartOffset, logEndOffset } = view;
  return { ...view, highWatermark: Math.min(Math.max(highWatermark, logStartOffset), logEndOffset) };
}

/** How far a replica has advanced. */
export type ReplicaEnd = Pick<LogEnd, 'leaderEpoch' | 'logEndOffset'>;

/**
 * Returns the latest leader epoch and the log end offset.
 * @throws {TaskCancelledError}
 */
export async function readReplicaEnd(
  disk: Disk,
  files: PartitionFiles,
  task: YieldingTask,
): Promise<ReplicaEnd> {
  const { leaderEpoch, logEndOffset } = await findEnd(disk, files, task);
  return { leaderEpoch: Math.max(leaderEpoch, readLatestLeaderEpoch(disk, files)), logEndOffset };
}

/**
 * Adds the open transactions and the LSO to a view from `readLogEnd`. Without a producer snapshot, this scans the whole
 * log.
 * @throws {TaskCancelledError}
 */
export async function readPartitionState(
  disk: Disk,
  { files, end }: { readonly files: PartitionFiles; readonly end: SourcePartitionView },
  task: Task,
): Promise<SourcePartitionView> {
  const { logEndOffset, logStartOffset } = end;
  const openTransactions = await findOpenTransactions(disk, files, { logEndOffset, task });
  const [oldest] = openTransactions;
  return {
    ...end,
    openTransactions,
    lastStableOffset: oldest === undefined ? logEndOffset : Math.max(oldest.firstOffset, logStartOffset),
    isLsoKnown: true,
  };
}

/**
 * Returns the last stable offset according to the log alone, ignoring the high watermark.
 * @throws {TaskCancelledError}
 */
export async function findLastStableOffset(
  disk: Disk,
  files: PartitionFiles,
  task: YieldingTask,
): Promise<number> {
  const { logEndOffset } = await findEnd(disk, files, task);
  const [oldest] = await findOpenTransactions(disk, files, { logEndOffset, task });
  return oldest === undefined ? logEndOffset : Math.max(oldest.firstOffset, files.checkpointedLogStart);
}

function toView({ files, filesBySegment }: ListedPartition, state: LogEnd): SourcePartitionView {
  const { topic, partition, segments } = files;
  const logStartOffset = Math.max(files.checkpointedLogStart, segments[0]?.baseOffset ?? 0);
  const logEndOffset = Math.max(state.logEndOffset, logStartOffset);
  return {
    topic,
    partition,
    ...(files.copy && { copy: files.copy }),
    isInternal: topic.startsWith('__'),
    leaderEpoch: state.leaderEpoch,
    sizeBytes: segments.reduce((sum, { size }) => sum + size, 0),
    logStartOffset,
    lastStableOffset: logEndOffset,
    highWatermark: logEndOffset,
    logEndOffset,
    segments: segments.map(({ baseOffset, size }, i) => ({
      baseOffset,
      nextOffset: segments[i + 1]?.baseOffset ?? logEndOffset,
      sizeBytes: size,
      isActive: i === segments.length - 1,
      files: filesBySegment.get(baseOffset) ?? [],
    })),
    openTransactions: [],
    isEndKnown: false,
    isLsoKnown: false,
    isChecked: false,
    corruptions: state.corruptions,
  };
}

async function findEnd(disk: Disk, files: PartitionFiles, task: YieldingTask): Promise<LogEnd> {
  const segment = files.segments.at(-1);
  // The listing already reports segments that cannot be opened.
  using file =
    segment === undefined || segment.openError !== undefined ? undefined : openSegmentFile(disk, segment);
  if (segment === undefined || file === undefined)
    return { logEndOffset: segment?.baseOffset ?? 0, leaderEpoch: -1, corruptions: [] };
  const { baseOffset, path } = segment;
  const corruptions: CorruptionView[] = [];
  let leaderEpoch = -1;
  const position = findSegmentPosition(disk, segment, Number.MAX_SAFE_INTEGER);
  // Verify CRCs if little data remains. For a large segment without an index, read only headers.
  const depth = position > 0 || file.size() < 1 << 26 ? 'contents' : 'headers';
  const scanner = new SegmentScanner(file, {
    segment: baseOffset,
    depth,
    from: position,
    chunkSize: SMALL_CHUNK_SIZE,
  });
  for (let read = 0; ; read = scanner.readBytes) {
    const step = scanner.next();
    if (step === 'end' || (step === 'corrupt' && scanner.isAtGrowingEnd))
      return { logEndOffset: scanner.nextOffset, leaderEpoch, corruptions };
    if (step === 'batch') leaderEpoch = scanner.head.leaderEpoch;
    if (step === 'found') corruptions.pop();
    if ((step === 'corrupt' || step === 'found') && scanner.corruption !== null) {
      const name = path.slice(path.lastIndexOf('/') + 1);
      const location = { file: name, segment: baseOffset, isNewest: true, next: scanner.resumed };
      corruptions.push(toCorruptionView(scanner.corruption, location));
    }
    if (scanner.readBytes > read) await task.yieldIfDue(scanner.readBytes - read);
  }
}

/** Returns the open transactions, oldest first. */
async function findOpenTransactions(
  disk: Disk,
  files: PartitionFiles,
  { logEndOffset, task }: { readonly logEndOffset: number; readonly task: YieldingTask },
): Promise<readonly OpenTransaction[]> {
  const tracker = new TransactionTracker();
  const start = loadLatestProducerSnapshot(disk, files, logEndOffset);
  for (const producer of start.producers) tracker.restore(producer);
  const from = findLogPosition(disk, files, start.offset);
  if (from !== undefined && start.offset < logEndOffset) {
    for await (const { scanner } of walkBatches(disk, files, { from, depth: 'headers', task })) {
      const { head } = scanner;
      if (head.baseOffset >= start.offset) tracker.add(head, head.count, scanner.tryReadMarker());
    }
  }
  return [...tracker.open.values()]
    .map(({ producerId, epoch, firstOffset }) => ({ producerId, epoch, firstOffset, processId: null }))
    .sort((a, b) => a.firstOffset - b.firstOffset);
}

function loadLatestProducerSnapshot(
  disk: Disk,
  files: PartitionFiles,
  logEndOffset: number,
): { readonly offset: number; readonly producers: readonly OpenTransaction[] } {
  const first = files.segments[0]?.baseOffset ?? 0;
  const offsets = findProducerSnapshotOffsets(tryListDirectory(disk, files.directory)).filter(
    (offset) => offset >= first && offset <= logEndOffset,
  );
  for (const offset of offsets.reverse()) {
    const path = `${files.directory}/${segmentFileName(offset, 'snapshot')}`;
    const producers = tryReadProducerSnapshot(disk, path);
    if (producers === undefined) continue;
    const open = producers
      .filter(({ currentTxnFirstOffset }) => currentTxnFirstOffset >= 0n)
      .map((producer) => ({
        producerId: Number(producer.producerId),
        epoch: producer.producerEpoch,
        firstOffset: Number(producer.currentTxnFirstOffset),
        processId: null,
      }));
    return { offset, producers: open };
  }
  return { offset: first, producers: [] };
}

/** Returns the latest leader epoch in the partition's checkpoint, or −1 if there is none. */
function readLatestLeaderEpoch(disk: Disk, files: PartitionFiles): number {
  return readLeaderEpochs(disk, files).at(-1)?.epoch ?? -1;
}

/**
 * Returns the offset below which the files prove that the broker deleted records. The first segment's base offset proves nothing,
 * because a copy can lack segments. The broker also moves the start of its first leader epoch to the log start offset.
 * @see Kafka's `LeaderEpochFileCache.truncateFromStartAsyncFlush`
 */
export function readDeletedEndOffset(disk: Disk, files: PartitionFiles): number {
  return Math.max(files.checkpointedLogStart, Number(readLeaderEpochs(disk, files)[0]?.startOffset ?? 0));
}

function readLeaderEpochs(disk: Disk, { directory }: PartitionFiles) {
  return parseEpochCheckpoint(tryReadText(disk, `${directory}/${LEADER_EPOCH_FILE}`) ?? '').entries;
}
