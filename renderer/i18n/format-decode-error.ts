import type { DecodeFailureView } from '#core/inspect/views/byte-views.ts';
import type { Translator } from './use-text.svelte.ts';

/** Describes the expected and actual data at the position where decoding stopped. */
export function formatDecodeError(
  { expected, found }: Pick<DecodeFailureView, 'expected' | 'found'>,
  text: Translator,
): string {
  if (expected === null) return text.format(found);
  return text.t('corruption.expected', { expected: text.format(expected), found: text.format(found) });
}
