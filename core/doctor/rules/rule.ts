import { joinFirst } from '#core/base/join-first.ts';
import { type Message, verbatim } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import type { EvidenceLink, FindingView } from '#core/lab-api/views/diagnosis-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Evidence, StateRecord } from '../evidence.ts';

/** The result of a rule. The State tab lists findings, and the Error tab selects its causes among the same ones. */
export interface Finding extends Omit<FindingView, 'title'> {
  /** Replaces the title of the check, where that would claim more or less than was observed. */
  readonly title?: Message;
  /** True if a harmless event leaves the same evidence. */
  readonly isAmbiguous?: boolean;
  /** True if it is routine, or part of another finding, and so is shown only as the cause of an error. */
  readonly isHidden?: boolean;
}

/** A pure function that returns the findings of one check. */
export type Rule = (evidence: Evidence) => readonly Omit<Finding, 'code'>[];

/** Returns false if a finding names another PID or epoch than a producer's. */
export function isSameProducer(
  { producerId, producerEpoch }: Finding,
  producer: { readonly producerId: number; readonly producerEpoch: number } | undefined,
): boolean {
  if (producer === undefined) return true;
  return (
    (producerId ?? producer.producerId) === producer.producerId &&
    (producerEpoch ?? producer.producerEpoch) === producer.producerEpoch
  );
}

/** Maximum number of findings that are listed for one check, or for one cause of an error. */
export const FINDINGS_PER_RULE_MAX = 200;

/** Maximum number of records, topics or partitions that a finding names. */
export const LISTED_ITEMS_MAX = 5;

/** Joins the first names of a list with commas. */
export function formatList(names: readonly string[]): string {
  return joinFirst(names, LISTED_ITEMS_MAX);
}

const UNITS = [
  ['days', 86_400_000],
  ['hours', 3_600_000],
  ['minutes', 60_000],
  ['seconds', 1_000],
] as const;

/** Formats a duration in the largest unit of which it has at least two, rounded down. */
export function describeDuration(ms: number | undefined): Message {
  if (ms === undefined) return diagnosisMessage('diagnosis.unknownDuration');
  const [unit, unitMs] = UNITS.find(([, size]) => ms >= 2 * size) ?? (['ms', 1] as const);
  return diagnosisMessage(`diagnosis.${unit}`, { count: Math.floor(Math.max(0, ms) / unitMs) });
}

/** Returns a link to a record of `__transaction_state`, labelled with its state. */
export function toStateLink({ state, partition, offset }: StateRecord): EvidenceLink {
  return { label: verbatim(state), topic: TRANSACTION_STATE, partition, offset };
}

/** Appends the number of similar observations that are not listed, if there are any. */
export function addOmitted(observation: Message, count = 0): Message {
  return count > 0 ? diagnosisMessage('diagnosis.withOmitted', { observation, count }) : observation;
}
