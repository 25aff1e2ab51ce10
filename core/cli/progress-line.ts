/** Used when the terminal reports no width, or a width of 0. */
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
    this.#stream.write(CLEAR_LINE + text.slice(0, width));
    this.#isShown = true;
  }

  /** Erases the line. */
  clear(): void {
    if (!this.#isShown) return;
    this.#stream.write(CLEAR_LINE);
    this.#isShown = false;
  }
}
