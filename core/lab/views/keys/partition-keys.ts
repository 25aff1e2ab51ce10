import type { KeyHashName, KeyHashView, KeyPartitionView } from '#core/lab-api/views/config-views.ts';
import { hashKey, hashToPartition, KEY_HASH_NAMES } from './key-hashes.ts';

/** The partition of each key under each algorithm, and the totals per algorithm. */
export interface KeyPartitions {
  /** Indexed by key, then by algorithm in the order of `KEY_HASH_NAMES`. */
  readonly partitionChoices: readonly (readonly KeyPartitionView[])[];
  readonly hashSummaries: readonly KeyHashView[];
}

/**
 * Computes each key's partition under every algorithm, before and after a change in partition count.
 * @param partitions Current partition count, at least 1.
 * @param partitionsAfter New partition count, at least 1, or null to skip the comparison.
 */
export function partitionKeys(
  keys: readonly (Uint8Array | null)[],
  partitions: number,
  partitionsAfter: number | null,
): KeyPartitions {
  const rows = keys.map((key) =>
    KEY_HASH_NAMES.map((hash): KeyPartitionView => {
      const value = hashKey(hash, key);
      const toPartition = (count: number | null): number | null =>
        value === null || count === null ? null : hashToPartition(hash, value, count);
      return {
        hash,
        value,
        partition: toPartition(partitions),
        partitionAfter: toPartition(partitionsAfter),
      };
    }),
  );
  return {
    partitionChoices: rows,
    hashSummaries: KEY_HASH_NAMES.map((hash, index) => summarize(hash, index, rows)),
  };
}

function summarize(
  hash: KeyHashName,
  index: number,
  rows: readonly (readonly KeyPartitionView[])[],
): KeyHashView {
  let fixedPartitionCount = 0;
  let moved = 0;
  let sameAsJavaCount = 0;
  for (const row of rows) {
    const entry = row[index] as KeyPartitionView;
    if (entry.partition === row[0]?.partition) sameAsJavaCount++;
    if (entry.partition === null) continue;
    fixedPartitionCount++;
    if (entry.partitionAfter !== null && entry.partitionAfter !== entry.partition) moved++;
  }
  return { hash, fixedPartitionCount, moved, sameAsJavaCount };
}

/**
 * Returns the expected fraction of keys (0 to 1) that move when the partition count changes from `before` to `after`.
 * Of every lcm(before, after) hash values, min(before, after) keep their remainder.
 */
export function estimateMovedFraction(before: number, after: number): number {
  return 1 - Math.min(before, after) / ((before / greatestCommonDivisor(before, after)) * after);
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}
