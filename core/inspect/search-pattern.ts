/** Compiles the text of a search, which users copy from the form in which a record is displayed. */
import { formatInteger } from '#core/format/record-content.ts';

/** Patterns over bytes read as Latin-1, which avoids decoding and lower-casing the data. */
export interface SearchPattern {
  /** Returns the position of the first match in text, or −1. */
  find(bytes: Buffer): number;
  /** Returns a binary content as it is displayed, if the search is for that number or those bytes. */
  matchBinary(bytes: Buffer): string | undefined;
  /** Returns false if none of a batch's stored records can match. */
  mayMatch(records: Buffer): boolean;
}

/** A character, or the white space after JSON's punctuation or before a closing bracket, which the details add for indentation. */
const TOKEN = /(?<=[:,[{])(\s+)(?=\S)|(?<=\S)(\s+)(?=[\]}])|./gsu;
/** A header is displayed as `key=value`, but stored with the value's length in between. */
const HEADER_SEPARATOR = '[\\x80-\\xff]{0,4}[\\x00-\\x7f]';

/** Compiles a search that ignores case. */
export function compileSearch(text: string): SearchPattern {
  const tokens = [...text.matchAll(TOKEN)].map(([token, after, before]) =>
    (after ?? before) ? '[ \\t\\r\\n]*' : toPattern(token),
  );
  const shown = new RegExp(tokens.join(''));
  const binaries = listBinaries(text.trim().toLowerCase());
  const stored = new RegExp(
    [
      tokens.map((token) => (token === toPattern('=') ? HEADER_SEPARATOR : token)).join(''),
      ...[...binaries.keys()].map(toEscapes),
    ].join('|'),
  );
  return {
    find: (bytes) => bytes.toString('latin1').search(shown),
    matchBinary: (bytes) =>
      binaries.size > 0 && bytes.length <= text.length + 8 ? binaries.get(bytes.toString('hex')) : undefined,
    mayMatch: (records) => stored.test(records.toString('latin1')),
  };
}

function toEscapes(hex: string): string {
  return hex.replaceAll(/../g, '\\x$&');
}

function toPattern(character: string): string {
  const cases = new Set([character, character.toLowerCase(), character.toUpperCase()]);
  const forms = [...cases].map((form) => toEscapes(Buffer.from(form).toString('hex')));
  return Buffer.byteLength(character) === 1 ? `[${forms.join('')}]` : `(?:${forms.join('|')})`;
}

/** Returns the displayed form of each binary content that a text such as `42`, `int64 42` or `0x41ac` stands for, by its bytes in hexadecimal. */
function listBinaries(text: string): ReadonlyMap<string, string> {
  if (/^0x(?:[0-9a-f]{2})+$/.test(text)) return new Map([[text.slice(2), text]]);
  const [, digits] = /^(?:int(?:32|64) )?(-?\d{1,16})$/.exec(text) ?? [];
  const binaries = new Map<string, string>();
  for (const bits of digits ? [32, 64] : []) {
    const hex = BigInt.asUintN(bits, BigInt(digits ?? 0))
      .toString(16)
      .padStart(bits / 4, '0');
    const displayed = formatInteger(hex);
    if (displayed === text || displayed === `int${bits} ${text}`) binaries.set(hex, displayed);
  }
  return binaries;
}
