/** The schedules, trials and report of a fault search, as plain data. `fencepost verify --json` prints a `VerifyReport`. */
import type { Message } from '#core/base/message.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';

export const GUARANTEES = ['exactly-once', 'at-least-once', 'at-most-once'] as const;
export type Guarantee = (typeof GUARANTEES)[number];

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

/** The faults, most productive first. docs/verify.md describes each. */
export const FAULT_KINDS = [
  'hold-then-kill',
  'aborted-input',
  'restart',
  'fatal-error',
  'pause',
  'kill-before',
  'kill-after',
  'hold-response',
  'lose-response',
  'transaction-timeout',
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
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

/** A request, addressed so that it can be found again although the order of requests differs between runs. */
export type FaultPoint = {
  /** The step of the input from whose release requests are counted, from 1. Step 1 includes the application's start. */
  readonly step: number;
  /** Absent for a fault that needs no request, such as `restart`. */
  readonly api?: string | undefined;
  /** The topic of a Produce request. */
  readonly topic?: string | undefined;
  /** The number of the matching request, from 1. */
  readonly nth: number;
};

export type ScheduledFault = FaultPoint & { readonly kind: FaultKind };

/** The faults of one trial. Each becomes active when the previous one has ended. */
export type Schedule = readonly ScheduledFault[];

/** `notReached`: a fault's request was never sent. `notTried`: the search ended first. */
export type TrialStatus =
  | 'pending'
  | 'running'
  | 'passed'
  | 'failed'
  | 'inconclusive'
  | 'notReached'
  | 'notTried';

/** The reason for a trial. `shrink` and `replay` follow a failure. */
export type TrialPurpose = 'clean' | 'single' | 'pair' | 'shrink' | 'replay';

/** One run of the application on a new cluster. */
export type TrialView = {
  readonly id: number;
  readonly purpose: TrialPurpose;
  readonly schedule: Schedule;
  readonly status: TrialStatus;
  readonly anomaly: Anomaly | null;
  /** Why it was inconclusive, or that it finished only after a hung application was restarted. */
  readonly note: Message | null;
  readonly durationMs: number | null;
  /** The name of its log snapshot in the output directory, if every trial is kept. */
  readonly snapshot: string | null;
};

export type RecordLocation = Readonly<TopicPartition> & { readonly offset: number };

/** A line that an instance of the application printed. */
export type ApplicationLine = { readonly instance: number; readonly text: string };

/** An account of one violation, taken from the recorded requests. */
export type Explanation = {
  readonly anomaly: Anomaly;
  readonly headline: Message;
  /** The affected input record. Null if the output cannot be matched to single input records. */
  readonly input: (RecordLocation & { readonly id: string }) | null;
  readonly outputs: readonly RecordLocation[];
  /** What happened to that record. `seq` is a position in the snapshot, and the last one shows the violation. */
  readonly story: readonly { readonly seq: number; readonly text: Message }[];
  /** Null unless the requests prove it. */
  readonly cause: Message | null;
  readonly fix: Message | null;
  /** The ID of the lesson that teaches the concept. */
  readonly lesson: string;
  /** The application's last lines. */
  readonly applicationOutput: readonly ApplicationLine[];
};

/** The failed trials that have one anomaly and one cause. */
export type ViolationView = Explanation & {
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
  /** The number of trials that passed or failed. */
  readonly trials: number;
  /** Every planned and finished trial. */
  readonly trialDetails: readonly TrialView[];
  readonly violations: readonly ViolationView[];
  readonly notTried: readonly Message[];
  /** How the output was checked, which timers were shortened, and where a hung application was restarted. */
  readonly notes: readonly Message[];
  /** The application's last lines, if it failed without a fault. */
  readonly applicationOutput: readonly ApplicationLine[];
  readonly seed: number;
  readonly elapsedMs: number;
};
