import FileDown from '@lucide/svelte/icons/file-down';
import Info from '@lucide/svelte/icons/info';
import Server from '@lucide/svelte/icons/server';
import Settings from '@lucide/svelte/icons/settings';
import Trash from '@lucide/svelte/icons/trash-2';
import { desktop } from '../../app/connection/desktop.ts';
import type { FeatureFactory } from '../../app/feature.ts';
import SettingsScreen from './SettingsScreen.svelte';

/** Registers the Settings area and its commands. */
export const createSettingsFeature: FeatureFactory = ({ panels, diagnostics, session }, { t }) => {
  const showAbout = () => (panels.isAboutOpen = true);
  desktop?.onMenu('about', showAbout);
  return {
    area: { id: 'settings', icon: Settings, screen: { component: SettingsScreen } },
    commands: () => [
      ...(session.isRemote
        ? []
        : [{ title: t('bar.brokers.hint'), icon: Server, run: () => (panels.isBrokerCountOpen = true) }]),
      { title: t('reset.action'), icon: Trash, run: () => (panels.isResetOpen = true) },
      { title: t('about.title'), icon: Info, run: showAbout },
      { title: t('diagnostics.save'), icon: FileDown, run: () => void diagnostics.save() },
    ],
  };
};
