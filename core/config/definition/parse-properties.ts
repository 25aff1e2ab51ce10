/** One key-value pair in a `.properties` file. */
export interface PropertyEntry {
  readonly key: string;
  readonly value: string;
  /** The 1-based line on which the entry starts. */
  readonly line: number;
}

export interface ParsedProperties {
  /** All entries in file order, including duplicate keys. The last one takes effect. */
  readonly entries: readonly PropertyEntry[];
  /** The line with a malformed `\uXXXX` escape, if any. Java rejects such a file. */
  readonly malformedLine: number | null;
}

const BLANK = /[ \t\f]/;
const ESCAPES: { readonly [char: string]: string } = { t: '\t', n: '\n', r: '\r', f: '\f' };

/**
 * Parses text like `java.util.Properties`, including comments, continuation lines and escapes. The only possible error
 * is a malformed `\u` escape.
 */
export function parseProperties(text: string): ParsedProperties {
  const entries: PropertyEntry[] = [];
  for (const { text: line, number } of readLogicalLines(text)) {
    const entry = parseLine(line, number);
    if (entry === undefined) return { entries, malformedLine: number };
    entries.push(entry);
  }
  return { entries, malformedLine: null };
}

interface LogicalLine {
  readonly text: string;
  readonly number: number;
}

/** Drops comments and blank lines, and joins lines that end with an odd number of backslashes. */
function readLogicalLines(text: string): readonly LogicalLine[] {
  const physicalLines = text.split(/\r\n|\r|\n/);
  const lines: LogicalLine[] = [];
  for (let index = 0; index < physicalLines.length; index++) {
    let part = stripIndent(physicalLines[index] as string);
    if (part === '' || part.startsWith('#') || part.startsWith('!')) continue;
    const number = index + 1;
    const parts: string[] = [];
    while (isContinued(part)) {
      parts.push(part.slice(0, -1));
      index++;
      part = stripIndent(physicalLines[index] ?? '');
    }
    parts.push(part);
    lines.push({ text: parts.join(''), number });
  }
  return lines;
}

const stripIndent = (line: string): string => line.replace(/^[ \t\f]+/, '');

function isContinued(line: string): boolean {
  let end = line.length;
  while (line[end - 1] === '\\') end--;
  return (line.length - end) % 2 === 1;
}

function parseLine(line: string, number: number): PropertyEntry | undefined {
  const keyEnd = findKeyEnd(line);
  let valueStart = keyEnd;
  while (BLANK.test(line[valueStart] ?? '')) valueStart++;
  if (line[valueStart] === '=' || line[valueStart] === ':') valueStart++;
  while (BLANK.test(line[valueStart] ?? '')) valueStart++;
  const key = decodeEscapes(line.slice(0, keyEnd));
  const value = decodeEscapes(line.slice(valueStart));
  return key === undefined || value === undefined ? undefined : { key, value, line: number };
}

function findKeyEnd(line: string): number {
  let index = 0;
  while (index < line.length) {
    const char = line[index] as string;
    if (char === '=' || char === ':' || BLANK.test(char)) return index;
    index += char === '\\' ? 2 : 1;
  }
  return line.length;
}

/** Decodes escape sequences. Returns `undefined` for a malformed `\u` escape. */
function decodeEscapes(text: string): string | undefined {
  let decoded = '';
  for (let index = 0; index < text.length; index++) {
    const char = text[index] as string;
    if (char !== '\\') {
      decoded += char;
      continue;
    }
    index++;
    const escaped = text[index] ?? '';
    if (escaped !== 'u') {
      decoded += ESCAPES[escaped] ?? escaped;
      continue;
    }
    const digits = text.slice(index + 1, index + 5);
    if (!/^[0-9a-fA-F]{4}$/.test(digits)) return undefined;
    decoded += String.fromCharCode(Number.parseInt(digits, 16));
    index += 4;
  }
  return decoded;
}

/** A leading UTF-8 byte order mark (BOM), decoded as either UTF-8 or ISO 8859-1. */
const BOM = /^(?:\ufeff|\u00ef\u00bb\u00bf)/;

/** Returns true if a key starts with a BOM, which `java.util.Properties` treats as part of the key. */
export function startsWithBom(key: string): boolean {
  return BOM.test(key);
}

/** Removes a leading BOM. */
export function stripBom(key: string): string {
  return key.replace(BOM, '');
}
