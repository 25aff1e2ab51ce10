import type { Lab } from '../lab.ts';
import { type NamespaceHandlers, withSequence } from './handler-support.ts';

/** Returns the handlers of the `experiments.*` calls. */
export function createExperimentCalls({
  experiments,
  scenarios,
  bus,
}: Lab): NamespaceHandlers<'experiments'> {
  return {
    'experiments.describe': () => withSequence(bus, experiments.describe()),
    'experiments.run': ({ experiment }) => {
      // Scenarios also run loads in the experiment workspace, and each would distort the other's timings.
      scenarios.assertIdle();
      experiments.start(experiment);
      return null;
    },
    'experiments.cancel': async () => {
      await experiments.cancel();
      return null;
    },
  };
}
