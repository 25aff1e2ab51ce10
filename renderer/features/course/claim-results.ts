import type { ClaimOutcome, ScenarioResult, ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

/** The overall results that a claim can have, in display order. */
export const CLAIM_STATUSES = [
  'holds',
  'depends',
  'contradicted',
  'observed',
  'fails',
  'inconclusive',
  'notRun',
] as const;
/** The overall result of a claim. */
export type ClaimStatus = (typeof CLAIM_STATUSES)[number];

/** Combines the outcomes of a claim's runs. An inconclusive run counts only if there is no other. */
export function combineOutcomes(outcomes: readonly Pick<ClaimOutcome, 'result' | 'verdict'>[]): ClaimStatus {
  if (outcomes.length === 0) return 'notRun';
  const conclusive = outcomes.filter(({ result }) => result !== 'inconclusive');
  if (conclusive.length === 0) return 'inconclusive';
  if (conclusive.some(({ result }) => result === 'failed')) return 'fails';
  if (conclusive.every(({ result }) => result === 'observed')) return 'observed';
  const kinds = conclusive.map(({ verdict }) => verdict.kind);
  if (kinds.every((kind) => kind === 'holds' || kind === 'measured')) return 'holds';
  return kinds.every((kind) => kind === 'doesNotHold') ? 'contradicted' : 'depends';
}

/** Formats a variant as client release and transaction version: `4.3.1 TV2`. The transaction version is omitted for clients before 4.0. */
export function formatVariant({ profile, release = profile, transactionVersion }: ScenarioVariant): string {
  return profile === '4.x' ? `${release} TV${transactionVersion}` : release;
}

/** Returns a short label for a claim's result. */
export function formatClaimResult(
  { result, verdict }: Pick<ClaimOutcome, 'result' | 'verdict'>,
  text: Translator,
): string {
  switch (verdict.kind) {
    case 'holds':
      return text.t('glyph.holds');
    case 'doesNotHold':
      return text.t(result === 'failed' ? 'glyph.fails' : 'glyph.contradicted');
    case 'inconclusive':
      return text.t('glyph.inconclusive');
    case 'since':
      return text.t('scenarios.since', { version: verdict.version });
    case 'until':
      return text.t('scenarios.until', { version: verdict.version });
    case 'measured':
      return verdict.value;
  }
}

/** The glyph of each check result. */
export const RESULT_GLYPHS: { readonly [R in ScenarioResult]: GlyphName } = {
  passed: 'holds',
  failed: 'fails',
  inconclusive: 'inconclusive',
  observed: 'observed',
};
