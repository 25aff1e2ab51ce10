import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { createInterface } from 'node:readline';

/** A running program under test. */
export class Program {
  /** Its standard output and standard error so far. */
  readonly lines: string[] = [];
  /** Resolves when it has ended and all its output has been read. */
  readonly exited: Promise<void>;
  hasExited = false;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #events = new EventEmitter();

  constructor([executable = '', ...args]: readonly string[], env: NodeJS.ProcessEnv, cwd: string) {
    this.#child = spawn(executable, args, { env, cwd });
    for (const input of [this.#child.stdout, this.#child.stderr]) {
      createInterface({ input }).on('line', (line) => {
        this.lines.push(line);
        this.#events.emit('change');
      });
    }
    for (const emitter of [this.#child, this.#child.stdin])
      emitter.on('error', (error) => this.lines.push(`${error}`));
    this.exited = new Promise((resolve) => {
      this.#child.once('close', () => {
        this.hasExited = true;
        this.#events.emit('change');
        resolve();
      });
    });
  }

  /**
   * Returns the `nth` line that matches, counted from 1, whether it has been printed already or not.
   * @throws {Error} If the program ends without it.
   */
  async waitForLine(pattern: RegExp, nth = 1): Promise<string> {
    for (;;) {
      const line = this.lines.filter((each) => pattern.test(each))[nth - 1];
      if (line !== undefined) return line;
      if (this.hasExited) throw new Error(`The program exited without printing ${pattern}.`);
      await once(this.#events, 'change');
    }
  }

  /** Returns whether a line so far matches. */
  hasPrinted(pattern: RegExp): boolean {
    return this.lines.some((line) => pattern.test(line));
  }

  /** Writes a line to its standard input. */
  writeLine(line = ''): void {
    this.#child.stdin.write(`${line}\n`);
  }

  signal(name: NodeJS.Signals): void {
    this.#child.kill(name);
  }

  kill(): Promise<void> {
    this.signal('SIGKILL');
    return this.exited;
  }
}
