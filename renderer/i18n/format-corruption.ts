import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { Translator } from './use-text.svelte.ts';

/** Describes the kind of a corruption. `corruptions` lists all those in the same partition. */
export function formatCorruptionKind(
  corruption: CorruptionView,
  corruptions: readonly CorruptionView[],
  text: Translator,
): string {
  if (corruption.kind !== 'side-file') return text.t(`corruption.kind.${corruption.kind}`);
  const isInSameSegment = ({ kind, segment }: CorruptionView) =>
    kind !== 'side-file' && segment === corruption.segment;
  if (corruptions.some(isInSameSegment)) return text.t('corruption.logAlsoCorrupt');
  // Either the auxiliary file or the segment could be wrong.
  if (corruption.says.found.key === 'lab.side.pastLog') return text.t('corruption.pastLog');
  return text.t('corruption.kind.side-file');
}
