import { TaskCancelledError, type TaskControl } from '#core/base/task.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { toLabFailure } from './lab-session.svelte.ts';

/** Bytes read or written so far. `totalBytes` is null while unknown. */
export interface JobProgress {
  readonly phase: string;
  readonly doneBytes: number;
  readonly totalBytes: number | null;
}

const INITIAL_PROGRESS: JobProgress = { phase: 'begun', doneBytes: 0, totalBytes: null };

/** Tracks the progress, cancellation and failure of a long-running lab call. */
export class BackgroundJob {
  /** Null while nothing runs. */
  progress: JobProgress | null = $state.raw(null);
  failure: LabFailure | null = $state.raw(null);
  wasCancelled = $state(false);
  #abort = new AbortController();

  get isRunning(): boolean {
    return this.progress !== null;
  }

  /** Runs `work`. Returns null if it fails (see `failure`), is cancelled, or a job is already running. */
  async run<T>(work: (control: TaskControl) => Promise<T>): Promise<T | null> {
    if (this.isRunning) return null;
    this.#abort = new AbortController();
    this.progress = INITIAL_PROGRESS;
    this.failure = null;
    this.wasCancelled = false;
    try {
      return await work({
        signal: this.#abort.signal,
        onProgress: (progress) => {
          this.progress = { ...progress, totalBytes: progress.totalBytes < 0 ? null : progress.totalBytes };
        },
      });
    } catch (error) {
      const failure = error instanceof TaskCancelledError ? null : toLabFailure(error);
      this.wasCancelled = failure === null || failure.code === 'CANCELLED';
      this.failure = this.wasCancelled ? null : failure;
      return null;
    } finally {
      this.progress = null;
    }
  }

  /** Clears the failure or cancellation of the last run. */
  clearResult(): void {
    this.failure = null;
    this.wasCancelled = false;
  }

  /**
   * Reports the progress of work done in the renderer.
   * @throws {TaskCancelledError} If the job has been cancelled.
   */
  report(progress: JobProgress): void {
    if (this.#abort.signal.aborted) throw new TaskCancelledError();
    if (this.isRunning) this.progress = progress;
  }

  cancel(): void {
    this.#abort.abort();
  }
}
