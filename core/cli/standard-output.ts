import { escapeForTerminal } from '#core/base/escape-unprintable.ts';
import type { DumpOutput } from '#core/inspect/dump/dump-context.ts';
import { writeStderr } from './command.ts';

const FLUSH_THRESHOLD_CHARS = 1 << 16;

/** Output for commands that print large amounts of text. Buffers stdout into large writes and respects backpressure. */
export class StandardOutput implements DumpOutput {
  readonly #isVerbatim: boolean;
  #buffered: string[] = [];
  #bufferedChars = 0;
  #lastText = '\n';

  /** @param options.isVerbatimInPipes Whether control characters are escaped only if stdout is a terminal. */
  constructor({ isVerbatimInPipes = false } = {}) {
    this.#isVerbatim = isVerbatimInPipes && !process.stdout.isTTY;
  }

  print(text: string): void {
    if (text === '') return;
    this.#buffered.push(text);
    this.#bufferedChars += text.length;
    this.#lastText = text;
  }

  endLine(): void {
    if (!this.#lastText.endsWith('\n')) this.print('\n');
  }

  printError(line: string): void {
    this.#flush();
    writeStderr(`${line}\n`);
  }

  get isFull(): boolean {
    return this.#bufferedChars >= FLUSH_THRESHOLD_CHARS;
  }

  async drain(): Promise<void> {
    if (!this.#flush()) await new Promise<void>((resolve) => process.stdout.once('drain', resolve));
  }

  /** Writes the buffered text. Returns false if the caller must wait for `drain`. */
  #flush(): boolean {
    const buffered = this.#buffered;
    if (buffered.length === 0) return true;
    this.#buffered = [];
    this.#bufferedChars = 0;
    // A record can be hundreds of megabytes of text, so write large strings separately instead of joining them.
    const texts = buffered.some((text) => text.length > FLUSH_THRESHOLD_CHARS)
      ? buffered
      : [buffered.join('')];
    return texts
      .map((text) => process.stdout.write(this.#isVerbatim ? text : escapeForTerminal(text)))
      .every((hasRoom) => hasRoom);
  }
}
