import StepForward from '@lucide/svelte/icons/step-forward';
import type { FeatureFactory } from '../../../app/feature.ts';
import { createStepKeys } from '../../../app/step-keys.ts';
import { useSandbox } from '../sandbox-store.svelte.ts';

/** Registers the commands and keys of Step by step. In the present, they take precedence over the presenter's Next. */
export const createSteppingFeature: FeatureFactory = (labWindow, { t }) => {
  const { stepping } = useSandbox();
  const next = () => stepping.deliverNext();

  return {
    commands() {
      if (!stepping.isEnabled) return [];
      const title = t('stepping.toggle', { isOn: String(stepping.state.isOn) });
      const toggle = { title, icon: StepForward, run: () => stepping.toggle() };
      const deliver = { title: t('stepping.deliverNext'), hint: '→', icon: StepForward, run: next };
      return stepping.waiting.length > 0 ? [toggle, deliver] : [toggle];
    },
    shortcuts: [
      createStepKeys({
        description: 'keys.deliverNext',
        isActive: () => stepping.isEnabled && stepping.isActive,
        isPresenting: () => labWindow.isPresenting,
        next,
      }),
    ],
  };
};
