import { ProgressLine, type TerminalStream } from './progress-line.ts';

const GIB = 1 << 30;
const MIB = 1 << 20;
/** Operations that finish sooner show no progress. */
const DISPLAY_DELAY_MS = 500;

/** Bytes read so far. A `totalBytes` of 0 or less means unknown. */
interface ByteProgress {
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/** Shows read progress in the terminal, for example `inspect: 1.3 of 20.0 GiB (6 %)`. */
export class ReadProgress {
  readonly #command: string;
  readonly #line: ProgressLine;
  readonly #nowMs: () => number;
  readonly #startedMs: number;

  /** @param options.nowMs Monotonic clock with an arbitrary origin. */
  constructor(command: string, options: { readonly stream: TerminalStream; readonly nowMs: () => number }) {
    this.#command = command;
    this.#line = new ProgressLine(options.stream);
    this.#nowMs = options.nowMs;
    this.#startedMs = options.nowMs();
  }

  /** Updates the progress line. Intended to be called a few times per second. */
  readonly show = (progress: ByteProgress): void => {
    if (this.#nowMs() - this.#startedMs < DISPLAY_DELAY_MS) return;
    this.#line.show(`${this.#command}: ${formatProgress(progress)}`);
  };

  /** Erases the progress line. Call it before printing anything else. */
  clear(): void {
    this.#line.clear();
  }
}

function formatProgress({ doneBytes, totalBytes }: ByteProgress): string {
  const [unit, name] = Math.max(doneBytes, totalBytes) >= GIB ? [GIB, 'GiB'] : [MIB, 'MiB'];
  const done = (doneBytes / unit).toFixed(1);
  if (totalBytes <= 0) return `${done} ${name} read`;
  // Cap at 100 %: corrupt regions are read twice, the second time to search for the next valid batch.
  const percent = Math.min(100, Math.floor((doneBytes / totalBytes) * 100));
  return `${done} of ${(totalBytes / unit).toFixed(1)} ${name} (${percent} %)`;
}
