import type { ByteField } from '#core/inspect/views/byte-views.ts';
import { formatErrorCode } from '../../i18n/format-errors.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

/** Returns the localised description of a decoded field and its value. */
export function formatFieldDescription(
  { name, type, value, description }: ByteField,
  text: Translator,
): string {
  const explanation = text.t(description.key, { name, type, value, ...description.params });
  if (description.key !== 'bytes.frame.errorCode') return explanation;
  return [explanation, formatErrorCode(Number(description.params['value']), text)].filter(Boolean).join(' ');
}
