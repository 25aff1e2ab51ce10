import { createContext } from 'svelte';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { FaultsView } from '#core/lab-api/views/fault-views.ts';
import { SourceView } from '../../app/connection/live-view.svelte.ts';
import type { FeatureFactory } from '../../app/feature.ts';

const [useFaults, setFaults] = createContext<SourceView<FaultsView>>();

/** Returns the active fault rules and held messages. */
export { useFaults };

/** Keeps the list of faults up to date. */
export const createFaultsFeature: FeatureFactory = ({ session, source }) => {
  const load = async (ref: SourceRef) => (await session.call('faults.list', ref)).value;
  const view = setFaults(
    new SourceView<FaultsView>(
      source.cluster,
      { rules: [], held: [], stepping: { isOn: false, target: null } },
      load,
    ),
  );
  return { views: [{ view, invalidatedBy: ['fault'] }] };
};
