import type { YieldingTask } from '#core/base/task.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';

/** Events replayed between checks for whether to yield. Reading the clock costs about as much as replaying an event. */
const YIELD_CHECK_EVENTS = 256;

/** The retained events of the lab or of one scenario run. */
export interface RecordedEvents {
  /** Oldest first. */
  readonly events: readonly AnyEvent[];
  /** False if older events were evicted. */
  readonly isComplete: boolean;
}

/**
 * Passes every event to `apply`. Yields to the event loop periodically, so that the broker is not blocked.
 * @param apply `isLater` is true after the sequence number `untilSeq`, and never if that is null.
 */
export async function replayEvents(
  events: readonly AnyEvent[],
  untilSeq: number | null,
  task: YieldingTask,
  apply: (event: AnyEvent, isLater: boolean) => void,
): Promise<void> {
  for (const [index, event] of events.entries()) {
    if (index % YIELD_CHECK_EVENTS === 0) await task.yieldIfDue();
    apply(event, event.seq > (untilSeq ?? Infinity));
  }
}
