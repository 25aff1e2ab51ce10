import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { BrokerDirectory, BrokerLauncher, LaunchedBroker } from '#core/lab/brokers/broker-launcher.ts';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { resolveChildProgram } from './entries.ts';
import { splitLines } from './line-splitter.ts';
import type { Watchdog } from './watchdog.ts';

const READY_LINE = /^ready 127\.0\.0\.1:(\d+)$/;
const READY_TIMEOUT_MS = 30_000;

type StartOptions = Parameters<BrokerDirectory['start']>[0];

/**
 * Runs `fencepost broker` child processes on temporary data directories. They never outlive the lab: they are killed on
 * `close`, on exit, or by the watchdog if the lab itself is killed.
 */
export class BrokerHost implements BrokerLauncher {
  readonly #watchdog: Watchdog;
  readonly #directories = new Set<TemporaryBrokerDirectory>();

  constructor(watchdog: Watchdog) {
    this.#watchdog = watchdog;
  }

  createDirectory(): BrokerDirectory {
    const directory = new TemporaryBrokerDirectory(this.#watchdog, () => this.#directories.delete(directory));
    this.#directories.add(directory);
    return directory;
  }

  async close(): Promise<void> {
    await Promise.all([...this.#directories].map((directory) => directory.remove()));
  }

  /** Kills all brokers without waiting, for use in an `exit` handler. */
  killAll(): void {
    for (const directory of this.#directories) directory.killNow();
  }
}

class TemporaryBrokerDirectory implements BrokerDirectory {
  readonly directory = createTemporaryDirectory('broker');
  readonly #watchdog: Watchdog;
  readonly #onRemove: () => void;
  #running: BrokerProcess | undefined;

  constructor(watchdog: Watchdog, onRemove: () => void) {
    this.#watchdog = watchdog;
    this.#onRemove = onRemove;
  }

  async start(options: StartOptions): Promise<LaunchedBroker> {
    await this.#watchdog.ensureStarted();
    const child = this.#spawn(options);
    if (options.onEvent !== undefined) readEvents(child, options.onEvent);
    const running = new BrokerProcess(child);
    this.#running = running;
    const { osPid } = running;
    this.#watchdog.watch(osPid);
    void running.ended.then(() => this.#watchdog.unwatch(osPid));
    const port = await waitForPort(child, running);
    return { osPid, port, kill: () => running.kill() };
  }

  async remove(): Promise<void> {
    await this.#running?.kill();
    this.killNow();
  }

  killNow(): void {
    void this.#running?.kill();
    removeTemporaryDirectory(this.directory);
    this.#onRemove();
  }

  #spawn({ port, transactionVersion, onEvent }: StartOptions): ChildProcess {
    const { execArgv, path } = resolveChildProgram('cli');
    const data = ['--port', String(port), '--data', this.directory];
    const version = ['--transaction-version', String(transactionVersion)];
    const events = onEvent === undefined ? [] : ['--events'];
    return spawn(process.execPath, [...execArgv, path, 'broker', ...data, ...version, ...events], {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
      windowsHide: true,
    });
  }
}

class BrokerProcess {
  readonly osPid: number;
  readonly ended: Promise<void>;
  readonly #child: ChildProcess;

  constructor(child: ChildProcess) {
    this.osPid = child.pid ?? -1;
    this.#child = child;
    this.ended = new Promise((resolve) => {
      child.once('exit', () => resolve());
      child.once('error', () => resolve());
    });
  }

  kill(): Promise<void> {
    this.#child.kill('SIGKILL');
    return this.ended;
  }
}

/** Resolves with the port from the broker's `ready` line. Rejects with its last error output if it exits first. */
function waitForPort(child: ChildProcess, running: BrokerProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    let failureReason = 'it produced no output';
    const timeout = setTimeout(() => {
      void running.kill();
      failureReason = `it was not ready within ${READY_TIMEOUT_MS / 1000} s`;
    }, READY_TIMEOUT_MS);
    splitLines(child.stderr, (line) => {
      failureReason = line;
    });
    splitLines(child.stdout, (line) => {
      const port = READY_LINE.exec(line)?.[1];
      if (port === undefined) return;
      clearTimeout(timeout);
      resolve(Number(port));
    });
    child.once('error', (error) => {
      failureReason = error.message;
    });
    void running.ended.then(() => {
      clearTimeout(timeout);
      reject(new Error(`The broker process did not start: ${failureReason}`));
    });
  });
}

/** Parses the output of `broker --events`, whose lines can be longer than `splitLines` allows. */
function readEvents({ stdout }: ChildProcess, onEvent: (event: AnyEvent) => void): void {
  if (stdout === null) return;
  createInterface({ input: stdout }).on('line', (line) => {
    let event: AnyEvent;
    try {
      event = JSON.parse(line);
    } catch {
      // Skip a line that is not an event: the `ready` line, or a line that SIGKILL truncated.
      return;
    }
    onEvent(event);
  });
}
