/**
 * `fencepost bench lab [--only NAME] [--json]`: runs the lab's experiments headless. Metrics are printed as the median
 * of the runs, followed by the minimum and maximum.
 */

import { onAbort, TaskCancelledError } from '#core/base/task.ts';
import type { Lab } from '#core/lab/lab.ts';
import { runExperiment } from '#core/lab/runs/benchmarks/experiment-runner.ts';
import { Run } from '#core/lab/runs/runner.ts';
import {
  type BenchmarkVariantView,
  EXPERIMENTS,
  type ExperimentName,
  type ExperimentProgress,
  type MachineView,
  type MetricName,
  type SummaryStats,
  type TaggedExperimentResult,
} from '#core/lab-api/views/experiment-views.ts';
import { CommandError, EXIT_OK, printLine } from './command.ts';
import { ProgressLine } from './progress-line.ts';
import { withTemporaryLab } from './temporary-lab.ts';

/** Options of `fencepost bench lab`. */
export interface BenchLabOptions {
  /** The experiment to run. Defaults to all. */
  readonly only?: ExperimentName | undefined;
  readonly json: boolean;
}

const BYTES_PER_GIB = 2 ** 30;
const LABEL_WIDTH_CHARS = 26;

/** Runs the experiments, printing each result as it completes. SIGINT cancels the rest. Returns the exit status. */
export function runBenchLab(options: BenchLabOptions): Promise<number> {
  return withTemporaryLab(({ lab }, signal) => runExperiments(lab, options, signal));
}

async function runExperiments(
  lab: Lab,
  { only, json }: BenchLabOptions,
  signal: AbortSignal,
): Promise<number> {
  const run = new Run(lab);
  onAbort(signal, () => run.stop());
  const progressLine = new ProgressLine(process.stderr);
  try {
    const { machine } = lab.experiments.describe();
    printLine(json ? JSON.stringify({ machine }) : formatMachine(machine));
    for (const experiment of only === undefined ? EXPERIMENTS : [only]) {
      const onProgress = (update: ExperimentProgress): void =>
        progressLine.show(formatProgress(experiment, update));
      const experimentResult = await runExperiment(experiment, run, onProgress);
      progressLine.clear();
      printLine(
        json ? JSON.stringify(experimentResult) : `\n${experiment}\n${formatResultTable(experimentResult)}`,
      );
    }
    return EXIT_OK;
  } catch (error) {
    throw error instanceof TaskCancelledError ? new CommandError('cancelled') : error;
  } finally {
    progressLine.clear();
  }
}

function formatProgress(experiment: ExperimentName, { done, total, label }: ExperimentProgress): string {
  return `${experiment}: run ${done + 1} of ${total}, ${label}`;
}

function formatMachine({ cpuModel, cores, memoryBytes, runtime, system }: MachineView): string {
  const memory = (memoryBytes / BYTES_PER_GIB).toFixed(1);
  return `${cores} × ${cpuModel}, ${memory} GiB, ${runtime}, ${system}; median (minimum to maximum)`;
}

function formatResultTable(experimentResult: TaggedExperimentResult): string {
  switch (experimentResult.experiment) {
    case 'partitioner': {
      const { race, slowBroker } = experimentResult.result;
      const shares = Object.entries(slowBroker.slowShare).map(([id, share]) =>
        formatRow(`${id}, slow broker's share`, formatFractionAsPercent(share)),
      );
      return [
        `  ${race.partitions} partitions, ${race.brokers} brokers`,
        ...race.contenders.map(formatVariantRow),
        formatRow('p50 lower than roundRobin', formatPercentsById(race.p50LowerPercent)),
        formatRow('CPU lower than roundRobin', formatPercentsById(race.cpuLowerPercent)),
        `  one of ${slowBroker.brokers} brokers responds ${slowBroker.delayMs} ms late`,
        ...slowBroker.contenders.map(formatVariantRow),
        ...shares,
      ].join('\n');
    }
    case 'batching':
      return experimentResult.result.cells
        .flatMap(({ batchSize, lingerMs, throughput, latency }) => [
          formatRow(
            `${batchSize} bytes, ${lingerMs} ms`,
            `${formatMetric(throughput, 'recordsPerSecond', 0)} records/s; p99 ${formatMetric(latency, 'p99Ms', 2)} ms`,
          ),
        ])
        .join('\n');
    case 'codecs':
      return experimentResult.result.codecs
        .map(({ codec, ratio, compressMicros, decompressMicros, producer }) =>
          formatRow(
            codec,
            `ratio ${ratio.toFixed(2)}; compress ${compressMicros.median.toFixed(0)} µs, decompress ${decompressMicros.median.toFixed(0)} µs; ` +
              `p50 ${formatMetric(producer, 'p50Ms', 2)} ms`,
          ),
        )
        .join('\n');
    case 'acks':
      return [
        '  at maximum throughput',
        ...experimentResult.result.throughput.map(formatVariantRow),
        '  at a fixed rate',
        ...experimentResult.result.latency.map(formatVariantRow),
      ].join('\n');
    case 'idempotence': {
      const { idempotent, plain, costPercent, cpuPercent } = experimentResult.result;
      return [
        formatVariantRow(idempotent),
        formatVariantRow(plain),
        formatRow('throughput decrease', formatStats(costPercent, 1, ' %')),
        formatRow('producer CPU increase', formatStats(cpuPercent, 1, ' %')),
      ].join('\n');
    }
  }
}

function formatVariantRow(variant: BenchmarkVariantView): string {
  const metrics =
    `${formatMetric(variant, 'recordsPerSecond', 0)} records/s; p50 ${formatMetric(variant, 'p50Ms', 2)} ms; ` +
    `p99 ${formatMetric(variant, 'p99Ms', 2)} ms; CPU ${formatMetric(variant, 'cpuMs', 0)} ms; ` +
    `${formatMetric(variant, 'requests', 0)} requests; ${formatMetric(variant, 'recordsPerBatch', 1)} records per batch`;
  return formatRow(variant.id, metrics);
}

function formatRow(label: string, text: string): string {
  return `  ${label.padEnd(LABEL_WIDTH_CHARS)} ${text}`;
}

function formatMetric({ summary }: BenchmarkVariantView, name: MetricName, digits: number): string {
  return formatStats(summary[name], digits);
}

function formatStats({ median, min, max }: SummaryStats, digits: number, unit = ''): string {
  return `${median.toFixed(digits)}${unit} (${min.toFixed(digits)} to ${max.toFixed(digits)})`;
}

function formatFractionAsPercent({ median, min, max }: SummaryStats): string {
  return formatStats({ median: median * 100, min: min * 100, max: max * 100 }, 0, ' %');
}

function formatPercentsById(values: { readonly [id: string]: number }): string {
  return Object.entries(values)
    .map(([id, value]) => `${id} ${value.toFixed(0)} %`)
    .join(', ');
}
