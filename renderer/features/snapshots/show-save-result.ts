import type { ExportedFileView } from '#core/lab-api/views/snapshot-views.ts';
import type { BackgroundJob } from '../../app/connection/background-job.svelte.ts';
import type { ToastsStore } from '../../app/shell/toasts-store.svelte.ts';
import { formatSnapshotCheck } from '../../i18n/format-errors.ts';
import { formatBytes } from '../../i18n/format-units.ts';
import type { useText } from '../../i18n/use-text.svelte.ts';

/** The result of a job that saves a file. */
interface SaveResult {
  readonly job: BackgroundJob;
  /** Null if the job failed, was cancelled or did not start. */
  readonly written: ExportedFileView | null;
  /** The suggested file name. */
  readonly name: string;
}

/** Shows a toast for a saved file, a failure or a cancellation, and clears the job's result. */
export function showSaveResult(
  { job, written, name }: SaveResult,
  toasts: ToastsStore,
  text: ReturnType<typeof useText>,
): void {
  if (written !== null) {
    const size = formatBytes(written.sizeBytes);
    const failedCheck = written.checks.find(({ outcome }) => outcome === 'bad');
    toasts.add({
      glyph: failedCheck === undefined ? 'holds' : 'depends',
      title: text.t('save.done', { name: written.name, size }),
      text:
        failedCheck === undefined
          ? (written.path ?? text.t('snapshots.downloaded'))
          : formatSnapshotCheck(failedCheck, text),
    });
  } else if (job.failure !== null) toasts.addFailure(job.failure);
  else if (job.wasCancelled) toasts.add({ glyph: 'notRun', title: text.t('save.cancelled', { name }) });
  job.clearResult();
}
