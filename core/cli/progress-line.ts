import { escapeUnprintable } from '#core/base/escape-unprintable.ts';

/** The width to assume when the terminal reports no width, or a width of 0. */
const DEFAULT_COLUMNS = 80;
const CLEAR_LINE = '\r\u001b[K';

/** The subset of `process.stderr` that progress output needs. */
export interface TerminalStream {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
  write(text: string): unknown;
}

/** A terminal status line that is overwritten in place. Writes nothing if the stream is not a TTY. */
export class ProgressLine {
  readonly #stream: TerminalStream;
  #isShown = false;

  constructor(stream: TerminalStream) {
    this.#stream = stream;
  }

  /** Replaces the line with `text`, truncated to the terminal width because a wrapped line cannot be erased. */
  show(text: string): void {
    if (this.#stream.isTTY !== true) return;
    const width = Math.max(1, (this.#stream.columns || DEFAULT_COLUMNS) - 1);
    this.#stream.write(CLEAR_LINE + escapeUnprintable(text).slice(0, width));
    this.#isShown = true;
  }

  /** Erases the line. */
  clear(): void {
    if (!this.#isShown) return;
    this.#stream.write(CLEAR_LINE);
    this.#isShown = false;
  }
}

const GIB = 1 << 30;
const MIB = 1 << 20;
/** Progress is shown only after this delay, so short operations show none. */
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
  const [unitBytes, unitName] = Math.max(doneBytes, totalBytes) >= GIB ? [GIB, 'GiB'] : [MIB, 'MiB'];
  const done = (doneBytes / unitBytes).toFixed(1);
  if (totalBytes <= 0) return `${done} ${unitName} read`;
  // Cap at 100 %: corrupt regions are read twice, the second time to search for the next valid batch.
  const percent = Math.min(100, Math.floor((doneBytes / totalBytes) * 100));
  return `${done} of ${(totalBytes / unitBytes).toFixed(1)} ${unitName} (${percent} %)`;
}
