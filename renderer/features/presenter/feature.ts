import Presentation from '@lucide/svelte/icons/presentation';
import type { FeatureFactory } from '../../app/feature.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import { SlideStore, setSlides } from './slide-store.svelte.ts';

/** Registers the presenter view. The demo keeps its own keys there. */
export const createPresenterFeature: FeatureFactory = (labWindow, { t }) => {
  const slides = setSlides(new SlideStore(labWindow));
  const toggle = () => labWindow.togglePresenting();
  const stepKeys = createStepKeys({
    description: 'keys.presenterSteps',
    isActive: () => slides.isActive,
    next: () => slides.show(slides.index + 1),
    back: () => slides.show(slides.index - 1),
  });

  return {
    onEvents: () => slides.invalidate(),
    commands: () => [{ title: t('demo.present'), hint: 'P', icon: Presentation, run: toggle }],
    shortcuts: [
      { description: 'keys.presenter', keys: { P: toggle } },
      {
        description: 'keys.presenter',
        keys: { Esc: toggle },
        labels: [],
        // With a selection, Esc first closes its details.
        when: () => labWindow.presented !== null && labWindow.selection.current === null,
      },
      stepKeys.shortcut,
    ],
    interceptInput(event) {
      stepKeys.trackInput(event);
      return false;
    },
  };
};
