import type { Area } from '../areas.ts';
import type { SettingsStore } from '../settings-store.svelte.ts';

export type Density = 'compact' | 'normal' | 'roomy';

/** Bounds of the inspector's width, in pixels at 100 %. */
const INSPECTOR_WIDTH = { min: 264, max: 560 };
/** Below this width the navigation rail shows only icons. */
const NARROW_WIDTH_PX = 1100;
/** Below this width the inspector is under the main area instead of beside it. */
const STACKED_WIDTH_PX = 940;

/** Derives panel sizes and density from the window size and the user's settings. */
export class LayoutStore {
  width = $state(innerWidth);
  height = $state(innerHeight);

  readonly #settings: SettingsStore;

  constructor(settings: SettingsStore) {
    this.#settings = settings;
  }

  readonly isNarrow = $derived(this.width < NARROW_WIDTH_PX);
  readonly isStacked = $derived(this.width < STACKED_WIDTH_PX);

  readonly density: Density = $derived.by(() => {
    const { height } = this;
    if (height < 860 || this.isNarrow) return 'compact';
    return height > 1000 && this.width >= 1600 ? 'roomy' : 'normal';
  });

  readonly railWidth = $derived(this.isNarrow ? 56 : this.width <= 1360 ? 72 : 76);

  /** Returns the inspector's width in pixels. */
  getInspectorWidth(area: Area): number {
    return this.#settings.getInspectorWidth(area) ?? this.#getDefaultInspectorWidth(area);
  }

  dragInspector(area: Area, width: number): void {
    const { min, max } = INSPECTOR_WIDTH;
    this.#settings.setInspectorWidth(area, Math.round(Math.min(max, Math.max(min, width))));
  }

  #getDefaultInspectorWidth(area: Area): number {
    const { width } = this;
    // Field trees and hex views need more room than other details.
    if (area === 'requests') return Math.min(INSPECTOR_WIDTH.max, Math.round(width * 0.3));
    // In the sandbox, this width takes the place of the consumers and leaves the logs visible.
    if (width <= 1360 || area === 'sandbox') return 288;
    return this.density === 'roomy' ? 400 : 336;
  }
}
