import type { BenchmarkVariantView, MetricName } from '#core/lab/runs/benchmarks/benchmark-results.ts';
import { measurePartitioners } from '#core/lab/runs/benchmarks/partitioners.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { addMetricChart, checkBenchmarkRuns, formatMedians, getMedian } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const BROKERS = 3;
/** One per broker. zstd batches are compressed in the thread pool, so whether two of them share a request depends on timing. */
const PARTITIONS = BROKERS;
/** Five records per partition. */
const RECORDS_PER_BURST = 15;
const BURST_COUNT = 180;
/**
 * The minimum factor by which round robin uses more disk space. zstd compresses a batch of 5 records much less than one
 * of 15.
 */
const SIZE_FACTOR_MIN = 1.5;

/** Claim C05: compares the same records sent in many small batches and in a few large ones. */
export const smallBatches: Scenario = {
  id: 'small-batches',
  chapter: 'partitioner',
  claims: ['C05'],
  variants: [KAFKA_4_TV2],
  brokerCount: BROKERS,
  resultSources: ['emulated-client'],
  steps: ['race', 'compare'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const load = {
    partitions: PARTITIONS,
    rounds: 1,
    burst: RECORDS_PER_BURST,
    bursts: BURST_COUNT,
  };
  const variants = await context.step('race', async () => {
    const contenders = await context.measure(measurePartitioners, { ...load, compression: 'zstd' });
    addMetricChart(context, contenders, 'recordsPerBatch');
    addMetricChart(context, contenders, 'requests');
    return contenders;
  });
  await context.step('compare', () => {
    checkBenchmarkRuns(context, variants, load.rounds);
    compare(context, variants);
    addMetricChart(context, variants, 'bytesOnDisk');
    addMetricChart(context, variants, 'ratio');
  });
}

/**
 * Checks batch sizes, request counts and compression. Each burst is awaited, so batching is the same on any machine.
 */
function compare(context: ScenarioContext, variants: readonly BenchmarkVariantView[]): void {
  context.check('recordsPerBatch', {
    expected: `RoundRobin ${RECORDS_PER_BURST / PARTITIONS}, Sticky ${RECORDS_PER_BURST}, BuiltIn ${RECORDS_PER_BURST}`,
    observed: formatMedians(variants, 'recordsPerBatch'),
  });
  context.check('requests', {
    expected: `RoundRobin ${BURST_COUNT * BROKERS}, Sticky ${BURST_COUNT}, BuiltIn ${BURST_COUNT}`,
    observed: formatMedians(variants, 'requests'),
  });
  const median = (id: string, metric: MetricName): number => getMedian(variants, id, metric);
  const isWorse =
    median('roundRobin', 'ratio') < Math.min(median('sticky', 'ratio'), median('builtIn', 'ratio'));
  context.check('ratio', {
    expected: 'RoundRobin < Sticky, BuiltIn',
    observed: formatMedians(variants, 'ratio', 2),
    ok: isWorse,
    supportsClaim: isWorse,
  });
  const sizeFactor = (id: string): number => median('roundRobin', 'bytesOnDisk') / median(id, 'bytesOnDisk');
  context.check('bytes', {
    expected: `RoundRobin > ${SIZE_FACTOR_MIN} × Sticky, BuiltIn`,
    observed: formatMedians(variants, 'bytesOnDisk'),
    ok: Math.min(sizeFactor('sticky'), sizeFactor('builtIn')) > SIZE_FACTOR_MIN,
  });
  const factor = sizeFactor('builtIn').toFixed(2);
  context.setConclusion('C05', { kind: 'measured', value: `RoundRobin .log × ${factor}` });
}
