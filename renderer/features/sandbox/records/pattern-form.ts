import { DEFAULT_TEMPLATE } from '#core/lab-api/record-template.ts';
import type { RecordTemplate } from '#core/lab-api/views/lab-views.ts';
import { parseInteger, parsePairs } from '../parse-fields.ts';

/** The fields of a pattern, as typed. */
export interface PatternForm {
  key: string;
  isKeyNull: boolean;
  value: string;
  /** Comma-separated `key=value` pairs. */
  headers: string;
  /** Empty if the partitioner chooses. */
  partition: string;
}

/** Returns the fields of a pattern. */
export function toPatternForm({
  key,
  value,
  headers,
  partition,
}: RecordTemplate = DEFAULT_TEMPLATE): PatternForm {
  return {
    key: key ?? '',
    isKeyNull: key === null,
    value: value ?? '',
    headers: headers.map((header) => `${header.key}=${header.value}`).join(', '),
    partition: String(partition ?? ''),
  };
}

/** Returns the pattern of a form, or the name of its first invalid field. */
export function parsePattern(form: PatternForm): RecordTemplate | 'headers' | 'partition' {
  const { pairs, invalidItemNumber } = parsePairs(form.headers, ',');
  const partition = form.partition.trim() === '' ? undefined : parseInteger(form.partition, 0, 2 ** 31 - 1);
  if (invalidItemNumber !== null) return 'headers';
  if (partition === null) return 'partition';
  const headers = pairs.map(([key, value]) => ({ key, value }));
  return { key: form.isKeyNull ? null : form.key, value: form.value, headers, partition };
}
