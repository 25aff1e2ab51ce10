/** Splits a CSV or TSV table into its rows. */
import Papa from 'papaparse';
import { MessageError } from '#core/base/message.ts';
import { recordMessage } from '../texts/record-messages.ts';
import { createLineCounter, createLineError, requireCount, type SourceItem } from './source-item.ts';

/** The names in the header of a table, and its other rows. */
export interface Table {
  readonly columns: readonly string[];
  /** Each row has one cell for each column. */
  readonly rows: readonly SourceItem<readonly string[]>[];
}

/** The first row of a table can be its header or a record, so the user must set `hasHeader`. */
export class UnclearHeaderError extends MessageError {
  constructor(line: number, cell: string) {
    const reason = recordMessage('records.unclearHeader', { cell: cell.slice(0, SHOWN_LENGTH_MAX) });
    super(recordMessage('records.atLine', { line, reason }));
  }
}

const SHOWN_LENGTH_MAX = 40;
/** Spreadsheets use a semicolon where the comma is the decimal separator. */
const DELIMITERS = [';', ','];
const QUOTED = /"[^"]*"/g;
/** The number of lines that are searched for the names of the columns. */
const HEADER_LINES_MAX = 5;

const isFilled = (cell: string): boolean => cell.trim() !== '';

/** A number, or the start of a JSON object or array. Such a cell is rarely the name of a column. */
const DATA_CELL = /^(-?\d+([.,]\d+)?|[{[]\s*["{[].*)$/s;

/**
 * Returns a table without its empty rows, and without empty columns at its end. Without a header, its columns are numbered.
 * @throws {MessageError} If its first row is not a header or can be a record, or a row does not fit the first.
 */
export function splitTable(text: string, hasHeader: boolean | undefined): Table {
  const all = splitRows(text);
  const [header] = all;
  if (header === undefined) return { columns: [], rows: [] };
  const rows = hasHeader === false ? all : all.slice(1);
  const countFilled = ({ content }: Table['rows'][number]) => content.findLastIndex(isFilled) + 1;
  const width = Math.max(...all.map(countFilled));
  if (hasHeader !== false && width > 1 && countFilled(header) === 1)
    throw createLineError(header.line, recordMessage('records.title'));
  const columns = header.content
    .slice(0, width)
    .map((name, index) => (hasHeader === false ? `${index + 1}` : name.trim()));
  const cell = hasHeader === undefined ? columns.find((name) => DATA_CELL.test(name)) : undefined;
  if (cell !== undefined) throw new UnclearHeaderError(header.line, cell);
  const names = new Set<string>();
  for (const name of columns) {
    if (names.has(name))
      throw createLineError(header.line, recordMessage('records.repeatedColumn', { name }));
    names.add(name);
  }
  const expected = columns.length;
  for (const row of rows) {
    const count = Math.max(countFilled(row), Math.min(row.content.length, expected));
    if (count !== expected)
      throw createLineError(
        row.line,
        recordMessage('records.cellCount', { count, expected, header: header.line }),
      );
  }
  return { columns, rows };
}

function splitRows(source: string): Table['rows'] {
  const delimiter = findDelimiter(source);
  const isOldMac = Papa.parse(source, { delimiter, preview: 1 }).meta.linebreak === '\r';
  const text = isOldMac ? source.replaceAll(/\r\n?/g, '\n') : source;
  const findLine = createLineCounter(text);
  const rows: SourceItem<string[]>[] = [];
  let start = 0;
  Papa.parse<string[]>(text, {
    delimiter,
    newline: '\n',
    step({ data, errors, meta }) {
      const line = findLine(start);
      if (errors.length > 0) throw createLineError(line, recordMessage('records.invalidQuotes'));
      // The parser takes one kind of line ending, but a file that was edited or joined can have both.
      const last = data.at(-1) ?? '';
      if (last.endsWith('\r') && text.endsWith(`${last}\n`, meta.cursor))
        data.splice(-1, 1, last.slice(0, -1));
      if (data.some(isFilled)) requireCount(rows.push({ line, content: data }));
      start = meta.cursor;
    },
  });
  return rows;
}

/** Returns a tab, or else the most frequent delimiter, of the first line that has one. The parser's own guess takes decimal commas for delimiters. */
function findDelimiter(text: string): string {
  for (const line of text
    .trimStart()
    .replaceAll(QUOTED, '')
    .split(/\r\n?|\n/, HEADER_LINES_MAX)) {
    if (line.includes('\t')) return '\t';
    const counts = DELIMITERS.map((delimiter) => line.split(delimiter, 1000).length);
    if (Math.max(...counts) > 1) return DELIMITERS[counts.indexOf(Math.max(...counts))] ?? ',';
  }
  return ',';
}
