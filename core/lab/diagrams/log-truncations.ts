import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import type { Truncation } from '#core/lab-api/views/sequence-views.ts';

/** The offsets that a partition's leaders appended since the first recorded event. `end` is exclusive. */
interface AppendedRange extends TopicPartition {
  readonly start: number;
  end: number;
}

/** Finds the events at which partitions lost appended offsets: a leader change, log recovery or topic deletion. */
export class LogTruncations {
  /** Oldest first. */
  readonly all: Truncation[] = [];
  /** By partition name. */
  readonly #appended = new Map<string, AppendedRange>();
  /** By partition name and node ID. */
  readonly #logEndOffsets = new Map<string, Map<number | undefined, number>>();

  /** Returns the truncation that an event caused, if it was the last to be applied. */
  findLatest({ seq }: AnyEvent): Truncation | undefined {
    const last = this.all.at(-1);
    return last?.seq === seq ? last : undefined;
  }

  apply({ seq, nodeId, type, data }: AnyEvent): void {
    if (type === 'log.appended') {
      const { topic, partition, baseOffset: start, lastOffset } = data;
      const name = partitionName(data);
      // The log also loses its end without a leader change, for example if its only replica recovers from a crash.
      this.#truncate(seq, name, start);
      const range = this.#appended.get(name) ?? { topic, partition, start, end: start };
      range.end = lastOffset + 1;
      this.#appended.set(name, range);
      this.#setLogEndOffset(name, nodeId, range.end);
    } else if (type === 'replica.appended')
      this.#setLogEndOffset(partitionName(data), nodeId, data.lastOffset + 1);
    else if (type === 'log.truncated') this.#setLogEndOffset(partitionName(data), nodeId, data.logEndOffset);
    else if (type === 'log.recovered' && nodeId === undefined)
      this.#truncate(seq, partitionName(data), data.logEndOffset);
    else if (type === 'partition.changed' && data.leader >= 0) {
      const name = partitionName(data);
      this.#truncate(seq, name, this.#logEndOffsets.get(name)?.get(data.leader));
    } else if (type === 'topic.deleted') this.#onTopicDeleted(seq, data.topic);
  }

  #onTopicDeleted(seq: number, topic: string): void {
    for (const [name, range] of this.#appended) {
      if (range.topic !== topic) continue;
      this.#truncate(seq, name, 0);
      this.#appended.delete(name);
      this.#logEndOffsets.delete(name);
    }
  }

  #setLogEndOffset(name: string, nodeId: number | undefined, offset: number): void {
    this.#logEndOffsets.set(name, (this.#logEndOffsets.get(name) ?? new Map()).set(nodeId, offset));
  }

  /** @param logEndOffset Undefined if the log has none of the recorded appends. */
  #truncate(seq: number, name: string, logEndOffset: number | undefined): void {
    const range = this.#appended.get(name);
    if (range === undefined || (logEndOffset ?? range.start) >= range.end) return;
    range.end = logEndOffset ?? range.start;
    this.all.push({ seq, topic: range.topic, partition: range.partition, missingFromOffset: range.end });
  }
}
