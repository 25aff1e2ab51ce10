import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { ReceivedOffsets } from '../received-offsets.ts';
import { PRESENT, type Seq, TimelineMap } from '../timeline.ts';

/** The progress of one of the lab's two built-in consumers in a partition. */
export type Delivery = EventPayload<'log.delivered'> & { readonly received: ReceivedOffsets };

/** Follows what the lab's built-in consumers have received. */
export class Deliveries {
  readonly #deliveries = new TimelineMap<string, Delivery>();

  /** Returns undefined if the consumer was not reading the partition. */
  find(partition: TopicPartition, isolation: Delivery['isolation'], at: Seq = PRESENT): Delivery | undefined {
    return this.#deliveries.get(`${isolation} ${partitionName(partition)}`, at);
  }

  handle({ seq, type, data }: AnyEvent): void {
    if (type === 'topic.deleted') {
      for (const [key, { topic }] of this.#deliveries.entries())
        if (topic === data.topic) this.#deliveries.set(key, seq, undefined);
    }
    if (type !== 'log.delivered' || data.runs === undefined) return;
    // The count restarts if a remote cluster's topic is replaced between two polls.
    const earlier = data.deliveredCount === 0 ? undefined : this.find(data, data.isolation);
    const received = earlier?.received ?? new ReceivedOffsets();
    received.add(seq, data.runs);
    this.#deliveries.set(`${data.isolation} ${partitionName(data)}`, seq, { received, ...data });
  }

  trim(firstSeq: Seq): void {
    const kept = this.#deliveries.trim(firstSeq).map(({ received }) => received);
    for (const received of new Set(kept)) received.trim(firstSeq);
  }
}
