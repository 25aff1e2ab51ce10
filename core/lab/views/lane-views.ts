import type { Clock } from '#core/base/clock.ts';
import { isExternalProcess } from '#core/base/external-process.ts';
import { Task } from '#core/base/task.ts';
import { readBatchTail } from '#core/inspect/pages/read-page.ts';
import { findStart } from '#core/inspect/pages/transaction-outcome.ts';
import type { BatchView, PartitionView } from '#core/inspect/views/log-views.ts';
import { toProcessLabel } from '#core/lab-api/process-id.ts';
import type { LaneView } from '#core/lab-api/views/lab-views.ts';
import type { ClusterPartition } from '../cluster/cluster.ts';
import type { LabState } from '../recording/lab-state.ts';
import { listLaneConsumers } from './consumer-views.ts';
import { toRejectedWriteView } from './write-views.ts';

type Write = Pick<BatchView, 'processId'>;

interface LaneSource {
  readonly clock: Clock;
  /** Returns the state that is drawn unless the caller passes another. */
  readonly getState: () => LabState;
}

/** A lane's batches, valid while the partition state encoded in `key` is unchanged. */
interface CachedBatches {
  readonly key: string;
  readonly batches: Promise<readonly BatchView[]>;
}

/**
 * Builds the lane view of each partition. Batches are cached until the partition changes, because windows request lanes
 * many times per second.
 */
export class LaneViews {
  readonly #source: LaneSource;
  /** By topic and partition number. */
  readonly #cache = new Map<string, Map<number, CachedBatches>>();

  constructor(source: LaneSource) {
    this.#source = source;
  }

  /** Frees the cached batches of a deleted topic. */
  forgetTopic(topic: string): void {
    this.#cache.delete(topic);
  }

  /** Returns a lane that covers the last `recordsMax` records of a partition. With null, it is `isUnread`. */
  async read(
    log: ClusterPartition,
    recordsMax: number | null,
    state = this.#source.getState(),
  ): Promise<LaneView> {
    const { logs, history, at } = state;
    const fromOffset = Math.max(log.logStartOffset, log.logEndOffset - (recordsMax ?? 0));
    // Read the offsets before the first `await`, so that they describe the same records as the batches.
    const view = logs.describePartition(log.topicPartition);
    const batches = recordsMax === null ? [] : await this.#readBatches(log, view, fromOffset, state);
    const first = Math.min(fromOffset, batches[0]?.slice?.from ?? batches[0]?.baseOffset ?? fromOffset);
    const compactions = history.partitions.find(log.topicPartition, at)?.compactions.values(at) ?? [];
    const rejected = history.rejections.list(log.topicPartition, at).map(toRejectedWriteView);
    const ambiguous = listAmbiguousWriters(view.topic, [...rejected, ...batches], state);
    const unlabel = <T extends Write>(write: T): T =>
      write.processId && ambiguous.includes(write.processId) ? { ...write, processId: null } : write;
    return {
      ...view,
      fromOffset: first,
      ...(recordsMax === null && { isUnread: true }),
      ...(compactions.length > 0 && { isCompacted: true }),
      batches: batches.map((batch) => unlabel(ignoreLaterMarker(batch, view))),
      rejectedWrites: rejected.map(unlabel),
      consumers: listLaneConsumers(log, first, state),
    };
  }

  #readBatches(
    log: ClusterPartition,
    { segments }: PartitionView,
    fromOffset: number,
    { logs, history, at }: LabState,
  ): Promise<readonly BatchView[]> {
    const { topicId, logStartOffset, lastStableOffset, highWatermark, logEndOffset, sizeBytes } = log;
    const { revision } = history.producerIds;
    // The cache key includes the size and the segments, because compaction changes them but none of the offsets.
    const key = [
      topicId,
      log.leaderEpoch,
      logStartOffset,
      lastStableOffset,
      highWatermark,
      logEndOffset,
      sizeBytes,
      segments.length,
      segments.at(-1)?.baseOffset,
      fromOffset,
      revision,
      at,
    ].join(' ');
    const { topic, partition } = log.topicPartition;
    const cache = this.#cache.getOrInsert(topic, new Map());
    const cached = cache.get(partition);
    if (cached?.key === key) return cached.batches;
    const task = new Task({ clock: this.#source.clock });
    const batches = logs
      .openPartition(log.topicPartition)
      .then((reader) => readBatchTail(reader, { fromOffset, untilOffset: logEndOffset - 1 }, task));
    cache.set(partition, { key, batches });
    // Do not cache a failed read. The caller still receives the error.
    batches.catch(() => cache.delete(partition));
    return batches;
  }
}

/** Returns the removed writers of a sandbox lane whose labels now name a card or a later writer. The lane identifies them by PID. */
function listAmbiguousWriters(topic: string, writes: readonly Write[], { history, at }: LabState): string[] {
  if (history.cluster.findTopic(topic, at)?.workspace === 'demo') return [];
  const writers = [...new Set(writes.flatMap(({ processId }) => processId ?? []))];
  const removed = writers.filter((id) => !isExternalProcess(id) && !history.processes.find(id, at));
  if (removed.length === 0) return [];
  const cards = [
    ...history.processes.list(at).filter(({ workspace }) => workspace === 'sandbox'),
    ...history.externalClients.list(at),
  ].map(({ id }) => id);
  const holders = new Map([...writers, ...cards].map((id) => [toProcessLabel(id), id]));
  return removed.filter((id) => holders.get(toProcessLabel(id)) !== id);
}

/** Shows a transaction as open if its marker was appended during the read, to stay consistent with the offsets read earlier. */
function ignoreLaterMarker(batch: BatchView, { openTransactions }: PartitionView): BatchView {
  return findStart(openTransactions, batch) ? { ...batch, verdict: 'open', markerOffset: null } : batch;
}
