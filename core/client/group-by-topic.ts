/** Groups items by topic, in order of first appearance. Most requests list their partitions this way. */
export function groupByTopic<T extends { readonly topic: string }>(
  items: readonly T[],
): readonly { readonly topic: string; readonly items: readonly T[] }[] {
  return [...Map.groupBy(items, ({ topic }) => topic)].map(([topic, grouped]) => ({ topic, items: grouped }));
}
