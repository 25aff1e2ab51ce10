import { measureIdempotenceCost } from '#core/lab/runs/benchmarks/idempotence-cost.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { createBar } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const PAIR_COUNT = 7;
/** Each run is limited by both record count and time, so a busy machine sends fewer records. The chart's text states this load. */
const LOAD = {
  pairs: PAIR_COUNT,
  runsPerPair: 4,
  warmupCount: 60_000,
  count: 100_000,
  runMsMax: 250,
} as const;
/** The maximum throughput cost that the course claims. */
const COST_PERCENT_MAX = 20;

/** Claim C25: the throughput cost of idempotence on this machine. */
export const idempotenceCost: Scenario = {
  id: 'idempotence-cost',
  chapter: 'delivery',
  claims: ['C25'],
  variants: [KAFKA_4_TV2],
  steps: ['pairs'],
  text,
  run(context) {
    return context.step('pairs', () => measure(context));
  },
};

async function measure(context: ScenarioContext): Promise<void> {
  const { pairs, costPercent, idempotent, plain } = await context.measure(measureIdempotenceCost, LOAD);
  const allSucceeded = [idempotent, plain].every(
    ({ summary }) => summary.failed.max === 0 && summary.acknowledged.min > 0,
  );
  context.check('pairs', { expected: PAIR_COUNT, observed: allSucceeded ? pairs.length : 0 });
  const { median, min, max } = costPercent;
  const value = `${formatPercent(median)}% (${formatPercent(min)}..${formatPercent(max)})`;
  // Chart the cost within each pair of runs, as the result text does. Medians over all runs could contradict that text.
  context.addChart('throughput', [
    createBar('plain', 100),
    { label: 'idempotent', stats: { median: 100 - median, min: 100 - max, max: 100 - min } },
  ]);
  // Use the median, because noise can make a single pair show a higher cost or even a gain.
  context.observe('cost', {
    expected: `≤ ${COST_PERCENT_MAX}%`,
    observed: `${formatPercent(median)}%`,
    isInRange: median <= COST_PERCENT_MAX,
    supportsClaim: median <= COST_PERCENT_MAX,
  });
  context.setConclusion('C25', { kind: 'measured', value });
}

/** Formats a value with one decimal and a typographic minus sign. */
function formatPercent(value: number): string {
  return value.toFixed(1).replace('-', '−');
}
