import Gauge from '@lucide/svelte/icons/gauge';
import type { FeatureFactory } from '../../app/feature.ts';
import ExperimentsScreen from './ExperimentsScreen.svelte';
import { ExperimentsStore, setExperiments } from './experiments-store.svelte.ts';
import { KeyTesterStore, setKeyTester } from './key-tester-store.svelte.ts';

/** Registers the Experiments area. */
export const createExperimentsFeature: FeatureFactory = ({ session, source }, { t }) => {
  const experiments = setExperiments(new ExperimentsStore(session));
  setKeyTester(new KeyTesterStore(session));
  return {
    area: {
      id: 'experiments',
      icon: Gauge,
      screen: { component: ExperimentsScreen },
      whyUnavailable: () => (source.isBuiltIn ? undefined : t('source.needsLab')),
    },
    views: [{ view: experiments.live, invalidatedBy: ['experiment'] }],
  };
};
