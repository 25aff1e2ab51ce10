import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';

/** The range parameters of a `logs.batches` call. */
export interface BatchRangeQuery {
  readonly fromOffset: number;
  readonly direction: 'up' | 'down';
  readonly recordsMax: number;
  /** With `batches`, `recordsMax` counts batches and records are omitted. Defaults to `records`. */
  readonly unit?: 'records' | 'batches';
}

/** Matches the file name used as the topic of a segment opened outside a partition directory. */
const STANDALONE_SEGMENT = /^[0-9]{20}\.log$/;

/** Returns the display name of a partition or standalone segment. */
export function formatPartitionLabel({ topic, partition }: TopicPartition): string {
  return STANDALONE_SEGMENT.test(topic) ? topic : partitionName({ topic, partition });
}

/** Removes the leading zeros from a segment file name. */
export function shortenFileName(name: string): string {
  return name.replace(/^0+(?=[0-9]+\.)/, '');
}

/** Returns whether two references identify the same partition. */
export function isSamePartition(a: TopicPartition, b: TopicPartition): boolean {
  return a.topic === b.topic && a.partition === b.partition;
}
