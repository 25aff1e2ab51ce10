import type { RequestView } from '#core/lab-api/views/request-views.ts';
import { formatErrorLabel, getErrorTone } from '../../drawings/error-labels.ts';
import type { GlyphName } from '../../drawings/glyphs/glyph-name.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';

const OUTCOME_GLYPHS = {
  responded: 'holds',
  pending: 'waiting',
  acksZero: 'notRun',
  noResponse: 'fails',
} as const;

/** Returns the glyph and label for a request's response, or for its absence. */
export function describeOutcome(
  { outcome, errorCode }: RequestView,
  t: Translate,
): { readonly glyph: GlyphName; readonly label: string } {
  const tone = getErrorTone(errorCode);
  if (tone !== 'none') return { glyph: tone, label: formatErrorLabel(errorCode) };
  return { glyph: OUTCOME_GLYPHS[outcome], label: t(`requests.outcome.${outcome}`) };
}

/** Formats the time from a request's arrival to its response; a dash if there was none. */
export function formatResponseTime({ outcome, tookMs }: RequestView, t: Translate): string {
  return outcome === 'responded' ? t('inspector.tookMs', { ms: tookMs.toFixed(1) }) : '–';
}
