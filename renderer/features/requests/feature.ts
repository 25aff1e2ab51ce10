import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import RequestDetails from './RequestDetails.svelte';
import RequestsScreen from './RequestsScreen.svelte';
import { RequestsStore } from './requests-store.svelte.ts';

/** Registers the Requests area, and the inspector panel for a request selected in any area. */
export const createRequestsFeature: FeatureFactory = ({ session }) => {
  const store = new RequestsStore(session);
  return {
    area: { id: 'requests', icon: ArrowLeftRight, screen: withProps(RequestsScreen, { store }) },
    views: [{ view: store, area: 'requests', invalidatedBy: ['frame', 'fault'] }],
    inspector: { frame: ({ frame }) => withProps(RequestDetails, { selected: frame }) },
  };
};
