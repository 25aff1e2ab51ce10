import { createContext } from 'svelte';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';
import type { FeatureFactory } from '../../app/feature.ts';

const [useFaults, setFaults] = createContext<LiveView<FaultsView>>();

/** Returns the active fault rules and held messages. */
export { useFaults };

/** Keeps the list of faults up to date. */
export const createFaultsFeature: FeatureFactory = ({ session }) => {
  const load = async () => (await session.call('faults.list', {})).value;
  const view = setFaults(new LiveView<FaultsView>({ rules: [], held: [] }, load));
  return { views: [{ view, invalidatedBy: ['fault'] }] };
};
