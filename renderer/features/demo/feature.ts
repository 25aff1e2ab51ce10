import Fence from '@lucide/svelte/icons/fence';
import Play from '@lucide/svelte/icons/play';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import type { FeatureFactory } from '../../app/feature.ts';
import { isTargetWithin } from '../../app/keyboard-shortcuts.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import LabScreen from '../processes/LabScreen.svelte';

/** Registers the Demo area. */
export const createDemoFeature: FeatureFactory = (labWindow, { t }) => {
  const { demo, source } = labWindow;
  const stepKeys = createStepKeys({
    description: 'keys.demo',
    isActive: () => labWindow.isDemoShown,
    next: () => demo.advance(),
    back: () => demo.back(),
  });

  return {
    area: {
      id: 'demo',
      icon: Fence,
      screen: { component: LabScreen },
      whyUnavailable: () => (source.openedId === undefined ? undefined : t('source.needsCluster')),
    },
    views: [
      { view: demo.live, invalidatedBy: ['demo', 'process', 'txn', 'log', 'topic'] },
      { view: demo.past },
    ],
    commands: () => [
      {
        title: t('demo.play'),
        hint: t('area.demo'),
        icon: Play,
        run() {
          labWindow.openLab('demo');
          void demo.play();
        },
      },
      ...(labWindow.session.lacks('control') ? [] : ([1, 2] as const)).map((version) => ({
        title: t('palette.resetDemo', { version }),
        hint: t('area.demo'),
        icon: RotateCcw,
        run() {
          labWindow.openLab('demo');
          void labWindow.restartDemo(version);
        },
      })),
    ],
    shortcuts: [stepKeys.shortcut],
    interceptInput(event) {
      stepKeys.trackInput(event);
      // Any key or click stops automatic play.
      if (!demo.isPlaying || isTargetWithin(event, '[data-play]')) return false;
      demo.stopPlaying();
      return true;
    },
  };
};
