import { findErrorName, kafkaMessage } from '#core/protocol/errors.ts';
import type { Translator } from './use-text.svelte.ts';

/** Returns the localised description of a Kafka error code, or undefined for `NONE` and unknown codes. */
export function formatErrorCode(code: number, text: Translator): string | undefined {
  const name = findErrorName(code);
  return name === undefined || name === 'NONE' ? undefined : text.format(kafkaMessage(name, 'description'));
}
