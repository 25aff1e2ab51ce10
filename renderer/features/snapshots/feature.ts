import Package from '@lucide/svelte/icons/package';
import { type FeatureFactory, withProps } from '../../app/feature.ts';
import ArchiveDetails from './inspector/ArchiveDetails.svelte';
import SnapshotsScreen from './SnapshotsScreen.svelte';

/** Registers the Snapshots area. */
export const createSnapshotsFeature: FeatureFactory = ({ snapshots }) => ({
  area: { id: 'snapshots', icon: Package, screen: { component: SnapshotsScreen } },
  views: [{ view: snapshots.archives }],
  inspector: { archive: ({ archiveId }) => withProps(ArchiveDetails, { archiveId }) },
});
