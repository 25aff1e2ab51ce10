import type { Clock } from '#core/base/clock.ts';
import type { Mutable } from '#core/base/mutable.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import { shrinkSchedule } from '#core/checks/schedules.ts';
import { isRetriable, isUnjudged } from '#core/lab-api/trial-attempts.ts';
import type {
  Explanation,
  Schedule,
  TrialPurpose,
  TrialView,
  ViolationView,
} from '#core/lab-api/views/verify-views.ts';
import { FAULTS } from './faults/fault-table.ts';
import { findRoot, groupViolations, type Symptom } from './group-violations.ts';
import type { TrialVerdict } from './run-schedule.ts';
import { Semaphore } from './semaphore.ts';

/** The replays of a failure within a search. */
const REPLAYS = 3;
/** The trials of `--replay`. They miss a failure that occurs half of the time once in a thousand runs. */
export const REPLAYS_MAX = 10;
/** The most failures of one kind that are replayed. */
const CANDIDATES_MAX = 3;
/** The most attempts at one schedule. */
const ATTEMPTS_MAX = 3;

/** A trial's verdict and the name of its log snapshot. */
export type TrialResult = TrialVerdict & Pick<TrialView, 'snapshot'>;

/** The dependencies of a `FaultSearch`. */
export interface FaultSearchOptions {
  readonly clock: Clock;
  /** @throws {TaskCancelledError} If the search was stopped or its budget has run out. */
  readonly runTrial: (trial: Mutable<TrialView>) => Promise<TrialResult>;
  /** Resolves when the machine can take a trial beside those that are running. It is called for one trial at a time. */
  readonly waitForCapacity: (trial: TrialView, countRunning: () => number) => Promise<void>;
  readonly onChange: () => void;
}

interface RepeatOptions {
  readonly jobs: number;
  readonly allowsRestart: boolean;
  /** Returns whether no further trial may start. */
  readonly isOver: () => boolean;
}

type Failure = Pick<TrialView, 'id' | 'schedule'> & { readonly explanation: Explanation };

/** The failures of one kind, and the search for one of them that can be reproduced. */
interface Inquiry {
  readonly symptom: Mutable<Symptom>;
  readonly candidates: Failure[];
  replayedCount: number;
  isReplaying: boolean;
}

/** Runs schedules concurrently. The failure that explains a violation is shrunk and replayed, and the others are grouped with it. */
export class FaultSearch {
  readonly #trials: Mutable<TrialView>[] = [];
  readonly #inquiries = new Map<string, Inquiry>();
  readonly #options: FaultSearchOptions;
  /** Keeps the trials that wait for capacity in order. */
  readonly #admission = new Semaphore(1);

  constructor(options: FaultSearchOptions) {
    this.#options = options;
  }

  /** Every attempt, in the order of its ID. None is ever removed. */
  get trials(): readonly TrialView[] {
    return this.#trials;
  }

  get violations(): readonly ViolationView[] {
    return groupViolations(this.#symptoms);
  }

  get #symptoms(): readonly Symptom[] {
    return [...this.#inquiries.values()].map(({ symptom }) => symptom);
  }

  /** Returns whether a violation with the same anomaly and cause has been found. */
  isKnown(explanation: Explanation): boolean {
    return this.#inquiries.has(toKey(explanation));
  }

  /** Adds a pending trial. */
  plan(purpose: TrialPurpose, schedule: Schedule, retryOf: number | null = null): Mutable<TrialView> {
    const trial: TrialView = {
      id: this.#trials.length + 1,
      purpose,
      schedule,
      place: schedule[0] ? FAULTS[schedule[0].kind].at : null,
      retryOf,
      status: 'pending',
      anomaly: null,
      note: null,
      durationMs: null,
      snapshot: null,
    };
    this.#trials.push(trial);
    return trial;
  }

  /** Adds another attempt for each trial of a purpose that a retry can clear, unless it has one or has had too many. */
  planRetries(purpose: TrialPurpose): Mutable<TrialView>[] {
    const trials = this.#trials.filter((trial) => trial.purpose === purpose);
    return trials.filter(isRetriable).flatMap(({ id, schedule }) => {
      const attempts = trials.filter((trial) => trial.schedule === schedule);
      return attempts.at(-1)?.id === id && attempts.length < ATTEMPTS_MAX
        ? this.plan(purpose, schedule, id)
        : [];
    });
  }

  /** Runs planned trials in order, at most `jobs` at a time. After an error, it waits for the running ones and then throws it. */
  async runAll(trials: Iterable<Mutable<TrialView>>, jobs: number): Promise<void> {
    // A generator ends for every worker as soon as one of them throws.
    const queue = (function* () {
      yield* trials;
    })();
    const work = async (): Promise<void> => {
      for (const trial of queue) {
        const failure = await this.run(trial);
        if (failure !== undefined) await this.#investigate(failure);
      }
    };
    await runConcurrently(jobs, work);
  }

  /**
   * Repeats a saved schedule until a trial rules out a pass, at most `REPLAYS_MAX` times apart from retries. The first trial runs alone,
   * because most failures recur at once.
   */
  async repeat(schedule: Schedule, { jobs, allowsRestart, isOver }: RepeatOptions): Promise<void> {
    let count = 0;
    let canPass = true;
    const runNext = async (): Promise<void> => {
      count++;
      let trial = this.plan('replay', schedule);
      for (let attempt = 1; ; attempt++) {
        const failure = await this.run(trial).catch((error: unknown) => {
          canPass = false;
          throw error;
        });
        if (failure !== undefined) this.#record(failure);
        if (!isRetriable(trial) || attempt === ATTEMPTS_MAX) break;
        trial = this.plan('replay', schedule, trial.id);
      }
      if (isUnjudged(trial) || trial.status === 'failed' || (trial.status === 'restarted' && !allowsRestart))
        canPass = false;
    };
    await runNext();
    await runConcurrently(jobs, async () => {
      while (canPass && count < REPLAYS_MAX && !isOver()) await runNext();
    });
  }

  /** Runs one trial when there is capacity, and records its result. */
  async run(trial: Mutable<TrialView>, runTrial = this.#options.runTrial): Promise<Failure | undefined> {
    const { clock, waitForCapacity, onChange } = this.#options;
    // Otherwise a budget could end while a violation's replays wait behind the other faults.
    const release = await this.#admission.acquire(trial.purpose === 'shrink' || trial.purpose === 'replay');
    await waitForCapacity(trial, () => this.trials.filter(({ status }) => status === 'running').length);
    const startedMs = clock.monotonicMs();
    trial.status = 'running';
    release();
    onChange();
    try {
      const { explanation, isWithoutFault, ...result } = await runTrial(trial);
      Object.assign(trial, result, {
        anomaly: explanation?.anomaly ?? null,
        durationMs: Math.round(clock.monotonicMs() - startedMs),
      });
      return explanation && { id: trial.id, schedule: isWithoutFault ? [] : trial.schedule, explanation };
    } catch (error) {
      Object.assign(trial, { status: 'notTried', anomaly: null, note: null });
      if (error instanceof TaskCancelledError) return undefined;
      throw error;
    } finally {
      onChange();
    }
  }

  /** A failure can come from a race, whose replay proves little about a fix. Another failure of the same kind is then tried. */
  async #investigate(found: Failure): Promise<void> {
    const inquiry = this.#record(found);
    const { symptom, candidates } = inquiry;
    if (inquiry.isReplaying) return;
    inquiry.isReplaying = true;
    // The list can grow meanwhile.
    for (; inquiry.replayedCount < candidates.length; inquiry.replayedCount++) {
      const candidate = candidates[inquiry.replayedCount] as Failure;
      // A fault at a request has a shorter story than one in a backlog.
      const isSimpler = isAtRandomMoment(symptom) && !isAtRandomMoment(candidate);
      if (findRoot(symptom, this.#symptoms) !== symptom) break;
      if (isReproducible(symptom) && !isSimpler) continue;
      const { id, explanation, ...replayed } = await this.#replay(candidate);
      if (inquiry.replayedCount === 0 || isReproducible(replayed))
        Object.assign(symptom, explanation, replayed, { trialIds: [...new Set([id, ...symptom.trialIds])] });
    }
    inquiry.isReplaying = false;
    this.#options.onChange();
  }

  #record(found: Failure): Inquiry {
    const { id, schedule, explanation } = found;
    const inquiry: Inquiry = this.#inquiries.get(toKey(explanation)) ?? {
      symptom: { ...explanation, schedule, reproduced: { times: 0, of: 0 }, trialIds: [] },
      candidates: [],
      replayedCount: 0,
      isReplaying: false,
    };
    const { symptom, candidates } = inquiry;
    this.#inquiries.set(toKey(explanation), inquiry);
    symptom.trialIds = [...symptom.trialIds, id];
    // The last place is kept for a fault at a request or a statement.
    if (candidates.length < CANDIDATES_MAX - Number(isAtRandomMoment(found))) candidates.push(found);
    return inquiry;
  }

  /** Shrinks a failure's schedule, and counts how often it fails again. */
  async #replay(found: Failure): Promise<Failure & Pick<Symptom, 'reproduced'>> {
    const reproduce = async (trial: TrialView) => {
      const failure = await this.run(trial);
      return failure?.explanation.anomaly === found.explanation.anomaly ? failure : undefined;
    };
    const smallest = await shrinkSchedule(found, (smaller) => reproduce(this.plan('shrink', smaller)));
    const reproduced = { times: 0, of: 0 };
    await runConcurrently(REPLAYS, async () => {
      const trial = this.plan('replay', smallest.schedule);
      if (await reproduce(trial)) reproduced.times++;
      if (trial.status !== 'notTried') reproduced.of++;
    });
    return { ...smallest, reproduced };
  }
}

function isAtRandomMoment({ schedule }: Pick<Symptom, 'schedule'>): boolean {
  return schedule.some(({ moment }) => moment !== undefined);
}

function isReproducible({ reproduced }: Pick<Symptom, 'reproduced'>): boolean {
  return reproduced.times > REPLAYS / 2;
}

function toKey({ anomaly, cause }: Explanation): string {
  return `${anomaly} ${cause?.key}`;
}

/** Runs copies of a task. Unlike `Promise.all`, it waits for all of them before it throws, so that no trial is left running. */
async function runConcurrently(count: number, task: () => Promise<void>): Promise<void> {
  for (const result of await Promise.allSettled(Array.from({ length: count }, task)))
    if (result.status === 'rejected') throw result.reason;
}
