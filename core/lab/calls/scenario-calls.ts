import type { Lab } from '../lab.ts';
import { COURSE_TEXT } from '../scenarios/catalogue.ts';
import { type NamespaceHandlers, withSequence } from './handler-support.ts';

/** Returns the handlers of the `scenarios.*` calls. */
export function createScenarioCalls({ scenarios, experiments, bus }: Lab): NamespaceHandlers<'scenarios'> {
  return {
    'scenarios.list': () => withSequence(bus, scenarios.list()),
    'scenarios.text': () => COURSE_TEXT,
    'scenarios.run': ({ scenario, variant }) => {
      experiments.assertIdle();
      const { scenarioRun } = scenarios.start({
        scenario,
        isInteractive: true,
        ...(variant === null ? {} : { variant }),
      });
      return scenarioRun.view();
    },
    'scenarios.runAll': () => {
      experiments.assertIdle();
      scenarios.startAll();
      return null;
    },
    'scenarios.answer': ({ option }) => {
      scenarios.answer(option);
      return null;
    },
    'scenarios.snapshotInput': ({ run }) => scenarios.getExport(run),
    'scenarios.cancel': async () => {
      await scenarios.cancel();
      return null;
    },
  };
}
