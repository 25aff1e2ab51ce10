import type { FeatureFactory } from '../../app/feature.ts';
import { createStepKeys } from '../../app/step-keys.ts';
import ReplayScreen from './ReplayScreen.svelte';
import { ReplayStore, setReplay } from './replay-store.svelte.ts';

/** Registers the replay of a log snapshot, which takes the place of the demo. */
export const createReplayFeature: FeatureFactory = (labWindow) => {
  const replay = setReplay(new ReplayStore(labWindow));
  const isShown = () =>
    labWindow.area === 'demo' && labWindow.source.kind === 'snapshot' && !labWindow.trace.isOpen;
  const stepKeys = createStepKeys({
    description: 'keys.replay',
    isActive: isShown,
    next: () => replay.show(replay.index + 1),
    back: () => replay.show(replay.index - 1),
  });

  return {
    screenOverride: () => (isShown() ? { component: ReplayScreen } : undefined),
    cursorFollowers: () => (isShown() ? [replay.shown] : []),
    onSourceChanged() {
      replay.story.clear();
      replay.shown.clear();
    },
    shortcuts: [stepKeys.shortcut],
    interceptInput(event) {
      stepKeys.trackInput(event);
      return false;
    },
  };
};
