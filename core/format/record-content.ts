/**
 * The notation for a record's key, value or header value in the window, on exported pages and in the text of `inspect`.
 *
 * | Content                                 | Written as                    |
 * | --------------------------------------- | ----------------------------- |
 * | Ordinary text                           | `주문-1`, `{"eur":12}`        |
 * | Null; no bytes                          | `null`; `""`                  |
 * | Binary                                  | `0x00ff10`                    |
 * | A plausible count or ID                 | `int32 -1`, `int64 42`        |
 * | Text that reads like one of those       | `"null"`, `"0xff"`            |
 * | Characters that are invisible otherwise | `a•`, `a¶b`, `a<U+200B>`      |
 *
 * Events and views carry previews (`core/base/preview.ts`) instead, so that every drawing applies the notation exactly once.
 */
import { decodeText } from '#core/base/utf8.ts';

const HEX_PREVIEW = /^0x((?:[0-9a-f]{2})+)(?:…((?:[0-9a-f]{2})*))?$/;
/** Binary content with several gaps. */
const HEX_EXCERPT = /^0x[0-9a-f][0-9a-f…]+$/;
/** Also matches the quoted forms, so that quoting never yields another text's notation. */
const RESERVED = /^"*(?:$|null"*$|0x|int(?:32|64) )/;
/** Invisible characters except a space and a line feed, and the symbols that stand for them. */
const INVISIBLE = /(?![ \n])[\p{C}\p{Z}\p{DI}\u2800•¶]|<(?=U\+|TAB>|CR>)/gu;
/** Words of common scripts between single spaces, to which no rule below applies. Testing the rules takes ten times as long. */
const ORDINARY = /^(?:[!-;=-~À-ɏΑ-Ρα-ωЀ-џ…ぁ-ゖァ-ー一-鿿가-힣]+(?: (?!$)|$))+$/;
/** Captures the presentation selector and the joiner of an emoji, which are visible in its shape. */
const EMOJI_CONTROL =
  /((?<=\p{ExtPict})(?<!\p{EPres})\ufe0f|(?<=\p{ExtPict}\ufe0f?|\p{EMod})\u200d(?=\p{ExtPict}))/u;
/** Combining marks and Hangul jamo, which are drawn like the composed character. */
const COMBINING = /[\p{M}\u1100-\u11ff]/gu;
/** The spaces that HTML and SVG collapse. */
const COLLAPSED_SPACES = / {2,}|^ | $/g;
const PADDING = /([^ ]) {32,}(?:… *|$)/;
/** The bundled fonts have no Unicode control pictures, which would all be drawn as the same box. */
const SYMBOLS: Readonly<Record<string, string>> = { '\n': '¶', '\t': '<TAB>', '\r': '<CR>' };

/** The largest magnitude that is shown as a number, by the number of bits. */
const INTEGER_MAX = { 32: 10n ** 8n, 64: 2n ** 53n };

/** Formats the preview of a key or value on one line. No two contents of up to 32 bytes have the same result. */
export function formatContent(preview: string | null): string {
  if (preview === null) return 'null';
  if (ORDINARY.test(preview) && !RESERVED.test(preview)) return preview;
  const [, start, end] = HEX_PREVIEW.exec(preview) ?? [];
  if (start === undefined)
    return HEX_EXCERPT.test(preview) ? preview : formatText(preview.replace(PADDING, '$1…'));
  // A preview is also hexadecimal for text that has line breaks or starts with 0x.
  const text = decodeText(parseHex(start), end === undefined ? undefined : parseHex(end));
  return text === undefined ? (formatInteger(start) ?? preview) : formatText(text);
}

/** Formats a record's key, or its value if it has no key. A record whose contents an export omitted has neither. */
export function formatRecordName({ key, value }: Readonly<Record<'key' | 'value', string | null>>): string {
  return formatContent(key ?? value ?? '?');
}

/** Formats a record's key or value. If both are missing, they are unknown, because a null value would mean a tombstone. */
export function formatRecordPart(
  record: Readonly<Record<'key' | 'value', string | null>>,
  part: 'key' | 'value',
): string {
  return (record.key ?? record.value) === null ? formatRecordName(record) : formatContent(record[part]);
}

/**
 * Reads four or eight bytes as Kafka's `IntegerDeserializer` and `LongDeserializer` do. Returns undefined for another size, and for a number
 * that is too large for a count or an ID: nothing records the type, and such bytes are more likely a float or text in another encoding.
 */
export function formatInteger(hex: string): string | undefined {
  const integer = readInteger(hex);
  return integer?.isPlausible ? integer.text : undefined;
}

function readInteger(hex: string) {
  const bits = hex.length * 4;
  if (bits !== 32 && bits !== 64) return undefined;
  const value = BigInt.asIntN(bits, BigInt(`0x${hex}`));
  return { text: `int${bits} ${value}`, isPlausible: (value < 0 ? -value : value) <= INTEGER_MAX[bits] };
}

/** Returns what Kafka's deserializers of numbers would read from four or eight bytes, the integer first. */
export function listNumberReadings(hex: string): readonly string[] {
  const integer = readInteger(hex)?.text;
  if (integer === undefined) return [];
  const view = new DataView(parseHex(hex).buffer);
  if (view.byteLength === 8) return [integer, `double ${view.getFloat64(0)}`];
  const float = view.getFloat32(0);
  // Like Java, use the fewest digits that identify the float.
  const rounded = Array.from({ length: 9 }, (_, index) => Number(float.toPrecision(index + 1)));
  return [integer, `float ${rounded.find((each) => Math.fround(each) === float) ?? float}`];
}

/** Formats content that is known to be text on one line. */
export function formatText(text: string): string {
  const visible = revealInvisible(text)
    .replaceAll('\n', toSymbol)
    .replace(COLLAPSED_SPACES, (spaces) => '•'.repeat(spaces.length));
  return RESERVED.test(visible) ? `"${visible}"` : visible;
}

/** Replaces invisible characters with symbols, but keeps spaces and line feeds. */
export function revealInvisible(text: string): string {
  const visible = text
    .split(EMOJI_CONTROL)
    .map((part, index) => (index % 2 === 1 ? part : part.replace(INVISIBLE, toSymbol)))
    .join('');
  return visible === visible.normalize() ? visible : visible.replace(COMBINING, toSymbol);
}

function toSymbol(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return SYMBOLS[character] ?? `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
}

function parseHex(hex: string): Uint8Array {
  return Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
}
