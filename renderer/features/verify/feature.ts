import ShieldCheck from '@lucide/svelte/icons/shield-check';
import type { FeatureFactory } from '../../app/feature.ts';
import VerifyScreen from './VerifyScreen.svelte';
import { setVerify, VerifyStore } from './verify-store.svelte.ts';

/** Registers the Verify area. A search has its own brokers, so it is available with any source. */
export const createVerifyFeature: FeatureFactory = (labWindow) => {
  const verify = setVerify(new VerifyStore(labWindow));
  return {
    area: { id: 'verify', icon: ShieldCheck, screen: { component: VerifyScreen } },
    views: [
      { view: verify.search, invalidatedBy: ['opened'] },
      { view: verify.details, followsSource: true },
    ],
    async onLoaded(isFirstLoad) {
      if (isFirstLoad) await verify.restore();
    },
  };
};
