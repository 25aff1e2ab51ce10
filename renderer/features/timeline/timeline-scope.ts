import { isExternalProcess } from '#core/base/external-process.ts';
import type { ProcessView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { OwnedName, OwnershipView, Workspace } from '#core/lab-api/workspace.ts';

/** The resources that currently exist in the lab. */
export interface LabResources extends OwnershipView {
  readonly processes: readonly Pick<ProcessView, 'id' | 'workspace'>[];
}

/**
 * Returns the timeline items of existing processes, topics and transactional IDs, so that removed ones have no moments.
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
