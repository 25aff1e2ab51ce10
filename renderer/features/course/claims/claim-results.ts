import type { Judgement } from '#core/lab-api/texts/claim-messages.ts';
import type { ClaimStatus } from '#core/lab-api/views/scenario-text.ts';
import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';

/** The glyph of each status of a statement. */
export const STATUS_GLYPHS: { readonly [S in ClaimStatus]: GlyphName } = {
  true: 'holds',
  outdated: 'depends',
  false: 'fails',
  depends: 'observed',
};

/** Returns the glyph of a result. Only a true statement gets a tick, even if an outdated one held on an old release. */
export function getJudgementGlyph({ holds }: Judgement, status: ClaimStatus = 'true'): GlyphName {
  if (holds === undefined) return 'inconclusive';
  return holds ? STATUS_GLYPHS[status] : 'contradicted';
}
