import type { FeatureFactory } from '../../../app/feature.ts';
import { createStepKeys } from '../../../app/step-keys.ts';
import ReplayScreen from './ReplayScreen.svelte';
import { ReplayStore, setReplay } from './replay-store.svelte.ts';

/** Registers the replay of a log snapshot, which takes the place of the demo, and the keys that step through any story. */
export const createReplayFeature: FeatureFactory = (labWindow) => {
  const replay = setReplay(new ReplayStore(labWindow));
  const stepKeys = createStepKeys({
    description: 'keys.replay',
    isPresenting: () => labWindow.presented !== null,
    isActive: () => replay.isActive,
    next: () => replay.show(replay.nextIndex),
    back: () => replay.showPrevious(),
  });

  return {
    screenOverride: () => (replay.isScreenShown ? { component: ReplayScreen } : undefined),
    cursorFollowers: () => (replay.isActive ? [replay.shown] : []),
    onLoaded: (isFirstLoad) => (isFirstLoad ? undefined : replay.story.reload()),
    onSourceChanged: () => replay.clear(),
    onEvents({ isIdle }) {
      if (!isIdle && labWindow.source.isLive) replay.story.invalidate();
    },
    shortcuts: [stepKeys],
  };
};
