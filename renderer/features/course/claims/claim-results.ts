import type { ClaimStatus } from '#core/lab-api/views/scenario-text.ts';
import type { ClaimOutcome, ScenarioResult, ScenarioVariant } from '#core/lab-api/views/scenario-views.ts';
import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';

/** Returns the glyph of a claim's outcome. */
export function getOutcomeGlyph({ result, verdict }: Pick<ClaimOutcome, 'result' | 'verdict'>): GlyphName {
  if (result !== 'passed') return RESULT_GLYPHS[result];
  if ('version' in verdict) return 'depends';
  return verdict.kind === 'doesNotHold' ? 'contradicted' : 'holds';
}

/**
 * Formats a variant as client release and transaction version: `4.3.1 TV2`. The transaction version is omitted for clients before 4.0,
 * and if it is the same in all of the scenario's `variants`.
 */
export function formatVariant(
  { profile, release = profile, transactionVersion }: ScenarioVariant,
  variants?: readonly ScenarioVariant[],
): string {
  const isFixed = variants?.every((other) => other.transactionVersion === transactionVersion);
  return profile === '4.x' && !isFixed ? `${release} TV${transactionVersion}` : release;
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

/** The glyph of each status of a statement. */
export const STATUS_GLYPHS: { readonly [S in ClaimStatus]: GlyphName } = {
  true: 'holds',
  outdated: 'depends',
  false: 'fails',
  depends: 'observed',
};

/** The glyph of each check result. */
export const RESULT_GLYPHS: { readonly [R in ScenarioResult]: GlyphName } = {
  passed: 'holds',
  failed: 'fails',
  inconclusive: 'inconclusive',
  observed: 'observed',
};
