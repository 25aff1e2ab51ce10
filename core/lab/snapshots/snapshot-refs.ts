import type { TaskControl } from '#core/base/task.ts';
import { dirName } from '#core/inspect/read/partition-files.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ComparisonView } from '#core/lab-api/views/snapshot-views.ts';
import { compareSnapshots } from '#core/snapshot/compare/compare-snapshots.ts';
import { type CapturedLogs, captureDirectory } from '#core/snapshot/source/captured-logs.ts';
import { isFiltered } from '#core/snapshot/source/resolve-selection.ts';
import { requireCapability } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { toSnapshotError } from './snapshot-errors.ts';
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
  const { path, kind, archive } = resolved.view();
  // A transaction's other partitions and its coordinator's log are in the enclosing log directory.
  const directory = { 'log-directory': path, partition: dirName(path), file: dirName(dirName(path)) }[kind];
  const logs = await captureDirectory(lab.platform.disk, {
    directory,
    label: archive?.name ?? directory,
    yieldIfDue,
  });
  return archive && isFiltered(archive.selection)
    ? { ...logs, selectedTopics: archive.selection.topics }
    : logs;
}

/**
 * Compares two log snapshots in a cancellable job.
 * @throws {LabError} If a snapshot cannot be read or the job is cancelled.
 */
export function compareSources(
  lab: Lab,
  request: { readonly control?: TaskControl | undefined } & InputOf<'snapshots.compare'>,
): Promise<ComparisonView> {
  return requireSnapshots(lab).jobs.run(request.control, async (task) => {
    const sources: CapturedLogs[] = [];
    try {
      const a = await captureSourceLogs(lab, request.a.source, task.yieldIfDue);
      sources.push(a);
      const b = await captureSourceLogs(lab, request.b.source, task.yieldIfDue);
      sources.push(b);
      return await compareSnapshots(lab.platform.disk, { a, b }, task);
    } catch (error) {
      throw toSnapshotError(error, (reason) => labMessage('lab.compareFailed', { reason }));
    } finally {
      for (const source of sources) source.release();
    }
  });
}
