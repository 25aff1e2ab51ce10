/** Splits JSON into the texts of its parts. `JSON.parse` would round a number such as 9007199254740993, and reorder fields. */
import { createScanner } from 'jsonc-parser';
import { describeError } from '#core/base/message.ts';
import { recordMessage } from '../texts/record-messages.ts';
import { createLineCounter, createLineError, requireCount, type SourceItem } from './source-item.ts';

/** The JSON texts of an object's fields, by name. */
export type Fields = ReadonlyMap<string, string>;

interface Span {
  readonly start: number;
  readonly end: number;
}

/** Yields the outermost values of a text, without the separators between them. It does not validate them. */
function* scanValues(text: string, separators: string): Generator<Span, void> {
  const scanner = createScanner(text, true);
  let [start, depth] = [0, 0];
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const character = text.charAt(scanner.getTokenOffset());
    if (depth === 0 && separators.includes(character)) continue;
    if (depth === 0) start = scanner.getTokenOffset();
    if (character === '{' || character === '[') depth++;
    else if ((character === '}' || character === ']') && depth > 0) depth--;
    if (depth === 0) yield { start, end: scanner.getPosition() };
  }
  if (depth > 0) yield { start, end: text.length };
}

/**
 * Returns the values of JSON Lines, or the elements of the text's only array. A value may have several lines.
 * @throws {MessageError} If one is not valid JSON, or there are too many.
 */
export function splitJson(text: string): SourceItem<string>[] {
  const [first, second] = scanValues(text, '');
  const array = second === undefined && text[first?.start ?? 0] === '[' ? first : undefined;
  const isArray = array !== undefined;
  const length = text.slice(0, array?.end).trimEnd().length;
  const isClosed = text[length - 1] === ']';
  // The bracket becomes a space, so that the positions stay the same.
  const body = array
    ? `${text.slice(0, array.start)} ${text.slice(array.start + 1, isClosed ? length - 1 : length)}`
    : text;
  const findLine = createLineCounter(body);
  const items: SourceItem<string>[] = [];
  let lastLine = 0;
  for (const { start, end } of scanValues(body, ',')) {
    const [line, content] = [findLine(start), body.slice(start, end)];
    // Otherwise the key and the value of a console producer's line would become two records.
    if (!isArray && line === lastLine) throw createLineError(line, recordMessage('records.textAfterJson'));
    try {
      JSON.parse(content);
    } catch (error) {
      throw createLineError(line, recordMessage('records.invalidJson', { reason: describeError(error) }));
    }
    requireCount(items.push({ line, content }));
    lastLine = findLine(end - 1);
  }
  if (isArray && !isClosed) throw createLineError(findLine(body.length), recordMessage('records.openArray'));
  return items;
}

/** Returns the texts of a valid array's elements. */
export function listElements(json: string): string[] {
  const body = json.slice(1, -1);
  return Array.from(scanValues(body, ',:'), ({ start, end }) => body.slice(start, end));
}

/** Returns the names and texts of a valid object's fields, in order. Any other value has none. */
export function listFields(json: string): [name: string, json: string][] {
  const parts = json.startsWith('{') ? listElements(json) : [];
  return parts.flatMap((name, index) =>
    index % 2 === 0 ? [[JSON.parse(name), parts[index + 1] ?? '']] : [],
  );
}

/** Returns valid JSON without the white space between its tokens. */
export function minify(json: string): string {
  return json.replaceAll(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, '$1');
}

/** Returns the content of a JSON string, null for `null`, and the text of any other value. */
export function toText(json: string): string | null {
  return json.startsWith('"') || json === 'null' ? JSON.parse(json) : json;
}

/** Returns a field like `toText`, or null if it is absent. */
export function readField(fields: Fields, name: string): string | null {
  return toText(fields.get(name) ?? 'null');
}

/** Returns whether a text is one JSON value. */
export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns the text of an object, given the names and texts of its fields. */
export function formatObject(fields: readonly (readonly [name: string, json: string])[]): string {
  return `{${fields.map(([name, json]) => `${JSON.stringify(name)}:${json}`).join(',')}}`;
}
