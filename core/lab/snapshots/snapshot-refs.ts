import type { TaskControl } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ComparisonView, SnapshotRef } from '#core/lab-api/views/snapshot-views.ts';
import { compareSnapshots } from '#core/snapshot/compare/compare-snapshots.ts';
import { type CapturedLogs, captureDirectory } from '#core/snapshot/source/captured-logs.ts';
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
 * Resolves a reference to the running lab, a directory or an open archive. Yields while listing a directory.
 * @throws {NotALogError} If the path contains no Kafka logs.
 * @throws {LabError} If the archive is not open.
 */
export async function captureRef(
  lab: Lab,
  ref: SnapshotRef,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<CapturedLogs> {
  const { disk } = lab.platform;
  switch (ref.kind) {
    case 'lab':
      return requireCapability(lab.cluster, 'files').capture();
    case 'path':
      return captureDirectory(disk, { directory: ref.path, label: ref.path, yieldIfDue });
    case 'archive': {
      const { view } = requireSnapshots(lab).getArchive(ref.archiveId);
      return captureDirectory(disk, { directory: view.directory, label: view.name, yieldIfDue });
    }
  }
}

/**
 * Compares two log snapshots in a cancellable job.
 * @throws {LabError} If a snapshot cannot be read or the job is cancelled.
 */
export function compareSnapshotRefs(
  lab: Lab,
  request: { readonly control?: TaskControl | undefined; readonly a: SnapshotRef; readonly b: SnapshotRef },
): Promise<ComparisonView> {
  return requireSnapshots(lab).jobs.run(request.control, async (task) => {
    const sources: CapturedLogs[] = [];
    try {
      const a = await captureRef(lab, request.a, task.yieldIfDue);
      sources.push(a);
      const b = await captureRef(lab, request.b, task.yieldIfDue);
      sources.push(b);
      return await compareSnapshots(lab.platform.disk, { a, b }, task);
    } catch (error) {
      throw toSnapshotError(error, (reason) => labMessage('lab.compareFailed', { reason }));
    } finally {
      for (const source of sources) source.release();
    }
  });
}
