import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { Translator } from './use-text.svelte.ts';

/** Returns a failure's localised message as `title` and its hint as `text`. */
export function formatFailure(
  { says }: Pick<LabFailure, 'says'>,
  text: Translator,
): { readonly title: string; readonly text: string | undefined } {
  return { title: text.format(says.message), text: says.hint === null ? undefined : text.format(says.hint) };
}
