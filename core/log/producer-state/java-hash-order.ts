/**
 * Reproduces the iteration order of Java's `HashMap<Long, …>`, so that producer snapshots are byte-identical to
 * Kafka's.
 */

const INITIAL_CAPACITY = 16;
const LOAD_FACTOR = 0.75;

/**
 * Sorts keys into `HashMap` iteration order. Treeified buckets are not emulated.
 * @param keys The keys in insertion order, which is preserved within a bucket.
 * @param sizeMax The peak size of the map, which determines its capacity.
 */
export function sortInJavaHashOrder(keys: readonly number[], sizeMax: number): number[] {
  let capacity = INITIAL_CAPACITY;
  while (sizeMax > capacity * LOAD_FACTOR) capacity *= 2;
  const mask = capacity - 1;
  return [...keys].sort((a, b) => (spreadHash(a) & mask) - (spreadHash(b) & mask));
}

/** Applies `Long.hashCode`, then `HashMap`'s spreading of the high bits. */
function spreadHash(key: number): number {
  const high = Math.floor(key / 4294967296);
  const hash = (key | 0) ^ (high | 0);
  return hash ^ (hash >>> 16);
}
