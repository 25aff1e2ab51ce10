import type { Clock } from '#core/base/clock.ts';
import type { Mutable } from '#core/base/mutable.ts';
import type { Task } from '#core/base/task.ts';
import { labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { BrokerCount, LabFailure } from '#core/lab-api/views/lab-views.ts';
import {
  type Chapter,
  type ClaimConclusion,
  type ClaimId,
  type ClaimOutcome,
  RESULT_SOURCES,
  type ResultSource,
  type ScenarioChart,
  type ScenarioCheckView,
  type ScenarioRunView,
  type ScenarioVariant,
  type StepView,
} from '#core/lab-api/views/scenario-views.ts';
import { describeFailure } from '../../cluster/describe-failure.ts';
import type { RunResult } from '../runner.ts';
import { toRunSourceId } from './run-source.ts';

/** The static description of a scenario: its claims, variants and steps. */
export interface ScenarioOutline {
  /** A kebab-case ID that must never change. */
  readonly id: string;
  readonly chapter: Chapter;
  /** The claims for which each run reports an outcome. */
  readonly claims: readonly ClaimId[];
  /** The client and transaction versions to run with. A version-dependent claim needs a variant for each behaviour. */
  readonly variants: readonly ScenarioVariant[];
  /** The step IDs, in order. */
  readonly steps: readonly string[];
  /** The number of brokers that the script needs. Defaults to 1. */
  readonly brokerCount?: BrokerCount;
  /** Default result sources of the checks in every variant, such as an emulated older client. */
  readonly resultSources?: readonly ResultSource[];
}

/** Thrown when an event that a script expects does not occur. Its message is a diagnostic for the command line. */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure';
}

/** Replaces a `ScenarioFailure` with an error that the window can translate. */
export function toDisplayedError(error: unknown): unknown {
  return error instanceof ScenarioFailure
    ? labError('FAILED', labMessage('lab.scenarioStalled'), 'hint.runAgain')
    : error;
}

interface ScenarioRunOptions {
  /** Cancelled when the run stops, which ends scenario code that outlives it. */
  readonly task: Task;
  readonly clock: Clock;
  readonly scenario: ScenarioOutline;
  readonly runId: number;
  readonly variant: ScenarioVariant;
  readonly onChange: () => void;
}

/** The state of one scenario run: its steps, checks and claim outcomes. */
export class ScenarioRun {
  readonly charts: ScenarioChart[] = [];
  /** The topics that the script has created. */
  topics: readonly string[] = [];
  readonly #options: ScenarioRunOptions;
  readonly #startedAtMs: number;
  readonly #steps: Mutable<StepView>[];
  readonly #conclusions = new Map<ClaimId, ClaimConclusion>();
  #state: ScenarioRunView['state'] = 'running';
  #endedAtMs: number | null = null;
  #diagnosticMessage: string | null = null;
  #displayedError: LabFailure | null = null;

  constructor(options: ScenarioRunOptions) {
    this.#options = options;
    this.#startedAtMs = options.clock.nowMs();
    this.#steps = options.scenario.steps.map((id) => ({ id, state: 'waiting', checks: [] }));
  }

  get hasEnded(): boolean {
    return this.#endedAtMs !== null;
  }

  get sourceId(): string {
    return toRunSourceId(this.#options.runId);
  }

  async step<T>(id: string, action: () => Promise<T> | T): Promise<T> {
    this.#options.task.throwIfCancelled();
    const step = this.#steps.find((candidate) => candidate.id === id);
    if (step === undefined) throw new Error(`Scenario ${this.#options.scenario.id} has no step ${id}.`);
    const { onChange } = this.#options;
    step.state = 'running';
    onChange();
    try {
      const value = await action();
      this.#options.task.throwIfCancelled();
      return value;
    } finally {
      // A cancelled run can end before its pending step settles.
      if (!this.hasEnded) {
        step.state = 'ended';
        onChange();
      }
    }
  }

  check(check: ScenarioCheckView): void {
    const step = this.#getRunningStep(`Check ${check.id}`);
    step.checks = [...step.checks, check];
    this.#options.onChange();
  }

  #getRunningStep(subject: string): Mutable<StepView> {
    this.#options.task.throwIfCancelled();
    const step = this.#steps.find(({ state }) => state === 'running');
    if (step === undefined) throw new Error(`${subject} belongs to no step.`);
    return step;
  }

  setConclusion(claim: ClaimId, conclusion: ClaimConclusion): void {
    this.#conclusions.set(claim, conclusion);
  }

  /** Records how the run ended. */
  end(result: RunResult): void {
    this.#endedAtMs = this.#options.clock.nowMs();
    for (const step of this.#steps) {
      if (step.state === 'running') step.state = 'ended';
    }
    this.#state = result.state;
    if (result.state === 'failed') {
      const { error } = result;
      this.#diagnosticMessage = error instanceof ScenarioFailure ? error.message : String(error);
      this.#displayedError = describeFailure(toDisplayedError(error));
    }
    this.#options.onChange();
  }

  view(): ScenarioRunView {
    const { scenario, runId, variant } = this.#options;
    return {
      ...variant,
      runId,
      scenario: scenario.id,
      state: this.#state,
      startedAtMs: this.#startedAtMs,
      endedAtMs: this.#endedAtMs,
      steps: this.#steps.map((step) => ({ ...step })),
      outcomes: this.hasEnded ? scenario.claims.map((claim) => this.#decideClaimOutcome(claim)) : [],
      topics: [...this.topics],
      charts: [...this.charts],
      failure: this.#diagnosticMessage,
      error: this.#displayedError,
    };
  }

  #decideClaimOutcome(claim: ClaimId): ClaimOutcome {
    const checks = this.#steps.flatMap((step) => step.checks).filter((check) => check.claim === claim);
    const isRefuted = checks.some(({ supportsClaim }) => supportsClaim === false);
    return decideOutcome(claim, {
      checks,
      verdict: this.#conclusions.get(claim) ?? { kind: isRefuted ? 'doesNotHold' : 'holds' },
      isComplete: this.#state === 'done',
    });
  }
}

/** The part of an ended run that concerns one claim. */
interface ClaimChecks {
  readonly checks: readonly ScenarioCheckView[];
  /** The scenario's conclusion, which applies only if the checks support it. */
  readonly verdict: ClaimConclusion;
  /** False if the run crashed, timed out or was cancelled. */
  readonly isComplete: boolean;
}

const INCONCLUSIVE = { result: 'inconclusive', verdict: { kind: 'inconclusive' } } as const;

/** Combines a claim's checks into its outcome. Only a failed deterministic check in a complete run refutes a claim. */
function decideOutcome(claim: ClaimId, { checks, verdict, isComplete }: ClaimChecks): ClaimOutcome {
  const used = new Set(checks.flatMap((check) => check.sources));
  // The lab only emulates older clients, so a conclusion that names a version depends on that emulation.
  if ('version' in verdict) used.add('emulated-client');
  const common = { claim, sources: RESULT_SOURCES.filter((source) => used.has(source)) };
  const results = new Set(checks.map(({ result }) => result));
  if (!isComplete || checks.length === 0) return { ...common, ok: false, ...INCONCLUSIVE };
  if (results.has('failed'))
    return { ...common, ok: false, result: 'failed', verdict: { kind: 'doesNotHold' } };
  if (results.has('inconclusive')) return { ...common, ok: true, ...INCONCLUSIVE };
  const dependsOnTiming = results.has('observed') && (verdict.kind === 'measured' || !results.has('passed'));
  return { ...common, ok: true, result: dependsOnTiming ? 'observed' : 'passed', verdict };
}
