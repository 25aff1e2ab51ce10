import { describeError } from '#core/base/message.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type {
  ExperimentName,
  ExperimentProgress,
  ExperimentResultView,
  ExperimentsView,
  MachineView,
} from '#core/lab-api/views/experiment-views.ts';
import { type ExperimentRunnerContext, runExperiment } from './run-experiment.ts';

interface RunningExperiment {
  readonly experiment: ExperimentName;
  readonly startedAtMs: number;
  readonly abort: AbortController;
  readonly ended: Promise<void>;
  progress: ExperimentProgress;
}

/**
 * Runs experiments one at a time, because concurrent runs would distort each other's timings. Keeps the latest result
 * of each in memory.
 */
export class ExperimentRunner {
  readonly #context: ExperimentRunnerContext;
  readonly #machine: MachineView;
  readonly #results = new Map<ExperimentName, ExperimentResultView>();
  #running: RunningExperiment | undefined;
  /** The failure of the last experiment; null if it succeeded or was cancelled. */
  #failure: ExperimentsView['failure'] = null;

  constructor(context: ExperimentRunnerContext, machine: MachineView) {
    this.#context = context;
    this.#machine = machine;
  }

  describe(): ExperimentsView {
    const running = this.#running;
    return {
      machine: this.#machine,
      running:
        running === undefined
          ? null
          : {
              experiment: running.experiment,
              startedAtMs: running.startedAtMs,
              progress: running.progress,
            },
      results: [...this.#results.values()],
      failure: this.#failure,
    };
  }

  /** @throws {LabError} EXPERIMENT_BUSY if an experiment is running. */
  assertIdle(): void {
    if (this.#running !== undefined) {
      throw labError('EXPERIMENT_BUSY', labMessage('lab.experimentRunning'), 'hint.waitOrCancel');
    }
  }

  /** Starts an experiment. @throws {LabError} EXPERIMENT_BUSY */
  start(experiment: ExperimentName): void {
    this.assertIdle();
    const abort = new AbortController();
    const startedAtMs = this.#context.clock.nowMs();
    this.#failure = null;
    const progress = { done: 0, total: 1, label: '' };
    // Deferred, so that `#running` is set before the first progress report.
    const ended = Promise.resolve().then(() => this.#measure(experiment, startedAtMs, abort.signal));
    this.#running = { experiment, startedAtMs, abort, ended, progress };
  }

  /** Cancels the running experiment and resolves when its processes have exited. */
  async cancel(): Promise<void> {
    this.#running?.abort.abort();
    await this.#running?.ended;
  }

  /** Cancels the running experiment and discards all results. */
  async reset(): Promise<void> {
    await this.cancel();
    this.#results.clear();
    this.#failure = null;
  }

  async #measure(experiment: ExperimentName, startedAtMs: number, signal: AbortSignal): Promise<void> {
    try {
      const progress = (update: ExperimentProgress): void => this.#reportProgress(update);
      const measured = await runExperiment(experiment, this.#context, { signal, progress }).finally(() =>
        this.#context.workspaces.clear('experiment'),
      );
      const atMs = this.#context.clock.nowMs();
      this.#results.set(experiment, { ...measured, atMs, tookMs: atMs - startedAtMs });
    } catch (error) {
      if (!(error instanceof TaskCancelledError)) {
        this.#failure = { experiment, reason: describeError(error) };
      }
    }
    this.#running = undefined;
    this.#context.bus.publish('experiment.progressed', { experiment, done: 0, total: 0 });
  }

  #reportProgress(progress: ExperimentProgress): void {
    const running = this.#running;
    if (running === undefined) return;
    running.progress = progress;
    const { done, total } = progress;
    this.#context.bus.publish('experiment.progressed', { experiment: running.experiment, done, total });
  }
}
