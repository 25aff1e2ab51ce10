import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import { Task, type TaskProgress } from '#core/base/task.ts';
import { computeOffsetSummary, type OffsetSummaryOptions } from '../summary/offset-summary.ts';
import type { OffsetSummaryView } from '../views/summary-views.ts';

export interface RunningScan<T> {
  /** Rejects with `TaskCancelledError` or `NotALogError`. */
  readonly result: Promise<T>;
  /** Requests cancellation. Has no effect once the scan has finished. */
  cancel(): void;
}

/** Runs long scans without blocking the caller, either in a child process or in time slices on the event loop. */
export interface ScanWorker {
  /** Starts an offset summary. `onProgress` is called a few times per second. */
  startSummary(
    options: OffsetSummaryOptions,
    onProgress: (progress: TaskProgress) => void,
  ): RunningScan<OffsetSummaryView>;
  /** Cancels all running scans. */
  close(): Promise<void>;
}

/** Runs scans in time slices on the current event loop. */
export class InlineScanWorker implements ScanWorker {
  readonly #platform: { readonly disk: Disk; readonly clock: Clock };
  readonly #running = new Set<RunningScan<unknown>>();

  constructor(platform: { readonly disk: Disk; readonly clock: Clock }) {
    this.#platform = platform;
  }

  startSummary(
    options: OffsetSummaryOptions,
    onProgress: (progress: TaskProgress) => void,
  ): RunningScan<OffsetSummaryView> {
    const abort = new AbortController();
    const task = new Task({ clock: this.#platform.clock, signal: abort.signal, onProgress });
    const running = {
      result: computeOffsetSummary(this.#platform, options, task).finally(() =>
        this.#running.delete(running),
      ),
      cancel: () => abort.abort(),
    };
    this.#running.add(running);
    return running;
  }

  async close(): Promise<void> {
    const running = [...this.#running];
    for (const scan of running) scan.cancel();
    await Promise.allSettled(running.map(({ result }) => result));
  }
}
