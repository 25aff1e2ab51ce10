/** Splits a CSV or TSV table into its rows. */
import Papa from 'papaparse';
import { recordMessage } from './record-messages.ts';
import { createLineCounter, createLineError, requireCount, type SourceItem } from './source-item.ts';

/** The names in the header of a table, and its other rows. */
export interface Table {
  readonly columns: readonly string[];
  /** Each row has one cell for each column. */
  readonly rows: readonly SourceItem<readonly string[]>[];
}

/** Spreadsheets use a semicolon where the comma is the decimal separator. */
const DELIMITERS = ['\t', ';', ','];
const QUOTED = /"[^"]*"/g;
/** The number of lines that are searched for the names of the columns. */
const HEADER_LINES_MAX = 5;

const isFilled = (cell: string): boolean => cell.trim() !== '';

/**
 * Returns a table without its empty rows, and without empty columns at its end.
 * @throws {MessageError} If its first row is not a header, or a row does not fit the header.
 */
export function splitTable(text: string): Table {
  const [header, ...rows] = splitRows(text);
  if (header === undefined) return { columns: [], rows };
  const countFilled = ({ content }: Table['rows'][number]) => content.findLastIndex(isFilled) + 1;
  const width = Math.max(countFilled(header), ...rows.map(countFilled));
  if (width > 1 && countFilled(header) === 1)
    throw createLineError(header.line, recordMessage('records.title'));
  const columns = header.content.slice(0, width).map((name) => name.trim());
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
  // The parser takes one kind of line ending, but a file that was edited or joined can have several.
  const text = source.replaceAll(/"[^"]*"|\r\n?/g, (match) => (match.startsWith('"') ? match : '\n'));
  const findLine = createLineCounter(text);
  const rows: SourceItem<string[]>[] = [];
  let start = 0;
  Papa.parse<string[]>(text, {
    delimiter: findDelimiter(text),
    newline: '\n',
    step({ data, errors, meta }) {
      const line = findLine(start);
      if (errors.length > 0) throw createLineError(line, recordMessage('records.invalidQuotes'));
      if (data.some(isFilled)) requireCount(rows.push({ line, content: data }));
      start = meta.cursor;
    },
  });
  return rows;
}

/** Returns the most frequent delimiter of the first line that has one. The parser's own guess takes decimal commas for delimiters. */
function findDelimiter(text: string): string {
  for (const line of text.trimStart().replaceAll(QUOTED, '').split('\n', HEADER_LINES_MAX)) {
    const counts = DELIMITERS.map((delimiter) => line.split(delimiter, 1000).length);
    if (Math.max(...counts) > 1) return DELIMITERS[counts.indexOf(Math.max(...counts))] ?? ',';
  }
  return ',';
}
