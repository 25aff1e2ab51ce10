import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { resolveChildProgram } from './entries.ts';

const RESTART_DELAY_MS = 500;
const READY_TIMEOUT_MS = 5_000;

/** Manages the watchdog process: sends it the child processes to watch, and restarts it if it exits. */
export class Watchdog {
  readonly #program = resolveChildProgram('watchdog');
  readonly #pids = new Set<number>();
  #process: ChildProcess | undefined;
  #ready: Promise<void> | undefined;
  #isClosed = false;
  readonly #directories: readonly string[];

  /** @param directories Temporary directories that the watchdog removes after killing the processes. */
  constructor(...directories: readonly string[]) {
    this.#directories = directories;
  }

  /** Starts the watchdog on the first call. Resolves when it is ready, has failed to start or has timed out. */
  async ensureStarted(): Promise<void> {
    if (this.#ready === undefined && !this.#isClosed) this.#start();
    await this.#ready;
  }

  /** As in kill(2), a negative ID stands for a process group. */
  watch(pid: number): void {
    this.#pids.add(pid);
    this.#writeLine(`+${pid}`);
  }

  unwatch(pid: number): void {
    this.#pids.delete(pid);
    this.#writeLine(`-${pid}`);
  }

  /** Stops the watchdog, which first kills all processes that it still watches. */
  close(): void {
    this.#isClosed = true;
    this.#process?.stdin?.end();
  }

  #start(): void {
    try {
      this.#spawn();
    } catch {
      // Node throws some errors instead of emitting them, such as ENOMEM and EPERM.
      this.#ready = Promise.resolve();
      this.#restart(undefined);
    }
  }

  #spawn(): void {
    // Detached, so that a signal to the lab's process group does not kill the watchdog.
    const child = spawn(process.execPath, [this.#program, ...this.#directories], {
      stdio: ['pipe', 'pipe', 'ignore'],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      detached: true,
      windowsHide: true,
    });
    this.#process = child;
    child.unref();
    unref(child.stdin);
    child.stdin?.on('error', () => undefined);
    this.#ready = waitUntilReady(child);
    child.once('error', () => this.#restart(child));
    child.once('exit', () => this.#restart(child));
    for (const pid of this.#pids) this.#writeLine(`+${pid}`);
  }

  #restart(ended: ChildProcess | undefined): void {
    if (this.#isClosed || this.#process !== ended) return;
    this.#process = undefined;
    setTimeout(() => {
      if (!this.#isClosed) this.#start();
    }, RESTART_DELAY_MS).unref();
  }

  #writeLine(line: string): void {
    this.#process?.stdin?.write(`${line}\n`);
  }
}

/** Waits for the child's first output, then unrefs the pipe so that it does not keep the lab alive. */
function waitUntilReady(child: ChildProcess): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timeout);
      unref(child.stdout);
      resolve();
    };
    const timeout = setTimeout(done, READY_TIMEOUT_MS);
    child.stdout?.once('data', done);
    child.once('error', done);
    child.once('exit', done);
  });
}

/** Unrefs a child's stdio pipe, which is a socket although it is typed as a stream. */
function unref(pipe: unknown): void {
  (pipe as Socket | null)?.unref();
}
