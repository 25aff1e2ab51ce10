/** Formats the results of scenario claims for the terminal. */

import { COURSE_TEXT } from '#core/course/scenarios/catalogue.ts';
import type { ScenarioLanguage } from '#core/lab-api/views/scenario-text.ts';
import type {
  ClaimConclusion,
  ClaimOutcome,
  ScenarioCheckView,
  ScenarioVariant,
} from '#core/lab-api/views/scenario-views.ts';

const EXPECTED_LABEL = { en: 'expected', ko: '기댓값' };

type CheckValues = Pick<ScenarioCheckView, 'id' | 'expected' | 'observed'>;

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

/** Formats a claim's conclusion with the wording of the UI. Returns '' if it adds nothing to the claim's result. */
function formatConclusion({ result, verdict }: ClaimOutcome): string {
  switch (verdict.kind) {
    case 'holds':
      return 'confirmed';
    case 'doesNotHold':
      return result === 'failed' ? '' : 'course differs from Kafka';
    case 'inconclusive':
      return '';
    case 'since':
      return `confirmed since Kafka ${verdict.version}`;
    case 'until':
      return `confirmed before Kafka ${verdict.version}`;
    case 'measured':
      return `measured: ${verdict.value}`;
  }
}

/** Joins the expected or the observed values of the checks for `--json`, for example `order: B0 B1 B2; offsets: 0 11 21`. */
export function formatCheckValues(checks: readonly CheckValues[], field: 'expected' | 'observed'): string {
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

/** Formats a claim's result and statement, followed by one labelled line per check. */
export function formatClaim(
  outcome: ClaimOutcome,
  run: {
    /** The Kafka release and transaction version of the run, or null if unknown. */
    readonly variant: ScenarioVariant | null;
    readonly scenario: string;
    readonly checks: readonly CheckValues[];
    readonly language: ScenarioLanguage;
  },
): readonly string[] {
  const { claim, result, sources } = outcome;
  const { variant, scenario, checks, language } = run;
  const { claims, scenarios } = COURSE_TEXT[language];
  const versions =
    variant === null
      ? []
      : [`built-in broker as ${variant.release ?? variant.profile}`, `TV${variant.transactionVersion}`];
  const labels = [...versions, ...sources];
  const labelSuffix = labels.length === 0 ? '' : ` (${labels.join(', ')})`;
  const heading = `${result.toUpperCase()} ${claim} ${formatConclusion(outcome)}`.trimEnd();
  const statement = claims[claim]?.statement ?? '';
  return [
    `${heading}${labelSuffix} ${statement}`,
    ...checks.map(({ id, expected, observed }) => {
      // A snapshot from another version can contain checks that have no label here.
      const label = scenarios[scenario]?.checks[id] ?? id;
      return `      ${label}: ${observed}${expected === '' ? '' : ` (${EXPECTED_LABEL[language]} ${expected})`}`;
    }),
  ];
}
