/** Converts experiment results to charts, table rows, CSV and JSON. */
import { stringify } from 'csv-stringify/browser/esm/sync';
import type {
  BenchmarkVariantView,
  CodecRow,
  ExperimentResultView,
  MachineView,
  MetricName,
  RunMetrics,
  SummaryStats,
  TaggedExperimentResult,
} from '#core/lab-api/views/experiment-views.ts';

type ChartMetric = 'recordsPerSecond' | 'p50Ms' | 'p99Ms' | 'cpuMs' | 'recordsPerBatch';

/** One chart. */
export interface ResultSection {
  readonly id:
    | 'throughput'
    | 'latency'
    | 'cost'
    | 'race'
    | 'slowBroker'
    | 'ratio'
    | 'compress'
    | 'decompress';
  readonly metric: ChartMetric | 'slowShare' | 'blockRatio' | 'micros';
  readonly bars: readonly ResultBar[];
}

export interface ResultBar {
  readonly label: string;
  readonly stats: SummaryStats;
}

/** The metrics of one run of a benchmark variant. */
export interface RunRow {
  readonly section: string;
  /** The ID of the benchmark variant. The name is also a column of the CSV export. */
  readonly contender: string;
  readonly run: number;
  readonly metrics: RunMetrics;
}

/** Returns the charts for an experiment's result. */
export function buildSections(tagged: TaggedExperimentResult): readonly ResultSection[] {
  switch (tagged.experiment) {
    case 'partitioner': {
      const { race, slowBroker } = tagged.result;
      return [
        createSection('race', 'p50Ms', race.contenders),
        createSection('race', 'cpuMs', race.contenders),
        createSection('race', 'recordsPerBatch', race.contenders),
        {
          id: 'slowBroker',
          metric: 'slowShare',
          bars: slowBroker.contenders.map(({ id }) => ({
            label: id,
            stats: toPercentages(slowBroker.slowShare[id]),
          })),
        },
        createSection('slowBroker', 'p99Ms', slowBroker.contenders),
      ];
    }
    case 'batching': {
      const cells = tagged.result.cells.map((cell) => ({
        ...cell,
        label: `${cell.batchSize} B, ${cell.lingerMs} ms`,
      }));
      const createBars = (section: 'throughput' | 'latency', metric: ChartMetric): readonly ResultBar[] =>
        cells.map((cell) => ({ label: cell.label, stats: cell[section].summary[metric] }));
      return [
        { id: 'throughput', metric: 'recordsPerSecond', bars: createBars('throughput', 'recordsPerSecond') },
        { id: 'latency', metric: 'p99Ms', bars: createBars('latency', 'p99Ms') },
      ];
    }
    case 'codecs': {
      const { codecs } = tagged.result;
      const createBars = (getStats: (row: CodecRow) => SummaryStats): readonly ResultBar[] =>
        codecs.map((row) => ({ label: row.codec, stats: getStats(row) }));
      return [
        {
          id: 'ratio',
          metric: 'blockRatio',
          bars: createBars(({ ratio }) => ({ median: ratio, min: ratio, max: ratio })),
        },
        { id: 'compress', metric: 'micros', bars: createBars(({ compressMicros }) => compressMicros) },
        { id: 'decompress', metric: 'micros', bars: createBars(({ decompressMicros }) => decompressMicros) },
        { id: 'latency', metric: 'p50Ms', bars: createBars(({ producer }) => producer.summary.p50Ms) },
      ];
    }
    case 'acks':
      return [
        createSection('throughput', 'recordsPerSecond', tagged.result.throughput),
        createSection('latency', 'p50Ms', tagged.result.latency),
        createSection('latency', 'p99Ms', tagged.result.latency),
      ];
    case 'idempotence': {
      const { idempotent, plain } = tagged.result;
      return [
        createSection('throughput', 'recordsPerSecond', [idempotent, plain]),
        createSection('cost', 'cpuMs', [idempotent, plain]),
      ];
    }
  }
}

/** Returns one row per run. */
export function buildRunRows(tagged: TaggedExperimentResult): readonly RunRow[] {
  switch (tagged.experiment) {
    case 'partitioner':
      return [
        ...toRunRows('race', tagged.result.race.contenders),
        ...toRunRows('slowBroker', tagged.result.slowBroker.contenders),
      ];
    case 'batching':
      return tagged.result.cells.flatMap((cell) => [
        ...toRunRows('throughput', [cell.throughput]),
        ...toRunRows('latency', [cell.latency]),
      ]);
    case 'codecs':
      return toRunRows(
        'latency',
        tagged.result.codecs.map(({ producer }) => producer),
      );
    case 'acks':
      return [
        ...toRunRows('throughput', tagged.result.throughput),
        ...toRunRows('latency', tagged.result.latency),
      ];
    case 'idempotence':
      return toRunRows('pairs', [tagged.result.idempotent, tagged.result.plain]);
  }
}

/** Converts fractions to percentages. */
function toPercentages(share: SummaryStats | undefined): SummaryStats {
  const { median, min, max } = share ?? { median: Number.NaN, min: Number.NaN, max: Number.NaN };
  return { median: median * 100, min: min * 100, max: max * 100 };
}

function createSection(
  id: ResultSection['id'],
  metric: ChartMetric,
  variants: readonly BenchmarkVariantView[],
): ResultSection {
  return {
    id,
    metric,
    bars: variants.map((variant) => ({ label: variant.id, stats: variant.summary[metric] })),
  };
}

function toRunRows(name: string, variants: readonly BenchmarkVariantView[]): readonly RunRow[] {
  return variants.flatMap(({ id, runs }) =>
    runs.map((metrics, i) => ({ section: name, contender: id, run: i + 1, metrics })),
  );
}

/** The metric columns of the runs table and the CSV export. */
export const RUN_METRICS = [
  'acknowledged',
  'recordsPerSecond',
  'megabytesPerSecond',
  'p50Ms',
  'p99Ms',
  'cpuMs',
  'requests',
  'batches',
  'recordsPerBatch',
  'bytesOnDisk',
  'ratio',
] as const satisfies readonly MetricName[];

/** Formats runs as CSV with a header line. */
export function formatRunsCsv(runs: readonly RunRow[]): string {
  const records = runs.map(({ metrics, ...run }) => ({ ...metrics, ...run }));
  return stringify(records, { header: true, columns: ['section', 'contender', 'run', ...RUN_METRICS] });
}

/** Formats a result as JSON, including the machine it was measured on. */
export function formatResultJson(machine: MachineView | null, result: ExperimentResultView): string {
  return `${JSON.stringify({ machine, ...result }, null, 2)}\n`;
}

const INTEGER_FORMAT = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const DECIMAL_FORMAT = new Intl.NumberFormat('en-US', { maximumFractionDigits: 2 });

/** Formats a metric with up to two decimals, or as an integer if it is 100 or more. */
export function formatMetric(value: number): string {
  if (!Number.isFinite(value)) return '–';
  return Math.abs(value) >= 100 ? INTEGER_FORMAT.format(value) : DECIMAL_FORMAT.format(value);
}
