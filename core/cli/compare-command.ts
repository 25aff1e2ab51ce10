/** `fencepost compare`: sends a file's records with several values of one producer setting, and prints a row for each. */
import { basename } from 'node:path';
import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import {
  COMPARE_PARTITIONS_MAX,
  COMPARE_RATE_MAX,
  COMPARE_VALUES_MAX,
  type ComparePlan,
  type CompareView,
} from '#core/lab-api/compare/compare-contract.ts';
import { rankRows } from '#core/lab-api/compare/rank-rows.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import type { ReadResult } from '#core/lab-api/records/read-records.ts';
import { LIST_BYTES_MAX, type ListReading } from '#core/lab-api/records/record-list.ts';
import { describeComparison } from '#core/lab-api/texts/compare/describe-comparison.ts';
import {
  formatComparisonMarkdown,
  listFigures,
  toGrid,
} from '#core/lab-api/texts/compare/format-comparison.ts';
import {
  CommandError,
  EXIT_FAILED,
  EXIT_INTERRUPTED,
  EXIT_OK,
  parseInteger,
  parsePair,
  printLine,
  UsageError,
  writeStdout,
} from './command.ts';
import { describeReading, FORM_TEXTS } from './describe-reading.ts';
import { ProgressLine } from './progress-line.ts';
import { withTemporaryLab } from './temporary-lab.ts';
import { readRecordsFile } from './user-file.ts';

/** Options of `fencepost compare`. */
export interface CompareArguments extends Partial<Omit<ListReading, 'hasHeader'>> {
  readonly records: string;
  readonly header?: boolean;
  readonly vary: readonly string[];
  readonly set: readonly string[];
  readonly partitions: string;
  readonly rate?: string;
  readonly json: boolean;
  readonly markdown: boolean;
}

/** Runs the comparison and prints it. Returns the exit status, which is 1 if a record failed. */
export async function runCompare(args: CompareArguments): Promise<number> {
  const plan = parsePlan(args);
  const config = Object.fromEntries(args.set.map((pair) => parsePair('--set', pair)));
  if (Object.hasOwn(config, plan.setting))
    throw new UsageError(`${plan.setting} is in both --vary and --set`);
  const options = { ...args, hasHeader: args.header };
  const read = readRecordsFile(args.records, LIST_BYTES_MAX, options);
  const { records, reading } = read;
  for (const [option, name] of [
    ['--key-field', 'keyField'],
    ['--key-separator', 'keySeparator'],
    [args.header ? '--header' : '--no-header', 'hasHeader'],
  ] as const)
    if (options[name] !== undefined && reading[name] === undefined)
      throw new UsageError(
        `${option} does not apply, because ${FORM_TEXTS[reading.form]}; --form chooses another reading`,
      );
  const source = { list: records, fileName: basename(args.records) };
  const progress = new ProgressLine(process.stderr);
  const view = await withTemporaryLab(({ lab }, signal) =>
    lab.comparisons
      .run(
        { plan, producer: null, settings: { config }, source },
        {
          signal,
          onProgress: ({ doneBytes, totalBytes }) =>
            progress.show(`compare: ${doneBytes} of ${totalBytes} runs`),
        },
      )
      .catch((error: unknown) => {
        if (signal.aborted) throw new CommandError('interrupted', EXIT_INTERRUPTED);
        throw error instanceof LabError && error.failure.code === 'CONFIG'
          ? new UsageError(error.message)
          : error;
      })
      .finally(() => progress.clear()),
  );
  if (args.json) printJson(view, read);
  else if (args.markdown) writeStdout(formatComparisonMarkdown(describeComparison(view, 'en')));
  else printTable(view, read);
  return view.rows.some(({ failed }) => failed > 0) ? EXIT_FAILED : EXIT_OK;
}

function parsePlan({ vary: [vary = '', ...others], partitions, rate }: CompareArguments): ComparePlan {
  if (others.length > 0) throw new UsageError('--vary can be given only once; fix other settings with --set');
  const [setting = '', list = ''] = vary.split(/=(.*)/s);
  const values = list.split(',').map((value) => value.trim());
  if (setting === '' || values.includes('') || values.length > COMPARE_VALUES_MAX)
    throw new UsageError(
      `--vary ${vary}: expected a setting with 1 to ${COMPARE_VALUES_MAX} values, such as compression.type=none,lz4,zstd`,
    );
  return {
    setting,
    values,
    partitions: parseInteger('--partitions', partitions, 1, COMPARE_PARTITIONS_MAX),
    rate: rate === undefined ? 0 : parseInteger('--rate', rate, 0, COMPARE_RATE_MAX),
  };
}

function printJson(
  view: CompareView,
  { reading, ignoredFields = [], isReordered = false }: ReadResult,
): void {
  const { plan, workload, config } = view;
  const { headline, findings, notes } = describeComparison(view, 'en');
  const rankings = rankRows(view);
  const report = {
    setting: plan.setting,
    rows: listFigures(view).map((row, index) => ({
      ...row,
      errors: view.rows[index]?.errors,
      recordsByPartition: view.rows[index]?.recordsByPartition,
    })),
    clearDifferences: rankings.flatMap(({ metric, worst }) => (worst ? metric : [])),
    missedPercent: Object.fromEntries(
      rankings.flatMap(({ metric, leaders, missedPercent }) =>
        leaders.length > 1 ? [[metric, missedPercent]] : [],
      ),
    ),
    conclusion: [headline, ...findings].join(' '),
    notes,
    workload: {
      records: workload.records,
      bytes: workload.bytes,
      partitions: plan.partitions,
      replicas: view.replicas,
      rate: plan.rate,
      rounds: view.rounds,
    },
    config,
    reading,
    ignoredFields,
    isReordered,
  };
  printLine(JSON.stringify(report));
}

function printTable(view: CompareView, read: ReadResult): void {
  const text = describeComparison(view, 'en');
  const grid = toGrid(text).map((cells) => cells.map(escapeUnprintable));
  const pad = (cell: string, column: number): string => {
    const width = Math.max(...grid.map((cells) => cells[column]?.length ?? 0));
    return column === 0 ? cell.padEnd(width) : cell.padStart(width);
  };
  const lines = [
    ...describeReading(read),
    '',
    text.headline,
    ...text.findings,
    '',
    ...grid.map((cells) => cells.map(pad).join('  ').trimEnd()),
    ...text.notes.flatMap((note) => ['', note]),
  ];
  for (const line of lines) printLine(escapeUnprintable(line));
}
