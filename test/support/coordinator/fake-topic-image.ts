import type { TopicImage, TopicMetadata } from '#core/coordinator/group/consumer/topic-image.ts';

/** Mutable topic metadata for a group coordinator. Initially contains topic `t` with two partitions. */
export class FakeTopicImage implements TopicImage {
  readonly #topics = new Map<string, TopicMetadata>();
  #createdCount = 0;

  constructor() {
    this.put('t', 2);
  }

  /** Creates a topic, or changes its partition count and keeps its ID. */
  put(name: string, partitionCount: number): TopicMetadata {
    const id = this.#topics.get(name)?.id ?? toTopicId(++this.#createdCount);
    const topic = { name, id, partitionCount };
    this.#topics.set(name, topic);
    return topic;
  }

  remove(name: string): void {
    this.#topics.delete(name);
  }

  byName(name: string): TopicMetadata | undefined {
    return this.#topics.get(name);
  }

  byId(id: string): TopicMetadata | undefined {
    return [...this.#topics.values()].find((topic) => topic.id === id);
  }

  all(): Iterable<TopicMetadata> {
    return this.#topics.values();
  }
}

function toTopicId(number: number): string {
  const bytes = Buffer.alloc(16);
  bytes.writeUInt32BE(number, 12);
  return bytes.toString('base64url');
}
