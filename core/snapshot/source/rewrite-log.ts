/**
 * Rewrites one log of a snapshot. No file is passed on unread: batches are rewritten, and log recovery then builds their indexes
 * and checkpoints, as it does for logs that were fetched from a cluster.
 */

import type { Platform } from '#core/base/platform.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import {
  LEADER_EPOCH_FILE,
  PARTITION_METADATA_FILE,
  parseSegmentFileName,
  type SegmentFileName,
  segmentFileName,
} from '#core/format/file-names.ts';
import { readTopicId } from '#core/format/partition-metadata.ts';
import { getProducerEntryPosition } from '#core/format/producer-snapshot.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import { SegmentScanner, SMALL_CHUNK_SIZE } from '#core/inspect/scan/segment-scanner.ts';
import { tryReadProducerSnapshot } from '#core/inspect/summary/auxiliary-state.ts';
import type { SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import type { LogCapture } from '#core/log/log-capture.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import type { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import type { SnapshotFile } from './log-snapshot.ts';
import { recoverLog } from './recover-log.ts';
import { isValidEpochCheckpoint } from './snapshot-directory.ts';

/** Redaction's tokens can be longer than what they replace, and an index cannot address more than 2 GiB. */
const SEGMENT_BYTES_MAX = 1.5 * 2 ** 30;
const WRITE_BYTES_MIN = 256 * 1024;
/** The copy of the file that is being read. */
const ORIGINAL_FILE = 'original';

/** The dependencies of `rewriteLog`. */
export interface RewriteContext extends Pick<Platform, 'disk' | 'clock' | 'random'> {
  readonly task: Task;
  /** An empty directory for the rewritten logs. The caller removes it. */
  readonly directory: string;
}

/** Returns the bytes that replace a batch, in a buffer of their own, or null to remove it. @throws {DecodeError} If it is malformed. */
export type BatchRewriter = (batch: RecordBatch | LegacyMessage) => Promise<Buffer | null>;

interface Rewrite {
  readonly rewriteBatch: BatchRewriter;
  /** True if batches are removed. The original producer state and the segments that become empty are then omitted. */
  readonly isFilter: boolean;
}

/** Corrupt data that was omitted from a segment. */
type Omission = { readonly file: string; readonly bytes: number };

/** Returns the partition directory of a path in a log directory, or an empty string if it has none. */
export function getFolder(path: string): string {
  return path.slice(0, Math.max(0, path.indexOf('/')));
}

/**
 * Rewrites a partition's files into the context's directory. The result has no log if a filter removed every batch.
 * @throws {SnapshotChangedError} If the source changes meanwhile.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function rewriteLog(
  context: RewriteContext,
  view: Omit<SnapshotPartitionView, 'isInternal' | 'sizeBytes'>,
  files: readonly SnapshotFile[],
  rewrite: Rewrite,
): Promise<{ readonly log?: LogCapture; readonly omissions: readonly Omission[] }> {
  const { disk, random, task } = context;
  const { topic, partition, logStartOffset, highWatermark, lastStableOffset } = view;
  const directory = `${context.directory}/${partitionName(view)}`;
  const original = `${context.directory}/${ORIGINAL_FILE}`;
  const omissions: Omission[] = [];
  let producerSnapshot: Buffer | undefined;
  let topicId: string | undefined;
  disk.makeDirectory(directory);
  for (const file of files) {
    const name = baseName(file.path);
    const segment = parseSegmentFileName(name);
    const path = `${directory}/${name}`;
    if (segment?.kind === 'log') {
      await copyFile(context, file, original);
      const bytes = await rewriteSegment(context, { ...rewrite, original, directory, segment });
      if (bytes > 0) omissions.push({ file: file.path, bytes });
    } else if (!rewrite.isFilter && name === segmentFileName(view.logEndOffset, 'snapshot')) {
      await copyFile(context, file, original);
      const entries = tryReadProducerSnapshot(disk, original);
      const isExact = entries !== undefined && getProducerEntryPosition(entries.length) === file.sizeBytes;
      if (isExact) producerSnapshot = disk.readFile(original);
    } else if (name === LEADER_EPOCH_FILE) {
      await copyFile(context, file, path);
      if (!isValidEpochCheckpoint(disk, path)) disk.remove(path);
    } else if (name === PARTITION_METADATA_FILE) {
      await copyFile(context, file, path);
      topicId = readTopicId(disk, directory);
    }
    await disk.removeAsync(original);
  }
  if (rewrite.isFilter && !disk.list(directory).some(({ name }) => parseSegmentFileName(name)))
    return { omissions };
  // Recovery reads the batches again, which must not count as progress.
  const log = await recoverLog(
    { ...context, task: task.withoutProgress() },
    {
      topicPartition: { topic, partition },
      topicId: topicId ?? randomUuid(random),
      directory,
      logStartOffset,
      highWatermark,
    },
  );
  // The original producer state also covers batches that retention has deleted, which recovery cannot see.
  const isComplete = omissions.length === 0 && log.logEndOffset === view.logEndOffset;
  return {
    log: isComplete && producerSnapshot !== undefined ? { ...log, producerSnapshot, lastStableOffset } : log,
    omissions,
  };
}

/** Writes the valid batches of the file `original`, rewritten, to `directory`. Returns the number of corrupt bytes omitted. */
async function rewriteSegment(
  { disk, task }: RewriteContext,
  options: Rewrite & {
    readonly original: string;
    readonly directory: string;
    readonly segment: SegmentFileName;
  },
): Promise<number> {
  const { rewriteBatch, isFilter, original, directory, segment } = options;
  let baseOffset = segment.baseOffset;
  let pending: Buffer[] = [];
  let [writtenBytes, sizeBytes] = [0, 0];
  const flush = (): void => {
    const target = disk.open(
      `${directory}/${segmentFileName(baseOffset, 'log')}${segment.temporary}`,
      'write',
    );
    try {
      target.write(writtenBytes, Buffer.concat(pending));
    } finally {
      target.close();
    }
    [pending, writtenBytes] = [[], sizeBytes];
  };
  using file = disk.open(original, 'read');
  const scanner = new SegmentScanner(file, {
    segment: baseOffset,
    depth: 'contents',
    chunkSize: SMALL_CHUNK_SIZE,
  });
  const { head } = scanner;
  let omittedBytes = file.size();
  for (let step = scanner.next(); step !== 'end'; step = scanner.next()) {
    await task.yieldIfDue(step === 'batch' ? head.size : 0);
    const batch = step === 'batch' ? await tryRewriteCurrent(scanner, rewriteBatch) : undefined;
    if (batch === undefined) continue;
    omittedBytes -= head.size;
    if (batch === null) continue;
    if (sizeBytes + batch.length > SEGMENT_BYTES_MAX) {
      flush();
      [baseOffset, writtenBytes, sizeBytes] = [head.baseOffset, 0, 0];
    }
    pending.push(batch);
    sizeBytes += batch.length;
    if (sizeBytes - writtenBytes >= WRITE_BYTES_MIN) flush();
  }
  if (scanner.ioError !== undefined) throw scanner.ioError;
  if (sizeBytes > 0 || !isFilter) flush();
  return scanner.corruption === null ? 0 : omittedBytes;
}

/** Returns the scanner's current batch, rewritten, or undefined if its records cannot be decoded. */
async function tryRewriteCurrent(
  scanner: SegmentScanner,
  rewriteBatch: BatchRewriter,
): Promise<Buffer | null | undefined> {
  try {
    return await rewriteBatch(scanner.head.magic < 2 ? scanner.message() : scanner.batch());
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    scanner.reportDecodeError(error);
    return undefined;
  }
}

/** Writes a file of a snapshot to `path`. */
export async function copyFile(
  { disk, task }: RewriteContext,
  file: SnapshotFile,
  path: string,
): Promise<void> {
  using target = disk.open(path, 'write');
  let position = 0;
  for (const chunk of file.contents()) {
    target.write(position, chunk);
    position += chunk.length;
    await task.yieldIfDue();
  }
}
