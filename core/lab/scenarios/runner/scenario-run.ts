import type { Clock } from '#core/base/clock.ts';
import type { Mutable } from '#core/base/mutable.ts';
import { TaskCancelledError } from '#core/base/task.ts';
import type {
  ClaimConclusion,
  ClaimId,
  ClaimOutcome,
  QuestionView,
  ScenarioCheckView,
  ScenarioRunView,
  ScenarioVariant,
  StepView,
} from '#core/lab-api/views/scenario-views.ts';
import { decideOutcome } from './claim-outcome.ts';
import { ScenarioFailure } from './scenario-errors.ts';
import type { ScenarioOutline } from './scenario-outline.ts';

export interface ScenarioRunOptions {
  readonly clock: Clock;
  readonly scenario: ScenarioOutline;
  readonly run: number;
  readonly variant: ScenarioVariant;
  /** If false, the quiz question is skipped. */
  readonly isInteractive: boolean;
  readonly onChange: () => void;
}

/** The state of one scenario run: its steps, checks, quiz question and claim outcomes. */
export class ScenarioRun {
  readonly facts: { [name: string]: number | string } = {};
  readonly #options: ScenarioRunOptions;
  readonly #startedAtMs: number;
  readonly #steps: Mutable<StepView>[];
  readonly #conclusions = new Map<ClaimId, ClaimConclusion>();
  readonly #topics = new Set<string>();
  readonly #processes = new Set<string>();
  #question: QuestionView | null = null;
  #state: ScenarioRunView['state'] = 'running';
  #endedAtMs: number | null = null;
  #failure: string | null = null;
  readonly #abort = new AbortController();
  #onAnswer: () => void = () => undefined;

  constructor(options: ScenarioRunOptions) {
    this.#options = options;
    this.#startedAtMs = options.clock.nowMs();
    this.#steps = options.scenario.steps.map((id) => ({
      id,
      state: 'waiting',
      startedAtMs: null,
      endedAtMs: null,
      checks: [],
    }));
  }

  get hasEnded(): boolean {
    return this.#endedAtMs !== null;
  }

  /** True if the run waits for the user at its question. */
  get isInteractive(): boolean {
    return this.#options.isInteractive;
  }

  /** True once the run has ended or cancellation has been requested. */
  get isStopped(): boolean {
    return this.signal.aborted || this.hasEnded;
  }

  /** Aborted when the run is cancelled. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  /** Returns a promise that never resolves, and rejects with `TaskCancelledError` once the run is cancelled. */
  rejectOnCancel(): Promise<never> {
    if (this.signal.aborted) return Promise.reject(new TaskCancelledError());
    return new Promise((_, reject) => {
      this.signal.addEventListener('abort', () => reject(new TaskCancelledError()));
    });
  }

  async step<T>(id: string, action: () => Promise<T> | T): Promise<T> {
    this.throwIfStopped();
    const step = this.#steps.find((candidate) => candidate.id === id);
    if (step === undefined) throw new Error(`Scenario ${this.#options.scenario.id} has no step ${id}.`);
    const { clock, onChange } = this.#options;
    step.state = 'running';
    step.startedAtMs = clock.nowMs();
    onChange();
    try {
      const value = await action();
      this.throwIfStopped();
      step.state = summariseChecks(step.checks);
      return value;
    } catch (error) {
      step.state = 'inconclusive';
      throw error;
    } finally {
      // A cancelled run can end before its pending step settles.
      if (!this.hasEnded) {
        step.endedAtMs = clock.nowMs();
        onChange();
      }
    }
  }

  async askQuestion(): Promise<void> {
    this.throwIfStopped();
    const { question: options = [] } = this.#options.scenario;
    const isSkipped = !this.#options.isInteractive;
    this.#question = { options, chosen: null, isSkipped, right: null };
    if (isSkipped) return;
    this.#state = 'awaitingChoice';
    this.#options.onChange();
    await new Promise<void>((resolve) => {
      this.#onAnswer = resolve;
    });
    this.throwIfStopped();
    this.#state = 'running';
    this.#options.onChange();
  }

  /**
   * Records the user's choice; null skips the question. Returns false if no question is pending or the option is
   * unknown.
   */
  answer(option: string | null): boolean {
    const question = this.#question;
    if (this.#state !== 'awaitingChoice' || question === null) return false;
    if (option !== null && !question.options.includes(option)) return false;
    this.#question = { ...question, chosen: option, isSkipped: option === null };
    this.#onAnswer();
    return true;
  }

  setCorrectAnswer(option: string): void {
    if (this.#question === null) throw new Error(`Scenario ${this.#options.scenario.id} has no question.`);
    this.#question = { ...this.#question, right: option };
    this.#options.onChange();
  }

  check(check: ScenarioCheckView): void {
    this.throwIfStopped();
    const step = this.#steps.find(({ state }) => state === 'running');
    if (step === undefined) throw new Error(`Check ${check.id} belongs to no step.`);
    step.checks = [...step.checks, check];
    this.#options.onChange();
  }

  setConclusion(claim: ClaimId, conclusion: ClaimConclusion): void {
    this.#conclusions.set(claim, conclusion);
  }

  showTopic(topic: string): void {
    this.#topics.add(topic);
    this.#options.onChange();
  }

  showProcess(process: string): void {
    this.#processes.add(process);
    this.#options.onChange();
  }

  /** Requests cancellation. Does nothing if the run has ended. */
  cancel(): void {
    if (this.hasEnded) return;
    this.#abort.abort();
    this.#onAnswer();
  }

  /**
   * Stops scenario code that outlives its run. Cancellation does not await that code, because a hook or process could
   * block it indefinitely.
   * @throws {TaskCancelledError} If the run has ended or was cancelled.
   */
  throwIfStopped(): void {
    if (this.isStopped) throw new TaskCancelledError();
  }

  /** Ends the run. `error` is the cause if it ended early. */
  end(error?: Error): void {
    this.#endedAtMs = this.#options.clock.nowMs();
    for (const step of this.#steps) {
      if (step.state !== 'running') continue;
      step.state = 'inconclusive';
      step.endedAtMs = this.#endedAtMs;
    }
    if (error === undefined) this.#state = 'done';
    else if (this.signal.aborted) this.#state = 'cancelled';
    else {
      this.#state = 'failed';
      this.#failure = error instanceof ScenarioFailure ? error.message : `${error.name}: ${error.message}`;
    }
    this.#options.onChange();
  }

  view(): ScenarioRunView {
    const { scenario, run, variant } = this.#options;
    return {
      ...variant,
      run,
      scenario: scenario.id,
      state: this.#state,
      startedAtMs: this.#startedAtMs,
      endedAtMs: this.#endedAtMs,
      steps: this.#steps.map((step) => ({ ...step })),
      question: this.#viewQuestion(),
      outcomes: this.hasEnded ? scenario.claims.map((claim) => this.#outcome(claim)) : [],
      facts: { ...this.facts },
      hasData: this.#state !== 'cancelled',
      topics: [...this.#topics],
      processes: [...this.#processes],
      failure: this.#failure,
    };
  }

  /** Withholds the expected answer if a check contradicts it, because the window presents it as what happened. */
  #viewQuestion(): QuestionView | null {
    const hasFailed = this.#steps.some(({ state }) => state === 'failed');
    return this.#question !== null && hasFailed ? { ...this.#question, right: null } : this.#question;
  }

  #outcome(claim: ClaimId): ClaimOutcome {
    return decideOutcome(claim, {
      checks: this.#steps.flatMap((step) => step.checks).filter((check) => check.claim === claim),
      verdict: this.#conclusions.get(claim) ?? { kind: 'holds' },
      isComplete: this.#state === 'done',
    });
  }
}

function summariseChecks(checks: readonly ScenarioCheckView[]): StepView['state'] {
  if (checks.some(({ result }) => result === 'failed')) return 'failed';
  return checks.some(({ result }) => result === 'inconclusive') ? 'inconclusive' : 'done';
}
