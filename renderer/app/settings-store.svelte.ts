import { MediaQuery } from 'svelte/reactivity';
import * as v from 'valibot';
import { WINDOW_SETTINGS, type WindowSettings } from '#core/lab-api/window-settings.ts';
import type { Language } from '../i18n/messages.svelte.ts';
import type { Area } from './areas.ts';

type Theme = 'system' | 'dark' | 'light';

const STORAGE_KEY = 'fencepost.window';
const BACKUP_KEY = `${STORAGE_KEY}.corrupt`;

const STORED_SETTINGS = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    ...WINDOW_SETTINGS.entries,
    inspectorWidth: v.exactOptional(v.record(v.string(), v.pipe(v.number(), v.finite()))),
  }),
);

interface SavedSettings {
  theme: Theme;
  language: Language;
  /** The inspector's width in pixels, by area. For an area without an entry, it is derived from the window size. */
  inspectorWidth: { [area in Area]?: number };
}

function createDefaults(): SavedSettings {
  return {
    theme: 'system',
    language: navigator.language.startsWith('ko') ? 'ko' : 'en',
    inspectorWidth: {},
  };
}

/** Returns the settings in localStorage. If they are corrupt, moves them to `BACKUP_KEY` and returns null. */
function loadSettings(): Partial<SavedSettings> | null {
  try {
    const stored = localStorage.getItem(STORAGE_KEY) ?? '{}';
    const result = v.safeParse(STORED_SETTINGS, stored);
    if (result.success) return result.output;
    localStorage.removeItem(STORAGE_KEY);
    localStorage.setItem(BACKUP_KEY, stored);
    return null;
  } catch {
    // localStorage is disabled or full.
    return {};
  }
}

/**
 * The window's settings. They are stored in the lab's data directory, because in browser mode each launch of the lab
 * has a new origin and therefore an empty localStorage. localStorage holds the inspector's widths, and a copy of the other
 * settings that applies until the lab is connected.
 */
export class SettingsStore {
  readonly #loaded = loadSettings();
  /** Whether the copy in localStorage had to be discarded. */
  readonly wasCorrupt = this.#loaded === null;
  readonly #saved: SavedSettings = $state({ ...createDefaults(), ...this.#loaded });
  readonly #prefersDark = new MediaQuery('(prefers-color-scheme: dark)');
  readonly #store: (changes: WindowSettings) => Promise<boolean>;
  /** Changes that the lab has not confirmed. They take precedence over its values and are sent again after a reconnect. */
  #pending: WindowSettings = {};

  /** @param store Sends changes to the lab and resolves with whether they were stored. */
  constructor(store: (changes: WindowSettings) => Promise<boolean>) {
    this.#store = store;
  }

  /** Applies the settings stored in the lab. Called after every connection. */
  restore(stored: WindowSettings): void {
    Object.assign(this.#saved, stored, this.#pending);
    this.#saveLocally();
    if (Object.keys(this.#pending).length > 0) void this.#storePending();
  }

  get theme(): Theme {
    return this.#saved.theme;
  }

  /** The effective theme, with `system` resolved. */
  get shownTheme(): 'dark' | 'light' {
    if (this.#saved.theme !== 'system') return this.#saved.theme;
    return this.#prefersDark.current ? 'dark' : 'light';
  }

  get language(): Language {
    return this.#saved.language;
  }

  /** Switches between the dark and the light theme. */
  toggleTheme(): void {
    this.setTheme(this.shownTheme === 'dark' ? 'light' : 'dark');
  }

  setTheme(theme: Theme): void {
    this.#change({ theme });
  }

  setLanguage(language: Language): void {
    this.#change({ language });
  }

  /** Returns the inspector's width in pixels that the user has set, if any. */
  getInspectorWidth(area: Area): number | undefined {
    return this.#saved.inspectorWidth[area];
  }

  /** Sets the inspector's width in pixels. Undefined restores the default. */
  setInspectorWidth(area: Area, width: number | undefined): void {
    if (width === undefined) delete this.#saved.inspectorWidth[area];
    else this.#saved.inspectorWidth[area] = width;
    this.#saveLocally();
  }

  #change(changes: WindowSettings): void {
    Object.assign(this.#saved, changes);
    this.#saveLocally();
    this.#pending = { ...this.#pending, ...changes };
    void this.#storePending();
  }

  async #storePending(): Promise<void> {
    const sent = this.#pending;
    if ((await this.#store(sent)) && this.#pending === sent) this.#pending = {};
  }

  #saveLocally(): void {
    try {
      localStorage.setItem(STORAGE_KEY, JSON.stringify(this.#saved));
    } catch {
      // localStorage is disabled or full. Only the inspector's widths are lost.
    }
  }
}
