/** Returns the status glyph for a transaction coordinator state. */
import type { GlyphName } from '../../../drawings/glyphs/glyph-name.ts';

export function getStateGlyph(state: string): GlyphName {
  if (state === 'Ongoing') return 'open';
  if (state === 'PrepareCommit' || state === 'CompleteCommit') return 'committed';
  if (state === 'PrepareAbort' || state === 'CompleteAbort') return 'aborted';
  return state === 'PrepareEpochFence' ? 'fenced' : 'notRun';
}
