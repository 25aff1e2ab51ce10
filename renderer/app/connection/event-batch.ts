/** Reads the lab's events, which only tell the window what to reload or announce. What happened comes from queries. */
import type { EventBatchListener } from '#core/lab-api/client.ts';

/** A batch of events, as the lab sends it. */
export type LabEventBatch = Parameters<EventBatchListener>[0];

/** Returns whether an event batch invalidates all views, as a broker restart or a poll of a remote cluster does. */
export function hasClusterChange({ events }: LabEventBatch): boolean {
  return events.some(({ type }) => /^(broker|cluster|remote)\./.test(type));
}

/** Returns whether the lab was reset. */
export function hasReset({ events }: LabEventBatch): boolean {
  return events.some(({ type }) => type === 'lab.reset');
}

/** Returns whether `LabView.removals` has grown. */
export function hasRemoval({ events }: LabEventBatch): boolean {
  return events.some(({ type }) => type === 'lab.dataRemoved');
}

/** Returns whether a client was removed from the lab. */
export function hasRemovedClient({ events }: LabEventBatch): boolean {
  return events.some(({ type }) => type === 'process.removed');
}

/** Returns the names of the topics that were deleted. */
export function listDeletedTopics({ events }: LabEventBatch): readonly string[] {
  return events.flatMap(({ type, data }) => (type === 'topic.deleted' ? [data.topic] : []));
}

/** Returns the logs that compaction or retention changed, each with the end of the offsets concerned. */
export function listCleanedLogs({ events }: LabEventBatch) {
  return events.flatMap(({ type, data }) =>
    type === 'log.cleaned' || type === 'log.segmentsDeleted' ? [data] : [],
  );
}

/** Returns the partition of each batch or marker that was appended. */
export function listAppends({ events }: LabEventBatch) {
  return events.flatMap(({ type, data }) =>
    type === 'log.appended'
      ? [{ topic: data.topic, partition: data.partition, isMarker: data.marker !== '' }]
      : [],
  );
}

/** Returns the latest progress of the integrity check of an opened source, if the batch has any. */
export function findCheckProgress({ events }: LabEventBatch, source: string | undefined) {
  return events
    .flatMap(({ type, data }) => (type === 'inspect.progress' && data.opened === source ? [data] : []))
    .at(-1);
}
