/** Formats the results of scenario claims for the terminal. */

import { formatMessage } from '#core/base/format-message.ts';
import { CATALOGUE, COURSE_TEXT } from '#core/course/scenarios/catalogue.ts';
import {
  CLAIM_MESSAGES,
  formatCheck,
  formatVariant,
  judgeClaim,
  judgeMisconception,
  type ObservedCheck,
} from '#core/lab-api/texts/claim-messages.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import type { ClaimConclusion, ClaimOutcome, ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';

/** Formats the `verdict` field of `--json`, for example `holds before 4.0`. The values are a stable interface. */
export function formatJsonVerdict(verdict: ClaimConclusion): string {
  switch (verdict.kind) {
    case 'holds':
      return 'holds';
    case 'doesNotHold':
      return 'does not hold';
    case 'inconclusive':
      return 'inconclusive';
    case 'since':
      return `holds since ${verdict.version}`;
    case 'until':
      return `holds before ${verdict.version}`;
    case 'measured':
      return `measured: ${verdict.value}`;
  }
}

/** Joins the expected or the observed values of the checks for `--json`, for example `order: B0 B1 B2; offsets: 0 11 21`. */
export function formatCheckValues(checks: readonly ObservedCheck[], field: 'expected' | 'observed'): string {
  return checks
    .filter((check) => field === 'observed' || check.expected !== '')
    .map((check) => `${check.id}: ${check[field]}`)
    .join('; ');
}

/** Formats the line above a scenario's results. A snapshot from another version can name a scenario that has no title here. */
export function formatScenarioHeading(id: string, language: ScenarioLanguage): string {
  const title = COURSE_TEXT[language].scenarios[id]?.title;
  return `scenario ${id}${title === undefined ? '' : `: ${title}`}`;
}

/** Formats a claim and the misconceptions that the run tested, each with its result, and one labelled line per check. */
export function formatClaim(
  outcome: ClaimOutcome,
  run: {
    /** The Kafka release and transaction version of the run, or null if unknown. */
    readonly variant: ScenarioVariant | null;
    readonly scenario: string;
    readonly checks: readonly ObservedCheck[];
    readonly language: ScenarioLanguage;
  },
): readonly string[] {
  const { claim, sources } = outcome;
  const { scenario, checks, language } = run;
  const { claims, scenarios } = COURSE_TEXT[language];
  const messages = CLAIM_MESSAGES[language];
  const variants = CATALOGUE.flatMap((each) => (each.claims.includes(claim) ? each.variants : []));
  const variant = run.variant && formatVariant(run.variant, variants);
  const claimRun = { outcome, checks, variant, text: scenarios[scenario], language };
  const origin = [
    ...(variant === null ? [] : [formatMessage(messages.observed, { variant })]),
    ...sources.flatMap((source) => (source === 'measured' ? [] : messages.sources[source])),
  ];
  return [
    `${claim} "${claimRun.text?.statement ?? claims[claim]?.statement ?? ''}"`,
    `    ${judgeClaim(claimRun).sentence}`,
    ...(origin.length === 0 ? [] : [`    ${origin.join('; ')}:`]),
    ...checks.map((check) => `      ${formatCheck(check, claimRun).join(': ')}`),
    ...(claims[claim]?.misconceptions ?? []).flatMap((misconception) => {
      const { sentence, evidence } = judgeMisconception(misconception, claimRun);
      if (evidence === undefined) return [];
      return [
        `${formatMessage(messages.misconception, { claim })} "${misconception.statement}"`,
        `    ${sentence}`,
        `      ${evidence}`,
      ];
    }),
  ];
}
