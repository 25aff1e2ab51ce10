/** Restores the order in which a dump's records were written. Kafka UI, for one, saves the newest first. */
import { type Fields, readField } from './split-json.ts';

/**
 * Returns the items with each partition's in the order of their offsets, and the partitions merged by timestamp. An item without an offset
 * keeps its position.
 * @param getFields Returns the fields of a dump's record, by their names in lower case.
 */
export function sortDump<Item>(items: readonly Item[], getFields: (item: Item) => Fields): Item[] {
  const entries = items.map((item) => {
    const fields = getFields(item);
    const get = (name: string) => readField(fields, name) ?? undefined;
    const [offset, timestamp] = [Number(get('offset')), get('timestamp') ?? get('ts') ?? ''];
    // biome-ignore lint/style/noRestrictedGlobals: parses a timestamp without reading the clock.
    const time = Number.isNaN(offset) ? Number.NaN : Number(timestamp) || Date.parse(timestamp);
    return { item, offset, time, partition: `${get('topic')}-${get('partition')}` };
  });
  // Timestamps can decrease within a partition, so they only decide whose turn it is.
  const merged = sortGroups(entries, ({ time }) => [time, '']);
  return sortGroups(merged, ({ offset, partition }) => [offset, partition]).map(({ item }) => item);
}

/** Sorts each group within the positions that its items have. An item whose rank is NaN is not moved. */
function sortGroups<Item>(items: Item[], locate: (item: Item) => [rank: number, group: string]): Item[] {
  const getRank = (item: Item) => locate(item)[0];
  const ranked = items.filter((item) => !Number.isNaN(getRank(item))).sort((a, b) => getRank(a) - getRank(b));
  const groups = Map.groupBy(ranked, (item) => locate(item)[1]);
  return items.map((item) =>
    Number.isNaN(getRank(item)) ? item : (groups.get(locate(item)[1])?.shift() ?? item),
  );
}
