/** The fault search of `fencepost verify`. docs/verify.md describes its method and its limits. */
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { describeError, type Message, MessageError } from '#core/base/message.ts';
import type { Mutable } from '#core/base/mutable.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { listDecisiveTrials } from '#core/lab-api/trial-attempts.ts';
import type {
  ApplicationLine,
  Schedule,
  SearchFault,
  TrialView,
  VerifyReport,
} from '#core/lab-api/views/verify-views.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { type Baseline, type CleanRunner, learnBaseline } from './baseline.ts';
import { FaultSearch, type TrialResult } from './fault-search.ts';
import { needs } from './faults/fault-table.ts';
import type { ReportLanguage } from './format-report.ts';
import { adaptSchedule, isInShard, type Plan, planFaults, planPairs, type Shard } from './plan.ts';
import { createReport } from './report.ts';
import { ResultFiles } from './result-files.ts';
import { runSchedule, type TrialVerdict } from './run-schedule.ts';
import { Semaphore } from './semaphore.ts';
import { type CleanRun, runClean } from './trial/clean-run.ts';
import { type Trial, type TrialContext, withTrial } from './trial/trial.ts';
import { SetupError, type VerifyHost } from './verify-host.ts';

/** Trials start this far apart, so that the load that one causes is measured before the next. */
const ADMISSION_INTERVAL_MS = 150;
/**
 * All brokers share this process. Above the usual load, their responses would be late enough to disturb the application. A kill that is
 * repeated for a race needs less, because the application finishes its work while its commit waits for a busy broker.
 */
const EVENT_LOOP_LOAD_MAX = { usual: 0.75, race: 0.4 };
/** More replays at once would delay each other's faults, and a failure could no longer save the rest. */
const REPLAY_JOBS_MAX = 3;

/** The settings of a search. */
export interface VerifyOptions
  extends Pick<TrialContext, 'workload' | 'commands' | 'database' | 'port' | 'settleMs'> {
  /** Repeats only this schedule, after the clean runs. */
  readonly replay?: Schedule | undefined;
  /**
   * The time after which no more faults are tried, and until which pairs are. The clean runs and the confirmation of a loss always
   * finish. Without it, the search ends after the single faults.
   */
  readonly budgetMs?: number | undefined;
  /** Cancels the other faults at the first confirmed violation, which is still shrunk and replayed. */
  readonly failsFast?: boolean | undefined;
  /** The most trials to run at once. Fewer run while the machine is busy. */
  readonly jobs: number;
  /** The faults to leave out. */
  readonly skipped: readonly SearchFault[];
  readonly shard: Shard;
  readonly seed: number;
  /** Accepts trials that finish only after a live application was restarted. */
  readonly allowsRestart: boolean;
  /** An existing directory for the report page and the log snapshots. */
  readonly outDirectory: string;
  /** The language of the report page and of the titles of the log snapshots. Defaults to English. */
  readonly language?: ReportLanguage | undefined;
  /** True if the application is the bundled example. */
  readonly isExample?: boolean;
  /** Saves every trial's log snapshot, not only those of violations, forced restarts and trials without a verdict. */
  readonly keepsTrials: boolean;
  /** Stops the search, which then resolves with what it has found. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((report: VerifyReport) => void) | undefined;
}

/**
 * Searches for faults under which the host's application breaks a guarantee, and writes the report page and the log snapshots.
 * @throws {SetupError} If a command cannot be started or the port is unavailable.
 */
export function verifyApplication(host: VerifyHost, options: VerifyOptions): Promise<VerifyReport> {
  return new Verification(host, options).run();
}

class Verification {
  readonly #host: VerifyHost;
  readonly #options: VerifyOptions;
  readonly #search: FaultSearch;
  readonly #files: ResultFiles;
  readonly #gate: Semaphore;
  readonly #startedMs: number;
  readonly #lastLines = new Map<number, readonly ApplicationLine[]>();
  #jobs: number;
  #baseline: Baseline | undefined;
  #plan: (Plan & { readonly startedMs: number }) | undefined;
  #obstacle: Message | undefined;

  constructor(host: VerifyHost, options: VerifyOptions) {
    this.#host = host;
    this.#options = options;
    this.#jobs = options.port === 0 && !isStateShared(options) ? options.jobs : 1;
    this.#gate = new Semaphore(host.cores);
    this.#startedMs = this.#nowMs;
    this.#files = new ResultFiles(host, options);
    this.#search = new FaultSearch({
      clock: host.platform.clock,
      runTrial: (view) => this.#runFaults(view),
      waitForCapacity: (view, countRunning) => this.#waitForCapacity(view, countRunning),
      onChange: () => this.#reportProgress(),
    });
  }

  get #nowMs(): number {
    return this.#host.platform.clock.monotonicMs();
  }

  get #isStopped(): boolean {
    return this.#options.signal?.aborted ?? false;
  }

  get #isBudgetSpent(): boolean {
    return (
      this.#isStopped || this.#nowMs - this.#startedMs > (this.#options.budgetMs ?? Number.POSITIVE_INFINITY)
    );
  }

  async run(): Promise<VerifyReport> {
    try {
      this.#baseline = await learnBaseline(this.#runClean, this.#options, this.#jobs > 1);
      if (!this.#baseline.canRunConcurrently) this.#jobs = 1;
      await this.#tryFaults(this.#baseline);
    } catch (error) {
      if (!isInconclusive(error) && !(error instanceof TaskCancelledError)) throw error;
      this.#obstacle = describeError(error);
    }
    if (this.#isStopped) this.#obstacle = verifyMessage('verify.summary.stopped');
    const report = this.#createReport(false);
    this.#files.writeSnapshots(report);
    try {
      await this.#files.writePage(report);
      return report;
    } catch (error) {
      // An application that never worked can leave nothing to draw.
      if (this.#baseline === undefined) return report;
      const note = verifyMessage('verify.note.noPage', { reason: describeError(error) });
      return { ...report, notes: [...report.notes, note] };
    }
  }

  readonly #runClean: CleanRunner = async (purpose, options) => {
    const view = this.#search.plan(purpose, []);
    let run: CleanRun | undefined;
    await this.#search.run(view, () =>
      this.#runTrial(view, async (trial) => {
        run = await runClean(trial, options);
        return { status: 'passed', note: null };
      }),
    );
    if (run !== undefined) return run;
    throw view.note === null ? new TaskCancelledError() : new MessageError(view.note);
  };

  async #tryFaults(baseline: Baseline): Promise<void> {
    const search = this.#search;
    const { workload, shard, replay, skipped, seed, allowsRestart } = this.#options;
    if (replay !== undefined)
      return search.repeat(adaptSchedule(replay, baseline.points), {
        jobs: Math.min(this.#jobs, REPLAY_JOBS_MAX),
        allowsRestart,
        isOver: () => this.#isBudgetSpent,
      });
    const plan = planFaults({ ...baseline, ...workload, skipped, seed, hasSignals: this.#host.hasSignals });
    this.#plan = { ...plan, startedMs: this.#nowMs };
    const singles = plan.faults.filter((fault) => isInShard([fault], shard));
    await search.runAll(
      singles.map((fault) => search.plan('single', [fault])),
      this.#jobs,
    );
    await this.#retry('single');
    if (this.#options.budgetMs === undefined) return;
    await search.runAll(this.#planPairs(plan), this.#jobs);
    await this.#retry('pair');
  }

  async #retry(purpose: 'single' | 'pair'): Promise<void> {
    while (!this.#isOver) {
      const retries = this.#search.planRetries(purpose);
      if (retries.length === 0) return;
      await this.#search.runAll(retries, this.#jobs);
    }
  }

  /** True once further trials are pointless. After a violation, most would only repeat it. */
  get #isOver(): boolean {
    return this.#isBudgetSpent || this.#search.violations.length > 0;
  }

  *#planPairs({ faults }: Plan): Iterable<TrialView> {
    const { seed, shard } = this.#options;
    const unusable = listDecisiveTrials(this.#search.trials).flatMap(({ status, schedule }) =>
      status === 'passed' ? [] : schedule,
    );
    const usable = faults.filter((fault) => !unusable.includes(fault));
    for (const pair of planPairs(usable, new SeededRandom(seed))) {
      if (this.#isOver) return;
      if (!isInShard(pair, shard)) continue;
      yield* this.#search.planRetries('pair');
      yield this.#search.plan('pair', pair);
    }
  }

  /** Trials mostly wait, so another starts whenever no instance is waiting to start and the brokers have time to spare. */
  async #waitForCapacity(view: TrialView, countRunning: () => number): Promise<void> {
    const loadMax = EVENT_LOOP_LOAD_MAX[view.schedule[0]?.round === undefined ? 'usual' : 'race'];
    const hasCapacity = () =>
      countRunning() < this.#jobs && !this.#gate.isFull && this.#host.measureLoad().eventLoop < loadMax;
    while (countRunning() > 0 && !this.#isCancelled(view)) {
      await sleep(this.#host.platform.clock, ADMISSION_INTERVAL_MS);
      if (hasCapacity()) return;
    }
  }

  /** The budget ends a trial unless it is a clean run or the requested replay, or is confirming a loss. */
  #isCancelled({ purpose, anomaly }: TrialView): boolean {
    const { replay, failsFast } = this.#options;
    if (this.#isStopped) return true;
    if (purpose === 'clean' || purpose === 'control' || replay !== undefined) return false;
    const isExploring = purpose === 'single' || purpose === 'pair';
    if (failsFast && isExploring && this.#search.violations.length > 0) return true;
    return this.#isBudgetSpent && anomaly === null;
  }

  #runFaults(view: Mutable<TrialView>): Promise<TrialResult> {
    return this.#runTrial(view, (trial) =>
      runSchedule(trial, requireNonNull(this.#baseline, 'baseline'), view.schedule, {
        allowsRestart: this.#options.allowsRestart,
        allowsWeakAcks: this.#options.skipped.includes('lose-leader'),
        isKnown: (explanation) => this.#search.isKnown(explanation),
        onSuspicion: (suspicion) => {
          Object.assign(view, suspicion);
          this.#reportProgress();
        },
      }),
    );
  }

  async #runTrial(view: TrialView, judge: (trial: Trial) => Promise<TrialVerdict>): Promise<TrialResult> {
    const { id, purpose } = view;
    const isCancelled = () => this.#isCancelled(view);
    if (isCancelled()) throw new TaskCancelledError();
    const context = {
      host: this.#host,
      gate: this.#gate,
      id,
      needsReplicas: needs('replicas', ...view.schedule),
      repeatsInput: purpose === 'control',
      isCancelled,
    };
    return withTrial({ ...this.#options, ...context }, async (trial) => {
      const verdict = await judge(trial).catch((error: unknown): TrialVerdict => {
        if (!isInconclusive(error)) throw error;
        const instance = trial.instances.findLast(({ exitStatus }) => exitStatus) ?? trial.findCurrent();
        this.#lastLines.set(id, instance?.lastLines ?? []);
        return { status: 'inconclusive', note: describeError(error) };
      });
      if (verdict.status === 'restarted') this.#lastLines.set(id, trial.stalled?.lastLines ?? []);
      await trial.stopApplication();
      return { ...verdict, snapshot: await this.#files.saveTrial(trial, view, verdict) };
    });
  }

  #reportProgress(): void {
    this.#options.onProgress?.(this.#createReport(true));
  }

  #createReport(isRunning: boolean): VerifyReport {
    const nowMs = this.#nowMs;
    return createReport({
      ...this.#options,
      isRunning,
      trialDetails: this.#search.trials,
      violations: this.#search.violations,
      obstacle: this.#obstacle,
      baseline: this.#baseline,
      plan: this.#plan,
      pace: {
        elapsedMs: nowMs - (this.#plan?.startedMs ?? nowMs),
        jobs: Math.min(this.#jobs, this.#host.cores),
      },
      lastLines: this.#lastLines,
      elapsedMs: Math.round(nowMs - this.#startedMs),
    });
  }
}

/** Returns whether an error ends only its trial, without a result. */
function isInconclusive(error: unknown): boolean {
  return (
    [MessageError, LabError, KafkaError].some((type) => error instanceof type) &&
    !(error instanceof SetupError)
  );
}

/** Returns whether concurrent trials would use the same database or service, because a command does not tell them apart. */
export function isStateShared({
  commands: { send, read, reset },
  database,
}: Pick<VerifyOptions, 'commands' | 'database'>): boolean {
  const isShared = (command: string | undefined, separator: RegExp) =>
    command !== undefined && !separator.test(command);
  return (
    (database !== undefined && (read ?? reset) === undefined) ||
    [read, reset].some((command) => isShared(command, /\{(tmp|trial)\}/)) ||
    isShared(send, /\{(tmp|trial|port|bootstrap)\}/)
  );
}
