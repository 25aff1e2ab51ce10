import ChartBar from '@lucide/svelte/icons/chart-bar';
import type { FeatureFactory } from '../../../app/feature.ts';
import { useSandbox } from '../sandbox-store.svelte.ts';
import { CompareStore, setCompare } from './compare-store.svelte.ts';

/** Registers the sandbox's Compare tab. */
export const createCompareFeature: FeatureFactory = (labWindow, { t }) => {
  const compare = setCompare(new CompareStore(labWindow, useSandbox()));
  return {
    views: [{ view: compare.latest, invalidatedBy: ['lab'] }],
    commands: () => [
      { title: t('compare.command'), hint: t('area.sandbox'), icon: ChartBar, run: () => compare.open() },
    ],
  };
};
