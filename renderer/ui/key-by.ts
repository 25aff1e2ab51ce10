/**
 * Pairs each item with a key for an each block. A repeated key gets a suffix, because Svelte throws on duplicates, and an opened file
 * can repeat any offset, ID or name. A list whose items have no state or animation needs no keys at all.
 */
export function keyBy<T>(items: readonly T[], toKey: (item: T) => string | number): [key: string, item: T][] {
  const counts = new Map<string, number>();
  return items.map((item) => {
    const key = String(toKey(item));
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return [`${count} ${key}`, item];
  });
}
