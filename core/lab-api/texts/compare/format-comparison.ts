/** Writes a comparison as Markdown or CSV. */
import Papa from 'papaparse';
import type { CompareView } from '../../compare/compare-contract.ts';
import { COMPARE_METRICS, type ComparisonText } from './describe-comparison.ts';

/** Returns the headings and the cells as they are displayed, with each range after its median. */
export function toGrid({ setting, columns, rows }: ComparisonText): readonly (readonly string[])[] {
  return [
    [setting, ...columns.map(({ title }) => title)],
    ...rows.map(({ label, cells }) => [
      label,
      ...cells.map(({ text, range }) => (range ? `${text} (${range})` : text)),
    ]),
  ];
}

/** Returns the conclusion, the table and the notes as GitHub Flavored Markdown. */
export function formatComparisonMarkdown(text: ComparisonText): string {
  const [head, ...body] = toGrid(text).map((cells) => `| ${cells.map(escapeMarkdown).join(' | ')} |`);
  const table = [head, `| --- |${' ---: |'.repeat(text.columns.length)}`, ...body].join('\n');
  const conclusion = [`**${escapeMarkdown(text.headline)}**`, ...text.findings.map(escapeMarkdown)].join(' ');
  return `${[conclusion, table, ...text.notes.map(escapeParagraph)].join('\n\n')}\n`;
}

/** Escapes inline markup, HTML, and the starts of automatic links. */
function escapeMarkdown(text: string): string {
  return text.replaceAll(/[\r\n]+/g, ' ').replaceAll(/[\\`*_[\]<>|~&$@]|:(?=\/\/)|(?<=www)\./gi, '\\$&');
}

/** Also escapes the start of a heading, a list or a code block, because a Korean note begins with the file's name. */
function escapeParagraph(text: string): string {
  return escapeMarkdown(text)
    .trimStart()
    .replace(/^[#+-]|(?<=^\d+)[.)](?=\s)/, '\\$&');
}

/** Returns a row's figures by name, with the range of each time. These are the columns of the CSV and the fields of `compare --json`. */
export function listFigures({
  rows,
}: CompareView): readonly { readonly [name: string]: string | number | null }[] {
  const round = (value: number | undefined) => (value === undefined ? null : Number(value.toFixed(3)));
  return rows.map((row) => ({
    value: row.value,
    records: row.records.median,
    failed: row.failed,
    ...Object.fromEntries(COMPARE_METRICS.map((metric) => [metric, round(row[metric]?.median)])),
    latencyMsMin: round(row.latencyMs?.min),
    latencyMsMax: round(row.latencyMs?.max),
    recordsPerSecondMin: round(row.recordsPerSecond?.min),
    recordsPerSecondMax: round(row.recordsPerSecond?.max),
  }));
}

/** Returns one line for each value, with plain numbers and the workload. Text that a spreadsheet would run gets an apostrophe. */
export function formatComparisonCsv(view: CompareView, { notes }: ComparisonText): string {
  const rows = listFigures(view).map((row, index) => ({
    setting: view.plan.setting,
    ...row,
    recordsByPartition: view.rows[index]?.recordsByPartition?.join(' '),
    workload: notes.join(' '),
  }));
  return `${Papa.unparse(rows, { escapeFormulae: /^[=+\-@\t\r]/ })}\r\n`;
}
