/**
 * Redacts the logs of a snapshot. No file is passed on unread: batches are rewritten, and log recovery then builds their indexes
 * and checkpoints, as it does for logs that were fetched from a cluster.
 */
import { groupBy } from '#core/base/group-by.ts';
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
import type { SnapshotCheck, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { CLEANER_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { CLUSTER_FILE } from '#core/log/directory/cluster-file.ts';
import {
  DEFAULT_META_PROPERTIES,
  META_PROPERTIES_FILE,
  readMetaProperties,
} from '#core/log/directory/meta-properties.ts';
import type { LogCapture } from '#core/log/log-capture.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { randomUuid } from '#core/protocol/uuid.ts';
import { type LogSnapshot, type SnapshotFile, sumSizeBytes } from '../source/log-snapshot.ts';
import { recoverLog } from '../source/recover-log.ts';
import { isValidEpochCheckpoint } from '../source/snapshot-directory.ts';
import { collectCapturedFiles } from '../source/snapshot-live-logs.ts';
import { type BatchRedaction, redactBatch, redactLegacyMessage } from './redact-batch.ts';
import type { Redactor } from './redactor.ts';

/** Tokens can be longer than what they replace, and an index cannot address more than 2 GiB. */
const SEGMENT_BYTES_MAX = 1.5 * 2 ** 30;
const WRITE_BYTES_MIN = 256 * 1024;
/** The copy of the file that is being read. */
const ORIGINAL_FILE = 'original';

/** The dependencies of `redactLogs`. */
export interface LogRedaction extends Pick<Platform, 'disk' | 'clock' | 'random'> {
  readonly redactor: Redactor;
  readonly task: Task;
  /** An empty directory for the redacted logs. The caller removes it. */
  readonly directory: string;
}

/**
 * Returns the redacted files of a snapshot, and a check for each segment from which corrupt data was omitted.
 * @throws {SnapshotChangedError} If the source changes meanwhile.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function redactLogs(
  snapshot: LogSnapshot,
  context: LogRedaction,
): Promise<Pick<LogSnapshot, 'partitions' | 'files' | 'checks'>> {
  const { disk, clock, directory, task } = context;
  const byFolder = groupBy(snapshot.files, ({ path }) => path.slice(0, Math.max(0, path.indexOf('/'))));
  const rootFiles = byFolder.get('') ?? [];
  for (const file of rootFiles.filter(({ path }) =>
    [META_PROPERTIES_FILE, CLEANER_CHECKPOINT].includes(path),
  ))
    await copyFile(context, file, `${directory}/${file.path}`);
  task.beginPhase('redact', sumSizeBytes(snapshot.partitions));
  const logs: LogCapture[] = [];
  const checks: SnapshotCheck[] = [];
  for (const partition of snapshot.partitions) {
    const redacted = await redactPartition(context, partition, byFolder.get(partitionName(partition)) ?? []);
    logs.push(redacted.log);
    checks.push(...redacted.checks);
  }
  snapshot.assertUnchanged();
  const identity = { ...(readMetaProperties(disk, directory) ?? DEFAULT_META_PROPERTIES), directory };
  const { partitions, files } = collectCapturedFiles(disk, identity, logs, clock.nowMs());
  // The cluster file is generated for each export, and holds only topics and settings.
  return { partitions, files: [...rootFiles.filter(({ path }) => path === CLUSTER_FILE), ...files], checks };
}

async function redactPartition(
  context: LogRedaction,
  view: SnapshotPartitionView,
  files: readonly SnapshotFile[],
): Promise<{ readonly log: LogCapture; readonly checks: readonly SnapshotCheck[] }> {
  const { disk, random, task } = context;
  const { topic, partition, logStartOffset, highWatermark, lastStableOffset } = view;
  const directory = `${context.directory}/${partitionName(view)}`;
  const original = `${context.directory}/${ORIGINAL_FILE}`;
  const checks: SnapshotCheck[] = [];
  let producerSnapshot: Buffer | undefined;
  let topicId: string | undefined;
  disk.makeDirectory(directory);
  for (const file of files) {
    const name = baseName(file.path);
    const segment = parseSegmentFileName(name);
    const path = `${directory}/${name}`;
    if (segment?.kind === 'log') {
      await copyFile(context, file, original);
      const bytes = await redactSegment(context, { topic, original, directory, segment });
      if (bytes > 0)
        checks.push({ check: 'notRedactable', outcome: 'bad', params: { file: file.path, bytes } });
    } else if (name === segmentFileName(view.logEndOffset, 'snapshot')) {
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
  const isComplete = checks.length === 0 && log.logEndOffset === view.logEndOffset;
  return {
    log: isComplete && producerSnapshot !== undefined ? { ...log, producerSnapshot, lastStableOffset } : log,
    checks,
  };
}

/** Writes the valid batches of the file `original`, redacted, to `directory`. Returns the number of bytes omitted. */
async function redactSegment(
  { disk, redactor, task }: LogRedaction,
  options: {
    readonly topic: string;
    readonly original: string;
    readonly directory: string;
    readonly segment: SegmentFileName;
  },
): Promise<number> {
  const { topic, original, directory, segment } = options;
  const redaction = { topic, redactor, task };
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
  const file = disk.open(original, 'read');
  try {
    const scanner = new SegmentScanner(file, {
      segment: baseOffset,
      depth: 'contents',
      chunkSize: SMALL_CHUNK_SIZE,
    });
    const { head } = scanner;
    let omittedBytes = file.size();
    for (let step = scanner.next(); step !== 'end'; step = scanner.next()) {
      await task.yieldIfDue(step === 'batch' ? head.size : 0);
      const batch = step === 'batch' ? await tryRedactCurrent(scanner, redaction) : undefined;
      if (batch === undefined) continue;
      if (sizeBytes + batch.length > SEGMENT_BYTES_MAX) {
        flush();
        [baseOffset, writtenBytes, sizeBytes] = [head.baseOffset, 0, 0];
      }
      pending.push(batch);
      sizeBytes += batch.length;
      omittedBytes -= head.size;
      if (sizeBytes - writtenBytes >= WRITE_BYTES_MIN) flush();
    }
    if (scanner.ioError !== undefined) throw scanner.ioError;
    flush();
    return scanner.corruption === null ? 0 : omittedBytes;
  } finally {
    file.close();
  }
}

/** Returns the scanner's current batch, redacted, or undefined if its records cannot be decoded. */
async function tryRedactCurrent(
  scanner: SegmentScanner,
  redaction: BatchRedaction,
): Promise<Buffer | undefined> {
  try {
    return await (scanner.head.magic < 2
      ? redactLegacyMessage(scanner.message(), redaction)
      : redactBatch(scanner.batch(), redaction));
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    scanner.reportDecodeError(error);
    return undefined;
  }
}

async function copyFile({ disk, task }: LogRedaction, file: SnapshotFile, path: string): Promise<void> {
  const target = disk.open(path, 'write');
  try {
    let position = 0;
    for (const chunk of file.contents()) {
      target.write(position, chunk);
      position += chunk.length;
      await task.yieldIfDue();
    }
  } finally {
    target.close();
  }
}
