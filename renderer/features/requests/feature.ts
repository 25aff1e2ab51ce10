import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import RequestDetails from './RequestDetails.svelte';
import RequestsScreen from './RequestsScreen.svelte';
import { RequestsStore } from './requests-store.svelte.ts';

/** Registers the Requests area, and the inspector panel for a request selected in any area. */
export const createRequestsFeature: FeatureFactory = ({ session, source }, { t }) => {
  const store = new RequestsStore(session, source);

  function whyUnavailable(): string | undefined {
    const archive = source.view?.archive;
    const hasRequests = archive
      ? archive.frames.count > 0 && archive.timeline.events > 0
      : source.capabilities.isBuiltIn;
    return hasRequests ? undefined : t('source.lacksRequests', { kind: source.kind });
  }

  return {
    area: {
      id: 'requests',
      icon: ArrowLeftRight,
      screen: withProps(RequestsScreen, { store }),
      whyUnavailable,
    },
    views: [
      {
        view: store.list,
        followsSource: true,
        get invalidatedBy() {
          return store.isChanging ? (['frame', 'idle', 'fault'] as const) : [];
        },
      },
    ],
    onSourceChanged: () => store.clearFilter(),
    inspector: { frame: ({ frame }) => withProps(RequestDetails, { selected: frame }) },
  };
};
