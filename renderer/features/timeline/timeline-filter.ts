/** Predicates for the events that match a filter. */

import { partitionName } from '#core/base/topic-partition.ts';
import { isExternalProcess } from '#core/lab-api/process-id.ts';
import type { ProcessView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { OwnedName, OwnershipView, Workspace } from '#core/lab-api/workspace.ts';

/** A filter that restricts the timeline to one entity's events, or shows all events. */
export type TimelineFilter =
  | { readonly kind: 'everything' }
  | { readonly kind: 'transactionalId'; readonly transactionalId: string }
  | { readonly kind: 'producerId'; readonly producerId: number }
  | { readonly kind: 'partition'; readonly partition: string }
  | { readonly kind: 'connection'; readonly connection: number }
  | { readonly kind: 'process'; readonly process: string };

/** Returns the items that match a filter, in order, including related ones such as the process that sent a request. */
export function filterItems(items: readonly TimelineItem[], filter: TimelineFilter): readonly TimelineItem[] {
  if (filter.kind === 'everything') return items;
  const matchesFrame = createFramePredicate(filter);
  const frames = items.flatMap((item) => (item.kind === 'frame' && matchesFrame(item) ? [item.frame] : []));
  const processes = new Set(frames.map((frame) => frame.process));
  const ids = new Set(frames.map((frame) => frame.transactionalId));
  const producerIds = new Set(frames.map((frame) => frame.producerId).filter((id) => id >= 0));
  if (filter.kind === 'process') processes.add(filter.process);
  if (filter.kind === 'producerId') producerIds.add(filter.producerId);
  if (filter.kind === 'transactionalId') {
    ids.add(filter.transactionalId);
    for (const item of items) {
      if (item.kind === 'state' && ids.has(item.transactionalId)) producerIds.add(item.producerId);
    }
  }
  return items.filter((item) => {
    if (item.kind === 'process') return processes.has(item.process);
    if (item.kind === 'frame') return matchesFrame(item);
    if (item.kind === 'fault') return true;
    if (item.kind === 'cluster')
      return (
        item.type === 'broker' ||
        item.type === 'gap' ||
        (filter.kind === 'partition' && partitionName(item) === filter.partition)
      );
    if (item.kind === 'state') {
      return filter.kind === 'producerId'
        ? item.producerId === filter.producerId
        : ids.has(item.transactionalId);
    }
    return filter.kind === 'partition'
      ? partitionName(item) === filter.partition
      : producerIds.has(item.producerId);
  });
}

function createFramePredicate(filter: TimelineFilter): (item: TimelineItem & { kind: 'frame' }) => boolean {
  switch (filter.kind) {
    case 'everything':
      return () => true;
    case 'transactionalId':
      return ({ frame }) => frame.transactionalId === filter.transactionalId;
    case 'producerId':
      return ({ frame }) => frame.producerId === filter.producerId;
    case 'partition':
      return ({ frame }) => frame.partitions.includes(filter.partition);
    case 'connection':
      return ({ frame }) => frame.connection === filter.connection;
    case 'process':
      return ({ frame }) => frame.process === filter.process;
  }
}

/** The resources that currently exist in the lab. */
export interface LabResources extends OwnershipView {
  readonly processes: readonly Pick<ProcessView, 'id' | 'workspace'>[];
}

/**
 * Returns the timeline items of existing processes, topics and transactional IDs, so that removed ones have no rows.
 * Requests from clients other than lab processes have no owner and are always included.
 *
 * @param workspace The only workspace to include, or null for all workspaces and the internal topics.
 */
export function scopeTimeline(
  items: readonly TimelineItem[],
  resources: LabResources,
  workspace: Workspace | null,
): readonly TimelineItem[] {
  const select = (owned: readonly OwnedName[]): ReadonlySet<string> =>
    new Set(
      owned
        .filter((resource) => workspace === null || resource.workspace === workspace)
        .map(({ name }) => name),
    );
  const processes = select(
    resources.processes.map((resource) => ({ name: resource.id, workspace: resource.workspace })),
  );
  const topics = select(resources.topics);
  const isInScope = (topic: string): boolean =>
    topics.has(topic) || (workspace === null && topic.startsWith('__'));
  const transactionalIds = select(resources.transactionalIds);
  return items.filter((item) => {
    if (item.kind === 'process') return processes.has(item.process);
    if (item.kind === 'frame') {
      const { process } = item.frame;
      if (process !== null && isExternalProcess(process))
        return workspace === null || workspace === 'sandbox';
      return process === null || processes.has(process);
    }
    if (item.kind === 'state') return transactionalIds.has(item.transactionalId);
    if (item.kind === 'fault') return workspace === null || workspace === 'sandbox';
    if (item.kind === 'append') return isInScope(item.topic);
    if (item.type === 'gap') return workspace === null || workspace === 'sandbox';
    return item.type === 'broker' || isInScope(item.topic);
  });
}
