/** The one reader that turns a user's text into records, for the editor, `compare` and `verify`. */
import { MessageError } from '#core/base/message.ts';
import { decodeUserText } from '#core/base/user-text.ts';
import { recordMessage } from '../texts/record-messages.ts';
import { findMisfit, isExported, isTimeSeries, listIgnored, toFields, toRecords } from './record-fields.ts';
import {
  countDataBytes,
  countRecordBytes,
  LIST_BYTES_MAX,
  LIST_MIB_MAX,
  LIST_RECORDS_MAX,
  type ListReading,
  type ListRecord,
} from './record-list.ts';
import { createLineCounter, createLineError, requireCount } from './source-item.ts';
import { formatObject, listFields, splitJson, toText } from './split-json.ts';
import { splitTable } from './split-table.ts';

/** The user's choices. Without a `form`, the file's name and the text decide. */
export type ReadOptions = Partial<ListReading> & { readonly fileName?: string };

/** The records of a text. */
export interface ReadResult {
  readonly records: readonly ListRecord[];
  /** How the text was read. It has only the choices that apply to its form. */
  readonly reading: ListReading;
  /** The first record's fields or columns, any of which can be the `keyField`. */
  readonly keyFields: readonly string[];
  /** The fields of a dump that are not read. */
  readonly ignoredFields?: readonly string[];
  /** True if a dump has its records in another order than they were written in. */
  readonly isReordered?: boolean;
}

/** Matches the start of an object or of an array of records, but not that of a log line such as `[INFO]` or `[2027-01-05]`. */
const JSON_START = /^\s*(\{\s*["}]|\[\s*([{["]|$)|\[[-+.,\deE\s]*\]\s*$)/;
/** The first bytes of ZIP, which most workbooks are, of the older Excel format, and of gzip. */
const BINARY_STARTS = ['PK\x03\x04', '\xd0\xcf\x11\xe0', '\x1f\x8b'];
/** A key can be in an envelope, as in `payload.after.id`. */
const KEY_DEPTH_MAX = 3;
const KEY_FIELDS_MAX = 200;

/**
 * Reads all records of a text.
 * @throws {MessageError} With the line and the cause, if there is no record, one cannot be read or a limit is exceeded.
 */
export function readRecords(text: string, options: ReadOptions = {}): ReadResult {
  requireListSize(text.length > LIST_BYTES_MAX ? text.length : countDataBytes(text));
  const result = chooseReader(text, options)(text, options);
  if (result.records.length === 0) throw new MessageError(recordMessage('records.none'));
  requireCount(result.records.length, LIST_RECORDS_MAX);
  requireReadSize(
    result.records.reduce((sum, record) => sum + countRecordBytes(record), 0),
    result.reading,
  );
  return result;
}

/** Returns the text of a file. @throws {MessageError} If it is a workbook or an archive. Also throws the error of `decodeUserText`. */
export function decodeRecordsFile(bytes: Uint8Array, fileName: string): string {
  const start = String.fromCharCode(...bytes.subarray(0, 4));
  if (!BINARY_STARTS.some((magic) => start.startsWith(magic))) return decodeUserText(bytes, fileName);
  throw new MessageError(
    recordMessage(/\.(xls[xm]?|ods|numbers|cell)$/i.test(fileName) ? 'records.workbook' : 'records.archive'),
  );
}

/**
 * Checks the size of a list or its file.
 * @throws {MessageError} If it is too large.
 */
export function requireListSize(bytes: number): void {
  if (bytes > LIST_BYTES_MAX)
    throw new MessageError(recordMessage('records.tooLarge', { max: LIST_MIB_MAX }));
}

/** Every value of a table repeats the names of the columns, so a small table can give a huge list. */
function requireReadSize(bytes: number, { form }: ListReading): void {
  if (bytes > LIST_BYTES_MAX && form === 'tableRows')
    throw new MessageError(recordMessage('records.rowsTooLarge', { max: LIST_MIB_MAX }));
  requireListSize(bytes);
}

function chooseReader(
  text: string,
  { form, keySeparator, hasHeader, fileName = '' }: ReadOptions,
): typeof readLines {
  if (form !== undefined)
    return form === 'lines' ? readLines : form.startsWith('json') ? readJson : readTable;
  if (keySeparator) return readLines;
  if (hasHeader !== undefined || /\.[ct]sv$/i.test(fileName)) return readTable;
  return /\.(jsonl?|ndjson)$/i.test(fileName) || JSON_START.test(text) ? readJson : readLines;
}

function readJson(text: string, { form, keyField: wanted }: ReadOptions): ReadResult {
  const items = splitJson(text.replaceAll(/\r\n?/g, '\n'));
  const objects = items.map(({ line, content }) => ({ line, content: new Map(listFields(content)) }));
  const [first = [], ...later] = objects.map(({ content }) => [...content.keys()]);
  // A first line with a mistyped field is also rejected if a later line is a record with a key.
  const isKeyed = (names: readonly string[]) => names.includes('key') && !findMisfit(names);
  const hasRecords = (!findMisfit(first) || later.some(isKeyed)) && !(wanted && isTimeSeries(first));
  if (form === undefined ? hasRecords : form === 'jsonRecords') {
    const ignoredFields = [...new Set([first, ...later].flatMap(listIgnored))];
    return {
      ...toRecords(objects),
      reading: { form: 'jsonRecords' },
      keyFields: [],
      ignoredFields,
    };
  }
  const paths = listPaths(items[0]?.content ?? '', KEY_DEPTH_MAX);
  const keyField = matchKeyField(paths, wanted);
  const records = items.map(({ line, content }) => {
    const key = keyField === undefined ? 'null' : findField(content, keyField);
    if (key === undefined) throw createKeyError(line, keyField);
    return { key: toText(key), value: content, headers: [] };
  });
  return { records, reading: { form: 'jsonValues', keyField }, keyFields: paths.slice(0, KEY_FIELDS_MAX) };
}

/** Returns the file's spelling of the key's field. @throws {MessageError} If several differ from it only in letter case. */
function matchKeyField(names: readonly string[], wanted: string | undefined): string | undefined {
  if (wanted === undefined || names.includes(wanted)) return wanted;
  const [first = wanted, second] = new Set(
    names.filter((name) => name.toLowerCase() === wanted.toLowerCase()),
  );
  if (second === undefined) return first;
  throw new MessageError(recordMessage('records.ambiguousKeyField', { first, second }));
}

/** Returns the dotted paths of an object's fields, outer ones first. */
function listPaths(json: string, depth: number): string[] {
  const fields = depth > 0 ? listFields(json) : [];
  return [
    ...fields.filter(([, value]) => !/^[{[]/.test(value)).map(([name]) => name),
    ...fields.flatMap(([name, value]) => listPaths(value, depth - 1).map((path) => `${name}.${path}`)),
  ];
}

/** Returns the text of the field at a dotted path. A name may contain dots itself. */
function findField(json: string, path: string): string | undefined {
  for (const [name, value] of listFields(json)) {
    if (name === path) return value;
    const inner = path.startsWith(`${name}.`) ? findField(value, path.slice(name.length + 1)) : undefined;
    if (inner !== undefined) return inner;
  }
  return undefined;
}

function readTable(text: string, { form, keyField: wanted, hasHeader }: ReadOptions): ReadResult {
  const { columns, rows } = splitTable(text, hasHeader);
  const named = isExported(columns) ? columns : columns.map((name) => name.toLowerCase());
  // Two columns without names are what the console consumer prints.
  const names = hasHeader === false && columns.length <= 2 ? ['key', 'value'].slice(-columns.length) : named;
  const hasRecords = !findMisfit(names) && !(wanted && (hasHeader === false || isTimeSeries(names)));
  if (form === undefined ? hasRecords : form === 'tableRecords') {
    return {
      ...toRecords(rows.map(({ line, content }) => ({ line, content: toFields(names, content) }))),
      reading: { form: 'tableRecords', hasHeader },
      keyFields: [],
      ignoredFields: listIgnored(names),
    };
  }
  const keyField = matchKeyField(columns, wanted);
  const reading: ListReading = { form: 'tableRows', keyField, hasHeader };
  requireReadSize(rows.length * columns.join('":"","').length, reading);
  const keyIndex = keyField === undefined ? -1 : columns.indexOf(keyField);
  const records = rows.map(({ line, content }) => {
    if (keyField !== undefined && keyIndex < 0) throw createKeyError(line, keyField);
    const value = formatObject(columns.map((name, index) => [name, JSON.stringify(content[index])]));
    return { key: content[keyIndex] || null, value, headers: [] };
  });
  return { records, reading, keyFields: columns.slice(0, KEY_FIELDS_MAX) };
}

function readLines(source: string, { keySeparator }: ReadOptions): ReadResult {
  const text = source.replaceAll(/\r\n?/g, '\n');
  const separator = keySeparator?.replaceAll('\\t', '\t') ?? '';
  const findLine = createLineCounter(text);
  const records: ListRecord[] = [];
  for (const { 0: line, index } of text.matchAll(/[^\n]+/g)) {
    if (line.trim() === '') continue;
    const keyEnd = line.indexOf(separator);
    if (keyEnd < 0)
      throw createLineError(
        findLine(index),
        recordMessage('records.noKeySeparator', { separator: keySeparator ?? '' }),
      );
    const key = separator === '' ? null : line.slice(0, keyEnd);
    requireCount(records.push({ key, value: line.slice(keyEnd + separator.length), headers: [] }));
  }
  return { records, reading: { form: 'lines', keySeparator: keySeparator || undefined }, keyFields: [] };
}

function createKeyError(line: number, name = ''): MessageError {
  return createLineError(line, recordMessage('records.noKeyField', { name }));
}
