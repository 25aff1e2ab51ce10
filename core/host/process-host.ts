import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import type { Json } from '#core/events/events.ts';
import type {
  LaunchedProcess,
  ProcessExit,
  ProcessLauncher,
  ProcessListener,
} from '#core/lab/clients/producers/launcher.ts';
import { readProcessState } from '#core/platform/node/process-info.ts';
import { resolveChildProgram } from './entries.ts';
import { splitLines } from './line-splitter.ts';
import { Watchdog } from './watchdog.ts';

/** The child's file descriptor for the pipe that pauses it on platforms without SIGSTOP. */
const PAUSE_FD = 3;
const STATE_POLL_MS = 2;
const STATE_TIMEOUT_MS = 1_000;
const CLOSE_TIMEOUT_MS = 2_000;

export interface ProcessHostOptions {
  /** The path of the program to run instead of the producer. */
  readonly program?: string;
  readonly pauseMethod?: 'signal' | 'pipe';
}

/**
 * Runs producers as OS processes. Uses `fork` instead of Electron's `utilityProcess`, so that stdout, exit signals and
 * SIGSTOP work the same way in tests, the CLI and the desktop application.
 *
 * No producer outlives the lab. Each exits when its IPC channel closes, the remaining ones are killed on `close` or
 * exit, and the watchdog kills paused ones if the lab itself is killed.
 */
export class ProcessHost implements ProcessLauncher {
  readonly pauseMethod: 'signal' | 'pipe';
  readonly #program: string;
  readonly #running = new Set<ForkedProcess>();
  readonly #watchdog = new Watchdog();
  #isClosed = false;

  constructor(options: ProcessHostOptions = {}) {
    this.#program = options.program ?? resolveChildProgram('producer');
    this.pauseMethod = options.pauseMethod ?? (process.platform === 'win32' ? 'pipe' : 'signal');
    process.on('exit', this.#killAll);
  }

  async launch(listener: ProcessListener): Promise<LaunchedProcess> {
    if (this.#isClosed) throw Object.assign(new Error('The lab is closing.'), { code: 'ECANCELED' });
    // A running child exits with the lab by itself, so only a pause has to wait for the watchdog.
    const guarded = this.#watchdog.ensureStarted();
    const child = fork(this.#program, [], {
      execArgv: [],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      stdio: ['ignore', 'pipe', 'pipe', 'pipe', 'ipc'],
    });
    await once(child, 'spawn');
    const forked = new ForkedProcess(child, this.pauseMethod, guarded);
    this.#running.add(forked);
    this.#watchdog.watch(forked.osPid);
    attachListener(child, listener, () => {
      this.#running.delete(forked);
      this.#watchdog.unwatch(forked.osPid);
    });
    return forked;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const exits = [...this.#running].map((forked) => forked.ended);
    for (const forked of this.#running) forked.kill();
    await Promise.race([Promise.all(exits), delay(CLOSE_TIMEOUT_MS, undefined, { ref: false })]);
    this.#watchdog.close();
    process.off('exit', this.#killAll);
  }

  readonly #killAll = (): void => {
    for (const forked of this.#running) forked.kill();
  };
}

class ForkedProcess implements LaunchedProcess {
  readonly osPid: number;
  readonly ended: Promise<void>;
  readonly #child: ChildProcess;
  readonly #pauseMethod: 'signal' | 'pipe';
  /** Resolves when the watchdog is ready. */
  readonly #guarded: Promise<void>;

  constructor(child: ChildProcess, pauseMethod: 'signal' | 'pipe', guarded: Promise<void>) {
    this.#guarded = guarded;
    this.osPid = child.pid ?? -1;
    this.#child = child;
    this.#pauseMethod = pauseMethod;
    this.ended = new Promise((resolve) => {
      child.once('exit', () => resolve());
    });
  }

  send(message: Json): void {
    // Ignore errors from a closing channel; the exit is reported separately.
    if (this.#child.connected) this.#child.send(message as never, () => undefined);
  }

  async pause(): Promise<string | null> {
    await this.#guarded;
    if (this.#pauseMethod === 'pipe') {
      this.send({ kind: 'pause' });
      return null;
    }
    this.#child.kill('SIGSTOP');
    await waitForProcessState(this.osPid, (state) => state === 'T');
    return readProcessState(this.osPid);
  }

  async resume(): Promise<void> {
    if (this.#pauseMethod === 'pipe') {
      (this.#child.stdio[PAUSE_FD] as Writable).write('t');
      return;
    }
    this.#child.kill('SIGCONT');
    await waitForProcessState(this.osPid, (state) => state !== 'T');
  }

  kill(): void {
    // Unlike `process.kill`, this makes the exit event report the signal on Windows too.
    this.#child.kill('SIGKILL');
  }
}

function attachListener(child: ChildProcess, listener: ProcessListener, onEnd: () => void): void {
  child.on('message', (message) => listener.onMessage(message as unknown as Json));
  // Ignore the error from killing a process that has just exited.
  child.on('error', () => undefined);
  // Resuming a process that has exited must not crash the lab.
  child.stdio[PAUSE_FD]?.on('error', () => undefined);
  splitLines(child.stdout, (line) => listener.onLine(line, 'stdout'));
  splitLines(child.stderr, (line) => listener.onLine(line, 'stderr'));
  let exit: ProcessExit = { code: null, signal: null };
  child.once('exit', (code, signal) => {
    exit = { code, signal };
    onEnd();
    // The child's `close` event does not fire until the pause pipe is closed.
    child.stdio[PAUSE_FD]?.destroy();
  });
  child.once('close', () => listener.onExit(exit));
}

/** Polls until the OS process state matches the predicate or cannot be read. Gives up after about a second. */
async function waitForProcessState(pid: number, predicate: (state: string) => boolean): Promise<void> {
  for (let waitedMs = 0; waitedMs < STATE_TIMEOUT_MS; waitedMs += STATE_POLL_MS) {
    const state = readProcessState(pid);
    if (state === null || predicate(state)) return;
    await delay(STATE_POLL_MS);
  }
}
