import { measureSlowBroker } from '#core/lab/runs/benchmarks/slow-broker.ts';
import { KAFKA_4_TV2, type Scenario } from '#core/lab/runs/scenarios/scenario.ts';
import type { ScenarioContext } from '#core/lab/runs/scenarios/scenario-context.ts';
import { checkBenchmarkRuns, createBar, formatMedians } from '../../benchmark-helpers.ts';
import { text } from './text.ts';

const BROKERS = 3;
const LOAD = { delayMs: 20, rounds: 1, ratePerSecond: 1_000, durationMs: 2_000 };
/** Each broker's share under round robin, exact to within one record. */
const EQUAL_SHARE = 1 / BROKERS;
/** The share above which sticky counts as overloading the slow broker. */
const OVERLOAD_SHARE = 1.2 * EQUAL_SHARE;
/** The minimum expected difference between the slow broker's share under the sticky and the built-in partitioner. */
const SHARE_REDUCTION_MIN = 0.2;

/** Claim C08: measures how each partitioner treats a broker whose responses are delayed by 20 ms. */
export const slowBroker: Scenario = {
  id: 'slow-broker',
  chapter: 'partitioner',
  claims: ['C08'],
  variants: [KAFKA_4_TV2],
  brokerCount: BROKERS,
  resultSources: ['emulated-client'],
  steps: ['race', 'compare'],
  text,
  run,
};

async function run(context: ScenarioContext): Promise<void> {
  const { contenders: variants, slowShare } = await context.step('race', async () => {
    const result = await context.measure(measureSlowBroker, LOAD);
    const counts = result.contenders.find(({ id }) => id === 'sticky')?.runs[0]?.recordsByPartition ?? [];
    context.addChart(
      'records',
      counts.map((count, partition) => createBar(`P${partition}`, count)),
    );
    return result;
  });
  await context.step('compare', () => {
    checkBenchmarkRuns(context, variants, LOAD.rounds);
    const share = (id: string): number => slowShare[id]?.median ?? Number.NaN;
    const percent = (id: string): string => `${(share(id) * 100).toFixed(0)}%`;
    const counts = variants.find(({ id }) => id === 'roundRobin')?.runs[0]?.recordsByPartition ?? [];
    context.check('inTurn', {
      expected: 'max − min ≤ 1',
      observed: counts.join(' / '),
      ok: counts.length === BROKERS && Math.max(...counts) - Math.min(...counts) <= 1,
    });
    context.observe('sticky', {
      expected: `> ${(OVERLOAD_SHARE * 100).toFixed(0)}%`,
      observed: percent('sticky'),
      isInRange: share('sticky') > OVERLOAD_SHARE,
      supportsClaim: share('sticky') > OVERLOAD_SHARE,
    });
    context.observe('builtIn', {
      expected: `≤ ${((share('sticky') - SHARE_REDUCTION_MIN) * 100).toFixed(0)}%`,
      observed: percent('builtIn'),
      isInRange: share('builtIn') <= share('sticky') - SHARE_REDUCTION_MIN,
    });
    context.addChart(
      'share',
      variants.map(({ id }) => createBar(id, Math.round(share(id) * 100))),
    );
    const p99 = formatMedians(variants, 'p99Ms', 1);
    context.observe('p99', { observed: p99 });
    context.setConclusion('C08', {
      kind: 'measured',
      value: `Sticky ${percent('sticky')}, BuiltIn ${percent('builtIn')}`,
    });
  });
}
