import type { ClaimVerdict, ScenarioResult, ScenarioVariant } from '#core/lab-api/scenario-views.ts';
import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
import type { Text } from '../../text/use-text.svelte.ts';

/** Formats a variant as client release and transaction version: `4.3.1 TV2`. */
export function rulesText({ profile, release = profile, transactionVersion }: ScenarioVariant): string {
  return `${release} TV${transactionVersion}`;
}

/** What a verdict says in a word or two. */
export function verdictText(verdict: ClaimVerdict, text: Text): string {
  switch (verdict.kind) {
    case 'holds':
      return text.t('glyph.holds');
    case 'doesNotHold':
      return text.t('glyph.fails');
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
