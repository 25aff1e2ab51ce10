/** Takes a record's bytes from a dump. Tools save the text that they display, so each part is checked against what the dump states about it. */
import type { Message } from '#core/base/message.ts';
import { decodeText } from '#core/base/utf8.ts';
import { recordMessage } from '../texts/record-messages.ts';
import { countDataBytes, type RecordData } from './record-list.ts';
import { createLineError, type SourceItem } from './source-item.ts';
import { type Fields, isJson, listElements, listFields, minify, readField, toText } from './split-json.ts';

/** A key, a value or a header's value, and what the dump states about it. */
interface Part {
  readonly data: RecordData;
  /** True if the dump has the bytes themselves, as base64. */
  readonly isRaw?: boolean;
  readonly size?: string | null;
  readonly schemaId?: string | null;
  /** Set if the tool's conversion to text cannot be undone. */
  readonly conversion?: Message | undefined;
}

/** The encodings in which Redpanda Console displays a part's own text. */
const TEXT_ENCODINGS = ['text', 'json', 'utf8WithControlChars'];
/** Console quotes long numbers and sorts numbered fields. The size can miss that, so neither can be told from the original. */
const REWRITTEN_JSON = /"[-\d][\d.]{15,}"|"\d+":/;

/**
 * Returns a dump's key, value and headers as the user's form has them.
 * @param content The fields by their names in lower case, with `key` and `value` for a tool's own.
 * @param isConsole Whether the record has the fields of Redpanda Console.
 * @throws {MessageError} If the dump shows that it does not have the bytes of one of them.
 */
export function toOwnFields({ line, content }: SourceItem<Fields>, isConsole: boolean): Fields {
  const read = (kind: 'key' | 'value' | 'header', json = 'null', name = ''): string => {
    const wrapper = new Map(listFields(json));
    const isWrapped = wrapper.has('isPayloadNull') || (isConsole && wrapper.has('encoding'));
    const part: Part = isWrapped
      ? unwrap(wrapper, kind === 'header')
      : {
          data: toText(json),
          size: readField(content, `${kind}size`),
          schemaId: readField(content, `${kind}schemaid`),
          conversion: isConsole && json.includes(';') ? recordMessage('records.dump.commas') : undefined,
        };
    const cause = findChange(part);
    if (cause === undefined) return isWrapped ? JSON.stringify(part.data) : json;
    // AKHQ writes all records on one line.
    const [offset, partition] = [readField(content, 'offset'), readField(content, 'partition')];
    const place = offset && partition ? recordMessage('records.dump.place', { offset, partition }) : '';
    const what = recordMessage(`records.dump.${kind}`, { name });
    throw createLineError(line, recordMessage('records.dump.changed', { what, place, cause }));
  };
  const [key, value] = [read('key', content.get('key')), read('value', content.get('value'))];
  const headers = content.get('headers') ?? 'null';
  const pairs = listHeaders(headers).map(([name, json]) => `[${name},${read('header', json, name)}]`);
  return new Map(Object.entries({ key, value, headers: pairs.length > 0 ? `[${pairs.join()}]` : headers }));
}

/** Returns the JSON texts of each header's name and value. */
function listHeaders(json: string): (readonly [name: string, json: string | undefined])[] {
  if (!json.startsWith('[')) return listFields(json).map(([name, value]) => [JSON.stringify(name), value]);
  return listElements(json).flatMap((item, index, items) => {
    const header = new Map(listFields(item));
    if (header.size > 0) return [[header.get('key') ?? 'null', header.get('value')] as const];
    // kcat alternates names and values.
    return index % 2 === 0 ? [[item, items[index + 1]] as const] : [];
  });
}

/** Reads a part of Redpanda Console, whose `payload` is the displayed text after it was parsed as JSON, if possible. */
function unwrap(wrapper: Fields, isHeader: boolean): Part {
  const get = (name: string) => readField(wrapper, name);
  const [size, encoding, base64] = [get('size'), get('encoding') ?? '?', get('rawPayload')];
  if (get('isPayloadNull') === 'true' || encoding === 'null') return { data: null };
  if (base64 !== null) return { data: decodeRawData(base64), size, isRaw: true };
  const [json, text] = [minify(wrapper.get('payload') ?? '""'), get('payload') ?? 'null'];
  // A header is not parsed, but quoted. It never has raw data.
  if (isHeader) return { data: text.startsWith('"') && isJson(text) ? toText(text) : text, size };
  const data = json.startsWith('"') && countDataBytes(json) !== Number(size) ? text : json;
  const isText = size !== null && TEXT_ENCODINGS.includes(encoding);
  const [doubtful] = (/^[{[]/.test(json) && REWRITTEN_JSON.exec(json)) || [];
  const conversion = isText
    ? doubtful === undefined
      ? undefined
      : recordMessage('records.dump.rewritten', { text: doubtful.slice(0, 40) })
    : recordMessage('records.dump.encoding', { encoding });
  return { data, size, schemaId: get('schemaId'), conversion };
}

/** Returns text if the bytes are text, so that the user can read and edit it. The caller rejects invalid base64. */
function decodeRawData(base64: string): RecordData {
  try {
    return decodeText(Uint8Array.fromBase64(base64)) ?? { base64 };
  } catch {
    return { base64 };
  }
}

/** Returns what shows that a part's data is not the record's, if anything does. */
function findChange({ data, isRaw, size = null, schemaId = null, conversion }: Part): Message | undefined {
  const text = typeof data === 'string' && !isRaw ? data : '';
  // Bytes that have a schema ID start with a zero byte. Console's ID for no schema is 0.
  if (schemaId !== null && schemaId !== '0' && !text.startsWith('\0'))
    return recordMessage('records.dump.schema', { schemaId });
  if (conversion) return conversion;
  if (text.includes('\ufffd')) return recordMessage('records.dump.binary');
  const count = countDataBytes(data);
  // The size of null can be -1.
  if (size === null || Math.max(0, Number(size)) === count) return undefined;
  return recordMessage('records.dump.size', { size, count });
}
