/** Describes the known causes of an offset gap, or just its size if no scan has found a cause. */
import type { OffsetGap } from '#core/inspect/views/summary-views.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';
import type { RowSpan } from '../paging/scroll-geometry.ts';

export function formatGapCause(
  { first, last }: RowSpan,
  gaps: readonly OffsetGap[],
  text: Translator,
): string {
  const overlapping = gaps.filter(({ fromOffset, toOffset }) => fromOffset <= last && toOffset >= first);
  const causes = [...new Set(overlapping.map(({ cause }) => cause))];
  return causes.length > 0
    ? causes.map((cause) => text.t(`offsetSummary.cause.${cause}`)).join('; ')
    : text.t('logs.noRecord', { count: last - first + 1 });
}
