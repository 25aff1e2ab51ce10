import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { CourseText } from '#core/lab-api/views/scenario-text.ts';
import type { ScenarioRunView, ScenariosView, ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import type { SnapshotScenario, SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { LabContext, TemporaryLab } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { toRunSourceId } from './run-source.ts';
import { collectCourseText, type Scenario } from './scenario.ts';
import { ScenarioContext } from './scenario-context.ts';
import { type ScenarioOutline, ScenarioRun } from './scenario-run.ts';

/** Holds every request of a run. The largest run fills a producer's 32 MiB buffer twice. */
const FRAME_BYTES_MAX = 72 * 1024 * 1024;

/** The scenario and variant to run. */
export interface ScenarioRunRequest {
  readonly scenario: string;
  /** Defaults to the scenario's first variant. */
  readonly variant?: ScenarioVariant;
}

interface RunningScenario {
  readonly scenarioRun: ScenarioRun;
  readonly ended: Promise<ScenarioRunView>;
}

/**
 * Runs scenarios one at a time, each in a temporary lab. A run's lab remains readable until
 * the next run starts or the user's lab stops.
 */
export class ScenarioRunner {
  readonly #lab: LabContext;
  readonly #runner: Runner;
  readonly #catalogue: readonly Scenario[];
  readonly #lastRuns = new Map<string, ScenarioRunView>();
  #running: ScenarioRun | undefined;
  #latest: { readonly scenarioRun: ScenarioRun; readonly temporary: TemporaryLab } | undefined;

  #nextRunId = 1;

  constructor(lab: LabContext, catalogue: readonly Scenario[]) {
    this.#lab = lab;
    this.#runner = new Runner(lab);
    this.#catalogue = catalogue;
  }

  /** Returns the text of every scenario and claim, in both languages. */
  getText(): CourseText {
    return collectCourseText(this.#catalogue);
  }

  list(): ScenariosView {
    return {
      scenarios: this.#catalogue.map(({ id, claims, variants }) => ({ id, claims, variants })),
      lastRuns: [...this.#lastRuns.values()],
      current: this.#running?.view() ?? null,
    };
  }

  /**
   * Starts a run. The returned `ended` promise resolves when the run ends, even if the scenario fails.
   * @throws {LabError} NO_SUCH_SCENARIO, NO_SUCH_VARIANT, SCENARIO_BUSY
   * @throws {ConfigException} If the requested settings are invalid.
   */
  start(request: ScenarioRunRequest): RunningScenario {
    const scenario = this.#getScenario(request.scenario);
    const variant = resolveVariant(scenario, request.variant);
    this.assertIdle();
    const run = this.#runner.begin();
    const scenarioRun = new ScenarioRun({
      clock: this.#lab.clock,
      scenario,
      runId: this.#nextRunId++,
      task: run.task,
      variant,
      onChange: () => this.#publishChange(scenarioRun),
    });
    this.#running = scenarioRun;
    const ended = this.#runner.enqueue(() => this.#runAndSave(scenario, variant, run, scenarioRun));
    return { scenarioRun, ended };
  }

  /**
   * Guards operations that would interfere with a running scenario.
   * @throws {LabError} SCENARIO_BUSY
   */
  assertIdle(): void {
    if (this.#running === undefined) return;
    throw labError('SCENARIO_BUSY', labMessage('lab.scenarioRunning'), 'hint.waitOrCancel');
  }

  /** Returns the export selection of a finished run. @throws {LabError} NO_SUCH_RUN if its data has been deleted. */
  getExport(runId: number): ScenarioExport {
    const view = this.#latest?.scenarioRun.view();
    if (view?.runId !== runId) {
      throw labError('NO_SUCH_RUN', labMessage('lab.noRun', { run: runId }), 'hint.rerunScenario');
    }
    return toScenarioExport(this.#getScenario(view.scenario), view);
  }

  /** Returns the stopped temporary lab of the latest run, if `sourceId` is its ID. */
  findTemporaryLab(sourceId: string): LabContext | undefined {
    return this.#latest?.scenarioRun.sourceId === sourceId ? this.#latest.temporary.lab : undefined;
  }

  /** Cancels the current run and resolves when it has ended. */
  async cancel(): Promise<void> {
    await this.#runner.cancel();
  }

  /** Cancels any run and deletes the temporary lab. */
  async close(): Promise<void> {
    await this.cancel();
    await this.#deleteData();
  }

  async #runAndSave(
    scenario: Scenario,
    variant: ScenarioVariant,
    run: Run,
    scenarioRun: ScenarioRun,
  ): Promise<ScenarioRunView> {
    const result = await run.execute(async () => {
      await this.#deleteData();
      await run.withCluster(
        {
          brokerCount: scenario.brokerCount,
          transactionVersion: variant.transactionVersion,
          frameBytesMax: FRAME_BYTES_MAX,
        },
        (clusterRun) => {
          const context = new ScenarioContext({ run: clusterRun, scenario, variant, scenarioRun });
          scenarioRun.topics = context.topics;
          // A fault or a paused process can block a cancelled scenario indefinitely, so it is not awaited.
          return clusterRun.task.race(scenario.run(context));
        },
        (temporary) => {
          this.#latest = { scenarioRun, temporary };
        },
      );
    });
    scenarioRun.end(result);
    const view = scenarioRun.view();
    this.#running = undefined;
    if (view.state !== 'cancelled') this.#lastRuns.set(toVariantKey(scenario.id, variant), view);
    this.#publishChange(scenarioRun);
    return view;
  }

  async #deleteData(): Promise<void> {
    const temporary = this.#latest?.temporary;
    this.#latest = undefined;
    await temporary?.remove();
  }

  #getScenario(id: string): Scenario {
    const scenario = this.#catalogue.find((candidate) => candidate.id === id);
    if (scenario === undefined) throw labError('NO_SUCH_SCENARIO', labMessage('lab.noScenario', { id }));
    return scenario;
  }

  #publishChange(scenarioRun: ScenarioRun): void {
    const { runId, scenario, state } = scenarioRun.view();
    this.#lab.bus.publish('scenario.changed', { run: runId, scenario, state });
  }
}

function toVariantKey(scenario: string, { profile, transactionVersion }: ScenarioVariant): string {
  return `${scenario} ${profile} ${transactionVersion}`;
}

function resolveVariant(scenario: Scenario, requested: ScenarioVariant | undefined): ScenarioVariant {
  const { id, variants } = scenario;
  const variant =
    requested === undefined
      ? variants[0]
      : variants.find((candidate) => toVariantKey(id, candidate) === toVariantKey(id, requested));
  if (variant === undefined) {
    throw labError('NO_SUCH_VARIANT', labMessage('lab.noVariant', { id }));
  }
  return variant;
}

/** The topics, time range, definition and results of a scenario run, for inclusion in a log snapshot. */
interface ScenarioExport {
  readonly selection: SnapshotSelection & { readonly source: string };
  readonly scenario: SnapshotScenario;
}

/** Returns the input for exporting a run as a log snapshot. */
function toScenarioExport(
  { id, chapter, claims, steps }: ScenarioOutline,
  run: ScenarioRunView,
): ScenarioExport {
  const { profile, transactionVersion, release, outcomes } = run;
  const checks = run.steps.flatMap((step) =>
    step.checks.map((check) => ({ step: step.id, ...check, ok: check.result !== 'failed' })),
  );
  return {
    selection: {
      // The run has a cluster of its own, so no filter is needed and its logs stay unchanged.
      topics: [],
      transactionalIds: [],
      fromMs: run.startedAtMs,
      toMs: run.endedAtMs,
      source: toRunSourceId(run.runId),
    },
    scenario: {
      id,
      definition: {
        chapter,
        claims,
        steps,
        profile,
        transactionVersion,
        ...(release === undefined ? {} : { release }),
      },
      verdicts: outcomes.map((outcome) => ({
        ...outcome,
        checks: checks.filter(({ claim }) => claim === outcome.claim),
      })),
    },
  };
}
