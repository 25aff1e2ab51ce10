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
  readonly figure: ChartMetric | 'slowShare' | 'blockRatio' | 'micros';
  readonly bars: readonly ResultBar[];
  /** The number of brokers that the lab's one broker was advertised as, if any. */
  readonly emulatedBrokers?: number;
}

export interface ResultBar {
  readonly label: string;
  readonly spread: SummaryStats;
}

/** The metrics of one run of a benchmark variant. */
export interface RunRow {
  readonly section: string;
  readonly contender: string;
  readonly run: number;
  readonly figures: RunMetrics;
}

/** Returns the charts for an experiment's result. */
export function buildSections(measured: TaggedExperimentResult): readonly ResultSection[] {
  switch (measured.experiment) {
    case 'partitioner': {
      const { race, slowBroker } = measured.result;
      const sections: readonly ResultSection[] = [
        createSection('race', 'p50Ms', race.contenders),
        createSection('race', 'cpuMs', race.contenders),
        createSection('race', 'recordsPerBatch', race.contenders),
        {
          id: 'slowBroker',
          figure: 'slowShare',
          bars: slowBroker.contenders.map(({ id }) => ({
            label: id,
            spread: toPercentages(slowBroker.slowShare[id]),
          })),
        },
        createSection('slowBroker', 'p99Ms', slowBroker.contenders),
      ];
      return sections.map((chart) => ({
        ...chart,
        emulatedBrokers: (chart.id === 'race' ? race : slowBroker).brokers,
      }));
    }
    case 'batching': {
      const cells = measured.result.cells.map((cell) => ({
        ...cell,
        label: `${cell.batchSize} B, ${cell.lingerMs} ms`,
      }));
      const createBars = (side: 'throughput' | 'latency', figure: ChartMetric): readonly ResultBar[] =>
        cells.map((cell) => ({ label: cell.label, spread: cell[side].summary[figure] }));
      return [
        { id: 'throughput', figure: 'recordsPerSecond', bars: createBars('throughput', 'recordsPerSecond') },
        { id: 'latency', figure: 'p99Ms', bars: createBars('latency', 'p99Ms') },
      ];
    }
    case 'codecs': {
      const { codecs } = measured.result;
      const createBars = (getStats: (row: CodecRow) => SummaryStats): readonly ResultBar[] =>
        codecs.map((row) => ({ label: row.codec, spread: getStats(row) }));
      return [
        {
          id: 'ratio',
          figure: 'blockRatio',
          bars: createBars(({ ratio }) => ({ median: ratio, min: ratio, max: ratio })),
        },
        { id: 'compress', figure: 'micros', bars: createBars(({ compressMicros }) => compressMicros) },
        { id: 'decompress', figure: 'micros', bars: createBars(({ decompressMicros }) => decompressMicros) },
        { id: 'latency', figure: 'p50Ms', bars: createBars(({ producer }) => producer.summary.p50Ms) },
      ];
    }
    case 'acks':
      return [
        createSection('throughput', 'recordsPerSecond', measured.result.throughput),
        createSection('latency', 'p50Ms', measured.result.latency),
        createSection('latency', 'p99Ms', measured.result.latency),
      ];
    case 'idempotence': {
      const { idempotent, plain } = measured.result;
      return [
        createSection('throughput', 'recordsPerSecond', [idempotent, plain]),
        createSection('cost', 'cpuMs', [idempotent, plain]),
      ];
    }
  }
}

/** Returns one row per run. */
export function buildRunRows(measured: TaggedExperimentResult): readonly RunRow[] {
  switch (measured.experiment) {
    case 'partitioner':
      return [
        ...toRunRows('race', measured.result.race.contenders),
        ...toRunRows('slowBroker', measured.result.slowBroker.contenders),
      ];
    case 'batching':
      return measured.result.cells.flatMap((cell) => [
        ...toRunRows('throughput', [cell.throughput]),
        ...toRunRows('latency', [cell.latency]),
      ]);
    case 'codecs':
      return toRunRows(
        'latency',
        measured.result.codecs.map(({ producer }) => producer),
      );
    case 'acks':
      return [
        ...toRunRows('throughput', measured.result.throughput),
        ...toRunRows('latency', measured.result.latency),
      ];
    case 'idempotence':
      return toRunRows('pairs', [measured.result.idempotent, measured.result.plain]);
  }
}

/** Converts fractions to percentages. */
function toPercentages(share: SummaryStats | undefined): SummaryStats {
  const { median, min, max } = share ?? { median: Number.NaN, min: Number.NaN, max: Number.NaN };
  return { median: median * 100, min: min * 100, max: max * 100 };
}

function createSection(
  id: ResultSection['id'],
  figure: ChartMetric,
  variants: readonly BenchmarkVariantView[],
): ResultSection {
  return {
    id,
    figure,
    bars: variants.map((contender) => ({ label: contender.id, spread: contender.summary[figure] })),
  };
}

function toRunRows(name: string, variants: readonly BenchmarkVariantView[]): readonly RunRow[] {
  return variants.flatMap(({ id, runs }) =>
    runs.map((figures, i) => ({ section: name, contender: id, run: i + 1, figures })),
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
  const records = runs.map(({ figures, ...run }) => ({ ...figures, ...run }));
  return stringify(records, { header: true, columns: ['section', 'contender', 'run', ...RUN_METRICS] });
}

/** Formats a result as JSON, including the machine it was measured on. */
export function formatResultJson(machine: MachineView | null, result: ExperimentResultView): string {
  return `${JSON.stringify({ machine, ...result }, null, 2)}\n`;
}

const grouped = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const fine = new Intl.NumberFormat('en-US', { maximumFractionDigits: 2 });

/** Formats a metric with up to two decimals, or with none from 100. */
export function formatMetric(value: number): string {
  if (!Number.isFinite(value)) return '–';
  return Math.abs(value) >= 100 ? grouped.format(value) : fine.format(value);
}
