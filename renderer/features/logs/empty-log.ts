import type { SourcePartitionView } from '#core/inspect/views/log-views.ts';
import type { MessageKey } from '../../i18n/en.ts';

/** Returns the reason why a partition's table has no rows. A single file does not show what became of the earlier offsets. */
export function explainEmptyLog(
  { isEndKnown, segments, corruptions, logStartOffset }: SourcePartitionView,
  { isLive, isLab, isSingleFile }: Readonly<Record<'isLive' | 'isLab' | 'isSingleFile', boolean>>,
): readonly [title: MessageKey, body?: MessageKey] {
  const isCorrupt = corruptions.some(({ kind }) => kind !== 'side-file');
  if (!isLive && (segments.length === 0 || isCorrupt)) return ['opened.nothing'];
  if (!isEndKnown) return ['logs.unscanned'];
  if (logStartOffset > 0 && !isSingleFile) return ['logs.deleted', 'logs.deleted.body'];
  return isLab ? ['logs.empty', 'logs.empty.body'] : ['opened.empty', 'opened.empty.body'];
}
