/** Returns the items that pass a test, or all of them if none does. */
export function prefer<T>(items: readonly T[], test: (item: T) => boolean): readonly T[] {
  return items.some(test) ? items.filter(test) : items;
}
