import type { ByteField } from '#core/lab-api/views/lab-views.ts';
import { formatErrorCode } from '../../i18n/format-error-code.ts';
import type { Translator } from '../../i18n/use-text.svelte.ts';

/** Returns the localised description of a decoded field and its value. */
export function formatFieldDescription({ name, type, value, say }: ByteField, text: Translator): string {
  const description = text.t(say.key, { name, type, value, ...say.params });
  if (say.key !== 'bytes.frame.errorCode') return description;
  return [description, formatErrorCode(Number(say.params['value']), text)].filter(Boolean).join(' ');
}
