import { BoundedMap } from '#core/base/bounded-map.ts';
import type { Cancel } from '#core/base/clock.ts';
import { isExternalInstance } from '#core/base/external-process.ts';
import { isSamePartition, partitionName } from '#core/base/topic-partition.ts';
import type { PartitionOffset } from '#core/events/cluster-fields.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { findOffset } from '#core/history/handlers/readings.ts';
import type { History } from '#core/history/history.ts';
import { findErrorCode } from '#core/history/request.ts';
import type { InstanceTracker } from './instance-tracker.ts';

const LOOKUPS_MAX = 1_000;

/**
 * Publishes what the empty fetches of external consumers show, because a recording keeps those only briefly.
 * - `client.positioned`, if a consumer waits at other offsets than the recorded ones.
 * - `client.startedAtEnd`. No request carries `auto.offset.reset`, and programs also look up the latest offset to measure their lag. The
 *   evidence is therefore that lookup, followed by an empty fetch of a group member that has never received a record.
 */
export function reportPositions(bus: EventBus, history: History, tracker: InstanceTracker): Cancel {
  /** By partition and connection, because a lookup can precede the request that reveals its connection's instance. */
  const lookups = new BoundedMap<string, PartitionOffset & { readonly seq: number }>(LOOKUPS_MAX);
  return bus.subscribe(({ seq, process: id, type, data }) => {
    if (type !== 'frame.exchanged') return;
    for (const latest of data.latestOffsets ?? [])
      lookups.set(`${partitionName(latest)} ${data.connection}`, { ...latest, seq });
    if (data.fetchedBytes !== 0 || !id || !isExternalInstance(id) || findErrorCode(data) !== 0) return;
    const { positions } = data;
    const reading = history.readings.byProcess.get(id);
    const isRecorded = (position: PartitionOffset) =>
      reading?.isReadCommitted === positions?.isReadCommitted &&
      findOffset(reading?.offsets ?? [], position) === position.offset;
    // The other listeners have yet to receive this event.
    if (positions?.offsets.some((each) => !isRecorded(each)))
      queueMicrotask(() => bus.publish('client.positioned', { process: id, positions }));
    const client = history.externalClients.find(id);
    if (client?.isolation !== null || reading?.starts.length) return;
    const connections = tracker.listPossibleConnections(client);
    const offsets = data.partitions.flatMap((name) => {
      const lookup = connections.flatMap((each) => lookups.get(`${name} ${each}`) ?? []).at(-1);
      if (lookup === undefined) return [];
      const { seq: lookupSeq, ...start } = lookup;
      // Only a member's group shows whether it had a committed offset.
      const groupId = history.externalClients.find(id, lookupSeq)?.groupId;
      if (!groupId) return [];
      // A Java consumer soon commits the offset at which it started.
      const wasCommitted = history.cluster.groups
        .get(groupId, lookupSeq)
        ?.partitions.some((each) => isSamePartition(each, start) && each.committedOffset !== null);
      const { logStartOffset = Infinity } = history.cluster.findPartition(start) ?? {};
      return !wasCommitted && logStartOffset < start.offset ? start : [];
    });
    if (offsets.length > 0)
      queueMicrotask(() => bus.publish('client.startedAtEnd', { process: id, offsets }));
  });
}
