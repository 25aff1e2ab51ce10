import type { LessonSettings } from '#core/lab-api/views/lesson-views.ts';
import type {
  ClaimText,
  CourseText,
  ScenarioLanguage,
  ScenarioText,
} from '#core/lab-api/views/scenario-text.ts';
import {
  CLAIM_IDS,
  type ClaimId,
  type ClaimOutcome,
  type ScenarioRunView,
  type ScenariosView,
  type ScenarioVariant,
  type ScenarioView,
} from '#core/lab-api/views/scenario-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';
import type { SelectionStore } from '../../app/selection/selection-store.svelte.ts';
import { type ClaimStatus, combineOutcomes } from './claim-results.ts';
import { rateMatch } from './course-search.ts';
import { LessonStore } from './lesson/lesson-store.svelte.ts';

/** The latest outcome of a claim in one scenario and variant. */
interface ClaimRun extends ClaimOutcome {
  readonly scenario: string;
  readonly variant: ScenarioVariant;
  /** Undefined if the outcome was saved by an earlier launch of the lab. */
  readonly run: ScenarioRunView | undefined;
}

/** The result by which the list of claims is filtered. */
export type ClaimFilter = 'all' | 'fails' | 'inconclusive' | 'notRun';

const EMPTY_VIEW: ScenariosView = { scenarios: [], current: null, editedRun: null, waitingRuns: 0 };

/** Holds the guided scenarios, the results for each claim, and the run on screen. */
export class ScenariosStore {
  readonly list: LiveView<ScenariosView>;
  /** The course text in both languages, or null until loaded. Unlike `list`, it is not reloaded during a run. */
  readonly text: LiveView<CourseText | null>;
  filter: ClaimFilter = $state('all');
  query = $state('');
  readonly lesson: LessonStore = new LessonStore(() => this.shown);
  /** The displayed run, in the state that it had when it was selected. Null shows the list of claims. */
  #selectedRun: ScenarioRunView | null = $state.raw(null);
  readonly #session: LabSession;
  readonly #selection: SelectionStore;

  constructor(session: LabSession, selection: SelectionStore) {
    this.#selection = selection;
    this.#session = session;
    this.text = new LiveView<CourseText | null>(null, () => session.call('scenarios.text', null));
    this.list = new LiveView(EMPTY_VIEW, async () => (await session.call('scenarios.list', null)).value);
  }

  get current(): ScenarioRunView | null {
    return this.list.value.current;
  }

  get isRunningAll(): boolean {
    return this.list.value.waitingRuns > 0;
  }

  /** The current state of the displayed run, or the newer run of the same scenario and variant that replaced it. */
  readonly shown: ScenarioRunView | null = $derived.by(() => {
    const selectedRun = this.#selectedRun;
    if (selectedRun === null) return null;
    const { current, editedRun, scenarios } = this.list.value;
    const runs = [current, ...scenarios.flatMap(({ lastRuns }) => lastRuns), editedRun].filter(
      (run) => run !== null,
    );
    return (
      runs.find(({ runId }) => runId === selectedRun.runId) ??
      runs.find((run) => run.scenario === selectedRun.scenario && isSameVariant(run, selectedRun)) ??
      null
    );
  });

  /** The shown run if it can be exported: it has ended and its data still exists. */
  readonly exportableRun: ScenarioRunView | null = $derived(this.shown?.hasData ? this.shown : null);

  readonly #matchingClaims = $derived(new Set(this.search(this.query).flatMap(({ claims }) => claims)));

  /** Returns the scenarios that match a query in either language, best first. */
  search(query: string): readonly ScenarioView[] {
    const course = this.text.value;
    if (course === null) return [];
    return this.list.value.scenarios
      .map((scenario) => ({ scenario, rating: rateMatch(course, scenario, query) }))
      .filter(({ rating }) => rating > 0)
      .sort((a, b) => b.rating - a.rating)
      .map(({ scenario }) => scenario);
  }

  findClaimText(language: ScenarioLanguage, claim: ClaimId): ClaimText | undefined {
    return this.text.value?.[language].claims[claim];
  }

  findScenarioText(language: ScenarioLanguage, scenario: string): ScenarioText | undefined {
    return this.text.value?.[language].scenarios[scenario];
  }

  /** Returns every scenario that tests a claim, in course order. */
  findByClaim(claim: ClaimId): readonly ScenarioView[] {
    return this.list.value.scenarios.filter(({ claims }) => claims.includes(claim));
  }

  /** Returns the scenario that follows another in the course, or undefined after the last. */
  findNext(scenario: string): ScenarioView | undefined {
    const { scenarios } = this.list.value;
    return scenarios[scenarios.findIndex(({ id }) => id === scenario) + 1];
  }

  find(scenario: string): ScenarioView | null {
    return this.list.value.scenarios.find(({ id }) => id === scenario) ?? null;
  }

  /** Returns a claim's latest outcome in each scenario and variant that has been run. */
  getClaimRuns(claim: ClaimId): readonly ClaimRun[] {
    return this.findByClaim(claim).flatMap(({ id, progress, lastRuns }) =>
      progress.flatMap(({ variant, outcomes }) => {
        const outcome = outcomes.find((candidate) => candidate.claim === claim);
        const run = lastRuns.find((candidate) => isSameVariant(candidate, variant));
        return outcome === undefined ? [] : [{ ...outcome, scenario: id, variant, run }];
      }),
    );
  }

  getClaimStatus(claim: ClaimId): ClaimStatus {
    return combineOutcomes(this.getClaimRuns(claim));
  }

  isShown(claim: ClaimId): boolean {
    if (this.query !== '' && !this.#matchingClaims.has(claim)) return false;
    return this.filter === 'all' || this.getClaimStatus(claim) === this.filter;
  }

  countClaims(status: ClaimStatus): number {
    return CLAIM_IDS.filter((claim) => this.getClaimStatus(claim) === status).length;
  }

  /** Starts a run and shows its lesson. A lesson on screen that is still running is cancelled. */
  async run(scenario: string, variant: ScenarioVariant | null, settings: LessonSettings = {}): Promise<void> {
    if (this.shown?.endedAtMs === null) await this.#session.call('scenarios.cancel', null);
    const run = await this.#session.call('scenarios.run', {
      scenario,
      variant: variant && { profile: variant.profile, transactionVersion: variant.transactionVersion },
      settings,
    });
    await this.list.reload();
    this.show(run);
  }

  /** Repeats a run with the same settings, optionally in another variant. */
  rerun(run: ScenarioRunView, variant: ScenarioVariant = run): Promise<void> {
    return this.run(run.scenario, variant, run.edits ?? {});
  }

  /** Displays a run for as long as the lab retains it. Clears the selection, which may point into another run's deleted data. */
  show(run: ScenarioRunView): void {
    this.#selectedRun = run;
    this.#selection.clear();
    this.lesson.open(run.edits === null && run.endedAtMs === null ? 'setup' : 'result');
  }

  /** Moves to the lesson's next page, and from its result to the next lesson. */
  async advance(): Promise<void> {
    if (this.shown === null || this.lesson.page?.kind !== 'result') return this.lesson.next();
    const next = this.findNext(this.shown.scenario);
    if (next === undefined) this.showList();
    else await this.run(next.id, null);
  }

  /** Returns to the list without stopping the run. */
  showList(): void {
    this.#selectedRun = null;
  }

  async runAll(): Promise<void> {
    await this.#session.call('scenarios.runAll', null);
    await this.list.reload();
  }

  /** Cancels the current run and returns to the list, since a cancelled run has no results. */
  async cancel(): Promise<void> {
    await this.#session.call('scenarios.cancel', null);
    this.showList();
    await this.list.reload();
  }
}

function isSameVariant(a: ScenarioVariant, b: ScenarioVariant): boolean {
  return a.profile === b.profile && a.transactionVersion === b.transactionVersion;
}
