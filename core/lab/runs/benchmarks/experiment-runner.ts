import { describeError } from '#core/base/message.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import type {
  ExperimentName,
  ExperimentProgress,
  ExperimentResults,
  ExperimentResultView,
  ExperimentsView,
  MachineView,
  TaggedExperimentResult,
} from '#core/lab-api/views/experiment-views.ts';
import type { LabContext } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { ACKS_RUN_COUNT, measureAcks } from './acks.ts';
import { BATCHING_RUN_COUNT, measureBatching } from './batching.ts';
import { CODECS_RUN_COUNT, measureCodecs } from './codecs.ts';
import { IDEMPOTENCE_RUN_COUNT, measureIdempotenceCost } from './idempotence-cost.ts';
import { measurePartitioners, PARTITIONERS_RUN_COUNT } from './partitioners.ts';
import type { RunListener } from './run-benchmark.ts';
import { measureSlowBroker, SLOW_BROKER_RUN_COUNT } from './slow-broker.ts';

type Experiment<Result> = {
  readonly total: number;
  readonly measure: (run: Run, options: object, onRun: RunListener) => Promise<Result>;
};

const DEFINITIONS: { readonly [E in ExperimentName]: Experiment<ExperimentResults[E]> } = {
  partitioner: {
    total: PARTITIONERS_RUN_COUNT + SLOW_BROKER_RUN_COUNT,
    measure: async (...args) => ({
      race: await measurePartitioners(...args),
      slowBroker: await measureSlowBroker(...args),
    }),
  },
  batching: { total: BATCHING_RUN_COUNT, measure: measureBatching },
  codecs: { total: CODECS_RUN_COUNT, measure: measureCodecs },
  acks: { total: ACKS_RUN_COUNT, measure: measureAcks },
  idempotence: { total: IDEMPOTENCE_RUN_COUNT, measure: measureIdempotenceCost },
};

/**
 * Runs an experiment with its default options, and reports progress before each measured run.
 * @throws {TaskCancelledError}
 */
export async function runExperiment(
  experiment: ExperimentName,
  run: Run,
  onProgress: (progress: ExperimentProgress) => void,
): Promise<TaggedExperimentResult> {
  const { total, measure } = DEFINITIONS[experiment];
  let done = 0;
  const result = await measure(run, {}, (label) => onProgress({ done: done++, total, label }));
  return { experiment, result } as TaggedExperimentResult;
}

/**
 * Runs experiments one at a time, because concurrent runs would distort each other's timings. Keeps the latest result
 * of each in memory.
 */
export class ExperimentRunner {
  readonly #runner: Runner;
  readonly #machine: MachineView;
  readonly #results = new Map<ExperimentName, ExperimentResultView>();
  #running: ExperimentsView['running'] = null;
  /** The failure of the last experiment; null if it succeeded or was cancelled. */
  #failure: ExperimentsView['failure'] = null;

  constructor(lab: LabContext, machine: MachineView) {
    this.#runner = new Runner(lab);
    this.#machine = machine;
  }

  describe(): ExperimentsView {
    return {
      machine: this.#machine,
      running: this.#running,
      results: [...this.#results.values()],
      failure: this.#failure,
    };
  }

  /** @throws {LabError} EXPERIMENT_BUSY if an experiment is running. */
  assertIdle(): void {
    if (this.#running !== null) {
      throw labError('EXPERIMENT_BUSY', labMessage('lab.experimentRunning'), 'hint.waitOrCancel');
    }
  }

  /** Starts an experiment. @throws {LabError} EXPERIMENT_BUSY */
  start(experiment: ExperimentName): void {
    this.assertIdle();
    const run = this.#runner.begin();
    const startedAtMs = run.lab.clock.nowMs();
    this.#failure = null;
    this.#running = { experiment, startedAtMs, progress: { done: 0, total: 1, label: '' } };
    void this.#runner.enqueue(() => this.#measure(experiment, run, startedAtMs));
  }

  /** Cancels the running experiment and resolves when its processes have exited. */
  cancel(): Promise<void> {
    return this.#runner.cancel();
  }

  /** Cancels the running experiment and discards all results. */
  async reset(): Promise<void> {
    await this.cancel();
    this.#results.clear();
    this.#failure = null;
  }

  async #measure(experiment: ExperimentName, run: Run, startedAtMs: number): Promise<void> {
    const { lab } = run;
    const result = await run.execute(async () => {
      const measured = await runExperiment(experiment, run, (progress) => {
        this.#running = { experiment, startedAtMs, progress };
        lab.bus.publish('experiment.progressed', { experiment, done: progress.done, total: progress.total });
      });
      const atMs = lab.clock.nowMs();
      this.#results.set(experiment, { ...measured, atMs, tookMs: atMs - startedAtMs });
    });
    if (result.state === 'failed') this.#failure = { experiment, reason: describeError(result.error) };
    this.#running = null;
    lab.bus.publish('experiment.progressed', { experiment, done: 0, total: 0 });
  }
}
