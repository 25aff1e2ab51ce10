import { partitionName } from '#core/base/topic-partition.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';

/** Identifies a partition. `opened` is the ID of an opened log source and is omitted for the lab's broker. */
export interface PartitionRef {
  readonly topic: string;
  readonly partition: number;
  readonly opened?: string | undefined;
}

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
export function formatPartitionLabel({ topic, partition }: PartitionRef): string {
  return STANDALONE_SEGMENT.test(topic) ? topic : partitionName({ topic, partition });
}

/** Removes the leading zeros from a segment file name. */
export function shortenFileName(name: string): string {
  return name.replace(/^0+(?=[0-9]+\.)/, '');
}

/** Returns whether two references identify the same partition of the same log source. */
export function isSamePartition(a: PartitionRef, b: PartitionRef): boolean {
  return a.topic === b.topic && a.partition === b.partition && a.opened === b.opened;
}

/** Returns the arguments that identify a partition in a `logs.*` call. */
export function toSourcePartition({ opened, topic, partition }: PartitionRef) {
  return { source: opened, topic, partition };
}

/** Reads a page of a partition's batches. */
export async function readBatches(
  session: LabSession,
  ref: PartitionRef,
  query: BatchRangeQuery,
): Promise<readonly BatchView[]> {
  return (await session.call('logs.batches', { ...toSourcePartition(ref), ...query })).value;
}
