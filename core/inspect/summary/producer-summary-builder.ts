import type { RawProducerSnapshotEntry } from '#core/format/producer-snapshot.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import { addSequence, subtractSequence } from '#core/protocol/records/sequence.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import type { ProducerSummaryView } from '../views/summary-views.ts';

const RETAINED_BATCHES = 5;
/** Maximum number of producer IDs tracked. Beyond it, the least recently active one is evicted. */
const TRACKED_PRODUCERS_MAX = 200_000;
const SHOWN_PRODUCERS_MAX = 1000;

type RetainedBatch = ProducerSummaryView['batches'][number];

interface ProducerEntry {
  epoch: number;
  coordinatorEpoch: number;
  lastTimestampMs: number;
  batches: RetainedBatch[];
  records: number;
  committed: number;
  aborted: number;
}

/**
 * Rebuilds the state of each producer in a partition by replaying the log, as a broker does.
 * @see Kafka's `ProducerStateManager`
 */
export class ProducerSummaryBuilder {
  readonly #producers = new Map<number, ProducerEntry>();
  #evictedCount = 0;

  get isEmpty(): boolean {
    return this.#producers.size === 0;
  }

  /** Loads an entry of a producer snapshot. */
  restore(entry: RawProducerSnapshotEntry): void {
    const lastOffset = Number(entry.lastOffset);
    const producer = this.#getOrCreate(Number(entry.producerId));
    producer.epoch = entry.producerEpoch;
    producer.coordinatorEpoch = entry.coordinatorEpoch;
    producer.lastTimestampMs = Number(entry.timestamp);
    if (lastOffset < 0) return;
    producer.batches.push({
      firstSequence: subtractSequence(entry.lastSequence, entry.offsetDelta),
      lastSequence: entry.lastSequence,
      firstOffset: lastOffset - entry.offsetDelta,
      lastOffset,
      timestampMs: producer.lastTimestampMs,
    });
  }

  addDataBatch(head: MutableBatchHeader): void {
    const producer = this.#getOrCreate(head.producerId);
    this.#setEpoch(producer, head.producerEpoch);
    if (producer.batches.length === RETAINED_BATCHES) producer.batches.shift();
    producer.batches.push({
      firstSequence: head.baseSequence,
      lastSequence: computeLastSequence(head),
      firstOffset: head.baseOffset,
      lastOffset: head.lastOffset,
      timestampMs: head.maxTimestamp,
    });
    producer.lastTimestampMs = head.maxTimestamp;
    producer.records += head.count;
  }

  /** Applies a marker. `ended` is true if it completed a transaction in this log. */
  addMarker(
    head: MutableBatchHeader,
    marker: {
      readonly type: 'COMMIT' | 'ABORT';
      readonly coordinatorEpoch: number;
      readonly ended: boolean;
    },
  ): void {
    const producer = this.#getOrCreate(head.producerId);
    this.#setEpoch(producer, head.producerEpoch);
    producer.coordinatorEpoch = marker.coordinatorEpoch;
    producer.lastTimestampMs = head.maxTimestamp;
    if (!marker.ended) return;
    if (marker.type === 'COMMIT') producer.committed++;
    else producer.aborted++;
  }

  #setEpoch(producer: ProducerEntry, epoch: number): void {
    if (producer.epoch === epoch) return;
    producer.epoch = epoch;
    producer.batches = [];
  }

  #getOrCreate(producerId: number): ProducerEntry {
    const producer = this.#producers.get(producerId) ?? {
      epoch: NONE,
      coordinatorEpoch: NONE,
      lastTimestampMs: NONE,
      batches: [],
      records: 0,
      committed: 0,
      aborted: 0,
    };
    // Maintain LRU order only once the map is full.
    if (this.#producers.size >= TRACKED_PRODUCERS_MAX) {
      this.#producers.delete(producerId);
      const [leastRecent] = this.#producers.keys();
      if (this.#producers.size >= TRACKED_PRODUCERS_MAX && leastRecent !== undefined) {
        this.#producers.delete(leastRecent);
        this.#evictedCount++;
      }
    }
    this.#producers.set(producerId, producer);
    return producer;
  }

  /** Returns the producers, those with an open transaction first and then by producer ID. */
  build(
    openSince: ReadonlyMap<number, { readonly firstOffset: number }>,
    transactionalIds: ReadonlyMap<number, string>,
  ): { readonly producers: readonly ProducerSummaryView[]; readonly omittedCount: number } {
    const sorted = [...this.#producers].sort(
      ([a], [b]) => Number(openSince.has(b)) - Number(openSince.has(a)) || a - b,
    );
    const producers = sorted.slice(0, SHOWN_PRODUCERS_MAX).map(([producerId, producer]) => {
      const newest = producer.batches.at(-1);
      return {
        producerId,
        producerEpoch: producer.epoch,
        lastSequence: newest?.lastSequence ?? NONE,
        lastOffset: newest?.lastOffset ?? NONE,
        lastTimestampMs: producer.lastTimestampMs,
        coordinatorEpoch: producer.coordinatorEpoch,
        batches: producer.batches,
        openSinceOffset: openSince.get(producerId)?.firstOffset ?? NONE,
        records: producer.records,
        committedTransactions: producer.committed,
        abortedTransactions: producer.aborted,
        transactionalId: transactionalIds.get(producerId) ?? null,
      };
    });
    return { producers, omittedCount: sorted.length - producers.length + this.#evictedCount };
  }
}

function computeLastSequence(head: MutableBatchHeader): number {
  return head.baseSequence === NONE
    ? NONE
    : addSequence(head.baseSequence, head.lastOffset - head.baseOffset);
}
