import Fence from '@lucide/svelte/icons/fence';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import type { FeatureFactory } from '../../app/feature.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import LabScreen from '../processes/LabScreen.svelte';
import { PREDICTIONS } from './demo-store.svelte.ts';

/** Registers the Demo area. */
export const createDemoFeature: FeatureFactory = (labWindow, { t }) => {
  const { demo } = labWindow;
  const stepKeys = createStepKeys({
    description: 'keys.demo',
    isPresenting: () => labWindow.presented !== null,
    isActive: () => labWindow.isDemoShown,
    next: () => demo.advance(),
    back: () => demo.back(),
  });

  return {
    area: {
      id: 'demo',
      icon: Fence,
      screen: { component: LabScreen },
    },
    views: [
      { view: demo.live, invalidatedBy: ['demo', 'process', 'txn', 'group', 'produce', 'log', 'topic'] },
      { view: demo.summary, invalidatedBy: ['demo', 'topic'] },
      { view: demo.past },
    ],
    commands: () =>
      (labWindow.session.lacks('control') ? [] : ([1, 2] as const)).map((version) => ({
        title: t('palette.resetDemo', { version }),
        hint: t('area.demo'),
        icon: RotateCcw,
        run() {
          labWindow.goTo('demo');
          void labWindow.restartDemo(version);
        },
      })),
    shortcuts: [
      stepKeys,
      {
        description: 'keys.demoPredict',
        keys: Object.fromEntries(
          PREDICTIONS.map((option, index) => ['ABCD'.charAt(index), () => (demo.prediction = option)]),
        ),
        when: () => labWindow.isDemoShown && demo.view?.situation === 'zombie',
      },
      {
        description: 'keys.demoKill',
        // A presentation remote's button for a blank screen sends one of these.
        keys: { B: () => demo.kill(), '.': () => demo.kill() },
        when: () => labWindow.isDemoShown,
      },
    ],
  };
};
