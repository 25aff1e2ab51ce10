import type { Lab } from '../lab.ts';
import { type CallsOf, snapshot } from './calls-of.ts';

export function experimentCalls({ experiments, scenarios, bus }: Lab): CallsOf<'experiments'> {
  return {
    'experiments.describe': () => snapshot(bus, experiments.describe()),
    'experiments.run': ({ experiment }) => {
      // Scenarios also run loads in the experiment workspace, and each would distort the other's timings.
      scenarios.demandIdle();
      experiments.start(experiment);
      return null;
    },
    'experiments.cancel': async () => {
      await experiments.cancel();
      return null;
    },
  };
}
