/**
 * Applies the scope of an export to its log directory. The coordinators' topics keep only the records in scope, at their offsets, as
 * after compaction. Each such partition ends at its last kept record, and one without any is omitted.
 */
import type { Task } from '#core/base/task.ts';
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { SnapshotCheck, SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import { buildRetainedRecords } from '#core/log/cleaner/batch-filter.ts';
import type { StoredRecord } from '#core/log/cleaner/stored-records.ts';
import { readOffsetCheckpoint } from '#core/log/directory/checkpoint-file.ts';
import { CLUSTER_FILE, formatClusterState, readClusterState } from '#core/log/directory/cluster-file.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { createCheckpoint } from '../source/directory-files.ts';
import {
  createMemoryFile,
  isCoordinatorTopic,
  type LogSnapshot,
  type SnapshotFile,
  sumSizeBytes,
} from '../source/log-snapshot.ts';
import { checkIncompleteTransactions } from '../source/prepared-transactions.ts';
import {
  type BatchRewriter,
  copyFile,
  getFolder,
  type RewriteContext,
  rewriteLog,
} from '../source/rewrite-log.ts';
import { collectPartitionFiles, toManifestPartition } from '../source/snapshot-live-logs.ts';
import { narrowRecord, readRecords } from './coordinator-records.ts';
import { type NameScope, narrow } from './names.ts';

/**
 * Returns a snapshot without the names that are out of scope. The files of the selected topics are unchanged.
 * @throws {SnapshotChangedError} If the source changes meanwhile.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function narrowLogs(
  snapshot: LogSnapshot,
  scope: NameScope,
  context: RewriteContext,
): Promise<LogSnapshot> {
  const { disk, clock, task } = context;
  const files = Map.groupBy(snapshot.files, ({ path }) => getFolder(path));
  const views = new Map(snapshot.partitions.map((view) => [partitionName(view), view]));
  const openProducers = new Map(snapshot.openProducers);
  const shared = snapshot.partitions.filter(
    ({ topic }) => isCoordinatorTopic(topic) && !scope.isWhole(topic),
  );
  const checks: SnapshotCheck[] = shared.length > 0 ? [...scope.checks] : [];
  task.beginPhase('read', sumSizeBytes(shared));
  for (const view of shared) {
    const name = partitionName(view);
    const rewriteBatch = createBatchFilter(view, scope, task);
    const { log, omissions } = await rewriteLog(context, view, files.get(name) ?? [], {
      rewriteBatch,
      isFilter: true,
    });
    for (const params of omissions) checks.push({ check: 'notFilterable', outcome: 'bad', params });
    files.set(name, log ? [...collectPartitionFiles(disk, log, clock.nowMs())] : []);
    openProducers.set(name, log?.openProducers ?? []);
    if (log) views.set(name, toManifestPartition(log));
    else views.delete(name);
  }
  const partitions = [...views.values()];
  files.set('', await narrowRootFiles(context, files.get('') ?? [], partitions, scope));
  const decided = narrow(snapshot.decided, scope.allows) ?? [];
  return {
    ...snapshot,
    partitions,
    files: [...files.values()].flat(),
    decided,
    openProducers,
    checks: [
      ...snapshot.checks.flatMap((check) => narrowCheck(check, partitions, scope) ?? []),
      ...checkIncompleteTransactions([...openProducers.values()].flat(), decided),
      ...checks,
    ],
  };
}

function createBatchFilter(
  { topic, logStartOffset }: SnapshotPartitionView,
  scope: NameScope,
  task: Task,
): BatchRewriter {
  /** The PIDs with kept offsets that are waiting for a marker. */
  const pending = new Set<number>();
  return async (stored) => {
    const batch = stored instanceof RecordBatch ? stored : undefined;
    if (batch?.isControl) {
      const isKept =
        pending.delete(batch.producerId) || scope.allows(['producerId', String(batch.producerId)]);
      return isKept && batch.baseOffset >= logStartOffset ? Buffer.from(batch.batchBytes) : null;
    }
    const records: StoredRecord[] = [];
    let isUnchanged = true;
    for (const record of await readRecords(stored)) {
      const kept = record.offset < logStartOffset ? undefined : narrowRecord(topic, record, scope);
      if (kept !== undefined) records.push(kept);
      isUnchanged &&= kept === record;
      await task.yieldIfDue();
    }
    if (records.length === 0) return null;
    if (batch?.isTransactional) pending.add(batch.producerId);
    if (batch && isUnchanged) return Buffer.from(batch.batchBytes);
    const deleteHorizonMs = batch?.hasDeleteHorizon ? batch.baseTimestamp : undefined;
    return buildRetainedRecords(batch ?? new RecordBatch(stored.bytes, stored.start), {
      records,
      deleteHorizonMs,
      task,
    });
  };
}

/** Limits the checkpoints to the new log end offsets, and the cluster file to the groups in scope. */
async function narrowRootFiles(
  context: RewriteContext,
  files: readonly SnapshotFile[],
  partitions: readonly SnapshotPartitionView[],
  { allows }: NameScope,
): Promise<SnapshotFile[]> {
  const { disk, directory } = context;
  for (const file of files) await copyFile(context, file, `${directory}/${file.path}`);
  return files.map((file) => {
    const { path, modifiedMs } = file;
    const state = path === CLUSTER_FILE && narrow(readClusterState(disk, directory), allows);
    if (state)
      return createMemoryFile(path, formatClusterState({ ...state, deletedTopicIds: [] }), modifiedMs);
    if (!path.endsWith('-checkpoint')) return file;
    const offsets = readOffsetCheckpoint(disk, `${directory}/${path}`);
    return createCheckpoint(path, partitions, modifiedMs, (view) => {
      const offset = offsets.get(partitionName(view));
      return offset && Math.min(offset, view.logEndOffset);
    });
  });
}

/** Returns a check of the source as it applies to the narrowed logs, or undefined. */
function narrowCheck(
  original: SnapshotCheck,
  partitions: readonly SnapshotPartitionView[],
  scope: NameScope,
): SnapshotCheck | undefined {
  const { check, outcome, params } = original;
  if (check === 'openTransactions' || check === 'decidedTransactions') return undefined;
  if (check === 'oneTurn')
    return { ...original, params: { partitions: partitions.length, sizeBytes: sumSizeBytes(partitions) } };
  const { file, bytes = 0 } = params;
  if (file === undefined) return original;
  const topic = String(file)
    .split('/')
    .flatMap((name) => parsePartitionName(name)?.topic ?? [])
    .at(-1);
  if (topic !== undefined && scope.isWhole(topic)) return original;
  // A description of corruption can quote the bytes of any record.
  if (check === 'cutTail') return { check: 'notFilterable', outcome, params: { file, bytes } };
  return check === 'leftOut' && isCoordinatorTopic(topic ?? '') ? original : undefined;
}
