import type { EventPayload } from '#core/events/events.ts';
import type { FrameView } from './lab-views.ts';
import type { GapView } from './sequence-views.ts';

/** A captured request, paired with its response. */
export type RequestView = FrameView & {
  /** The broker that received the request. Undefined in a log snapshot. */
  readonly nodeId?: number | undefined;
  readonly topics: readonly string[];
  /** `pending` while a fault holds or delays it; `acksZero` if the client expects no response. */
  readonly outcome: 'responded' | 'pending' | 'acksZero' | 'noResponse';
  readonly faults: readonly Pick<EventPayload<'fault.applied'>, 'action' | 'phase'>[];
};

/** The newest requests that match a filter. */
export type RequestListView = {
  /** Newest first. */
  readonly requests: readonly RequestView[];
  /** Includes the older matches that `requests` omits. */
  readonly matchCount: number;
  /** The frame number of the newest captured request, or 0 if there is none. */
  readonly lastFrame: number;
  /** The gaps that may contain further matches: those of clients, then those of followers, each newest first. */
  readonly gaps: readonly GapView[];
  /** The sorted values that occur in any captured request. */
  readonly choices: { readonly [Key in 'clientIds' | 'apis' | 'topics']: readonly string[] };
};

/** A decoded field: a value, or a struct or array with children. */
export type FieldNode = {
  readonly name: string;
  readonly value?: string;
  readonly isError?: boolean;
  readonly children?: readonly FieldNode[];
  /** Number of further elements, which are not shown. */
  readonly omitted?: number;
};

/** A request and its response with their decoded bodies. */
export type RequestDetailsView = {
  readonly summary: RequestView;
  readonly request: readonly FieldNode[];
  /** Null if the broker produced none. It reached the client only if the outcome is `responded`. */
  readonly response: readonly FieldNode[] | null;
};
