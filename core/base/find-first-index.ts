/**
 * Returns the index of the first item that satisfies a predicate, or the length if none does. Uses binary search, so
 * every later item must satisfy it too.
 */
export function findFirstIndex<T>(items: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (predicate(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}
