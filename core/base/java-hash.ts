/** Computes Java's `String.hashCode`: h = 31·h + c over UTF-16 code units, in 32 bits. */
export function javaStringHash(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(31, hash) + text.charCodeAt(i)) | 0;
  return hash;
}

/**
 * Returns the internal topic partition that owns a transactional ID or group ID. Like Kafka's `Utils.abs`, maps a hash
 * of `Integer.MIN_VALUE` to 0.
 */
export function coordinatorPartition(id: string, partitionCount: number): number {
  const hash = javaStringHash(id);
  return (hash === -2147483648 ? 0 : Math.abs(hash)) % partitionCount;
}

/** Computes Java's `Long.hashCode` for a safe integer. */
export function javaLongHash(value: number): number {
  return value ^ Math.floor(value / 2 ** 32);
}

/** Returns the bucket count of a Java HashMap after `size` individual insertions. */
export function hashMapCapacity(size: number): number {
  let capacity = 16;
  while (size > capacity * 0.75) capacity *= 2;
  return capacity;
}

/** Returns the bucket count of a Java HashSet constructed from a collection of `size` elements. */
export function hashSetCopyCapacity(size: number): number {
  const minCapacity = Math.max(Math.floor(size / 0.75) + 1, 16);
  let capacity = 16;
  while (capacity < minCapacity) capacity *= 2;
  return capacity;
}

/**
 * Sorts items into Java HashMap iteration order. Some Kafka behaviour depends on it, such as which member keeps an
 * extra partition. Items in the same bucket keep their input order.
 * @param capacity Bucket count, a power of two.
 */
export function toHashMapOrder<T>(
  items: readonly T[],
  hashCode: (item: T) => number,
  capacity = hashMapCapacity(items.length),
): T[] {
  const findBucket = (item: T): number => {
    const hash = hashCode(item);
    return (hash ^ (hash >>> 16)) & (capacity - 1);
  };
  return items
    .map((item) => ({ item, bucket: findBucket(item) }))
    .sort((a, b) => a.bucket - b.bucket)
    .map(({ item }) => item);
}

/** The multiplier of Kafka's hash table: 2⁶⁴ divided by the golden ratio. */
const FIBONACCI = 0x9e3779b97f4a7c15n;

/**
 * Sorts items, given in insertion order, into the iteration order of Kafka's TimelineHashMap. It uses multiplicative
 * hashing and iterates over items in the same slot in reverse.
 * @see Kafka's `BaseHashTable.findSlot`, `SnapshottableHashTable`
 */
export function toTimelineHashMapOrder<T>(items: readonly T[], hashCode: (item: T) => number): T[] {
  let bits = 1;
  while (items.length * 0.75 > 2 ** bits) bits++;
  const shift = BigInt(64 - bits);
  const findSlot = (item: T): number =>
    Number(BigInt.asUintN(64, BigInt(hashCode(item)) * FIBONACCI) >> shift);
  return items
    .map((item, index) => ({ item, index, slot: findSlot(item) }))
    .sort((a, b) => a.slot - b.slot || b.index - a.index)
    .map(({ item }) => item);
}
