import Package from '@lucide/svelte/icons/package';
import type { FeatureFactory } from '../../app/feature.ts';
import ArchiveDetails from './inspector/ArchiveDetails.svelte';
import SnapshotsScreen from './SnapshotsScreen.svelte';

/** Registers the Snapshots area. */
export const createSnapshotsFeature: FeatureFactory = (labWindow, { t }) => ({
  area: { id: 'snapshots', icon: Package, screen: { component: SnapshotsScreen } },
  views: [
    { view: labWindow.snapshots.plan, area: 'snapshots', followsSource: true, invalidatedBy: ['topic'] },
  ],
  onSourceChanged: () => labWindow.snapshots.clear(),
  inspector: { archive: () => ({ component: ArchiveDetails }) },
  commands: () => [
    {
      title: t('source.export'),
      hint: t('area.snapshots'),
      icon: Package,
      run: () => labWindow.goTo('snapshots'),
    },
  ],
});
