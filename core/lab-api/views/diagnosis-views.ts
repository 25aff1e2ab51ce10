/** The result of diagnosing a log source. `doctor --json` prints the codes and field names, so they are fixed. */
import type { Message } from '#core/base/message.ts';
import type { ErrorName } from '#core/protocol/errors.ts';

/** The checks that need a running cluster, the most severe first. */
export const REPLICA_CODES = ['offline-partition', 'below-min-isr', 'under-replicated'] as const;

/** The checks of which copies of a partition are read, in one log directory or several. */
export const COPY_CODES = [
  'topic-id-conflict',
  'duplicate-node-id',
  'cluster-assumed',
  'skipped-folders',
] as const;

/** The checks, in the order in which findings of equal severity are listed. */
export const FINDING_CODES = [
  'corrupt-file',
  'too-few-brokers',
  ...REPLICA_CODES,
  'hanging-transaction',
  'lso-blocked',
  'stuck-in-prepare',
  'fencing-loop',
  'producer-fenced',
  'transactional-id-expired',
  'producer-error',
  'offset-below-log-start',
  'redelivery',
  'pending-offsets',
  'lag-without-records',
  'key-skew',
  'missing-indexes',
  ...COPY_CODES,
] as const;

/** The ID of a Doctor check. */
export type FindingCode = (typeof FINDING_CODES)[number];

/**
 * The severities, by harm. An `error` has lost data or needs intervention, a `warning` has failed, delayed or repeated a client's
 * work, and an `info` also occurs on a healthy cluster.
 */
export const SEVERITIES = ['error', 'warning', 'info'] as const;

/** A record that supports a finding. */
export type EvidenceLink = {
  readonly label: Message;
  readonly topic: string;
  readonly partition: number;
  /** Null if the evidence is the partition as a whole. */
  readonly offset: number | null;
};

/** An open transaction, as `kafka-transactions abort` identifies it. */
export type OpenTransactionRef = {
  readonly topic: string;
  readonly partition: number;
  readonly startOffset: number;
};

/** The way in which a transaction would be aborted, and the consequences for the user to confirm. */
export type AbortPlanView = {
  readonly method: 'coordinator' | 'marker';
  readonly effects: readonly Message[];
};

/** An observation with the records that support it. */
export type DiagnosisDetail = {
  /** One sentence with the observed values. */
  readonly observation: Message;
  readonly evidence: readonly EvidenceLink[];
  readonly transactionalId?: string | undefined;
  readonly producerId?: number | undefined;
  /** When the state began or the event occurred, in ms since the Unix epoch. */
  readonly sinceMs?: number | undefined;
  /** Set for an open transaction that its producer can still end, or else its coordinator will. */
  readonly isWithinTimeout?: true | undefined;
};

/** A problem or notable state of a log source. */
export type FindingView = DiagnosisDetail & {
  readonly code: FindingCode;
  readonly title: Message;
  readonly severity: (typeof SEVERITIES)[number];
  /** One sentence with the consequence or the remedy. Undefined if none holds for every cause. */
  readonly advice: Message | undefined;
  /** The Apache Kafka command that shows the same state. It is read-only. Null if Kafka has no such tool. */
  readonly command: string | null;
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** The affected partitions of `topic`, if the finding can concern several. */
  readonly partitions?: readonly number[] | undefined;
  readonly groupId?: string | undefined;
  /** The epoch that ended, or that a rejected request had. */
  readonly producerEpoch?: number | undefined;
  /** The label of a lab process, or the client.id, of a rejected request. */
  readonly client?: string | undefined;
  readonly cause?: CauseId | undefined;
  /** The error that a client received, if the source recorded it. */
  readonly error?: ErrorName | undefined;
  readonly openTransaction?: OpenTransactionRef | undefined;
  /** Set if that transaction is in PrepareCommit or PrepareAbort, in which it cannot be aborted. */
  readonly isDecided?: true | undefined;
};

/** The checks whose findings are themselves causes of errors. */
export const CAUSE_CODES = [
  'corrupt-file',
  'too-few-brokers',
  'offline-partition',
  'below-min-isr',
  'stuck-in-prepare',
  'fencing-loop',
  'offset-below-log-start',
  'pending-offsets',
] as const;

/** A reason for an error. */
export type CauseId =
  | (typeof CAUSE_CODES)[number]
  | 'injected'
  | 'new-instance'
  | 'timeout'
  | 'ended-transaction'
  | 'late-request'
  | 'expired'
  | 'new-producer-id'
  | 'records-lost'
  | 'sequence-gap'
  | 'producer-state-lost'
  | 'lost-partitions'
  | 'missing-topic'
  | 'unreachable';

/** The results of checking a cause, most informative first. A `possible` cause fits the evidence, but so does a harmless event. */
export const CAUSE_STATUSES = ['confirmed', 'possible', 'unknown', 'ruled-out'] as const;

/** A cause of an error, checked against a source. The observation gives the reason for the status. */
export type CauseView = DiagnosisDetail & {
  readonly cause: CauseId;
  readonly status: (typeof CAUSE_STATUSES)[number];
  readonly title: Message;
  readonly advice?: Message | undefined;
};

/** The errors that a client raises without an error code from the broker, and that Doctor explains. */
export const CLIENT_ERROR_IDS = [
  'delivery-timeout',
  'metadata-timeout',
  'buffer-exhausted',
  'init-timeout',
  'end-timeout',
  'offsets-timeout',
  'call-timeout',
  'no-connection',
  'commit-failed',
  'idempotence-config',
  'transaction-in-progress',
  'no-transaction',
] as const;

/** An error that a client raises itself, and that has no code in the protocol. `unexplained` is any that Doctor does not know. */
export type ClientErrorId = (typeof CLIENT_ERROR_IDS)[number] | 'unexplained';

/** The explanation of a pasted error. */
export type ErrorExplanationView = {
  /** Null for a client error. */
  readonly error: ErrorName | null;
  readonly clientError: ClientErrorId | undefined;
  /** The names under which a lesson may mention the error. */
  readonly names: readonly string[];
  /** The error's name or title. */
  readonly title: Message;
  /** The meaning of the error, whatever its cause. */
  readonly description: Message;
  /** A limit of the result, such as that no cause fits. */
  readonly note: Message | null;
  /** The transactional IDs that the text names. If there are none, the causes concern any producer of the source. */
  readonly transactionalIds: readonly string[];
  /** Ordered by status. Empty if Doctor has no check for the error. */
  readonly causes: readonly CauseView[];
  /** The rejections with this error that have no known cause and, if no cause was found, the last states of the named IDs. */
  readonly facts: readonly DiagnosisDetail[];
};

/** The number of characters at the end of a pasted error that are examined. */
export const ERROR_TEXT_MAX = 262_144;

/** Orders findings by descending severity. */
export function compareSeverity(a: Pick<FindingView, 'severity'>, b: Pick<FindingView, 'severity'>): number {
  return SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity);
}

/** Checks that did not run, or covered only part of the source. */
export type SkippedChecks = { readonly codes: readonly FindingCode[]; readonly reason: Message };

/** The findings of all checks, most urgent first. */
export type DiagnosisView = {
  /**
   * The reference time for durations: the current time for a cluster, or the end of the recorded data for files. Null
   * if unknown.
   */
  readonly observedAtMs: number | null;
  /** True for a cluster, false for files. */
  readonly isLive: boolean;
  /** True if the source has files whose batches have not all been verified. */
  readonly hasUnverifiedFiles: boolean;
  readonly findings: readonly FindingView[];
  readonly skipped: readonly SkippedChecks[];
  /** Events that this kind of source does not record, with the checks that they limit. */
  readonly unobservable: readonly SkippedChecks[];
  /** Present if an error text was given; null if it names no known error. */
  readonly explanation?: ErrorExplanationView | null;
};
