/** Describes how the file of `--records` was read. */
import type { ReadResult } from '#core/lab-api/records/read-records.ts';
import type { ListForm, RecordData } from '#core/lab-api/records/record-list.ts';

const SHOWN_LENGTH_MAX = 100;

/** The meaning of each form. */
export const FORM_TEXTS: { readonly [Form in ListForm]: string } = {
  jsonRecords: 'each JSON object is a record with its own key, value and headers',
  jsonValues: 'each JSON element is a value',
  tableRecords: 'each row is a record with its own key, value and headers',
  tableRows: 'each row is a value, as a JSON object',
  lines: 'each line is a value',
};

/** Returns the lines that name the form, the ignored fields and the first record. They can contain control characters. */
export function describeReading({
  reading,
  records: [first],
  ignoredFields = [],
  isReordered,
}: ReadResult): string[] {
  const { form, keyField, keySeparator, hasHeader } = reading;
  const key = keyField
    ? `with "${keyField}" as its key`
    : keySeparator
      ? `with its key before "${keySeparator}"`
      : 'without a key';
  const headers = first?.headers.map((header) => `${header.key}=${formatData(header.value)}`) ?? [];
  return [
    `Read as ${form}: ${FORM_TEXTS[form]}${form.endsWith('Records') ? '' : `, ${key}`}.`,
    ...(form === 'tableRows' && hasHeader === undefined
      ? ['The first row was taken for the names of the columns. If it is a record, add --no-header.']
      : []),
    ...(isReordered
      ? ['The records are sent in the order of their offsets and timestamps, not in that of the file.']
      : []),
    ...(ignoredFields.length > 0 ? [`Ignored fields: ${ignoredFields.join(', ')}.`] : []),
    `First record: key ${formatData(first?.key)}, value ${formatData(first?.value)}` +
      (headers.length > 0 ? `, headers ${shorten(headers.join(' '))}` : ''),
  ];
}

function formatData(data: RecordData = null): string {
  if (data === null) return '(null)';
  return typeof data === 'string' ? shorten(data || '(empty)') : `(base64) ${shorten(data.base64)}`;
}

function shorten(text: string): string {
  return text.length > SHOWN_LENGTH_MAX ? `${text.slice(0, SHOWN_LENGTH_MAX)}…` : text;
}
