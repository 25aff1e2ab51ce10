import type { TaskControl } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type { ComparisonView, SnapshotRef } from '#core/lab-api/views/snapshot-views.ts';
import { compareSnapshots } from '#core/snapshot/compare/compare-snapshots.ts';
import { type LogSource, openDirectorySource, openLiveSource } from '#core/snapshot/compare/log-source.ts';
import type { Lab } from '../lab.ts';
import { toSnapshotError } from './snapshot-errors.ts';
import type { SnapshotService } from './snapshot-service.ts';

/**
 * Resolves a reference to the running lab, a directory or an open archive. Yields while listing a directory.
 * @throws {NotALogError} If the path contains no Kafka logs.
 * @throws {LabError} If the archive is not open.
 */
export async function resolveLogSource(
  lab: Lab,
  ref: SnapshotRef,
  yieldIfDue: () => Promise<void> | undefined,
): Promise<LogSource> {
  const { disk } = lab.platform;
  switch (ref.kind) {
    case 'lab':
      return openLiveSource(lab.broker.logs, lab.directory);
    case 'path':
      return openDirectorySource(disk, { directory: ref.path, label: ref.path, yieldIfDue });
    case 'archive': {
      const archive = lab.snapshots?.getArchive(ref.archiveId);
      if (archive === undefined)
        throw labError(
          'NO_SUCH_SNAPSHOT',
          labMessage('lab.snapshotNotOpen', { id: ref.archiveId }),
          'hint.reopen',
        );
      const { view } = archive;
      return openDirectorySource(disk, { directory: view.directory, label: view.name, yieldIfDue });
    }
  }
}

/**
 * Compares two log snapshots in a cancellable job.
 * @throws {LabError} If a snapshot cannot be read or the job is cancelled.
 */
export function compareSnapshotRefs(
  lab: Lab,
  service: SnapshotService,
  request: { readonly control?: TaskControl | undefined; readonly a: SnapshotRef; readonly b: SnapshotRef },
): Promise<ComparisonView> {
  return service.jobs.run(request.control, async (task) => {
    const sources: LogSource[] = [];
    try {
      const a = await resolveLogSource(lab, request.a, task.yieldIfDue);
      sources.push(a);
      const b = await resolveLogSource(lab, request.b, task.yieldIfDue);
      sources.push(b);
      return await compareSnapshots(lab.platform.disk, { a, b }, task);
    } catch (error) {
      throw toSnapshotError(error, (reason) => labMessage('lab.compareFailed', { reason }));
    } finally {
      for (const source of sources) source.release();
    }
  });
}
