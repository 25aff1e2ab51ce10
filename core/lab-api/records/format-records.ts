/** Turns a stored list into text again, so that the user can edit it. */
import { MessageError } from '#core/base/message.ts';
import { type ReadResult, readRecords } from './read-records.ts';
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
): Omit<ReadResult, 'records'> & { readonly text: string } {
  const reading: ListReading =
    original.form === 'tableRows' ? { form: 'jsonValues', keyField: original.keyField } : original;
  const separator = reading.keySeparator?.replaceAll('\\t', '\t');
  const text = records.map(({ key, value }) => (separator ? `${key}${separator}${value}` : value)).join('\n');
  const exact = records.map(formatRecord).join('\n');
  try {
    const { records: read, keyFields } = readRecords(text, reading);
    if (read.map(formatRecord).join('\n') === exact) return { text, reading, keyFields };
  } catch (error) {
    if (!(error instanceof MessageError)) throw error;
  }
  return { text: exact, reading: { form: 'jsonRecords' }, keyFields: [] };
}

function formatRecord({ key, value, headers, topic, partition }: ListRecord): string {
  const fields = Object.entries({ topic, partition, key: key ?? undefined, value })
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => [name, JSON.stringify(field)] as const);
  const pairs = formatObject(headers.map((header) => [header.key, JSON.stringify(header.value)]));
  return formatObject(headers.length > 0 ? [...fields, ['headers', pairs]] : fields);
}
