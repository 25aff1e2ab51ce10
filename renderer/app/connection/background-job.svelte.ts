import { TaskCancelledError } from '#core/base/task.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { type LabEventBatch, type LabSession, toLabFailure } from './lab-session.svelte.ts';

let count = 0;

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
  readonly #session: LabSession;
  #jobId = '';
  #isCancelling = false;

  constructor(session: LabSession) {
    this.#session = session;
  }

  get isRunning(): boolean {
    return this.progress !== null;
  }

  /**
   * Runs `work` with a new job ID. Returns null if it fails (see `failure`), is cancelled, or a job is already running.
   */
  async run<T>(work: (job: string) => Promise<T>): Promise<T | null> {
    if (this.isRunning) return null;
    // The ID must be unique across all windows connected to the lab.
    this.#jobId = `w${crypto.randomUUID().slice(0, 8)}-${++count}`;
    this.progress = INITIAL_PROGRESS;
    this.failure = null;
    this.wasCancelled = false;
    this.#isCancelling = false;
    try {
      return await work(this.#jobId);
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
    if (this.#isCancelling) throw new TaskCancelledError();
    if (this.isRunning) this.progress = progress;
  }

  async cancel(): Promise<void> {
    this.#isCancelling = this.isRunning;
    if (this.isRunning) await this.#session.call('snapshots.cancel', { job: this.#jobId });
  }

  handleEvents(batch: LabEventBatch): void {
    if (!this.isRunning) return;
    for (const event of batch.events) {
      if (event.type !== 'evidence.progressed' || event.data.job !== this.#jobId) continue;
      const { phase, doneBytes, totalBytes } = event.data;
      this.progress = { phase, doneBytes, totalBytes: totalBytes < 0 ? null : totalBytes };
    }
  }
}
