/** Reads a record from the fields of a JSON object or the cells of a row: in the user's form, or as an export or a Kafka tool has them. */
import * as v from 'valibot';
import type { Message } from '#core/base/message.ts';
import { recordMessage } from '../texts/record-messages.ts';
import { toOwnFields } from './dump-bytes.ts';
import { sortDump } from './dump-order.ts';
import { type ListRecord, listRecord, type RecordData } from './record-list.ts';
import { createLineError, type SourceItem } from './source-item.ts';
import { type Fields, isJson, listElements, listFields, readField, toText } from './split-json.ts';

const FIELD_NAMES = ['key', 'value', 'headers', 'topic', 'partition'] as const;
const RECORD_EXAMPLE = '{"key":"k-1","value":"text"}';
const HEADERS_EXAMPLE = '{"trace-id":"4bf9"}';

/** The other names of a record's fields in dumps: kcat's, Kafka UI's earlier one, and Redpanda Console's. All are compared in lower case. */
const DUMP_NAMES = new Map([
  ['payload', 'value'],
  ['key_schema_id', 'keyschemaid'],
  ['value_schema_id', 'valueschemaid'],
  ['content', 'value'],
  ['partitionid', 'partition'],
]);
/** The fields with which a dump describes where and how a record was stored. */
const DUMP_METADATA = new Set([
  ...['topic', 'partition', 'offset', 'timestamp', 'timestamptype'],
  // kcat -J
  ...['tstype', 'ts', 'broker'],
  // AKHQ
  ...['keyschemaid', 'valueschemaid'],
  // Redpanda Console
  ...['compression', 'istransactional', 'keysize', 'valuesize'],
]);
/** A dump has all the fields of one of these lists. */
const DUMP_SIGNS = [
  ['offset', 'partition'],
  ['key', 'value', 'offset'],
  ['key', 'value', 'timestamp'],
];

const isOwn = (name: string): boolean => FIELD_NAMES.some((each) => each === name);
const toDumpName = (name: string): string => DUMP_NAMES.get(name.toLowerCase()) ?? name.toLowerCase();

/** Returns whether the names are those of a partition's export. */
export function isExported(names: readonly string[]): boolean {
  return ['value', 'verdict', 'keyEncoding', 'valueEncoding'].every((name) => names.includes(name));
}

function isDump(names: readonly string[]): boolean {
  const known = names.map(toDumpName);
  return !isExported(names) && DUMP_SIGNS.some((sign) => sign.every((name) => known.includes(name)));
}

/** Returns why fields with these names describe no record, if so. They are then a value themselves, like an order that has a `value`. */
export function findMisfit(names: readonly string[]): Message | undefined {
  if (isExported(names)) return undefined;
  const isDumped = isDump(names);
  const isKnown = isDumped
    ? (name: string) => isOwn(toDumpName(name)) || DUMP_METADATA.has(toDumpName(name))
    : isOwn;
  const name = names.find((each) => !isKnown(each));
  if (name !== undefined) return recordMessage('records.unknownField', { name });
  // A dump can omit a null key or value.
  const required = isDumped ? ['key', 'value', 'headers'] : ['value'];
  const isComplete = names.some((each) => required.includes(toDumpName(each)));
  return isComplete ? undefined : recordMessage('records.noValue', { example: RECORD_EXAMPLE });
}

/** Returns the names that are not read. A dump's topic and partition are among them, because they are those of another cluster. */
export function listIgnored(names: readonly string[]): string[] {
  return isDump(names) ? names.filter((name) => DUMP_METADATA.has(toDumpName(name))) : [];
}

/** Returns whether the names are only a key, a value and their time, without an offset. They can also be a user's measurements. */
export function isTimeSeries(names: readonly string[]): boolean {
  return isDump(names) && !names.map(toDumpName).includes('offset');
}

/**
 * Returns the records that the items describe, without an export's markers. Those of a dump are in the order of their offsets.
 * @throws {MessageError} If one describes no valid record.
 */
export function toRecords(items: readonly SourceItem<Fields>[]): {
  records: ListRecord[];
  isReordered: boolean;
} {
  const read = items.map(({ line, content }) => {
    const dumped = isDump([...content.keys()])
      ? new Map([...content].map(([name, json]) => [toDumpName(name), json]))
      : undefined;
    return { dumped, records: toRecord({ line, content }, dumped) };
  });
  const sorted = sortDump(read, ({ dumped = new Map() }) => dumped);
  return {
    records: sorted.flatMap(({ records }) => records),
    isReordered: sorted.some((each, index) => each !== read[index]),
  };
}

function toRecord({ line, content }: SourceItem<Fields>, dumped: Fields | undefined): ListRecord[] {
  const names = [...content.keys()];
  const misfit = findMisfit(names);
  if (misfit) throw createLineError(line, misfit);
  if (dumped?.has('offset') && !Number.isInteger(Number(readField(dumped, 'offset') ?? undefined)))
    throw createLineError(line, recordMessage('records.invalid.offset'));
  const fields = dumped
    ? toOwnFields(
        { line, content: dumped },
        names.some((name) => /^partitionid$/i.test(name)),
      )
    : content;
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

/** Matches text that a spreadsheet would run as a formula, or that only looks guarded. */
const FORMULA = /^'*[-=+@\t\r＝＋－＠]/;

/** Puts an apostrophe before such text, for a CSV export. */
export const guardFormula = (text: string): string => (FORMULA.test(text) ? `'${text}` : text);
const unguardFormula = (text: string) => (text[0] === "'" && FORMULA.test(text) ? text.slice(1) : text);

/** Returns the cells of a row as JSON fields. An empty cell is null, except for the value, which is then empty. */
export function toFields(columns: readonly string[], cells: readonly string[]): Fields {
  const isExport = isExported(columns);
  const isGuarded = isExport || isDump(columns);
  const fields = new Map<string, string>();
  for (const [index, name] of columns.entries()) {
    const cell = isGuarded ? unguardFormula(cells[index] ?? '') : (cells[index] ?? '');
    if (cell === '' && name !== 'value' && !isExport) fields.set(name, 'null');
    else fields.set(name, name === 'headers' && isJson(cell) ? cell.trim() : JSON.stringify(cell));
  }
  return fields;
}
