import House from '@lucide/svelte/icons/house';
import Keyboard from '@lucide/svelte/icons/keyboard';
import Languages from '@lucide/svelte/icons/languages';
import SunMoon from '@lucide/svelte/icons/sun-moon';
import { getAreaKey, RAIL_ENTRIES } from '../areas.ts';
import { desktop } from '../connection/desktop.ts';
import type { FeatureFactory } from '../feature.ts';
import StartScreen from './StartScreen.svelte';

const FOCUSABLE = 'button:not(:disabled):not([tabindex="-1"]), a[href], input:not(:disabled), [tabindex="0"]';

/** Registers the start screen and the shortcuts that search and switch areas. */
export const createNavigationFeature: FeatureFactory = (labWindow) => {
  const { panels } = labWindow;

  /** Focuses the current screen's filter, or opens the command palette if it has none. */
  function focusFilter(): void {
    const filter = document.querySelector<HTMLInputElement>('[data-filter] input');
    if (filter === null) panels.togglePalette();
    else filter.focus();
  }

  return {
    area: { id: 'start', icon: House, screen: { component: StartScreen } },
    shortcuts: [
      { description: 'keys.palette', keys: { 'Ctrl K': () => panels.togglePalette() }, isGlobal: true },
      { description: 'keys.filter', keys: { '/': focusFilter } },
      {
        description: 'keys.areas',
        keys: Object.fromEntries(
          RAIL_ENTRIES.map((entry) => [getAreaKey(entry), () => labWindow.goTo(entry)]),
        ),
        labels: [`1–${RAIL_ENTRIES.length}`],
      },
      { description: 'keys.settings', keys: { 'Ctrl ,': () => labWindow.goTo('settings') } },
    ],
  };
};

/** Registers the window's own commands, shortcuts and notifications. */
export const createShellFeature: FeatureFactory = (labWindow, { t }) => {
  const { session, settings, selection, panels, toasts, announcer } = labWindow;
  const showShortcuts = () => (panels.isShortcutsOpen = true);
  const toggleLanguage = () => settings.setLanguage(settings.language === 'en' ? 'ko' : 'en');
  desktop?.onMenu('shortcuts', showShortcuts);

  return {
    onEvents: (batch) => announcer.handleEvents(batch),
    onLoaded(isFirstLoad) {
      if (isFirstLoad && settings.wasCorrupt)
        toasts.add({ glyph: 'waiting', title: '', titleKey: 'corruptSettings.layout' });
      for (const address of (isFirstLoad && session.lab?.exposedAddresses) || [])
        toasts.add({ glyph: 'waiting', title: t('toast.exposed', { address }) });
    },
    commands: () => [
      {
        title: t('palette.theme'),
        keywords: 'theme dark mode light mode appearance 테마 다크 모드 다크모드 라이트 모드',
        icon: SunMoon,
        run: () => settings.toggleTheme(),
      },
      {
        title: t('palette.language'),
        keywords: 'language english korean 언어 영어 한국어 한글',
        icon: Languages,
        run: toggleLanguage,
      },
      {
        title: t('palette.keys'),
        keywords: 'keyboard shortcuts 키보드 단축키',
        hint: '?',
        icon: Keyboard,
        run: showShortcuts,
      },
    ],
    shortcuts: [
      {
        description: 'keys.history',
        keys: { 'Alt ←': () => selection.back(), 'Alt →': () => selection.forward() },
      },
      { description: 'keys.clear', keys: { Esc: () => selection.clear() } },
      {
        description: 'keys.regions',
        keys: { F6: ({ shiftKey }) => cycleRegions(shiftKey ? -1 : 1) },
        isRepeatable: true,
        isGlobal: true,
      },
      { description: 'keys.help', keys: { '?': showShortcuts } },
    ],
  };
};

function cycleRegions(step: -1 | 1): void {
  const regions = [...document.querySelectorAll<HTMLElement>('[data-region]')];
  const focusedIndex = regions.findIndex((region) => region.contains(document.activeElement));
  const from = focusedIndex < 0 && step < 0 ? 0 : focusedIndex;
  const region = regions[(from + step + regions.length) % regions.length];
  (region?.querySelector<HTMLElement>(FOCUSABLE) ?? region)?.focus();
}
