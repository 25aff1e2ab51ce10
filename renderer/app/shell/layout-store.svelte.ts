import type { Area } from '../areas.ts';
import type { SettingsStore } from '../settings-store.svelte.ts';

export type Density = 'compact' | 'normal' | 'roomy';

/** Bounds of the resizable panels, in pixels at 100 %. */
const INSPECTOR_WIDTH = { min: 264, max: 560 };
const TIMELINE_HEIGHT_MIN = 128;
const TIMELINE_HEIGHTS = { compact: 168, normal: 200, roomy: 240 };
/** Below this width the inspector overlays the main area and the navigation rail shows only icons. */
const NARROW_WIDTH_PX = 1100;
const TIMELINE_FOLDED_HEIGHT = 32;
const TIMELINE_SHARE_MAX = 0.5;

/** Derives panel sizes and density from the window size and the user's settings. */
export class LayoutStore {
  width = $state(innerWidth);
  height = $state(innerHeight);
  /** Whether a transaction trace is shown. It has its own time axis, so the timeline collapses. */
  isTraceShown = $state(false);

  readonly #settings: SettingsStore;
  readonly #lacksTimeline: () => boolean;

  constructor(settings: SettingsStore, lacksTimeline: () => boolean) {
    this.#lacksTimeline = lacksTimeline;
    this.#settings = settings;
  }

  readonly isNarrow = $derived(this.width < NARROW_WIDTH_PX);

  readonly density: Density = $derived.by(() => {
    const { height } = this;
    if (height < 860 || this.isNarrow) return 'compact';
    return height > 1000 && this.width >= 1600 ? 'roomy' : 'normal';
  });

  readonly laneSize = $derived(this.density === 'roomy' ? 'large' : this.density);
  readonly railWidth = $derived(this.isNarrow ? 56 : this.width <= 1360 ? 72 : 76);

  /** Returns the inspector's width in pixels. */
  getInspectorWidth(area: Area): number {
    return this.#settings.getSize('inspectorWidth', area) ?? this.#getDefaultInspectorWidth(area);
  }

  /** Returns the timeline's height in pixels, including its header. */
  getTimelineHeight(area: Area): number {
    if (area === 'start') return 0;
    if (this.isTimelineFolded) return TIMELINE_FOLDED_HEIGHT;
    return this.#settings.getSize('timelineHeight', area) ?? TIMELINE_HEIGHTS[this.density];
  }

  get isTimelineFolded(): boolean {
    return this.isTraceShown || this.#lacksTimeline() || (this.#settings.isTimelineFolded ?? true);
  }

  dragInspector(area: Area, width: number): void {
    const { min, max } = INSPECTOR_WIDTH;
    this.#settings.setSize('inspectorWidth', area, Math.round(Math.min(max, Math.max(min, width))));
  }

  dragTimeline(area: Area, height: number): void {
    const max = this.height * TIMELINE_SHARE_MAX;
    this.#settings.setSize(
      'timelineHeight',
      area,
      Math.round(Math.min(max, Math.max(TIMELINE_HEIGHT_MIN, height))),
    );
  }

  #getDefaultInspectorWidth(area: Area): number {
    const { width } = this;
    // Field trees and hex views need more room than other details.
    if (area === 'requests') return Math.min(INSPECTOR_WIDTH.max, Math.round(width * 0.3));
    if (width <= 1360) return 288;
    return this.density === 'roomy' ? 400 : 336;
  }
}
