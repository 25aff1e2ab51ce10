import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import type { Translator } from './use-text.svelte.ts';

/** Returns a failure's localised message as `title` and its hint as `text`. */
export function formatFailure(
  { localizable }: Pick<LabFailure, 'localizable'>,
  text: Translator,
): { readonly title: string; readonly text: string | undefined } {
  return {
    title: text.format(localizable.message),
    text: localizable.hint === null ? undefined : text.format(localizable.hint),
  };
}
