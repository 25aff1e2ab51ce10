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

/** Returns a test of whether a record is among some others. */
export function createRecordTest(others: readonly ListRecord[]): (record: ListRecord) => boolean {
  const texts = new Set(others.map(formatContents));
  return (record) => texts.has(formatContents(record));
}

/** Returns the number of records with different contents. */
export function countDistinctRecords(records: readonly ListRecord[]): number {
  return new Set(records.map(formatContents)).size;
}

/** Returns a test of whether a record has the key of one of some others. */
export function createKeyTest(others: readonly ListRecord[]): (record: ListRecord) => boolean {
  const keys = new Set(others.map(formatKey));
  return (record) => record.key !== null && keys.has(formatKey(record));
}

/**
 * Returns the position in an edited list that follows the former list's first `count` records. Each of those is still there, or was
 * corrected if a new record has its place, or else was removed. Distinct keys identify the records, and otherwise their contents.
 */
export function findContinuation(
  former: readonly ListRecord[],
  count: number,
  edited: readonly ListRecord[],
): number {
  const hasDistinctKeys = (list: readonly ListRecord[]) =>
    list.every(({ key }) => key !== null) && new Set(list.map(formatKey)).size === list.length;
  const isKeyed = hasDistinctKeys(former) && hasDistinctKeys(edited) && edited.some(createKeyTest(former));
  const identify = isKeyed ? formatKey : formatContents;
  const known = new Set(former.map(identify));
  const texts = edited.map(identify);
  let position = 0;
  let nextKnown = 0;
  for (const record of former.slice(0, count)) {
    nextKnown = Math.max(nextKnown, position);
    while (nextKnown < texts.length && !known.has(texts[nextKnown] ?? '')) nextKnown++;
    if (texts[nextKnown] === identify(record)) position = nextKnown + 1;
    else if (nextKnown > position) position++;
  }
  return position;
}

function formatKey({ key }: ListRecord): string {
  return JSON.stringify(key);
}

/** Ignores a record's destination, and a key that is only a part of the value, such as a field that the user has chosen. */
function formatContents({ key, value, headers }: ListRecord): string {
  const isInValue = typeof key === 'string' && typeof value === 'string' && value.includes(key);
  return JSON.stringify([isInValue ? null : key, value, headers]);
}
