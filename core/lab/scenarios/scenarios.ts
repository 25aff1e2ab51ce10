import * as v from 'valibot';
import { isDiskError } from '#core/base/disk-error.ts';
import { Scope } from '#core/base/scope.ts';
import { CLAIM_OUTCOME } from '#core/lab-api/kept-run.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import type {
  ClaimOutcome,
  ScenarioRunView,
  ScenariosView,
  ScenarioVariant,
  ScenarioView,
} from '#core/lab-api/scenario-views.ts';
import type { TransactionVersion } from '#core/lab-api/views.ts';
import { CATALOGUE } from './catalogue.ts';
import { type RunAsEvidence, runAsEvidence } from './run-as-evidence.ts';
import type { Scenario } from './scenario.ts';
import { ScenarioBook } from './scenario-book.ts';
import { ScenarioFailure } from './scenario-errors.ts';
import { ScenarioStage } from './scenario-stage.ts';
import type { ScenarioWorld } from './scenario-world.ts';

const PROGRESS_KEY = 'scenarios.progress';
const PROGRESS = v.record(v.string(), v.array(CLAIM_OUTCOME));
/** Holds the user's transaction version while a run uses a different one. */
const USER_VERSION_KEY = 'scenarios.userTransactionVersion';

/** The scenario and variant to run. */
export interface RunRequest {
  readonly scenario: string;
  /** The scenario's first variant when left out. */
  readonly variant?: ScenarioVariant;
  /** False: its question is skipped. */
  readonly hasPerson: boolean;
}

interface Running {
  readonly book: ScenarioBook;
  readonly ended: Promise<ScenarioRunView>;
}

/**
 * Runs guided scenarios, one at a time because a run sets the broker's transaction version, and stores the course progress.
 * A run's topics, processes and IDs remain until the next run starts or the lab stops.
 */
export class Scenarios {
  readonly #lab: ScenarioWorld;
  readonly #catalogue: readonly Scenario[];
  readonly #last = new Map<string, ScenarioRunView>();
  #progress: { readonly [variantKey: string]: readonly ClaimOutcome[] };
  #running: Running | undefined;
  #nextRun = 1;
  #queue: RunRequest[] = [];
  /** How often topics of each prefix were begun: no two runs share a topic, whatever of the first is still under way. */
  readonly #runsOfPrefix = new Map<string, number>();

  constructor(lab: ScenarioWorld, catalogue: readonly Scenario[] = CATALOGUE) {
    this.#lab = lab;
    this.#catalogue = catalogue;
    this.#progress = lab.state.read(PROGRESS_KEY, PROGRESS) ?? {};
  }

  /** Undoes a run's change of the transaction version, also after a crash. A `chosen` version takes precedence. */
  restoreTransactionVersion(chosen?: TransactionVersion): void {
    const saved = this.#lab.state.read(USER_VERSION_KEY, v.picklist([0, 1, 2]));
    if (saved === undefined) return;
    this.#lab.transactionVersion = chosen ?? saved;
    this.#lab.state.write(USER_VERSION_KEY, null);
  }

  list(): ScenariosView {
    return {
      scenarios: this.#catalogue.map((scenario) => this.#view(scenario)),
      current: this.#running?.book.view() ?? null,
      waitingRuns: this.#queue.length,
    };
  }

  /**
   * Starts a run; `ended` resolves, and never rejects, when it is over.
   * @throws {LabError} NO_SUCH_SCENARIO, NO_SUCH_VARIANT, SCENARIO_BUSY
   */
  start(request: RunRequest): Running {
    const scenario = this.#named(request.scenario);
    const variant = variantOf(scenario, request.variant);
    this.demandIdle();
    const run = this.#nextRun++;
    const book = new ScenarioBook({
      clock: this.#lab.clock,
      scenario,
      run,
      variant,
      hasPerson: request.hasPerson,
      onChange: () => this.#announce(book, run, scenario.id),
    });
    const ended = this.#play(scenario, variant, run, book);
    this.#running = { book, ended };
    return this.#running;
  }

  /**
   * For what would change the rules of a run under way.
   * @throws {LabError} SCENARIO_BUSY
   */
  demandIdle(): void {
    if (this.#running === undefined) return;
    throw labError('SCENARIO_BUSY', 'A scenario is under way.', 'Wait until it is over, or cancel it.');
  }

  /** Returns the export selection of a finished run. @throws {LabError} NO_SUCH_RUN if its data has been deleted. */
  evidenceOf(run: number): RunAsEvidence {
    const view = [...this.#last.values()].find((candidate) => candidate.run === run);
    if (view?.hasData !== true) {
      throw labError('NO_SUCH_RUN', `Run ${run} is not kept.`, 'Run the scenario again, then keep it.');
    }
    return runAsEvidence(this.#named(view.scenario), view);
  }

  /** Runs every variant of every scenario, one after the other, without questions. */
  startAll(): void {
    this.#queue = this.#catalogue.flatMap((scenario) =>
      scenario.variants.map((variant) => ({ scenario: scenario.id, variant, hasPerson: false })),
    );
    this.#next();
  }

  /** @throws {LabError} NOT_ASKED */
  answer(option: string | null): void {
    if (this.#running?.book.answer(option) !== true) {
      throw labError('NOT_ASKED', 'No scenario asks this now.');
    }
  }

  /** Ends the run under way and those that wait; resolves when it is over. */
  async cancel(): Promise<void> {
    this.#queue = [];
    this.#running?.book.cancel();
    await this.#running?.ended;
  }

  /** Cancels any run and deletes the scenario data. Data that the disk cannot delete now is deleted at the next start. */
  async close(): Promise<void> {
    await this.cancel();
    await this.#deleteData().catch(ignoreDiskError);
  }

  /** Cancels any run and deletes the scenario data, and optionally the results and course progress. */
  async reset({ includeProgress }: { readonly includeProgress: boolean }): Promise<void> {
    await this.close();
    if (!includeProgress) return;
    this.#lab.state.write(PROGRESS_KEY, {});
    this.#progress = {};
    this.#last.clear();
  }

  #next(): void {
    if (this.#running !== undefined) return;
    const request = this.#queue.shift();
    if (request !== undefined) this.start(request);
  }

  async #play(
    scenario: Scenario,
    variant: ScenarioVariant,
    run: number,
    book: ScenarioBook,
  ): Promise<ScenarioRunView> {
    try {
      await this.#deleteData();
      book.stopIfOver();
      await this.#perform(scenario, variant, book);
      book.end();
    } catch (error) {
      book.end(error instanceof Error ? error : new Error(String(error)));
    }
    const view = book.view();
    try {
      if (view.state === 'cancelled') await this.#deleteData();
      else this.#save(view);
    } catch (error) {
      // The result is still shown, and the next run repeats both the write and the deletion.
      ignoreDiskError(error);
    } finally {
      this.#running = undefined;
    }
    this.#announce(book, run, scenario.id);
    this.#next();
    return view;
  }

  async #perform(scenario: Scenario, variant: ScenarioVariant, book: ScenarioBook): Promise<void> {
    const lab = this.#lab;
    const scope = new Scope();
    const { shiftMs } = lab.clock;
    const hasOtherVersion = (): boolean => lab.transactionVersion !== variant.transactionVersion;
    if (hasOtherVersion()) {
      lab.state.write(USER_VERSION_KEY, lab.transactionVersion);
      lab.transactionVersion = variant.transactionVersion;
      scope.add(() => this.restoreTransactionVersion(hasOtherVersion() ? lab.transactionVersion : undefined));
    }
    try {
      const prefix = this.#newPrefix(scenario);
      const stage = new ScenarioStage({ lab, prefix, variant, book, scope, sources: scenario.sources ?? [] });
      // A cancelled run may be blocked, so it is not awaited. Closing the scope ends its processes and hooks.
      await Promise.race([scenario.run(stage), book.cancelled()]);
      if (hasOtherVersion() || lab.clock.shiftMs !== shiftMs) {
        throw new ScenarioFailure(
          'The transaction version or the clock was changed during the run. Run the scenario again.',
        );
      }
    } finally {
      scope.close();
    }
  }

  /** `c17`, and of later runs `c17-2`, `c17-3`, … */
  #newPrefix({ id, claims }: Scenario): string {
    const prefix = (claims[0] ?? id).toLowerCase();
    const runs = (this.#runsOfPrefix.get(prefix) ?? 0) + 1;
    this.#runsOfPrefix.set(prefix, runs);
    return runs === 1 ? prefix : `${prefix}-${runs}`;
  }

  #save(view: ScenarioRunView): void {
    const key = keyOf(view.scenario, view);
    this.#last.set(key, view);
    this.#progress = { ...this.#progress, [key]: view.outcomes };
    this.#lab.state.write(PROGRESS_KEY, this.#progress);
  }

  async #deleteData(): Promise<void> {
    for (const [key, view] of this.#last) if (view.hasData) this.#last.set(key, removeLinks(view));
    await this.#lab.workspaces.clear('scenario');
    await this.#lab.workspaces.clear('experiment');
  }

  #named(id: string): Scenario {
    const scenario = this.#catalogue.find((candidate) => candidate.id === id);
    if (scenario === undefined) throw labError('NO_SUCH_SCENARIO', `There is no scenario ${id}.`);
    return scenario;
  }

  #announce(book: ScenarioBook, run: number, scenario: string): void {
    this.#lab.bus.publish('scenario.changed', { run, scenario, state: book.view().state });
  }

  #view({ id, chapter, claims, variants, steps, question }: Scenario): ScenarioView {
    const lastRuns = variants.flatMap((variant) => this.#last.get(keyOf(id, variant)) ?? []);
    const progress = variants.map((variant) => ({
      variant,
      outcomes: this.#progress[keyOf(id, variant)] ?? [],
    }));
    return { id, chapter, claims, variants, steps, hasQuestion: question !== undefined, progress, lastRuns };
  }
}

function removeLinks(view: ScenarioRunView): ScenarioRunView {
  const steps = view.steps.map((step) => ({
    ...step,
    checks: step.checks.map((check) => ({ ...check, refs: [] })),
  }));
  return { ...view, steps, hasData: false, topics: [], processes: [] };
}

function ignoreDiskError(error: unknown): void {
  if (!isDiskError(error)) throw error;
}

function keyOf(scenario: string, { profile, transactionVersion }: ScenarioVariant): string {
  return `${scenario} ${profile} ${transactionVersion}`;
}

function variantOf(scenario: Scenario, wanted: ScenarioVariant | undefined): ScenarioVariant {
  const { id, variants } = scenario;
  const variant =
    wanted === undefined ? variants[0] : variants.find((known) => keyOf(id, known) === keyOf(id, wanted));
  if (variant === undefined) {
    throw labError('NO_SUCH_VARIANT', `Scenario ${id} is not told under these rules.`);
  }
  return variant;
}
