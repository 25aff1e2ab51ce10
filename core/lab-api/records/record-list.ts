/** A list of the user's own records, and its limits. */
import * as v from 'valibot';
import { partitionNumber, topic } from '../common-schemas.ts';

/** The most records in a list. */
export const LIST_RECORDS_MAX = 10_000;
/** `LIST_BYTES_MAX` in MiB, for messages. */
export const LIST_MIB_MAX = 8;
/** Applies to the text of a list, and to the keys, values and headers that are read from it. */
export const LIST_BYTES_MAX = LIST_MIB_MAX * 2 ** 20;

/** Text, which is sent as UTF-8, other bytes, or null. */
export const recordData = v.nullable(
  v.union([v.string(), v.strictObject({ base64: v.pipe(v.string(), v.base64()) })]),
);
export type RecordData = v.InferOutput<typeof recordData>;

/** One record of a list. Without a `topic` it goes to the producer's own, and without a `partition` the partitioner chooses. */
export const listRecord = v.object({
  key: recordData,
  value: recordData,
  headers: v.pipe(v.array(v.object({ key: v.string(), value: recordData })), v.readonly()),
  topic: v.optional(topic),
  partition: v.optional(partitionNumber),
  /** Set if the list was continued past it without sending it. It is `value` if an earlier record sent its key. */
  skipped: v.optional(v.picklist(['record', 'value'])),
});
export type ListRecord = v.InferOutput<typeof listRecord>;

/** Returns a record without what was skipped. An export keeps that much, so that the later records keep their positions. */
export function omitSkipped(record: ListRecord): ListRecord {
  if (record.skipped === 'record') return { key: null, value: null, headers: [], skipped: 'record' };
  return record.skipped ? { ...record, value: null, headers: [] } : record;
}

/** Returns true for a skipped record without its contents. */
export function isOmitted({ skipped, value }: ListRecord): boolean {
  return skipped !== undefined && value === null;
}

/** Returns the record whose key a tombstone has: the last before `position` whose key was sent, or else the first. */
export function findTombstoneRecord(list: readonly ListRecord[], position: number): ListRecord | undefined {
  return list.slice(0, position).findLast(({ skipped }) => skipped !== 'record') ?? list[0];
}

/**
 * The ways to read a text as records:
 * - `jsonRecords` and `tableRecords`: each JSON object or row has a `value`, and may have a `key`, `headers`, a `topic` and a `partition`.
 *   It can also be a record of a Kafka tool's dump.
 * - `jsonValues`: each line, or each element of an array, is a value.
 * - `tableRows`: each row becomes a JSON object of strings.
 * - `lines`: each line is a value.
 */
export const LIST_FORMS = ['jsonRecords', 'jsonValues', 'tableRecords', 'tableRows', 'lines'] as const;
export type ListForm = (typeof LIST_FORMS)[number];

/** Describes how a text is read as records. */
export const listReading = v.object({
  form: v.picklist(LIST_FORMS),
  /** For `jsonValues`, the field that is the key, such as `order.id`. For `tableRows`, its column. */
  keyField: v.optional(v.pipe(v.string(), v.maxLength(1000))),
  /** For `lines`, the text between a key and its value. `\t` stands for a tab. */
  keySeparator: v.optional(v.pipe(v.string(), v.maxLength(100))),
  /** For a table, whether its first row names the columns. It does by default, unless that row looks like a record. */
  hasHeader: v.optional(v.boolean()),
});
export type ListReading = v.InferOutput<typeof listReading>;

const ENCODER = new TextEncoder();

/** Returns the number of bytes that are sent for a key or value. */
export function countDataBytes(data: RecordData): number {
  if (data === null) return 0;
  if (typeof data === 'string') return ENCODER.encode(data).length;
  return Math.floor((data.base64.replace(/==?$/, '').length * 3) / 4);
}

/** Returns the size of a record's key, value and headers. */
export function countRecordBytes({ key, value, headers }: ListRecord): number {
  return headers.reduce(
    (sum, header) => sum + countDataBytes(header.key) + countDataBytes(header.value),
    countDataBytes(key) + countDataBytes(value),
  );
}
