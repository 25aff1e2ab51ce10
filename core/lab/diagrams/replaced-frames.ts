import { partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';

/** Returns the frame numbers of the Produce requests whose batch was lost and whose offsets a later batch reused. */
export function findReplacedFrames(events: readonly AnyEvent[]): readonly number[] {
  const logs = new Map<string, EventPayload<'log.appended'>[]>();
  const replaced: number[] = [];
  for (const { type, data } of events) {
    if (type !== 'log.appended') continue;
    const log = logs.get(partitionName(data)) ?? [];
    logs.set(partitionName(data), log);
    const keptCount = log.findLastIndex(({ lastOffset }) => lastOffset < data.baseOffset) + 1;
    for (const { frame } of log.splice(keptCount)) if (frame !== undefined) replaced.push(frame);
    log.push(data);
  }
  return replaced;
}
