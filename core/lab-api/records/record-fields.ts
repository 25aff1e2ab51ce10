/** Reads a record from the fields of a JSON object or the cells of a row: in the user's form, or as a partition's export has them. */
import * as v from 'valibot';
import { type ListRecord, listRecord, type RecordData } from './record-list.ts';
import { recordMessage } from './record-messages.ts';
import { createLineError, type SourceItem } from './source-item.ts';
import { listElements, listFields, toText } from './split-json.ts';

/** The JSON texts of an object's fields, by name. */
export type Fields = ReadonlyMap<string, string>;

const FIELD_NAMES = ['key', 'value', 'headers', 'topic', 'partition'] as const;
const RECORD_EXAMPLE = '{"key":"k-1","value":"text"}';
const HEADERS_EXAMPLE = '{"trace-id":"4bf9"}';

/** Returns whether the names are those of a partition's export. */
export function isExported(names: readonly string[]): boolean {
  return ['value', 'verdict', 'keyEncoding', 'valueEncoding'].every((name) => names.includes(name));
}

/** Returns whether fields with these names describe a record. With any other field, they are a value themselves. */
export function isRecord(names: readonly string[]): boolean {
  const isOurs = (name: string) => FIELD_NAMES.some((each) => each === name);
  return isExported(names) || (names.includes('value') && names.every(isOurs));
}

/**
 * Returns the record that the fields describe, or none for an exported marker.
 * @throws {MessageError} If they describe no valid record.
 */
export function toRecords({ line, content: fields }: SourceItem<Fields>): ListRecord[] {
  if (!isRecord([...fields.keys()]))
    throw createLineError(line, recordMessage('records.notRecord', { example: RECORD_EXAMPLE }));
  const get = (name: string) => fields.get(name) ?? 'null';
  if (/^"(marker|control)-/.test(get('verdict'))) return [];
  const [topic, partition] = [toText(get('topic')), toText(get('partition'))];
  const parsed = v.safeParse(listRecord, {
    key: toData(get('key'), get('keyEncoding')),
    value: toData(get('value'), get('valueEncoding')),
    headers: toHeaders(get('headers')),
    ...(topic !== null && { topic }),
    ...(partition !== null && { partition: /^\d+$/.test(partition) ? Number(partition) : partition }),
  });
  if (parsed.success) return [parsed.output];
  const name = FIELD_NAMES.find((each) => each === parsed.issues[0].path?.[0].key) ?? 'value';
  throw createLineError(line, recordMessage(`records.invalid.${name}`, { example: HEADERS_EXAMPLE }));
}

/** @param encoding The JSON text of an export's encoding. */
function toData(json: string, encoding?: string): RecordData {
  if (encoding === '"null"') return null;
  if (encoding === '"base64"') return { base64: toText(json) ?? '' };
  const [field, ...others] = /^\{\s*"base64"/.test(json) ? listFields(json) : [];
  return field?.[1].startsWith('"') && others.length === 0 ? { base64: JSON.parse(field[1]) } : toText(json);
}

/** Reads an object, an array of `{"key", "value"}`, or an export's array of `[key, value, encoding]`. The caller validates the result. */
function toHeaders(json: string): unknown {
  if (json === 'null' || json.startsWith('{'))
    return listFields(json).map(([key, value]) => ({ key, value: toData(value) }));
  if (!json.startsWith('[')) return json;
  return listElements(json).map((header) => {
    const fields = new Map(listFields(header));
    const [key = 'null', value, encoding] = header.startsWith('[')
      ? listElements(header)
      : [fields.get('key'), fields.get('value')];
    return { key: toText(key), value: value && toData(value, encoding) };
  });
}

/** Matches the apostrophe that a CSV export puts before text that a spreadsheet would run as a formula, or that only looks guarded. */
export const FORMULA_GUARD = /^'(?='*[-=+@\t\r＝＋－＠])/;

/** Returns the cells of a row as JSON fields. An empty cell is absent, except for the value, which is then empty. */
export function toFields(columns: readonly string[], cells: readonly string[]): Fields {
  const isExport = isExported(columns);
  const fields = new Map<string, string>();
  for (const [index, name] of columns.entries()) {
    const cell = isExport ? (cells[index] ?? '').replace(FORMULA_GUARD, '') : (cells[index] ?? '');
    if (cell === '' && name !== 'value' && !isExport) continue;
    fields.set(name, name === 'headers' && isJson(cell) ? cell.trim() : JSON.stringify(cell));
  }
  return fields;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
