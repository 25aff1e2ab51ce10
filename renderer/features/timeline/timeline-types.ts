import type { Workspace } from '#core/lab-api/workspace.ts';

/** A filter that restricts the timeline to one entity's events, or shows all events. */
export type TimelineFilter =
  | { readonly kind: 'everything' }
  | { readonly kind: 'transactionalId'; readonly transactionalId: string }
  | { readonly kind: 'producerId'; readonly producerId: number }
  | { readonly kind: 'partition'; readonly partition: string }
  | { readonly kind: 'connection'; readonly connection: number }
  | { readonly kind: 'process'; readonly process: string };

/** A process that has a timeline row. */
export interface TimelineProcess {
  readonly id: string;
  /** Shown after the label, because each workspace has its own producer A. Null if the process has been removed. */
  readonly workspace: Workspace | null;
}

/** A time range as Unix time in milliseconds. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}
