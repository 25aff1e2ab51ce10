import Play from '@lucide/svelte/icons/play';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import { isTargetWithin } from '../../app/keyboard-shortcuts.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import DemoPanel from './inspector/DemoPanel.svelte';

/** Registers the fencing demo, which the Lab area shows. */
export const createDemoFeature: FeatureFactory = (labWindow, { t }) => {
  const { demo } = labWindow;
  const stepKeys = createStepKeys({
    description: 'keys.demo',
    isActive: () => labWindow.isDemoShown,
    next: () => demo.advance(),
    back: () => demo.back(),
  });

  return {
    views: [
      { view: demo.live, invalidatedBy: ['demo', 'process', 'txn', 'log', 'topic'] },
      { view: demo.past },
    ],
    defaultInspector: () =>
      labWindow.workspace === 'demo' && demo.view !== null
        ? withProps(DemoPanel, { view: demo.view })
        : undefined,
    commands: () => [
      {
        title: t('demo.play'),
        hint: t('area.lab'),
        icon: Play,
        run() {
          labWindow.openLab('demo');
          void demo.play();
        },
      },
      ...(labWindow.session.lacks('control') ? [] : ([1, 2] as const)).map((version) => ({
        title: t('palette.resetDemo', { version }),
        hint: t('area.lab'),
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
