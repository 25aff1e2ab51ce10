/** The fault search of `fencepost verify`. docs/verify.md describes its method and its limits. */
import { requireNonNull } from '#core/base/assert.ts';
import { describeError, type Message, MessageError } from '#core/base/message.ts';
import { onAbort, TaskCancelledError } from '#core/base/task.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { verifyMessage } from '#core/lab-api/verify-messages.ts';
import type {
  ApplicationLine,
  Schedule,
  ScheduledFault,
  TrialView,
  VerifyReport,
} from '#core/lab-api/views/verify-views.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { SeededRandom } from '#core/sim/seeded-random.ts';
import { learnExpectation } from './expectation.ts';
import { explain } from './explain.ts';
import { FaultSearch, type TrialResult } from './fault-search.ts';
import { adaptSchedule, isInShard, planFaults, planPairs, type Shard } from './plan.ts';
import { createReport } from './report.ts';
import { Semaphore } from './semaphore.ts';
import { type Baseline, type CleanRun, runClean } from './trial/clean-run.ts';
import { Judge } from './trial/judge.ts';
import { ScheduleRunner } from './trial/schedule-runner.ts';
import { type Trial, type TrialContext, withTrial } from './trial/trial.ts';
import { saveTrial, writeReportPage } from './trial-snapshot.ts';
import { SetupError, type VerifyHost } from './verify-host.ts';
import { createInput, type Workload } from './workload.ts';

/** The name of the replay page in the output directory. */
export const REPORT_PAGE = 'report.html';
const CLEAN_RUNS = 2;

/** The settings of a search. */
export interface VerifyOptions extends Pick<TrialContext, 'port' | 'checkCommand'> {
  readonly workload: Workload;
  /** Runs only this schedule, after the clean runs. */
  readonly replay?: Schedule | undefined;
  /** The time after which no more faults are tried. The clean runs and the replays of a failure always finish. */
  readonly budgetMs: number;
  readonly jobs: number;
  readonly shard: Shard;
  readonly seed: number;
  /** An existing directory for the report page and the log snapshots. */
  readonly outDirectory: string;
  /** Saves every trial's log snapshot, not only one per violation. */
  readonly keepsTrials: boolean;
  /** Stops the search, which then resolves with what it has found. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((report: VerifyReport) => void) | undefined;
}

/**
 * Searches for faults under which the host's application breaks a guarantee, and writes the report page and the log snapshots.
 * @throws {SetupError} If the command cannot be started or the port is unavailable.
 */
export function verifyApplication(host: VerifyHost, options: VerifyOptions): Promise<VerifyReport> {
  return new Verification(host, options).run();
}

class Verification {
  readonly #host: VerifyHost;
  readonly #options: VerifyOptions;
  readonly #search: FaultSearch;
  readonly #gate: Semaphore;
  readonly #budget = new AbortController();
  readonly #startedMs: number;
  readonly #snapshotDirectory: string;
  /** By trial ID. */
  readonly #cleanRuns = new Map<number, CleanRun>();
  #jobs: number;
  #baseline: Baseline | undefined;
  #obstacle: Message | undefined;
  #applicationOutput: readonly ApplicationLine[] = [];

  constructor(host: VerifyHost, options: VerifyOptions) {
    const { clock } = host.platform;
    this.#host = host;
    this.#options = options;
    this.#jobs = options.port === 0 ? options.jobs : 1;
    this.#gate = new Semaphore(host.cores);
    this.#startedMs = clock.monotonicMs();
    this.#snapshotDirectory = options.keepsTrials ? options.outDirectory : host.createDirectory().path;
    this.#search = new FaultSearch({
      clock,
      runTrial: (view) => this.#runTrial(view),
      onChange: () => options.onProgress?.(this.#createReport(true)),
    });
  }

  async run(): Promise<VerifyReport> {
    const { signal, budgetMs } = this.#options;
    const endBudget = () => this.#budget.abort();
    const cleanups = [onAbort(signal, endBudget), this.#host.platform.clock.schedule(budgetMs, endBudget)];
    try {
      this.#baseline = await this.#learnBaseline();
      if (this.#baseline !== undefined) await this.#tryFaults(this.#baseline);
    } finally {
      for (const cleanup of cleanups) cleanup();
    }
    if (signal?.aborted) this.#obstacle = verifyMessage('verify.summary.stopped');
    const report = this.#createReport(false);
    await this.#writeFiles(report);
    return report;
  }

  /** Returns undefined, and sets the obstacle, unless the clean runs work and agree. */
  async #learnBaseline(): Promise<Baseline | undefined> {
    const search = this.#search;
    const { workload, checkCommand } = this.#options;
    const inputs = createInput(workload).filter(({ isAborted }) => !isAborted);
    const learn = () =>
      learnExpectation(
        inputs,
        [...this.#cleanRuns.values()].map(({ output }) => output),
      );
    const trials = Array.from({ length: CLEAN_RUNS }, () => search.plan('clean', []));
    await search.runAll(trials, this.#jobs);
    if (
      this.#jobs > 1 &&
      (this.#cleanRuns.size === 1 ||
        new Set([...this.#cleanRuns.values()].map(({ hasCrashed }) => hasCrashed)).size > 1)
    ) {
      // Two copies of the application may need the same port or lock file.
      this.#jobs = 1;
      await search.runAll(
        trials.filter(({ status }) => status !== 'passed'),
        1,
      );
    }
    if (
      this.#cleanRuns.size === CLEAN_RUNS &&
      checkCommand === undefined &&
      learn()?.mayDependOnBatching !== false
    )
      await search.runAll([search.plan('clean', [])], 1);
    const failed = search.trials.find(({ status }) => status !== 'passed');
    const expectation = checkCommand === undefined ? learn() : undefined;
    if (failed !== undefined || (expectation === undefined && checkCommand === undefined)) {
      this.#obstacle = failed?.note ?? verifyMessage('verify.error.nondeterministic');
      return undefined;
    }
    const runs = trials.map(({ id }) => requireNonNull(this.#cleanRuns.get(id), 'clean run'));
    const points = new Map(runs.flatMap((run) => run.points).map((point) => [JSON.stringify(point), point]));
    const patienceMs = Math.max(...runs.map((run) => run.patienceMs));
    return { ...requireNonNull(runs[0], 'clean run'), points: [...points.values()], patienceMs, expectation };
  }

  async #tryFaults({ points }: Baseline): Promise<void> {
    const search = this.#search;
    const { workload, shard, replay } = this.#options;
    if (replay !== undefined) return search.runAll([search.plan('replay', adaptSchedule(replay, points))], 1);
    const faults = planFaults(points, { ...workload, hasSignals: this.#host.hasSignals });
    const singles = faults
      .filter((fault) => isInShard([fault], shard))
      .map((fault) => search.plan('single', [fault]));
    await search.runAll(singles, this.#jobs);
    await search.runAll(this.#planFollowUps(singles, faults), this.#jobs);
  }

  /** Yields the inconclusive trials once more and then pairs, until there is a violation, which most pairs would only repeat. */
  *#planFollowUps(singles: readonly TrialView[], faults: readonly ScheduledFault[]): Iterable<TrialView> {
    const { seed, shard } = this.#options;
    const isOver = () => this.#budget.signal.aborted || this.#search.violations.length > 0;
    if (!isOver()) yield* singles.filter(({ status }) => status === 'inconclusive');
    const unusable = singles
      .filter(({ status, note }) => status !== 'passed' || note !== null)
      .flatMap(({ schedule }) => schedule);
    for (const pair of planPairs(faults, new SeededRandom(seed))) {
      if (isOver()) return;
      if (isInShard(pair, shard) && !pair.some((fault) => unusable.includes(fault)))
        yield this.#search.plan('pair', pair);
    }
  }

  async #runTrial(view: TrialView): Promise<TrialResult> {
    const { id, purpose, schedule } = view;
    const { keepsTrials } = this.#options;
    const signal = purpose === 'single' || purpose === 'pair' ? this.#budget.signal : this.#options.signal;
    if (signal?.aborted) throw new TaskCancelledError();
    return withTrial({ ...this.#options, host: this.#host, gate: this.#gate, signal }, async (trial) => {
      const result = await this.#judge(trial, view).catch((error: unknown): Omit<TrialResult, 'snapshot'> => {
        const isExpected = [MessageError, LabError, KafkaError].some((type) => error instanceof type);
        if (!isExpected || error instanceof SetupError) throw error;
        if (purpose === 'clean') this.#applicationOutput = trial.current.lastLines;
        return { status: 'inconclusive', note: describeError(error) };
      });
      await trial.stopApplication();
      if (keepsTrials || result.status === 'failed' || id === 1)
        await saveTrial(trial, this.#getSnapshotPath(id), schedule, result.explanation);
      return { ...result, snapshot: keepsTrials ? getSnapshotName(id) : null };
    });
  }

  async #judge(trial: Trial, { id, schedule }: TrialView): Promise<Omit<TrialResult, 'snapshot'>> {
    const baseline = this.#baseline;
    if (baseline === undefined) {
      this.#cleanRuns.set(id, await runClean(trial, id > CLEAN_RUNS));
      return { status: 'passed', note: null };
    }
    const injected = await new ScheduleRunner(trial, baseline).run(schedule);
    const { finding, rejection, note = null } = await new Judge(trial, baseline, injected.length).decide();
    if (finding === undefined)
      return { status: injected.length < schedule.length ? 'notReached' : 'passed', note };
    if (injected.length === 0) throw new MessageError(verifyMessage('verify.error.nondeterministic'));
    return { status: 'failed', note, explanation: explain(trial, injected, finding, rejection) };
  }

  #createReport(isRunning: boolean): VerifyReport {
    const { workload, seed, shard, replay } = this.#options;
    return createReport({
      isRunning,
      seed,
      shard,
      isReplay: replay !== undefined,
      brokerCount: workload.brokerCount,
      hasSignals: this.#host.hasSignals,
      trialDetails: this.#search.trials,
      violations: this.#search.violations,
      cleanCounts: { inputs: workload.count, outputs: this.#baseline?.output.length ?? 0 },
      obstacle: this.#obstacle,
      matching: this.#baseline && (this.#baseline.expectation?.matching ?? 'check'),
      applicationOutput: this.#baseline ? [] : this.#applicationOutput,
      elapsedMs: Math.round(this.#host.platform.clock.monotonicMs() - this.#startedMs),
    });
  }

  /** The page shows the first violation, or else the first clean run. */
  async #writeFiles(report: VerifyReport): Promise<void> {
    const { disk } = this.#host.platform;
    const { outDirectory } = this.#options;
    this.#removeEarlierResults(report);
    for (const { snapshot, trialIds } of report.violations)
      disk.replace(
        `${outDirectory}/${snapshot}`,
        disk.readFile(this.#getSnapshotPath(requireNonNull(trialIds[0], 'trial'))),
      );
    const snapshot = this.#getSnapshotPath(report.violations[0]?.trialIds[0] ?? 1);
    if (!disk.exists(snapshot)) return;
    await writeReportPage(this.#host, report, { snapshot, path: `${outDirectory}/${REPORT_PAGE}` });
  }

  /** Removes files that would look like this search's. An inconclusive search, as after a mistyped command, keeps the failures. */
  #removeEarlierResults({ result, trialDetails }: VerifyReport): void {
    const { disk } = this.#host.platform;
    const { outDirectory } = this.#options;
    const current = new Set(trialDetails.map(({ snapshot }) => snapshot));
    const pattern = result === 'inconclusive' ? /^trial-\d+\.fence$/ : /^(failure|trial)-\d+\.fence$/;
    for (const { name } of disk.list(outDirectory))
      if (name === REPORT_PAGE || (pattern.test(name) && !current.has(name)))
        disk.remove(`${outDirectory}/${name}`);
  }

  #getSnapshotPath(id: number): string {
    return `${this.#snapshotDirectory}/${getSnapshotName(id)}`;
  }
}

function getSnapshotName(id: number): string {
  return `trial-${id}.fence`;
}
