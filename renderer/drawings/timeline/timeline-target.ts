import type { Workspace } from '#core/lab-api/workspace.ts';

/** What the timeline shows: everything, or what belongs to one thing. */
export type TimelineFilter =
  | { readonly kind: 'everything' }
  | { readonly kind: 'transactionalId'; readonly transactionalId: string }
  | { readonly kind: 'producerId'; readonly producerId: number }
  | { readonly kind: 'partition'; readonly partition: string }
  | { readonly kind: 'connection'; readonly connection: number }
  | { readonly kind: 'process'; readonly process: string };

/** A process as its row names it. */
export interface TimelineProcess {
  readonly id: string;
  /** Shown beside the label, because each workspace has its own A. Null if the process has been removed. */
  readonly workspace: Workspace | null;
}

/** A stretch of time, milliseconds since the epoch. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}
