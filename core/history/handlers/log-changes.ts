import type { LogChange } from '#core/events/cleanup-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { AddEntry } from '../entry.ts';
import type { ClusterState } from './cluster-state.ts';

/** Adds the entries for rolls, compaction and retention. Those of followers and of internal topics are omitted. */
export class LogChanges {
  readonly #add: AddEntry;
  readonly #cluster: ClusterState;

  constructor(add: AddEntry, cluster: ClusterState) {
    this.#add = add;
    this.#cluster = cluster;
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (
      type !== 'log.rolled' &&
      type !== 'log.cleaned' &&
      type !== 'log.segmentsDeleted' &&
      type !== 'log.cleanupCompleted'
    )
      return;
    if (isInternalTopic(data.topic) || !this.#cluster.isOnLeader(event)) return;
    const partition = { topic: data.topic, partition: data.partition };
    const change = toChange(event);
    if (change !== undefined) this.#add({ kind: 'logChanged', seq, atMs, partition, change });
    if (type === 'log.cleanupCompleted')
      this.#add({ kind: 'cleanupCompleted', seq, atMs, partition, cleanup: data.cleanup });
  }
}

function toChange({ type, data }: AnyEvent): LogChange | undefined {
  if (type === 'log.rolled' && data.isRequested) return { name: 'rolled', offset: data.baseOffset };
  if (type === 'log.segmentsDeleted')
    return { name: 'segmentsDeleted', offset: data.endOffset, count: data.count, cause: data.cause };
  if (type !== 'log.cleaned' || data.effect === undefined) return undefined;
  const { removed } = data.effect;
  const count = Object.values(removed).reduce((sum, each) => sum + each);
  return { name: 'compacted', offset: data.endOffset, count, ...removed };
}
