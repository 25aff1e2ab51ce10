import type { Clock } from '#core/base/clock.ts';

/** Default time for which a scan may block the event loop. */
const SLICE_MS = 4;
const PROGRESS_INTERVAL_MS = 100;

/** Thrown when a scan is cancelled. */
export class ScanCancelled extends Error {
  override readonly name = 'ScanCancelled';
  constructor() {
    super('The scan was cancelled.');
  }
}

export interface ScanControlOptions {
  readonly clock: Clock;
  /** Time between yields to the event loop, in ms. */
  readonly sliceMs?: number;
  /** Called at the end of a slice, at most every 100 ms. */
  readonly onProgress?: (progress: { readonly doneBytes: number; readonly totalBytes: number }) => void;
}

/** The part of `ScanControl` that scanning code calls. */
export type ScanYielder = Pick<ScanControl, 'yieldIfDue'>;

/** Progress reporting, cancellation and cooperative yielding for a scan. */
export class ScanControl {
  readonly #options: ScanControlOptions;
  readonly #sliceMs: number;
  #sliceStartMs: number;
  #isCancelled = false;
  #lastProgressMs = 0;
  doneBytes = 0;
  /** Set by the scan once the total is known. */
  totalBytes = 0;

  constructor(options: ScanControlOptions) {
    this.#options = options;
    this.#sliceMs = options.sliceMs ?? SLICE_MS;
    this.#sliceStartMs = options.clock.monotonicMs();
  }

  /** Requests cancellation, which takes effect when the scan next reports progress. */
  cancel(): void {
    this.#isCancelled = true;
  }

  /**
   * Records the bytes read and yields to the event loop if the time slice has expired. The caller must await the
   * promise, if one is returned.
   * @throws {ScanCancelled}
   */
  yieldIfDue(bytes: number): Promise<void> | undefined {
    this.doneBytes += bytes;
    if (this.#isCancelled) throw new ScanCancelled();
    if (this.#options.clock.monotonicMs() - this.#sliceStartMs < this.#sliceMs) return undefined;
    return this.#yieldToEventLoop();
  }

  async #yieldToEventLoop(): Promise<void> {
    const { clock, onProgress } = this.#options;
    const nowMs = clock.monotonicMs();
    if (nowMs - this.#lastProgressMs >= PROGRESS_INTERVAL_MS) {
      this.#lastProgressMs = nowMs;
      onProgress?.({ doneBytes: this.doneBytes, totalBytes: this.totalBytes });
    }
    await new Promise<void>((resolve) => clock.schedule(0, resolve));
    this.#sliceStartMs = clock.monotonicMs();
    if (this.#isCancelled) throw new ScanCancelled();
  }
}
