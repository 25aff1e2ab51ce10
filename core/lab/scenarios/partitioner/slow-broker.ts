import { measureSlowBroker } from '../../experiments/slow-broker.ts';
import { checkRuns, medians } from '../measured.ts';
import { type Scenario, TODAY } from '../scenario.ts';
import type { ScenarioStage } from '../scenario-stage.ts';

const LOAD = { brokers: 3, delayMs: 20, rounds: 1, durationMs: 2_000 };
/** Round robin counts: its shares are equal to a record. */
const EQUAL_SHARE = 1 / LOAD.brokers;
/** The share above which sticky counts as overloading the slow broker. */
const PILED_SHARE = 1.2 * EQUAL_SHARE;
/** Built-in evades it: its share is below that of sticky by at least so much of all records. */
const EVADED_SHARE = 0.2;

/** C08: what each partitioner does with a broker that answers 20 ms late; the figures are the verdict. */
export const slowBroker: Scenario = {
  id: 'slow-broker',
  chapter: 'partitioner',
  claims: ['C08'],
  variants: [TODAY],
  sources: ['emulated-client', 'emulated-brokers'],
  steps: ['race', 'compare'],
  question: ['more', 'same', 'less'],
  run,
};

async function run(stage: ScenarioStage): Promise<void> {
  await stage.ask();
  const { contenders, slowShare } = await stage.step('race', () =>
    measureSlowBroker(stage.lab, LOAD, { signal: stage.signal }),
  );
  await stage.step('compare', () => {
    checkRuns(stage, 'C08', contenders, LOAD.rounds);
    const share = (id: string): number => slowShare[id]?.median ?? Number.NaN;
    const percent = (id: string): string => `${(share(id) * 100).toFixed(0)} %`;
    if (share('sticky') > EQUAL_SHARE) stage.answerIs('more');
    const counts = contenders.find(({ id }) => id === 'roundRobin')?.runs[0]?.recordsByPartition ?? [];
    stage.check({
      claim: 'C08',
      id: 'inTurn',
      expected: 'max − min ≤ 1',
      observed: counts.join(' / '),
      ok: counts.length === LOAD.brokers && Math.max(...counts) - Math.min(...counts) <= 1,
    });
    stage.observe({
      claim: 'C08',
      id: 'sticky',
      expected: `> ${(PILED_SHARE * 100).toFixed(0)} %`,
      observed: percent('sticky'),
      isInRange: share('sticky') > PILED_SHARE,
    });
    stage.observe({
      claim: 'C08',
      id: 'builtIn',
      expected: `≤ ${((share('sticky') - EVADED_SHARE) * 100).toFixed(0)} %`,
      observed: percent('builtIn'),
      isInRange: share('builtIn') <= share('sticky') - EVADED_SHARE,
    });
    const p99 = medians(contenders, 'p99Ms', 1);
    stage.observe({ claim: 'C08', id: 'p99', observed: p99 });
    Object.assign(stage.facts, { sticky: percent('sticky'), builtIn: percent('builtIn'), p99 });
    stage.verdict('C08', {
      kind: 'measured',
      value: `sticky ${percent('sticky')}, builtIn ${percent('builtIn')} of the records to the slow one`,
    });
  });
}
