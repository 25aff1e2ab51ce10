import type { BenchmarkVariantView, MetricName } from '#core/lab/runs/benchmarks/benchmark-results.ts';
import { measurePartitioners } from '#core/lab/runs/benchmarks/partitioners.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { addMetricChart, checkBenchmarkRuns, formatMedians, getMedian } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const LOAD = { rounds: 3, burst: 64, bursts: 60 } as const;
const PARTITIONS = 16;
const BROKERS = 3;
const CLAIMED_GAIN_PERCENT = 30;

/** Claim C07: measures latency and CPU time with round-robin and sticky partitioning on this machine. */
export const stickyLatency: Scenario = {
  id: 'sticky-latency',
  chapter: 'partitioner',
  claims: ['C07'],
  variants: [KAFKA_4_TV2],
  brokerCount: BROKERS,
  resultSources: ['emulated-client'],
  steps: ['race', 'compare', 'oneBroker'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const load = { ...LOAD, partitions: PARTITIONS };
  const variants = await context.step('race', async () => {
    const contenders = await context.measure(measurePartitioners, load);
    addMetricChart(context, contenders, 'requests');
    return contenders;
  });
  await context.step('compare', () => {
    checkBenchmarkRuns(context, variants, LOAD.rounds);
    compare(context, variants);
    addMetricChart(context, variants, 'p50Ms');
    addMetricChart(context, variants, 'cpuMs');
  });
  await context.step('oneBroker', async () => {
    const single = await context.measure(measurePartitioners, { ...load, brokers: 1 });
    addMetricChart(context, single, 'p50Ms', 'oneBroker');
    context.observe('p50OneBroker', { observed: formatMedians(single, 'p50Ms', 2) });
  });
}

/** Checks the request counts, which are the same on any machine, and reports the timings. */
function compare(context: ScenarioContext, variants: readonly BenchmarkVariantView[]): void {
  context.check('requests', {
    expected: `RoundRobin ${LOAD.bursts * BROKERS}, Sticky ${LOAD.bursts}, BuiltIn ${LOAD.bursts}`,
    observed: formatMedians(variants, 'requests'),
  });
  context.observe('p50', { observed: formatMedians(variants, 'p50Ms', 2) });
  context.observe('cpu', { observed: formatMedians(variants, 'cpuMs') });
  context.observe('p99', { observed: formatMedians(variants, 'p99Ms', 2) });
  const getChange = (metric: MetricName): number =>
    Math.round(
      (getMedian(variants, 'builtIn', metric) / getMedian(variants, 'roundRobin', metric) - 1) * 100,
    );
  const changes = [getChange('p50Ms'), getChange('cpuMs')] as const;
  const [latency, cpu] = changes.map(formatSigned);
  context.observe('change', {
    observed: `${latency}% / ${cpu}%`,
    supportsClaim: changes[0] <= -CLAIMED_GAIN_PERCENT && changes[1] < 0,
  });
  context.setConclusion('C07', { kind: 'measured', value: `p50 ${latency}%, CPU ${cpu}%` });
}

function formatSigned(value: number): string {
  return value > 0 ? `+${value}` : String(value).replace('-', '−');
}
