import type { TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { Mark } from '../../drawings/marks/mark.ts';
import type { Translate } from '../../i18n/use-text.svelte.ts';

/** Inputs for drawing a row. `x` maps Unix time in milliseconds to body pixels, and `y` is the row's centre. */
export interface RowContext {
  readonly x: (atMs: number) => number;
  readonly y: number;
  readonly width: number;
  /** The time at which ongoing spans end, as Unix time in milliseconds. */
  readonly nowMs: number;
  readonly fromMs: number;
  readonly toMs: number;
  /** Neighbours merge into bars with a count. */
  readonly isMerged: boolean;
  readonly t: Translate;
}

/** The clickable area of an event. */
export interface HitArea {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
  readonly item: TimelineItem;
}

export interface RowDrawing {
  readonly marks: Mark[];
  readonly hits: HitArea[];
}
