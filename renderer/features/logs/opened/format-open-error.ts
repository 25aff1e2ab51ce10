import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { formatFailure } from '../../../i18n/format-errors.ts';
import type { Translator } from '../../../i18n/use-text.svelte.ts';

/** Returns a localised explanation of why a path could not be opened. */
export function formatOpenError(failure: LabFailure, text: Translator): string {
  const formatted = formatFailure(failure, text);
  return formatted.text === undefined ? formatted.title : `${formatted.title} ${formatted.text}`;
}
