import { type Message, verbatim } from '#core/base/message.ts';
import { diagnosisMessage } from '#core/lab-api/diagnosis-messages.ts';
import type { EvidenceLink, FindingView } from '#core/lab-api/views/diagnosis-views.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { Evidence, StateRecord } from '../evidence.ts';

/** A pure function that returns the findings of one check. */
export type Rule = (evidence: Evidence) => readonly Omit<FindingView, 'code'>[];

/** An event older than this is reported as information. */
export const RECENT_MS = 3_600_000;
/** Maximum number of records, topics or partitions that a finding names. */
export const LISTED_ITEMS_MAX = 5;

/** Joins the first names of a list with commas. */
export function formatList(names: readonly string[]): string {
  return (names.length > LISTED_ITEMS_MAX ? [...names.slice(0, LISTED_ITEMS_MAX), '…'] : names).join(', ');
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
