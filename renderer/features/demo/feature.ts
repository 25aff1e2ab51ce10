import Play from '@lucide/svelte/icons/play';
import RotateCcw from '@lucide/svelte/icons/rotate-ccw';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import { isTargetWithin } from '../../app/keyboard-shortcuts.ts';
import DemoPanel from './inspector/DemoPanel.svelte';

const SPACE_CONTROLS = 'button:not([data-primary]), [role="gridcell"], [role="radio"], a';
const ARROW_CONTROLS = '[role="grid"], [role="radiogroup"], [role="tablist"], [role="separator"], table, nav';

/** Registers the fencing demo, which the Lab area shows. */
export const createDemoFeature: FeatureFactory = (labWindow, { t }) => {
  const { demo } = labWindow;
  /** Space advances the demo unless the user reached a control with the keyboard. */
  let hasKeyboardFocus = false;
  const advance = () => demo.advance();
  const back = () => demo.back();

  function isHandledByControl(event: KeyboardEvent): boolean {
    if (event.key === ' ') return hasKeyboardFocus && isTargetWithin(event, SPACE_CONTROLS);
    return event.key.startsWith('Arrow') && isTargetWithin(event, ARROW_CONTROLS);
  }

  return {
    views: [{ view: demo.live, invalidatedBy: ['demo', 'process', 'txn', 'log', 'topic'] }],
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
          demo.play();
        },
      },
      ...([1, 2] as const).map((version) => ({
        title: t('palette.resetDemo', { version }),
        hint: t('area.lab'),
        icon: RotateCcw,
        run() {
          labWindow.openLab('demo');
          void labWindow.restartDemo(version);
        },
      })),
    ],
    shortcuts: [
      {
        description: 'keys.demo',
        // Presentation remotes send PageUp and PageDown, or the arrow keys.
        keys: { Space: advance, '→': advance, '←': back, PageDown: advance, PageUp: back },
        labels: ['Space', '→', '←'],
        when: (event) => labWindow.isDemoShown && !isHandledByControl(event),
      },
    ],
    interceptInput(event) {
      if (!(event instanceof KeyboardEvent)) hasKeyboardFocus = false;
      else if (event.key === 'Tab' || event.key === 'F6') hasKeyboardFocus = true;
      // Any key or click stops automatic play.
      if (!demo.isPlaying || isTargetWithin(event, '[data-play]')) return false;
      demo.stopPlaying();
      return true;
    },
  };
};
