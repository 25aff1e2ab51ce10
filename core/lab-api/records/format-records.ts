/** Turns a stored list into text again, so that the user can edit it. */
import { MessageError } from '#core/base/message.ts';
import { readRecords } from './read-records.ts';
import type { ListReading, ListRecord } from './record-list.ts';
import { formatObject } from './split-json.ts';

/**
 * Returns a text and a reading that give exactly these records. The text has one value on each line, as the user wrote it, if that is
 * enough. Otherwise it has one JSON record on each line.
 * @param original How the list was first read.
 */
export function formatRecords(
  records: readonly ListRecord[],
  original: ListReading,
): { readonly text: string; readonly reading: ListReading } {
  const reading: ListReading = original.form === 'tableRows' ? { ...original, form: 'jsonValues' } : original;
  const separator = reading.keySeparator?.replaceAll('\\t', '\t');
  const text = records.map(({ key, value }) => (separator ? `${key}${separator}${value}` : value)).join('\n');
  const exact = records.map(formatRecord).join('\n');
  try {
    if (readRecords(text, reading).records.map(formatRecord).join('\n') === exact) return { text, reading };
  } catch (error) {
    if (!(error instanceof MessageError)) throw error;
  }
  return { text: exact, reading: { form: 'jsonRecords' } };
}

function formatRecord({ key, value, headers, topic, partition }: ListRecord): string {
  const fields = Object.entries({ topic, partition, key: key ?? undefined, value })
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => [name, JSON.stringify(field)] as const);
  const pairs = formatObject(headers.map((header) => [header.key, JSON.stringify(header.value)]));
  return formatObject(headers.length > 0 ? [...fields, ['headers', pairs]] : fields);
}
