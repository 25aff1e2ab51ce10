import Play from '@lucide/svelte/icons/play';
import type { FeatureFactory } from '../../../app/feature.ts';
import { createStepKeys } from '../../../app/step-keys.ts';
import ReplayScreen from './ReplayScreen.svelte';
import { ReplayStore, setReplay } from './replay-store.svelte.ts';

/** Registers the Replay tab of a log snapshot, and the keys that step through any story. */
export const createReplayFeature: FeatureFactory = (labWindow, text) => {
  const replay = setReplay(new ReplayStore(labWindow, text));
  const stepKeys = createStepKeys({
    description: 'keys.replay',
    isPresenting: () => labWindow.presented !== null,
    isActive: () => replay.isActive,
    next: () => replay.show(replay.nextIndex),
    back: () => replay.showPrevious(),
  });

  return {
    area: {
      id: 'replay',
      icon: Play,
      screen: { component: ReplayScreen },
      isHidden: () => !labWindow.source.capabilities.hasReplay,
    },
    cursorFollowers: () => (replay.isActive ? [replay.shown] : []),
    onLoaded: (isFirstLoad) => (isFirstLoad ? undefined : replay.story.reload()),
    onSourceChanged: () => replay.clear(),
    onEvents({ isIdle }) {
      if (!isIdle && labWindow.source.isLive) replay.story.invalidate();
    },
    shortcuts: [stepKeys],
  };
};
