import type { AnyEvent } from '#core/events/event-bus.ts';

/** The retained events of the lab or of one scenario run. */
export interface RecordedEvents {
  /** Oldest first. */
  readonly events: readonly AnyEvent[];
  /** False if older events were evicted. */
  readonly isComplete: boolean;
  /** True if the broker events come from a broker other than the lab's. */
  readonly isSeparateBroker?: boolean;
}
