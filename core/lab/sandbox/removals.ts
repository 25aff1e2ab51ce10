import { partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { RemovalView } from '#core/lab-api/views/lab-views.ts';
import type { ObservedLab } from '../recording/lab-state.ts';

/**
 * Lists the sandbox's data that the brokers have removed since the lab started, without an action in the window. A moment would not do:
 * recovery precedes the first position, and the next headline would replace the message before the user has seen it.
 */
export class Removals {
  readonly #lab: ObservedLab;
  /** By ID, so that a size limit that keeps deleting segments is reported once. */
  readonly #items = new Map<string, RemovalView>();
  /** The running operations whose deletions the user has requested. */
  readonly #requests = new Set<{ readonly name: string | undefined }>();

  constructor(lab: ObservedLab) {
    this.#lab = lab;
  }

  /** Returns the removals, oldest first. */
  list(): readonly RemovalView[] {
    return [...this.#items.values()];
  }

  clear(): void {
    this.#items.clear();
  }

  /**
   * Runs an operation that deletes data at the user's request, without listing its removals.
   * @param name The partition or transactional ID that it affects. Omit it if the operation deletes everything.
   */
  ignoreDuring<T>(operation: () => Promise<T>, name?: string): Promise<T> {
    const request = { name };
    this.#requests.add(request);
    return operation().finally(() => this.#requests.delete(request));
  }

  /** Adds the removal that an event reports, if any. */
  handle(event: AnyEvent): void {
    const { type, data, nodeId } = event;
    const { history, workspaces } = this.#lab;
    if (type === 'log.recovered' && data.truncatedBytes > 0) {
      if (this.#isInSandbox(data.topic)) this.#add('recovery', partitionName(data), nodeId);
    } else if (type === 'log.segmentsDeleted' && data.cause !== 'logStartOffset') {
      if (this.#isInSandbox(data.topic) && history.cluster.isOnLeader(event))
        this.#add(data.cause, partitionName(data));
    } else if (type === 'txn.stateChanged' && data.cause === 'expired') {
      // The demo releases its ID by expiring it.
      if (workspaces.findTransactionalIdOwner(data.transactionalId) !== 'demo')
        this.#add('transactionalId', data.transactionalId);
    } else if (type === 'group.described' && this.#hasLostOffsets(event)) this.#add('offsets', data.groupId);
  }

  #isInSandbox(topic: string): boolean {
    const { cluster, workspaces } = this.#lab;
    return cluster.metadata.topic(topic) !== undefined && workspaces.findOwner(topic) === 'sandbox';
  }

  #hasLostOffsets({ seq, data }: LabEvent<'group.described'>): boolean {
    const kept = new Set(data.state?.partitions.map(partitionName));
    return (this.#lab.history.cluster.groups.get(data.groupId, seq - 1)?.partitions ?? []).some(
      (each) =>
        each.committedOffset !== null && !kept.has(partitionName(each)) && this.#isInSandbox(each.topic),
    );
  }

  #add(kind: RemovalView['kind'], name: string, nodeId: number | null = null): void {
    const id = `${kind} ${nodeId} ${name}`;
    const isRequested = [...this.#requests].some((each) => each.name === undefined || each.name === name);
    if (isRequested || this.#items.has(id)) return;
    this.#items.set(id, { id, kind, name, nodeId });
    // The other listeners must receive the current event first.
    queueMicrotask(() => this.#lab.bus.publish('lab.dataRemoved', {}));
  }
}
