/** References from trace nodes to byte ranges in a partition's files. */

import type { TraceBytesRef } from '#core/lab-api/views/trace-views.ts';
import type { PartitionSource } from '#core/snapshot/compare/log-source.ts';
import type { TracedBatch } from './partition-transaction.ts';

/** Returns a reference to the bytes of a batch. */
export function toLogBytesRef(
  { topic, partition }: { readonly topic: string; readonly partition: number },
  batch: Pick<TracedBatch, 'segment' | 'position' | 'size' | 'baseOffset'>,
): TraceBytesRef {
  const { segment, position, size, baseOffset } = batch;
  return { kind: 'file', topic, partition, segment, file: 'log', position, size, baseOffset };
}

/** Returns a reference to the bytes of a transaction index or producer snapshot entry. */
export function toAuxiliaryBytesRef(
  { topic, partition }: PartitionSource,
  location: {
    readonly segment: number;
    readonly file: 'txnindex' | 'snapshot';
    readonly position: number;
    readonly size: number;
  },
): TraceBytesRef {
  return { kind: 'file', topic, partition, ...location, baseOffset: null };
}
