/** The characters and length allowed by Kafka's `Topic.validate`. */
export const TOPIC_NAME = /^[a-zA-Z0-9._-]{1,249}$/;

/** A topic name and partition number. */
export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Formats a partition as Kafka names its log directory, e.g. `orders-0`. Also used as a map key. */
export function partitionName({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/**
 * Returns true if a topic's partition directories stay inside the log directory on every system. This is weaker than `TOPIC_NAME`,
 * because a broker also loads the partitions that it finds on disk under other names.
 */
export function isPathSafeTopic(topic: string): boolean {
  return !/[/\\\0]/.test(topic);
}

/** Parses a name such as `orders-0`, splitting at the last `-`. Returns undefined if it is malformed. */
export function parsePartitionName(name: string): TopicPartition | undefined {
  const dash = name.lastIndexOf('-');
  const digits = name.slice(dash + 1);
  if (dash <= 0 || !/^(0|[1-9][0-9]{0,9})$/.test(digits)) return undefined;
  return { topic: name.slice(0, dash), partition: Number(digits) };
}

/** Compares by topic, then by partition number. */
export function comparePartitions(a: TopicPartition, b: TopicPartition): number {
  if (a.topic !== b.topic) return a.topic < b.topic ? -1 : 1;
  return a.partition - b.partition;
}

/** Returns whether two references identify the same partition. */
export function isSamePartition(a: TopicPartition, b: TopicPartition): boolean {
  return a.topic === b.topic && a.partition === b.partition;
}
