/** A selectable item in a lane. */
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RejectedWriteView } from '#core/lab-api/views/lab-views.ts';

export type LaneTarget =
  | { readonly kind: 'batch'; readonly batch: BatchView; readonly offset: number }
  | { readonly kind: 'rejected'; readonly write: RejectedWriteView };

/** Heights of a lane: 113, 129 or 163 px. */
export type LaneSize = 'compact' | 'normal' | 'large';
