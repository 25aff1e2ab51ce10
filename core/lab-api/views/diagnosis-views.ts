/** The result of diagnosing a log source. `doctor --json` prints the codes and field names, so they are fixed. */
import type { Message } from '#core/base/message.ts';

/** The checks that need a running cluster, the most severe first. */
export const REPLICA_CODES = ['offline-partition', 'below-min-isr', 'under-replicated'] as const;

/** The checks, in the order in which findings of equal severity are listed. */
export const FINDING_CODES = [
  'corrupt-file',
  ...REPLICA_CODES,
  'hanging-transaction',
  'lso-blocked',
  'stuck-in-prepare',
  'fencing-loop',
  'producer-fenced',
  'pending-offsets',
  'lag-without-records',
  'key-skew',
  'tiny-batches',
] as const;

/** The ID of a Doctor check. */
export type FindingCode = (typeof FINDING_CODES)[number];

/** The severities, most severe first. An `error` needs intervention; an `info` also occurs on a healthy cluster. */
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

/** A problem or notable state of a log source. */
export type FindingView = {
  readonly code: FindingCode;
  readonly severity: (typeof SEVERITIES)[number];
  /** One sentence with the observed values. */
  readonly observation: Message;
  /** One sentence with the consequence or the remedy. */
  readonly advice: Message;
  readonly evidence: readonly EvidenceLink[];
  /** The Apache Kafka command that shows the same state. It is read-only. Null if Kafka has no such tool. */
  readonly command: string | null;
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** The affected partitions of `topic`, if the finding can concern several. */
  readonly partitions?: readonly number[] | undefined;
  readonly transactionalId?: string | undefined;
  readonly groupId?: string | undefined;
  readonly producerId?: number | undefined;
  readonly cause?: 'new-instance' | 'timeout' | undefined;
  readonly openTransaction?: OpenTransactionRef | undefined;
  /** When the state began or the event occurred, in ms since the Unix epoch. */
  readonly sinceMs?: number | undefined;
};

/** Orders findings by descending severity. */
export function compareSeverity(a: FindingView, b: FindingView): number {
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
};
