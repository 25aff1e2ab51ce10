import * as v from 'valibot';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { toRunSourceId } from '#core/lab-api/run-source.ts';
import { CLAIM_OUTCOME } from '#core/lab-api/stored-run.ts';
import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import type { CourseText } from '#core/lab-api/views/scenario-text.ts';
import type {
  ClaimOutcome,
  ScenarioRunView,
  ScenariosView,
  ScenarioVariant,
  ScenarioView,
} from '#core/lab-api/views/scenario-views.ts';
import type { SnapshotScenario, SnapshotSelection } from '#core/lab-api/views/snapshot-views.ts';
import type { Story } from '#core/lab-api/views/story-views.ts';
import type { LabContext, TemporaryLab } from '../lab-context.ts';
import { type Run, Runner } from '../runner.ts';
import { countWrites, EditedRunComplete, rejectOnStall, resolveEdits } from './edited-run.ts';
import { toLessonStory } from './lesson-story.ts';
import { collectCourseText, type Scenario } from './scenario.ts';
import { ScenarioContext } from './scenario-context.ts';
import { type ScenarioOutline, ScenarioRun } from './scenario-run.ts';

const PROGRESS_KEY = 'scenarios.progress';
const PROGRESS_SCHEMA = v.record(v.string(), v.array(CLAIM_OUTCOME));
/** Holds every request of a run. The largest run fills a producer's 32 MiB buffer twice. */
const FRAME_BYTES_MAX = 72 * 1024 * 1024;
/** The key in `#lastRuns` of the latest run with edited settings. */
const EDITED_RUN_KEY = 'edited';

/** The scenario and variant to run. */
export interface ScenarioRunRequest {
  readonly scenario: string;
  /** Defaults to the scenario's first variant. */
  readonly variant?: ScenarioVariant;
  /** Values for the lesson's settings. If any differs from the script, the run asserts nothing and is not saved. */
  readonly settings?: LessonSettings | undefined;
}

interface RunningScenario {
  readonly scenarioRun: ScenarioRun;
  readonly ended: Promise<ScenarioRunView>;
}

/**
 * Runs guided scenarios one at a time, each in a temporary lab, and stores the course progress. A run's lab remains readable until
 * the next run starts or the user's lab stops.
 */
export class ScenarioRunner {
  readonly #lab: LabContext;
  readonly #runner: Runner;
  readonly #catalogue: readonly Scenario[];
  readonly #lastRuns = new Map<string, ScenarioRunView>();
  #progress: { readonly [variantKey: string]: readonly ClaimOutcome[] };
  #running: ScenarioRun | undefined;
  #latest: { readonly scenarioRun: ScenarioRun; readonly temporary: TemporaryLab } | undefined;
  #nextRunId = 1;
  #queue: ScenarioRunRequest[] = [];

  constructor(lab: LabContext, catalogue: readonly Scenario[]) {
    this.#lab = lab;
    this.#runner = new Runner(lab);
    this.#catalogue = catalogue;
    this.#progress = lab.state.read(PROGRESS_KEY, PROGRESS_SCHEMA) ?? {};
  }

  /** Returns the text of every scenario and claim, in both languages. */
  getText(): CourseText {
    return collectCourseText(this.#catalogue);
  }

  list(): ScenariosView {
    return {
      scenarios: this.#catalogue.map((scenario) => this.#view(scenario)),
      current: this.#running?.view() ?? null,
      editedRun: this.#lastRuns.get(EDITED_RUN_KEY) ?? null,
      waitingRuns: this.#queue.length,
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
    const edits = resolveEdits(this.#lab, variant, scenario.lesson, request.settings ?? {});
    const run = this.#runner.begin();
    const scenarioRun = new ScenarioRun({
      clock: this.#lab.clock,
      scenario,
      runId: this.#nextRunId++,
      task: run.task,
      variant,
      edits,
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
    const view = [...this.#lastRuns.values()].find((candidate) => candidate.runId === runId);
    if (view?.hasData !== true) {
      throw labError('NO_SUCH_RUN', labMessage('lab.noRun', { run: runId }), 'hint.rerunScenario');
    }
    return toScenarioExport(this.#getScenario(view.scenario), view);
  }

  /** Runs every variant of every scenario, one after the other. */
  startAll(): void {
    this.#queue = this.#catalogue.flatMap((scenario) =>
      scenario.variants.map((variant) => ({ scenario: scenario.id, variant })),
    );
    this.#startNext();
  }

  /** Returns the stopped temporary lab of the latest run, if `sourceId` is its ID. */
  findTemporaryLab(sourceId: string): LabContext | undefined {
    return this.#latest?.scenarioRun.sourceId === sourceId ? this.#latest.temporary.lab : undefined;
  }

  /** Returns the story of the latest run, if `sourceId` is its ID. */
  findStory(sourceId: string): Story | undefined {
    const run = this.#latest?.scenarioRun.sourceId === sourceId ? this.#latest.scenarioRun.view() : undefined;
    return run && toLessonStory(this.#getScenario(run.scenario), run);
  }

  /** Cancels the current run and all queued runs. Resolves when the current run has ended. */
  async cancel(): Promise<void> {
    this.#queue = [];
    await this.#runner.cancel();
  }

  /** Cancels any run and deletes the temporary lab. */
  async close(): Promise<void> {
    await this.cancel();
    await this.#deleteData();
  }

  /** Like `close`, and optionally deletes the results and course progress. */
  async reset({ includeProgress }: { readonly includeProgress: boolean }): Promise<void> {
    await this.close();
    if (!includeProgress) return;
    this.#lab.state.write(PROGRESS_KEY, {});
    this.#progress = {};
    this.#lastRuns.clear();
  }

  #startNext(): void {
    if (this.#running !== undefined) return;
    const request = this.#queue.shift();
    if (request !== undefined) this.start(request);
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
        (clusterRun) => this.#runScript(scenario, variant, clusterRun, scenarioRun),
        (temporary) => {
          this.#latest = { scenarioRun, temporary };
        },
      );
    });
    scenarioRun.end(result);
    const view = scenarioRun.view();
    this.#running = undefined;
    if (view.state !== 'cancelled') this.#save(view);
    this.#publishChange(scenarioRun);
    this.#startNext();
    return view;
  }

  async #runScript(
    scenario: Scenario,
    variant: ScenarioVariant,
    run: Run,
    scenarioRun: ScenarioRun,
  ): Promise<void> {
    const context = new ScenarioContext({ run, scenario, variant, scenarioRun });
    try {
      const scriptAndWatchdog = [scenario.run(context)];
      if (context.hasConfigEdits) scriptAndWatchdog.push(rejectOnStall(run, this.#lab.bus, context));
      // A fault or a paused process can block a cancelled scenario indefinitely, so it is not awaited.
      await run.task.race(Promise.race(scriptAndWatchdog));
    } catch (error) {
      if (error instanceof EditedRunComplete) return;
      const lastStep = scenarioRun.view().steps.findLast(({ state }) => state !== 'waiting');
      if (lastStep !== undefined) await context.recordStepEnd(lastStep.id);
      throw error;
    } finally {
      const totals = scenarioRun.topics.map((topic) => countWrites(run.lab.history, topic));
      scenarioRun.recording = { endSeq: context.mark(), totals };
    }
  }

  #save(view: ScenarioRunView): void {
    const key = view.edits === null ? toVariantKey(view.scenario, view) : EDITED_RUN_KEY;
    this.#lastRuns.set(key, view);
    if (view.edits !== null) return;
    this.#progress = { ...this.#progress, [key]: view.outcomes };
    // After a disk error the result is still shown, and the next run saves the progress again.
    ignoreDiskError(() => this.#lab.state.write(PROGRESS_KEY, this.#progress));
  }

  async #deleteData(): Promise<void> {
    for (const [key, view] of this.#lastRuns)
      if (view.hasData) this.#lastRuns.set(key, withoutDataReferences(view));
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

  #view({ id, chapter, claims, variants, steps, question, lesson }: Scenario): ScenarioView {
    const lastRuns = variants.flatMap((variant) => this.#lastRuns.get(toVariantKey(id, variant)) ?? []);
    const progress = variants.map((variant) => ({
      variant,
      outcomes: this.#progress[toVariantKey(id, variant)] ?? [],
    }));
    return {
      id,
      chapter,
      claims,
      variants,
      steps,
      hasQuestion: question !== undefined,
      lesson,
      progress,
      lastRuns,
    };
  }
}

function withoutDataReferences(view: ScenarioRunView): ScenarioRunView {
  const steps = view.steps.map((step) => ({
    ...step,
    checks: step.checks.map((check) => ({ ...check, refs: [] })),
  }));
  return { ...view, steps, hasData: false, topics: [], processes: [] };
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
  { id, chapter, claims, steps, question }: ScenarioOutline,
  run: ScenarioRunView,
): ScenarioExport {
  const { profile, transactionVersion, release, outcomes } = run;
  const checks = run.steps.flatMap((step) =>
    step.checks.map((check) => ({ step: step.id, ...check, ok: check.result !== 'failed' })),
  );
  return {
    selection: {
      topics: run.topics,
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
        question: question ?? null,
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
