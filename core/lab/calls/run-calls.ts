import type { Lab } from '../lab.ts';
import { requireCapability, requireRunningBroker } from '../sources/cluster.ts';
import { type NamespaceHandlers, readWithSequence, withSequence } from './handler-support.ts';

/** Returns the handlers that control the demo, the scenarios and the experiments. */
export function createRunCalls({
  demo,
  scenarios,
  experiments,
  bus,
  cluster,
}: Lab): NamespaceHandlers<'demo' | 'scenarios' | 'experiments'> {
  const requireLocalLab = (): void => void requireCapability(cluster, 'control');
  return {
    'demo.describe': ({ at }) =>
      readWithSequence(bus, async () => (at === undefined ? demo.describe() : demo.getEarlierView(at))),
    'demo.act': (action) => {
      requireRunningBroker(cluster);
      return demo.act(action);
    },
    'demo.reset': () => {
      requireRunningBroker(cluster);
      return demo.reset();
    },

    'scenarios.list': () => withSequence(bus, scenarios.list()),
    'scenarios.text': () => scenarios.getText(),
    'scenarios.run': ({ scenario, variant, settings }) => {
      requireLocalLab();
      experiments.assertIdle();
      const { scenarioRun } = scenarios.start({
        scenario,
        settings,
        ...(variant === null ? {} : { variant }),
      });
      return scenarioRun.view();
    },
    'scenarios.runAll': () => {
      requireLocalLab();
      experiments.assertIdle();
      scenarios.startAll();
    },
    'scenarios.snapshotInput': ({ runId }) => scenarios.getExport(runId),
    'scenarios.cancel': () => scenarios.cancel(),

    'experiments.describe': () => withSequence(bus, experiments.describe()),
    'experiments.run': ({ experiment }) => {
      requireLocalLab();
      // Scenarios also run benchmarks, and each would distort the other's timings.
      scenarios.assertIdle();
      experiments.start(experiment);
    },
    'experiments.cancel': () => experiments.cancel(),
  };
}
