/** Lists and names the checks of a diagnosis. */

import { diagnosisMessage } from '#core/lab-api/texts/diagnosis-messages.ts';
import {
  COPY_CODES,
  type DiagnosisView,
  FINDING_CODES,
  type FindingCode,
  REPLICA_CODES,
} from '#core/lab-api/views/diagnosis-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';

/** Returns the checks that ran and whose problem does not exist in the source. */
export function listPassedChecks({ isLive, findings, skipped, unobservable }: DiagnosisView): FindingCode[] {
  const found = findings.map(({ code }) => code);
  const excluded = new Set([...found, ...[...skipped, ...unobservable].flatMap(({ codes }) => codes)]);
  // A partition is reported only under its most severe problem, but it also has the milder ones.
  const worst = isLive ? REPLICA_CODES.findIndex((code) => found.includes(code)) : 0;
  if (worst >= 0) for (const code of REPLICA_CODES.slice(worst)) excluded.add(code);
  if (!isLive) excluded.add('too-few-brokers');
  // Most sources have no directories to compare.
  for (const code of COPY_CODES) excluded.add(code);
  return FINDING_CODES.filter((code) => !excluded.has(code));
}

/** Returns the titles of checks as a list. */
export function formatTitles(codes: readonly FindingCode[], text: Translator): string {
  return codes.map((code) => text.format(diagnosisMessage(`diagnosis.title.${code}`))).join(', ');
}
