/** A producer's list as one of its settings, and the file in which its records are uploaded, stored and exported. */
import * as v from 'valibot';
import { integerBetween, topic } from '../common-schemas.ts';
import { LIST_BYTES_MAX, LIST_RECORDS_MAX, type ListRecord, listReading } from './record-list.ts';

/** The number of topics that the records of a list may name. The lab creates each of them. */
export const LIST_TOPICS_MAX = 10;
/** JSON writes a control character as six bytes, and adds the names of the fields. */
export const LIST_FILE_BYTES_MAX = 7 * LIST_BYTES_MAX;
/** The ID is random, because a checksum would reveal the records that an export leaves out. */
export const LIST_ID = /^[0-9a-f]{16}$/;

/** The number of a list's records that come before the next one. */
export const listPosition = integerBetween(0, LIST_RECORDS_MAX);

/** Where a list came from. `name` is that of its file, or empty. */
export const listOrigin = { name: v.pipe(v.string(), v.maxLength(1000)), reading: listReading };

/** The reference to a stored list in a producer's settings. */
export const listSetting = v.object({
  id: v.pipe(v.string(), v.regex(LIST_ID)),
  count: integerBetween(0, LIST_RECORDS_MAX),
  /** True in a rerun, if the original's list went on with records that were not kept. It can then be empty. */
  isCut: v.optional(v.boolean()),
  /** The topics that its records name. */
  topics: v.pipe(v.array(topic), v.maxLength(LIST_TOPICS_MAX), v.readonly()),
  ...listOrigin,
});
export type ListSetting = v.InferOutput<typeof listSetting>;

/** The number of lists that the lab offers to new producers. */
export const RECENT_LISTS_MAX = 5;
/** A list that a producer has had. `firstLabel` names its first record. */
export const recentList = v.object({ ...listSetting.entries, firstLabel: v.string() });
export type RecentList = v.InferOutput<typeof recentList>;

/** Returns one line of a list's file. Null stands for a record that an export left out. */
export function formatListLine(record: ListRecord | null): string {
  return `${JSON.stringify(record)}\n`;
}

/** Returns the distinct topics that records name. */
export function listRecordTopics(records: readonly Pick<ListRecord, 'topic'>[]): string[] {
  return [...new Set(records.flatMap((record) => record.topic ?? []))];
}
