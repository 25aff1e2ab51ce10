import { requireCapability, requireRunningBroker } from '../cluster/cluster.ts';
import type { Lab } from '../lab.ts';
import { readProgress, updateProgress } from '../runs/lessons/course-progress.ts';
import { type NamespaceHandlers, readWithSequence, withSequence } from './handler-support.ts';
import { readWindowSettings } from './lab-calls.ts';

/** Returns the handlers that control the demo, the scenarios and the lessons. */
export function createRunCalls(lab: Lab): NamespaceHandlers<'demo' | 'scenarios' | 'lessons'> {
  const { demo, scenarios, lessons, state, bus, cluster, installation } = lab;
  const requireLocalLab = (): void => void requireCapability(cluster, 'control');
  return {
    'demo.describe': ({ at }) =>
      readWithSequence(bus, async () => (at === undefined ? demo.describe() : demo.getEarlierView(at))),
    'demo.act': (action) => {
      requireRunningBroker(cluster);
      return demo.act(action).finally(() => lab.savedRuns?.trackDemo());
    },
    'demo.reset': () => {
      requireRunningBroker(cluster);
      return demo.reset();
    },

    'scenarios.list': () => withSequence(bus, scenarios.list()),
    'scenarios.text': () => scenarios.getText(),
    'scenarios.run': ({ scenario, variant }) => {
      requireLocalLab();
      const { scenarioRun } = scenarios.start({
        scenario,
        ...(variant === null ? {} : { variant }),
      });
      return scenarioRun.view();
    },
    'scenarios.cancel': () => scenarios.cancel(),

    'lessons.list': () => lessons.list(),
    'lessons.run': ({ lesson, ...variant }, control) => {
      requireLocalLab();
      return lessons.run(lesson, variant, control?.signal);
    },
    'lessons.describeComputer': () => installation.describeComputer(readWindowSettings(lab).exampleFolder),
    'lessons.saveExample': (input) => installation.saveExample(input),
    'lessons.progress': () => readProgress(state),
    'lessons.updateProgress': ({ lesson, ...change }) => updateProgress(state, lesson, change),
  };
}
