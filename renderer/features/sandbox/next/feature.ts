import StepForward from '@lucide/svelte/icons/step-forward';
import type { FeatureFactory } from '../../../app/feature.ts';
import { createStepKeys } from '../../../app/step-keys.ts';
import { setHighlight } from '../../../ui/controls/highlight.ts';
import { useRecipes } from '../recipes/recipe-store.svelte.ts';
import { useRerun } from '../rerun/bar/rerun-store.svelte.ts';
import { useSandbox } from '../sandbox-store.svelte.ts';
import { useWhatIf } from '../what-if/what-if-store.svelte.ts';
import { NextStore, setNext } from './next-store.svelte.ts';

/** Registers the sandbox's next action, and the commands and keys that step through the sandbox. */
export const createNextActionFeature: FeatureFactory = (labWindow, { t }) => {
  const { cursor, slider } = labWindow;
  const { stepping } = useSandbox();
  const recipes = useRecipes();
  const rerun = useRerun();
  const next = setNext(new NextStore(labWindow));
  const press = () => next.press();
  const whatIf = useWhatIf();
  const isGuided = () =>
    labWindow.workspace === 'sandbox' &&
    !whatIf.isShown &&
    whatIf.slideIndex === null &&
    (stepping.isActive || next.hasBar);
  setHighlight(() => next.choice);

  return {
    commands() {
      const title = t('stepping.toggle', { isOn: String(stepping.state.isOn) });
      const toggle = { title, icon: StepForward, run: () => stepping.toggle() };
      const rerunLabel = rerun.view && (rerun.view.end ? 'rerun.showResult' : 'rerun.next');
      const label = t(rerunLabel ?? (recipes.isRunning ? 'recipe.next' : 'stepping.deliverNext'));
      return [
        ...(stepping.isEnabled ? [toggle] : []),
        ...(next.hasAction ? [{ title: label, hint: '→', icon: StepForward, run: press }] : []),
      ];
    },
    shortcuts: [
      // Back leads from an experiment's last slide to the present, not to an earlier moment.
      {
        ...createStepKeys({
          description: 'keys.nextAction',
          isActive: () => labWindow.isPresenting && rerun.isResultShown && whatIf.slideIndex === null,
          isPresenting: () => true,
          next: () => whatIf.showSlides(),
          back: () => (rerun.isResultShown = false),
        }),
        labels: [],
      },
      createStepKeys({
        description: 'keys.nextAction',
        isActive: () => isGuided() && !cursor.isPast,
        isPresenting: () => labWindow.isPresenting,
        next: () => (labWindow.isPresenting && next.hasEnded ? whatIf.showSlides() : press()),
      }),
      // The presenter view moves by slides instead, with the replay's keys.
      {
        ...createStepKeys({
          description: 'keys.nextAction',
          isActive: () =>
            !labWindow.isPresenting && (isGuided() || (labWindow.workspace === 'sandbox' && cursor.isPast)),
          next: () => slider.next(),
          back: () => slider.back(),
        }),
        labels: [],
      },
    ],
  };
};
