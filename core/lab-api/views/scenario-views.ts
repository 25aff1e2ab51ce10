/**
 * View types for scenarios. A scenario tests claims from the course notes against the broker and reports the
 * expected and observed values for each.
 */
import type { LabFailure, TransactionVersion } from './lab-views.ts';

/** The claims in course order. IDs must not change: tests, translations and saved runs refer to them. */
export const CLAIM_IDS = [
  ...['C01', 'C02', 'C03', 'C04', 'C05', 'C06', 'C07', 'C08'],
  ...['C09', 'C10', 'C11', 'C12', 'C13', 'C14', 'C15', 'C16'],
  ...['C17', 'C18', 'C19', 'C20', 'C21', 'C22', 'C23', 'C24', 'C25', 'C26', 'C27', 'C28', 'C29'],
  ...['C30', 'C31', 'C32', 'C33', 'C34', 'C35', 'C36', 'C37', 'C38', 'C39', 'C40', 'C41', 'C42', 'C43'],
  'C44',
] as const;

/** `C01` to `C44`. */
export type ClaimId = (typeof CLAIM_IDS)[number];

/** The groups of scenarios, in order. */
export const CHAPTERS = ['partitioner', 'batching', 'delivery', 'transactions', 'replication'] as const;
export type Chapter = (typeof CHAPTERS)[number];

/** The major version of the Java client that a run emulates. */
export type ClientMajorVersion = '2.x' | '3.x' | '4.x';

/** The client version and transaction version of a run. */
export type ScenarioVariant = {
  readonly profile: ClientMajorVersion;
  readonly transactionVersion: TransactionVersion;
  /** The exact Java client release, such as `2.3.1`. Absent in run requests and in older log snapshots. */
  readonly release?: string;
};

/**
 * The possible results of a check or a claim.
 *
 * - `passed`, `failed`: a deterministic comparison with Kafka's behaviour.
 * - `inconclusive`: the run did not finish, or a timing was outside its expected range. This never refutes a claim.
 * - `observed`: a figure that depends on the machine and has no pass mark.
 */
export const SCENARIO_RESULTS = ['passed', 'failed', 'inconclusive', 'observed'] as const;
export type ScenarioResult = (typeof SCENARIO_RESULTS)[number];

/**
 * The possible origins of a result.
 *
 * - `measured`: this run, on the lab's broker and client.
 * - `recorded`: a comparison with output recorded from a real client.
 * - `emulated-client`: the lab's client following the rules of an older Java client.
 */
export const RESULT_SOURCES = ['measured', 'recorded', 'emulated-client'] as const;
export type ResultSource = (typeof RESULT_SOURCES)[number];

/**
 * A run's conclusion about a claim: true (`holds`), false (`doesNotHold`), true from release `version` on (`since`), or true
 * only before it (`until`). Log snapshots store these values.
 */
export type ClaimConclusion =
  | { readonly kind: 'holds' }
  | { readonly kind: 'since' | 'until'; readonly version: string }
  | { readonly kind: 'doesNotHold' }
  | { readonly kind: 'inconclusive' }
  | { readonly kind: 'measured'; readonly value: string };

/** A link to the batch, frame, process or transaction that supports a check. */
export type CheckLink =
  | {
      readonly kind: 'batch';
      readonly topic: string;
      readonly partition: number;
      readonly baseOffset: number;
    }
  | { readonly kind: 'frame'; readonly frame: number; readonly side: 'request' | 'response' }
  /** `process` is a process ID. */
  | { readonly kind: 'process'; readonly process: string }
  | { readonly kind: 'transaction'; readonly transactionalId: string };

/**
 * A comparison of an expected and an observed value. Values are Kafka identifiers and numbers, which `formatCheck` puts into words.
 */
export type ScenarioCheckView = {
  readonly claim: ClaimId;
  /** Key in `ScenarioText.checks`. */
  readonly id: string;
  /** Empty for an observation without an expected range. */
  readonly expected: string;
  readonly observed: string;
  readonly result: ScenarioResult;
  /** Whether the observed value agrees with the claim. Required of one check, unless a passed run always means that the claim holds. */
  readonly supportsClaim?: boolean;
  /** Whether the observed value agrees with the misconception that names this check. */
  readonly supportsMisconception?: boolean;
  readonly sources: readonly ResultSource[];
  readonly refs: readonly CheckLink[];
};

/** The progress and checks of one step of a run. */
export type StepView = {
  readonly id: string;
  readonly state: 'waiting' | 'running' | 'ended';
  readonly checks: readonly ScenarioCheckView[];
};

/** The result of one run for one claim. A claim that is false in Kafka has the result `passed` and the verdict `doesNotHold`. */
export type ClaimOutcome = {
  readonly claim: ClaimId;
  /** True if the run finished and no check of the claim failed. Timing never affects it. */
  readonly ok: boolean;
  readonly result: ScenarioResult;
  readonly sources: readonly ResultSource[];
  readonly verdict: ClaimConclusion;
};

/** The state and recorded results of one scenario run. */
export type ScenarioRunView = ScenarioVariant & {
  readonly runId: number;
  readonly scenario: string;
  readonly state: 'running' | 'done' | 'failed' | 'cancelled';
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  readonly steps: readonly StepView[];
  readonly outcomes: readonly ClaimOutcome[];
  readonly topics: readonly string[];
  readonly charts: readonly ScenarioChart[];
  /** The error that stopped the run, or null. */
  readonly failure: string | null;
  /** `failure` in translatable form. Null if there is none. */
  readonly error: LabFailure | null;
};

/** The median and range of a metric across runs. */
export type SummaryStats = { readonly median: number; readonly min: number; readonly max: number };

/** A bar chart of a run's measurements. */
export type ScenarioChart = {
  /** Key in `ScenarioText.charts`. */
  readonly id: string;
  readonly bars: readonly { readonly label: string; readonly stats: SummaryStats }[];
};

/** A scenario in the catalogue. */
export type ScenarioView = {
  readonly id: string;
  readonly claims: readonly ClaimId[];
  /** The first variant is the default. */
  readonly variants: readonly ScenarioVariant[];
};

/** All scenarios and their runs. */
export type ScenariosView = {
  readonly scenarios: readonly ScenarioView[];
  readonly current: ScenarioRunView | null;
  /** The latest run of each scenario and variant since the lab started. */
  readonly lastRuns: readonly ScenarioRunView[];
};
