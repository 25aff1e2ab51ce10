import { dirName } from '#core/inspect/read/partition-files.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { type CapturedLogs, captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import type { SnapshotService } from './snapshot-service.ts';

/**
 * Returns the lab's snapshot service.
 * @throws {LabError} If the host does not provide one.
 */
export function requireSnapshots({ snapshots }: Lab): SnapshotService {
  if (snapshots === undefined)
    throw labError('SNAPSHOTS_UNAVAILABLE', labMessage('lab.snapshotsUnavailable'));
  return snapshots;
}

/**
 * Captures the logs of a source. See `Lab.resolveSource`. Yields while listing a directory.
 * @throws {NotALogError} If the path contains no Kafka logs.
 * @throws {LabError} If the source is not open.
 */
export async function captureSourceLogs(
  lab: Lab,
  source: string | undefined,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<CapturedLogs> {
  const resolved = lab.resolveSource(source);
  if ('cluster' in resolved) return requireCapability(resolved.cluster, 'files').capture();
  const { path, kind } = resolved.view();
  // A transaction's other partitions and its coordinator's log are in the enclosing log directory.
  const directory = { 'log-directory': path, partition: dirName(path), file: dirName(dirName(path)) }[kind];
  return captureDirectory(resolved.files.disk, { directory, yieldIfDue });
}
