/** The run lifecycle that the demo, lessons and scenarios share. */

import { type Cancel, sleep } from '#core/base/clock.ts';
import { Scope } from '#core/base/scope.ts';
import { SerialQueue } from '#core/base/serial-queue.ts';
import { Task } from '#core/base/task.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import type { Workspace } from '#core/lab-api/workspace.ts';
import type { LabProcess } from '../clients/producers/lab-process.ts';
import type { StartedProcess } from '../clients/producers/process-manager.ts';
import type { LabContext, TemporaryLab, TemporaryLabOptions } from './lab-context.ts';

const POLL_MS = 5;
/** The default timeout of `waitFor`, which only a stuck run reaches. */
const DEFAULT_WAIT_TIMEOUT_MS = 60_000;

/** A non-transactional producer that sends only on command. */
const PRODUCER_DEFAULTS = {
  transactionalId: null,
  recordsPerTransaction: 1,
  transactionsPerSecond: 0,
  transactionTimeoutMs: 60_000,
  config: {},
};

/** The settings of a run's producer that differ from the defaults. */
export type RunProducerSettings = Pick<ProducerSettings, 'name' | 'topic'> & Partial<ProducerSettings>;

/** Returns the awaited value, or undefined or false while there is none. */
export type Probe<T> = () => T | undefined | false | Promise<T | undefined | false>;

/** The way in which a run ended. */
export type RunResult =
  { readonly state: 'done' | 'cancelled' } | { readonly state: 'failed'; readonly error: unknown };

/**
 * One run in a lab. Stopping it kills its processes and removes its faults, but leaves its data. A stopped run throws
 * `TaskCancelledError` instead of starting anything.
 */
export class Run {
  readonly lab: LabContext;
  /** Cancelled when the run stops. */
  readonly task: Task;
  readonly #abort = new AbortController();
  readonly #scope = new Scope();
  /** The results of `withCluster`. */
  readonly #clusterUses: Promise<unknown>[] = [];

  constructor(lab: LabContext) {
    this.lab = lab;
    this.task = new Task({ clock: lab.clock, signal: this.#abort.signal });
  }

  /** Awaits `body` and stops the run. Errors are reported in the result. */
  async execute(body: () => Promise<void>): Promise<RunResult> {
    try {
      this.task.throwIfCancelled();
      await body();
      return { state: 'done' };
    } catch (error) {
      return this.#abort.signal.aborted ? { state: 'cancelled' } : { state: 'failed', error };
    } finally {
      this.stop();
    }
  }

  /** Cancels the task and runs the cleanup functions. Idempotent. */
  stop(): void {
    this.#abort.abort();
    this.#scope.close();
  }

  /** Registers `cleanup` to be called when the run stops, and returns it. A stopped run calls it at once and throws. */
  onStop(cleanup: Cancel): Cancel {
    this.#scope.add(cleanup);
    this.task.throwIfCancelled();
    return cleanup;
  }

  /**
   * Calls `body` with a run in a new temporary lab. That lab, and any that `body` started, are stopped before the returned
   * promise settles.
   * @param body Must settle promptly once its run has stopped.
   * @param keep Takes over the temporary lab, and must remove it later. If omitted, or if this run has stopped, the lab is removed at once.
   */
  withCluster<T>(
    options: TemporaryLabOptions,
    body: (run: Run) => Promise<T>,
    keep?: (temporary: TemporaryLab) => void,
  ): Promise<T> {
    const use = async (): Promise<T> => {
      this.task.throwIfCancelled();
      const temporary = await this.lab.startTemporaryLab(options);
      const run = new Run(temporary.lab);
      try {
        this.onStop(() => run.stop());
        return await body(run);
      } finally {
        run.stop();
        await Promise.allSettled(run.#clusterUses);
        const isKept = keep !== undefined && !this.#abort.signal.aborted;
        if (isKept) keep(temporary);
        await (isKept ? temporary.stop() : temporary.remove());
      }
    };
    const result = use();
    this.#clusterUses.push(result);
    return result;
  }

  /** Starts a producer process without waiting for its initialisation. */
  async startProducer(
    settings: RunProducerSettings,
    workspace: Workspace = 'scenario',
  ): Promise<StartedProcess> {
    this.task.throwIfCancelled();
    const { processes } = this.lab;
    const started = await processes.start({ ...PRODUCER_DEFAULTS, ...settings }, { workspace });
    if (this.#abort.signal.aborted) {
      started.ready.catch(() => undefined);
      await processes.remove(started.process);
    }
    this.onStop(() => void started.process.kill());
    return started;
  }

  /** Starts a producer process and waits until it is initialised. */
  async startReadyProducer(settings: RunProducerSettings, workspace?: Workspace): Promise<LabProcess> {
    const { process, ready } = await this.startProducer(settings, workspace);
    await ready;
    return process;
  }

  /** Polls `probe` for a value. Returns undefined after `timeoutMs` or once the run has stopped. */
  async waitFor<T>(probe: Probe<T>, timeoutMs = DEFAULT_WAIT_TIMEOUT_MS): Promise<T | undefined> {
    const { clock } = this.lab;
    const untilMs = clock.monotonicMs() + timeoutMs;
    while (!this.#abort.signal.aborted) {
      const value = await probe();
      if (value !== undefined && value !== false) return value;
      if (clock.monotonicMs() >= untilMs) break;
      await sleep(clock, POLL_MS);
    }
    return undefined;
  }
}

/** Keeps at most one run active, and serialises the operations on it. */
export class Runner {
  readonly #lab: LabContext;
  #run: Run | undefined;
  readonly #queue = new SerialQueue();

  constructor(lab: LabContext) {
    this.#lab = lab;
  }

  /** Stops the current run and returns a new one. */
  begin(): Run {
    this.#run?.stop();
    this.#run = new Run(this.#lab);
    return this.#run;
  }

  /** Calls `operation` asynchronously, once all earlier operations have settled. */
  enqueue<T>(operation: () => Promise<T>): Promise<T> {
    return this.#queue.enqueue(operation);
  }

  /** Stops the current run and waits for the queued operations. */
  async cancel(): Promise<void> {
    this.#run?.stop();
    await this.#queue.whenSettled();
  }
}
