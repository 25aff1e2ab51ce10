/** Formats the results of scenario claims for the terminal. */
import { findClaimText, type ScenarioLanguage } from '#core/lab-api/scenario-text/languages.ts';
import type {
  ClaimConclusion,
  ClaimOutcome,
  ScenarioCheckView,
  ScenarioVariant,
} from '#core/lab-api/views/scenario-views.ts';

/** Formats a claim's result, for example `holds before 4.0` or `measured: p50 −40 %`. */
export function formatClaimResult(verdict: ClaimConclusion): string {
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

/** Joins the expected or the observed values of the checks, for example `order: B0 B1 B2; offsets: 0 11 21`. */
export function formatCheckValues(
  checks: readonly Pick<ScenarioCheckView, 'id' | 'expected' | 'observed'>[],
  field: 'expected' | 'observed',
): string {
  return checks
    .filter((check) => field === 'observed' || check.expected !== '')
    .map((check) => `${check.id}: ${check[field]}`)
    .join('; ');
}

/** Formats a claim as three lines: its result and statement, the expected values and the observed values. */
export function formatClaim(
  { claim, result, sources, verdict }: ClaimOutcome,
  run: {
    /** The Kafka release and transaction version of the run, or null if unknown. */
    readonly rules: ScenarioVariant | null;
    readonly expected: string;
    readonly observed: string;
    readonly language: ScenarioLanguage;
  },
): readonly string[] {
  const { rules, language } = run;
  const variant = rules === null ? [] : [rules.release ?? rules.profile, `TV${rules.transactionVersion}`];
  const labels = [...variant, ...sources];
  const labelSuffix = labels.length === 0 ? '' : ` (${labels.join(', ')})`;
  const isContradicted = verdict.kind === 'doesNotHold' && result !== 'failed';
  const summary = isContradicted ? 'not true of Kafka' : formatClaimResult(verdict);
  const conclusion = verdict.kind === 'inconclusive' ? '' : ` ${summary}`;
  const statement = findClaimText(language, claim)?.says ?? '';
  return [
    `${result.toUpperCase()} ${claim}${conclusion}${labelSuffix} ${statement}`,
    `      expected ${run.expected}`,
    `      observed ${run.observed}`,
  ];
}
