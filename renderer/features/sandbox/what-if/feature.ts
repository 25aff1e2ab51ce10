import GitBranch from '@lucide/svelte/icons/git-branch';
import type { FeatureFactory } from '../../../app/feature.ts';
import { useRerun } from '../rerun/bar/rerun-store.svelte.ts';
import { useSandbox } from '../sandbox-store.svelte.ts';
import WhatIfScreen from './WhatIfScreen.svelte';
import { setWhatIf, WhatIfStore } from './what-if-store.svelte.ts';

/** Registers What if, which is a tab of the sandbox, and a tab of Inspect for a log snapshot. */
export const createWhatIfFeature: FeatureFactory = (labWindow, { t }) => {
  const { source, session } = labWindow;
  const whatIf = setWhatIf(new WhatIfStore(labWindow, useSandbox(), useRerun()));
  return {
    area: {
      id: 'whatIf',
      icon: GitBranch,
      screen: { component: WhatIfScreen },
      isHidden: () => !source.capabilities.hasReplay || source.view?.archive?.missingExperiment === 'empty',
    },
    views: [
      {
        view: whatIf.list,
        followsSource: true,
        invalidatedBy: ['process', 'log', 'txn', 'topic', 'fault', 'broker', 'rerun'],
      },
    ],
    onSourceChanged: () => whatIf.clear(),
    commands: () =>
      source.capabilities.hasReplay || session.isRemote
        ? []
        : [{ title: t('area.whatIf'), hint: t('area.sandbox'), icon: GitBranch, run: () => whatIf.open() }],
  };
};
