import Settings from '@lucide/svelte/icons/settings';
import Trash from '@lucide/svelte/icons/trash-2';
import type { FeatureFactory } from '../../app/feature.ts';
import SettingsScreen from './SettingsScreen.svelte';

/** Registers the Settings area. */
export const createSettingsFeature: FeatureFactory = ({ panels }, { t }) => ({
  area: { id: 'settings', icon: Settings, screen: { component: SettingsScreen } },
  commands: () => [{ title: t('reset.action'), icon: Trash, run: () => (panels.isResetOpen = true) }],
});
