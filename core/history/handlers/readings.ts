import { isSamePartition, type TopicPartition } from '#core/base/topic-partition.ts';
import type { PartitionOffset } from '#core/events/cluster-fields.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { type Seq, TimelineMap } from '../timeline.ts';
import type { Clients } from './clients.ts';
import type { ExternalClients } from './external-clients.ts';

const OFFSETS_MAX = 300;

/** The progress of a consumer. */
export interface Reading {
  readonly isReadCommitted: boolean;
  /** Its positions, where they are known. */
  readonly offsets: readonly PartitionOffset[];
  /** The offsets at which it skipped the existing records. */
  readonly starts: readonly PartitionOffset[];
  /** The topics that did not exist when it requested them. */
  readonly unknownTopics: readonly string[];
  /** The number of fetches of its client.id that were only counted, and can have moved its positions. */
  readonly unrecordedCount: number;
}

/** The progress of a consumer that has fetched nothing. */
export const NO_READING: Reading = {
  isReadCommitted: false,
  offsets: [],
  starts: [],
  unknownTopics: [],
  unrecordedCount: 0,
};

/** Returns a partition's offset in a list. */
export function findOffset(
  offsets: readonly PartitionOffset[],
  partition: TopicPartition,
): number | undefined {
  return offsets.find((each) => isSamePartition(each, partition))?.offset;
}

/** Follows where external consumers read, as their requests show it. */
export class Readings {
  readonly byProcess = new TimelineMap<string, Reading>();
  readonly #clients: Clients;
  readonly #external: ExternalClients;

  constructor(clients: Clients, external: ExternalClients) {
    this.#clients = clients;
    this.#external = external;
  }

  handle(event: AnyEvent): void {
    const { seq, type, data } = event;
    if (type === 'frame.exchanged' && (data.fetched || data.unknownTopics)) {
      const { fetched, unknownTopics } = data;
      const offsets = fetched?.ranges.map(({ topic, partition, toOffset: offset }) => ({
        topic,
        partition,
        offset,
      }));
      this.#update(seq, this.#clients.findSender(event), {
        isReadCommitted: fetched?.isReadCommitted,
        offsets,
        unknownTopics,
      });
    } else if (type === 'client.positioned')
      this.#update(seq, data.process, { ...data.positions, unknownTopics: data.unknownTopics });
    else if (type === 'client.startedAtEnd')
      this.#update(seq, data.process, { starts: data.offsets, offsets: data.offsets });
    else if (type === 'recording.skipped' && data.fetchRequests > 0) {
      for (const { id, clientId, isConnected } of this.#external.list())
        if (isConnected && clientId === data.clientId)
          this.#update(seq, id, { unrecordedCount: data.fetchRequests });
    } else if (type === 'topic.deleted') {
      const keep = (offsets: Reading['offsets']) => offsets.filter(({ topic }) => topic !== data.topic);
      for (const [id, reading] of this.byProcess.entries())
        this.byProcess.set(id, seq, {
          ...reading,
          offsets: keep(reading.offsets),
          starts: keep(reading.starts),
        });
    }
  }

  trim(firstSeq: Seq): void {
    this.byProcess.trim(firstSeq);
  }

  /** Adds `offsets` and `unrecordedCount` to the earlier ones. A new consumer evicts the clients that are no longer listed. */
  #update(
    seq: Seq,
    id: string | null,
    changes: { readonly [K in keyof Reading]?: Reading[K] | undefined },
  ): void {
    if (id === null || !this.#external.find(id)) return;
    const earlier = this.byProcess.get(id) ?? NO_READING;
    if (earlier === NO_READING)
      for (const [other] of this.byProcess.entries())
        if (!this.#external.find(other)) this.byProcess.set(other, seq, undefined);
    const offsets = changes.offsets?.slice(0, OFFSETS_MAX) ?? [];
    const others = earlier.offsets.filter((each) => findOffset(offsets, each) === undefined);
    this.byProcess.set(id, seq, {
      isReadCommitted: changes.isReadCommitted ?? earlier.isReadCommitted,
      offsets: [...offsets, ...others].slice(0, OFFSETS_MAX),
      starts: changes.starts ?? earlier.starts,
      unknownTopics: changes.unknownTopics ?? earlier.unknownTopics,
      unrecordedCount: earlier.unrecordedCount + (changes.unrecordedCount ?? 0),
    });
  }
}
