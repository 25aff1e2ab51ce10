/**
 * Omits the records below a log's start offset. Kafka deletes only whole segments, and only later, so their bytes stay on disk. The one
 * segment that also has later records is rewritten, and every other file is passed on unread.
 */
import type { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { parseSegmentFileName, segmentFileName } from '#core/format/file-names.ts';
import { baseName } from '#core/inspect/read/partition-files.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { buildEmptyBatch, buildRetainedRecords } from '#core/log/cleaner/batch-filter.ts';
import { getLastOffset } from '#core/log/segment/stored-batch.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { readRecords } from '../scope/coordinator-records.ts';
import { createMemoryFile, type LogSnapshot, type SnapshotFile, sumSizeBytes } from './log-snapshot.ts';
import { type BatchRewriter, getFolder, type RewriteContext, rewriteLog } from './rewrite-log.ts';
import { collectPartitionFiles } from './snapshot-live-logs.ts';

/** A log and the offset at which it starts. */
interface TrimmedLog extends TopicPartition {
  readonly logStartOffset: number;
  /** The PIDs whose open transactions may have begun below that offset. Only their batches keep the LSO there. */
  readonly blockingProducers?: readonly number[] | undefined;
}

/**
 * Returns a snapshot without the records below the log start offsets.
 * @throws {SnapshotChangedError} If the source changes meanwhile.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function trimLogs(snapshot: LogSnapshot, context: RewriteContext): Promise<LogSnapshot> {
  const files = Map.groupBy(snapshot.files, ({ path }) => getFolder(path));
  const partitions = [...snapshot.partitions];
  const [replaced, omissions] = [new Set<unknown>(), [] as SnapshotCheck[]];
  let count = 0;
  for (const [index, view] of snapshot.partitions.entries()) {
    const name = partitionName(view);
    const original = files.get(name) ?? [];
    const blockingProducers =
      view.lastStableOffset <= view.logStartOffset ? snapshot.openProducers.get(name) : [];
    const trimmed = await trimLog(context, { ...view, blockingProducers }, original);
    if (trimmed === undefined) continue;
    count++;
    files.set(name, trimmed.files);
    omissions.push(...trimmed.omissions);
    for (const file of original) if (!trimmed.files.includes(file)) replaced.add(file.path);
    partitions[index] = {
      ...view,
      sizeBytes: sumSizeBytes(trimmed.files.filter((file) => parseName(file)?.kind === 'log')),
    };
  }
  if (count === 0) return snapshot;
  // A description of corruption can quote the bytes of any record.
  const checks = snapshot.checks.filter(
    ({ check, params }) => check !== 'damage' || !replaced.has(params['file']),
  );
  return {
    ...snapshot,
    partitions,
    files: [...files.values()].flat(),
    checks: [...checks, checkTrimmed(count), ...omissions],
  };
}

/** Reports the number of partitions that `trimLog` changed. */
export function checkTrimmed(count: number): SnapshotCheck {
  return { check: 'deletedRecordsOmitted', outcome: 'note', params: { count } };
}

/** Like `trimLogs`, for the files of one partition. Returns undefined if no segment begins below the log start offset. */
export async function trimLog(
  context: RewriteContext,
  { topic, partition, logStartOffset, blockingProducers = [] }: TrimmedLog,
  files: readonly SnapshotFile[],
): Promise<{ readonly files: SnapshotFile[]; readonly omissions: readonly SnapshotCheck[] } | undefined> {
  const { disk, clock, task } = context;
  const getBase = (file: SnapshotFile) => parseName(file)?.baseOffset ?? Infinity;
  const segments = files
    .filter((file) => parseName(file)?.kind === 'log')
    .sort((a, b) => getBase(a) - getBase(b));
  const earlier = segments.filter((file) => getBase(file) < logStartOffset);
  if (earlier.length === 0) return undefined;
  const hasExactStart = segments.some((file) => getBase(file) === logStartOffset);
  const read = blockingProducers.length > 0 ? earlier : hasExactStart ? [] : earlier.slice(-1);
  const { log, omissions } = await rewriteLog(
    context,
    { topic, partition, logStartOffset: 0, highWatermark: 0, lastStableOffset: 0, logEndOffset: 0 },
    read,
    { rewriteBatch: createTrimmer(logStartOffset, blockingProducers, task), isFilter: true },
  );
  const isSegmentFile = (file: SnapshotFile) => (parseName(file)?.kind ?? 'snapshot') !== 'snapshot';
  const rewritten = log ? collectPartitionFiles(disk, log, clock.nowMs()).filter(isSegmentFile) : [];
  // Without a batch at that offset, only the name of an empty segment keeps it, as after retention.
  const needsStart = !hasExactStart && (log?.logEndOffset ?? 0) <= logStartOffset;
  const empty = (needsStart ? (['log', 'index', 'timeindex'] as const) : []).map((kind) =>
    createMemoryFile(
      `${partitionName({ topic, partition })}/${segmentFileName(logStartOffset, kind)}`,
      '',
      clock.nowMs(),
    ),
  );
  return {
    // Kafka also ignores the producer snapshots below the log start offset.
    files: [...rewritten, ...empty, ...files.filter((file) => getBase(file) >= logStartOffset)],
    omissions: omissions.map((params) => ({ check: 'notFilterable', outcome: 'bad', params })),
  };
}

function createTrimmer(
  logStartOffset: number,
  blockingProducers: readonly number[],
  task: Task,
): BatchRewriter {
  return async (stored) => {
    const batch = stored instanceof RecordBatch ? stored : new RecordBatch(stored.bytes, stored.start);
    const copy = () => Buffer.from(batch.batchBytes);
    if (getLastOffset(batch) < logStartOffset) {
      if (batch !== stored || !blockingProducers.includes(batch.producerId)) return null;
      return batch.isControl ? copy() : buildEmptyBatch(batch);
    }
    // The header of a compressed legacy message has only its last offset.
    if (batch === stored && batch.baseOffset >= logStartOffset) return copy();
    const all = [...(await readRecords(stored))];
    const records = all.filter(({ offset }) => offset >= logStartOffset);
    if (records.length === all.length) return copy();
    if (records.length === 0) return buildEmptyBatch(batch);
    const deleteHorizonMs = batch === stored && batch.hasDeleteHorizon ? batch.baseTimestamp : undefined;
    return buildRetainedRecords(batch, { records, deleteHorizonMs, task });
  };
}

function parseName({ path }: SnapshotFile) {
  return parseSegmentFileName(baseName(path));
}
