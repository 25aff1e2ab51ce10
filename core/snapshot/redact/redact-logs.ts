import { partitionName } from '#core/base/topic-partition.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { CLEANER_CHECKPOINT } from '#core/log/directory/checkpoint-file.ts';
import { CLUSTER_FILE } from '#core/log/directory/cluster-file.ts';
import {
  DEFAULT_META_PROPERTIES,
  META_PROPERTIES_FILE,
  readMetaProperties,
} from '#core/log/directory/meta-properties.ts';
import type { LogCapture } from '#core/log/log-capture.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { type LogSnapshot, sumSizeBytes } from '../source/log-snapshot.ts';
import { copyFile, getFolder, type RewriteContext, rewriteLog } from '../source/rewrite-log.ts';
import { collectCapturedFiles } from '../source/snapshot-live-logs.ts';
import { redactBatch, redactLegacyMessage } from './redact-batch.ts';
import type { Redactor } from './redactor.ts';

/** The dependencies of `redactLogs`. */
export interface LogRedaction extends RewriteContext {
  readonly redactor: Redactor;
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
  const byFolder = Map.groupBy(snapshot.files, ({ path }) => getFolder(path));
  const rootFiles = byFolder.get('') ?? [];
  for (const file of rootFiles.filter(({ path }) =>
    [META_PROPERTIES_FILE, CLEANER_CHECKPOINT].includes(path),
  ))
    await copyFile(context, file, `${directory}/${file.path}`);
  task.beginPhase('redact', sumSizeBytes(snapshot.partitions));
  const logs: LogCapture[] = [];
  const checks: SnapshotCheck[] = [];
  for (const partition of snapshot.partitions) {
    const redaction = { ...context, topic: partition.topic };
    const { log, omissions } = await rewriteLog(
      context,
      partition,
      byFolder.get(partitionName(partition)) ?? [],
      {
        rewriteBatch: (batch) =>
          batch instanceof LegacyMessage
            ? redactLegacyMessage(batch, redaction)
            : redactBatch(batch, redaction),
        isFilter: false,
      },
    );
    if (log) logs.push(log);
    for (const params of omissions) checks.push({ check: 'notRedactable', outcome: 'bad', params });
  }
  snapshot.assertUnchanged();
  const identity = { ...(readMetaProperties(disk, directory) ?? DEFAULT_META_PROPERTIES), directory };
  const { partitions, files } = collectCapturedFiles(disk, identity, logs, clock.nowMs());
  // The cluster file is generated for each export, and holds only topics and settings.
  return { partitions, files: [...rootFiles.filter(({ path }) => path === CLUSTER_FILE), ...files], checks };
}
