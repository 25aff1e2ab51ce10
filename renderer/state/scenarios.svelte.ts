/** Guided scenarios: what each claim's runs have shown, and the run that is on the stage. */
import type {
  ClaimId,
  ClaimOutcome,
  ScenarioRunView,
  ScenariosView,
  ScenarioVariant,
  ScenarioView,
} from '#core/lab-api/scenario-views.ts';
import { CLAIM_IDS } from '#core/lab-api/scenario-views.ts';
import { type ClaimStanding, combineOutcomes } from './claim-standing.ts';
import type { LabSession } from './lab-session.svelte.ts';
import { LiveView } from './live-view.svelte.ts';
import type { Selection } from './selection.svelte.ts';

/** The latest outcome of a claim in one scenario and variant. */
interface ClaimRun extends ClaimOutcome {
  readonly scenario: string;
  readonly variant: ScenarioVariant;
  /** Undefined if the outcome dates from before the lab started. */
  readonly run: ScenarioRunView | undefined;
}

export type ClaimFilter = 'all' | 'fails' | 'inconclusive' | 'notRun';

const NOTHING: ScenariosView = { scenarios: [], current: null, waitingRuns: 0 };

export class ScenarioDesk {
  readonly list: LiveView<ScenariosView>;
  filter: ClaimFilter = $state('all');
  /** The run on the stage as it was put there; null shows the list of claims. */
  #chosen: ScenarioRunView | null = $state.raw(null);
  readonly #session: LabSession;
  readonly #selection: Selection;

  constructor(session: LabSession, selection: Selection) {
    this.#selection = selection;
    this.#session = session;
    this.list = new LiveView(NOTHING, async () => (await session.call('scenarios.list', null)).value);
  }

  get current(): ScenarioRunView | null {
    return this.list.value.current;
  }

  get isRunningAll(): boolean {
    return this.list.value.waitingRuns > 0;
  }

  /** The run on the stage as it is now. The lab keeps the newest run of each set of rules: a newer one takes its place. */
  readonly shown: ScenarioRunView | null = $derived.by(() => {
    const chosen = this.#chosen;
    if (chosen === null) return null;
    const { current, scenarios } = this.list.value;
    const runs = [...(current === null ? [] : [current]), ...scenarios.flatMap(({ lastRuns }) => lastRuns)];
    return (
      runs.find(({ run }) => run === chosen.run) ??
      runs.find((run) => run.scenario === chosen.scenario && isSameVariant(run, chosen)) ??
      null
    );
  });

  /** The shown run if it can be exported: it has ended and its data still exists. */
  readonly kept: ScenarioRunView | null = $derived(
    this.shown?.hasData === true && this.shown.endedAtMs !== null ? this.shown : null,
  );

  /** True while the shown run's question is unanswered. Texts that give the answer away are hidden meanwhile. */
  readonly isPredicting: boolean = $derived.by(() => {
    const run = this.shown;
    if (run === null || run.endedAtMs !== null || this.find(run.scenario)?.hasQuestion !== true) return false;
    return run.question === null || run.state === 'asking';
  });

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
  runsOf(claim: ClaimId): readonly ClaimRun[] {
    return this.findByClaim(claim).flatMap(({ id, progress, lastRuns }) =>
      progress.flatMap(({ variant, outcomes }) => {
        const outcome = outcomes.find((one) => one.claim === claim);
        const run = lastRuns.find((one) => isSameVariant(one, variant));
        return outcome === undefined ? [] : [{ ...outcome, scenario: id, variant, run }];
      }),
    );
  }

  standingOf(claim: ClaimId): ClaimStanding {
    return combineOutcomes(this.runsOf(claim));
  }

  isShown(claim: ClaimId): boolean {
    return this.filter === 'all' || this.standingOf(claim) === this.filter;
  }

  /** How many claims stand where. */
  readonly tally: { readonly [S in ClaimStanding]: number } = $derived.by(() => {
    const tally = { holds: 0, depends: 0, observed: 0, fails: 0, inconclusive: 0, notRun: 0 };
    for (const claim of CLAIM_IDS) tally[this.standingOf(claim)]++;
    return tally;
  });

  /** Starts and shows a run. Selects its claim, because the selection may point into the previous run's deleted data. */
  async run(scenario: string, variant: ScenarioVariant | null): Promise<void> {
    const run = await this.#session.call('scenarios.run', { scenario, variant });
    await this.list.reload();
    this.#chosen = run;
    const claims = this.find(scenario)?.claims ?? [];
    const selected = this.#selection.current;
    const claim = claims.find((one) => selected?.kind === 'claim' && selected.claim === one) ?? claims[0];
    if (claim !== undefined) this.#selection.select({ kind: 'claim', claim });
  }

  /** Puts a run on the stage, as long as the lab knows it. */
  show(run: ScenarioRunView): void {
    this.#chosen = run;
  }

  /** Back to the list; a run goes on. */
  leave(): void {
    this.#chosen = null;
  }

  async runAll(): Promise<void> {
    await this.#session.call('scenarios.runAll', null);
    await this.list.reload();
  }

  async answer(option: string | null): Promise<void> {
    await this.#session.call('scenarios.answer', { option });
    await this.list.reload();
  }

  /** Ends what runs, and goes back to the list: a run that was cancelled has shown nothing. */
  async cancel(): Promise<void> {
    await this.#session.call('scenarios.cancel', null);
    this.leave();
    await this.list.reload();
  }
}

function isSameVariant(a: ScenarioVariant, b: ScenarioVariant): boolean {
  return a.profile === b.profile && a.transactionVersion === b.transactionVersion;
}
