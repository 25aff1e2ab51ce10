import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { formatFailure } from '../../../i18n/format-failure.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';

/** Returns a localised explanation of why a path could not be opened. */
export function formatOpenError(
  failure: LabFailure,
  { path, text }: { readonly path: string; readonly text: Translator },
): string {
  const { code, message } = failure;
  if (code === 'NOT_A_LOG') {
    const name = path.split(/[/\\]/).findLast((part) => part !== '') ?? path;
    if (message.includes('does not exist')) return text.t('open.missing', { name: path });
    return text.t(message.includes('holds no partition') ? 'open.noPartition' : 'open.notALog', { name });
  }
  const formatted = formatFailure(failure, text);
  return formatted.text === undefined ? formatted.title : `${formatted.title} ${formatted.text}`;
}
