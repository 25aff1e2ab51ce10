/** Compares an edited list with the one that it replaces. */
import type { ListRecord } from './record-list.ts';

/** Returns the number of first records that two lists have in common. */
export function countSharedRecords(former: readonly ListRecord[], edited: readonly ListRecord[]): number {
  const differing = former.findIndex((record, index) => {
    const other = edited[index];
    return other === undefined || formatContents(record) !== formatContents(other);
  });
  return differing < 0 ? former.length : differing;
}

/** Returns the records of an edited list that are not among some others. A repeated record is removed as often as it is there. */
export function subtractRecords(edited: readonly ListRecord[], others: readonly ListRecord[]): ListRecord[] {
  const counts = new Map<string, number>();
  for (const text of others.map(formatContents)) counts.set(text, (counts.get(text) ?? 0) + 1);
  return edited.filter((record) => {
    const text = formatContents(record);
    const count = counts.get(text) ?? 0;
    counts.set(text, count - 1);
    return count <= 0;
  });
}

/** Ignores a record's destination, and a key that is only a part of the value, such as a field that the user has chosen. */
function formatContents({ key, value, headers }: ListRecord): string {
  const isInValue = typeof key === 'string' && typeof value === 'string' && value.includes(key);
  return JSON.stringify([isInValue ? null : key, value, headers]);
}
