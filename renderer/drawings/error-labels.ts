import { kafkaErrorName } from '#core/lab-api/messages/kafka-errors.ts';

/** Error codes that a client retries. */
const RETRIABLE_CODES: ReadonlySet<number> = new Set([
  3, 5, 6, 7, 14, 15, 16, 19, 27, 51, 52, 55, 70, 71, 74, 88,
]);

/** Returns the name of a Kafka error code, or an empty string if the code is unknown. */
export function getErrorName(code: number): string {
  return kafkaErrorName(code) ?? '';
}

/** Formats a code as `47 INVALID_PRODUCER_EPOCH`. An unknown code gives only the number, and 0 gives `NONE`. */
export function formatErrorLabel(code: number): string {
  return code === 0 ? getErrorName(code) : `${code} ${getErrorName(code)}`.trim();
}

/** Returns the display tone of an error code. Fencing errors, retriable errors and other errors each have their own. */
export function getErrorTone(code: number): 'none' | 'refused' | 'open' | 'aborted' {
  if (code === 0) return 'none';
  if (code === 47 || code === 90) return 'refused';
  return RETRIABLE_CODES.has(code) ? 'open' : 'aborted';
}

/** Returns the colour token for an error code. */
export function getErrorColour(code: number): 'text-3' | 'v-refused' | 'v-open' | 'v-aborted' {
  const tone = getErrorTone(code);
  return tone === 'none' ? 'text-3' : `v-${tone}`;
}
