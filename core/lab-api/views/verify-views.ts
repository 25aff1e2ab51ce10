/** The schedules, trials and report of a fault search, as plain data. `fencepost verify --json` prints a `VerifyReport`. */
import type { Message } from '#core/base/message.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { FaultKind } from '../fault-kinds.ts';

export const GUARANTEES = ['exactly-once', 'at-least-once', 'at-most-once'] as const;
export type Guarantee = (typeof GUARANTEES)[number];

/** The default for the longest time that an application may delay an output. */
export const DEFAULT_SETTLE_SECONDS = 60;

/** The ways in which a guarantee can break. `check-failed` is a failure of the user's own check that names none of the others. */
export const ANOMALIES = [
  'lost',
  'duplicate',
  'aborted-read',
  'partial',
  'reordered',
  'stuck',
  'check-failed',
] as const;
export type Anomaly = (typeof ANOMALIES)[number];

/** The faults of a search, most productive first. */
export const SEARCH_FAULTS = [
  'aborted-input',
  'kill',
  'fatal-error',
  'terminate-in-backlog',
  'kill-in-backlog',
  'brief-database-outage',
  'hold-database-then-kill',
  'hold-statement-then-kill',
  'database-outage',
  'hold-then-kill',
  'kill-between-statements',
  'lose-database-request',
  'lose-database-response',
  'terminate',
  'zombie',
  'transaction-timeout',
  'lasting-error',
  'restart',
  'hold-response',
  'lose-response',
  'rebalance',
  'session-timeout',
  'repeated-error',
  'error-after-write',
  'lose-leader',
  'crash-broker',
  'kill-then-timeout',
  'retriable-error',
  'lose-request',
  'delay-request',
  'open-input',
] as const satisfies readonly FaultKind[];
export type SearchFault = (typeof SEARCH_FAULTS)[number];

/** The two moments of a request: before the broker handles it, and after that but before the client has the response. */
export const PHASES = ['before', 'after'] as const;
export type Phase = (typeof PHASES)[number];

/** A request, addressed so that it can be found again although the order of requests differs between runs. */
export type FaultPoint = {
  /** The step of the input from whose release requests are counted, from 1. Step 1 includes the application's start. */
  readonly step: number;
  /** The input topic that this step releases, if there are several. */
  readonly input?: string | undefined;
  /** Absent for a fault that needs no request, such as `restart`. */
  readonly api?: string | undefined;
  /** The topic of a Produce request. */
  readonly topic?: string | undefined;
  /** The number of the matching request, database round trip or moment in a backlog, from 1. */
  readonly nth: number;
};

/** The kinds of place at which faults begin. `database`: when a record first needs it. `roundTrip`: at each of that record's round trips. */
export type FaultPlace = 'request' | 'idle' | 'input' | 'backlog' | 'database' | 'roundTrip';

/** A fault and its place. It has a phase if it has an API. */
export type ScheduledFault = FaultPoint & {
  readonly kind: SearchFault;
  readonly phase?: Phase | undefined;
  /** How late in a backlog it occurs, from 0 to 1. */
  readonly moment?: number | undefined;
  /** From 2, for the further trials of a kill whose result can depend on a race. */
  readonly round?: number | undefined;
};

/** The faults of one trial. Each becomes active when the previous one has ended. */
export type Schedule = readonly ScheduledFault[];

/**
 * - `restarted`: it found no violation, but finished only after the search had restarted a live application.
 * - `notReached`: a request of every clean run was not sent, so its fault was not injected.
 * - `notApplicable`: the application was in no state for the fault, or did not send a request that it sends only sometimes.
 * - `notTried`: the search ended first.
 */
export type TrialStatus =
  | 'pending'
  | 'running'
  | 'passed'
  | 'failed'
  | 'restarted'
  | 'inconclusive'
  | 'notReached'
  | 'notApplicable'
  | 'notTried';

/** The reason for a trial. A `control` run repeats one input to test the comparison. `shrink` and `replay` follow a failure. */
export type TrialPurpose = 'clean' | 'control' | 'single' | 'pair' | 'shrink' | 'replay';

/** One run of the application on a new cluster. */
export type TrialView = {
  readonly id: number;
  readonly purpose: TrialPurpose;
  readonly schedule: Schedule;
  /** The place of its first fault, or null without one. */
  readonly place: FaultPlace | null;
  /** The ID of the attempt without a verdict that this trial repeats. */
  readonly retryOf: number | null;
  readonly status: TrialStatus;
  /** While it runs, the loss that it is waiting to confirm. */
  readonly anomaly: Anomaly | null;
  /** For a failed trial, the output records that show the anomaly or, if Kafka has none, the affected input record. */
  readonly violatingRecords?: readonly RecordLocation[];
  /** The reason for any status but `passed` and `failed`. */
  readonly note: Message | null;
  readonly durationMs: number | null;
  /** The name of its log snapshot in the output directory, if every trial is kept, or it had a forced restart or no verdict. */
  readonly snapshot: string | null;
};

export type RecordLocation = Readonly<TopicPartition> & { readonly offset: number };

/** A line that an instance of the application printed. */
export type ApplicationLine = { readonly instance: number; readonly text: string };

/** An account of one violation, taken from the recorded requests. */
export type Explanation = {
  readonly anomaly: Anomaly;
  readonly headline: Message;
  /** The affected input record. Null if the input is a command, or the output cannot be matched to single input records. */
  readonly input: (RecordLocation & { readonly id: string }) | null;
  /** Its output records in Kafka. */
  readonly outputs: readonly RecordLocation[];
  /** What happened to that record. `seq` is a position in the snapshot, and the last one shows the violation. */
  readonly story: readonly { readonly seq: number; readonly text: Message }[];
  /** Null unless the requests prove it. */
  readonly cause: Message | null;
  readonly fix: Message | null;
  /** The ID of the lesson that teaches the concept. */
  readonly lesson: string;
  /** The application's lines from around the fault. */
  readonly applicationOutput: readonly ApplicationLine[];
};

/** The failed trials that show one mistake, explained by the one whose fix covers the others. */
export type ViolationView = Explanation & {
  /** Empty if the violation occurred without a fault. */
  readonly schedule: Schedule;
  readonly reproduced: { readonly times: number; readonly of: number };
  /** The first is the explained trial. */
  readonly trialIds: readonly number[];
  /** The name of its log snapshot in the output directory. */
  readonly snapshot: string;
};

/** The state of a search, while it runs and after it has ended. */
export type VerifyReport = {
  readonly result: 'running' | 'passed' | 'failed' | 'inconclusive';
  /** The result in one sentence. For `inconclusive`, the reason and what to change. */
  readonly summary: Message;
  /** The number of trials that were judged, including runs without faults and replays. */
  readonly trials: number;
  /** Every planned and finished trial. */
  readonly trialDetails: readonly TrialView[];
  readonly violations: readonly ViolationView[];
  /** For a pass, every limit of its scope, then the three most important risks that it leaves untested. Otherwise empty. */
  readonly risks: readonly Message[];
  readonly notTried: readonly Message[];
  /** How the output was checked, which timers were shortened, and where a live application was restarted. */
  readonly notes: readonly Message[];
  /** The last lines of the instance that made the result inconclusive. */
  readonly applicationOutput: readonly ApplicationLine[];
  readonly seed: number;
  readonly elapsedMs: number;
  /** The estimated time for the single faults that have not run. Null until there is a plan, and if none remains. */
  readonly remainingMs: number | null;
};
