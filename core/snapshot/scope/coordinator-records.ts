/** Reads and filters the records of `__transaction_state` and `__consumer_offsets` by the names in them. */
import type { Task } from '#core/base/task.ts';
import { isSamePartition } from '#core/base/topic-partition.ts';
import type { ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { openBoundedRecords, readBoundedLegacyRecords } from '#core/inspect/read/bounded-records.ts';
import { findRecordSchemas } from '#core/inspect/stored/decode-coordinator-record.ts';
import type { SnapshotPartitionView } from '#core/lab-api/views/snapshot-views.ts';
import type { RecordPin } from '#core/lab-api/views/story-views.ts';
import { iterateRecords, type StoredRecord } from '#core/log/cleaner/stored-records.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import { CONSUMER_PROTOCOL_FIELDS } from '../redact/redact-record.ts';
import { listNames, type Name, type NameFilter, type NameScope, narrow } from './names.ts';

/** The cooperative sticky assignor's user data is a generation. Longer data can list topics, as the sticky assignor's does. */
const USER_DATA_BYTES_MAX = 4;

/** A partition with the offsets that limit its scan. */
type ScannedPartition = Omit<SnapshotPartitionView, 'isInternal' | 'sizeBytes' | 'highWatermark'>;

/** The partitions of an export, and access to their batches. */
export interface ScannedLogs {
  readonly partitions: readonly ScannedPartition[];
  scanLog(partition: ScannedPartition, task: Task): AsyncIterable<ScannedBatch>;
}

/** Yields the batches of the matching topics, up to the end offsets of the export. */
export async function* scanBatches(logs: ScannedLogs, matches: (topic: string) => boolean, task: Task) {
  for (const partition of logs.partitions.filter(({ topic }) => matches(topic))) {
    for await (const batch of logs.scanLog(partition, task)) {
      if (batch.head.baseOffset >= partition.logEndOffset) break;
      yield batch;
      await task.yieldIfDue();
    }
  }
}

/** Calls `visit` with each readable data record of a topic, and the PID of its batch. */
export async function visitTopic(
  logs: ScannedLogs,
  topic: string,
  task: Task,
  visit: (record: StoredRecord, producerId: number) => void,
): Promise<void> {
  for await (const { head, marker, load } of scanBatches(logs, (each) => each === topic, task)) {
    try {
      const batch = marker === undefined ? await load() : undefined;
      for (const record of batch ? await readRecords(batch) : []) {
        visit(record, head.producerId);
        await task.yieldIfDue();
      }
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
    }
  }
}

/** Returns the records of an untrusted batch. @throws {DecodeError} If they are malformed or too large. */
export async function readRecords(batch: RecordBatch | LegacyMessage): Promise<Iterable<StoredRecord>> {
  return batch instanceof LegacyMessage
    ? readBoundedLegacyRecords(batch)
    : iterateRecords(batch, await openBoundedRecords(batch));
}

/** Returns the names in a record, including the PID of a transaction state. */
export function listRecordNames(topic: string, record: StoredRecord): Name[] {
  const { key, value } = decodeRecord(topic, record);
  const names = listNames(key);
  narrowMessage(value, (name) => names.push(name) > 0);
  return value && 'producerId' in value ? [...names, ['producerId', String(value['producerId'])]] : names;
}

/** Returns the topics whose existence a record shows. A consumer can also subscribe to a topic that does not exist. */
export function listUsedTopics(topic: string, record: StoredRecord): string[] {
  const { key, value } = decodeRecord(topic, record);
  const members = (value?.['members'] ?? []) as readonly { readonly assignment: unknown }[];
  const names = listNames([key, topic === TRANSACTION_STATE && value]);
  for (const { assignment } of members) narrowMessage({ assignment }, (name) => names.push(name) > 0);
  return names.flatMap(([kind, name]) => (kind === 'topic' ? name : []));
}

/**
 * Returns the time at which a record's ID or group began to use its topics, or undefined for a tombstone. A transaction can end, and
 * offsets can be removed, after their topic has been replaced.
 */
export function findUseTime(topic: string, record: StoredRecord): number | undefined {
  const { value } = decodeRecord(topic, record);
  return value && Number(value['transactionStartTimestampMs'] ?? record.timestamp);
}

/**
 * Returns a record without the topics that are out of scope, which is the same object if it has none. Returns undefined if its key is out
 * of scope or it cannot be decoded.
 */
export function narrowRecord(
  topic: string,
  record: StoredRecord,
  scope: NameScope,
): StoredRecord | undefined {
  const decoded = decodeKey(topic, record);
  const { allows } = scope.at({ atMs: record.timestamp });
  if (decoded === undefined || narrow(decoded.key, allows) === undefined) return undefined;
  const { key, definition } = decoded;
  const isEarlier = record.timestamp < scope.sinceMs && ('transactionalId' in key || 'topic' in key);
  if (isEarlier || 'regularExpression' in key) return undefined;
  if (record.value === null) return record;
  // A group keeps all its members, without which its leader and assignments would be inconsistent.
  const value = narrowStored(definition, record.value, (name) => name[0] === 'clientId' || allows(name));
  if (value === record.value) return record;
  // A topology refers to its topics by their index.
  return value && definition.name !== 'StreamsGroupTopologyValue' ? { ...record, value } : undefined;
}

/** Returns true if a filtered export keeps the record or the marker at an offset of a coordinator's partition. */
export async function isRecordKept(
  { partitions, scanLog }: ScannedLogs,
  pin: RecordPin,
  scope: NameScope,
  task: Task,
): Promise<boolean> {
  const logs = { partitions: partitions.filter((each) => isSamePartition(each, pin)), scanLog };
  for await (const { head, marker } of scanBatches(logs, () => true, task))
    if (marker && head.baseOffset === pin.offset)
      return scope.allows(['producerId', String(head.producerId)]);
  let isKept = false;
  await visitTopic(logs, pin.topic, task, (record) => {
    isKept ||= record.offset === pin.offset && narrowRecord(pin.topic, record, scope) !== undefined;
  });
  return isKept;
}

/** Like `narrow`, but also narrows the consumer protocol's bytes, and clears the fields in which names cannot be found. */
export function narrowMessage<T>(message: T, allows: NameFilter): T | undefined {
  const visit = (value: unknown, field: string): unknown => {
    if (field === 'subscribedTopicRegex' || field === 'transactionalIdPattern') return value ? null : value;
    if (typeof value !== 'object' || value === null) return value;
    if (Buffer.isBuffer(value)) return narrowBytes(value, field, allows);
    if (Array.isArray(value)) {
      const items = field === 'sourceTopicRegex' ? [] : value.map((item) => visit(item, field));
      return value.every((item, index) => item === items[index]) ? value : items;
    }
    let result = value;
    for (const [key, item] of Object.entries(value)) {
      const visited = visit(item, key);
      if (visited !== item) result = { ...result, [key]: visited };
    }
    return result;
  };
  return narrow(visit(message, '') as T, allows);
}

function narrowBytes(bytes: Buffer, field: string, allows: NameFilter): Buffer {
  if (field === 'records' || bytes.length <= USER_DATA_BYTES_MAX) return bytes;
  const definition = CONSUMER_PROTOCOL_FIELDS.get(field);
  return (definition && narrowStored(definition, bytes, allows)) ?? Buffer.alloc(0);
}

function narrowStored(definition: StoredDefinition, bytes: Buffer, allows: NameFilter): Buffer | undefined {
  return tryCodec(() => {
    const { version, value } = decodeStored(definition, bytes);
    const narrowed = narrowMessage(value, allows);
    // Encoding also drops unknown tagged fields and trailing bytes.
    const encoded = narrowed && encodeStored(definition, version, narrowed);
    return encoded?.equals(bytes) ? bytes : encoded;
  });
}

function decodeRecord(topic: string, record: StoredRecord) {
  const decoded = decodeKey(topic, record);
  const value = decoded && record.value ? tryDecode(decoded.definition, record.value)?.value : undefined;
  return { key: decoded?.key, value };
}

/** Returns a record's key and the schema of its value. */
function decodeKey(topic: string, record: StoredRecord) {
  if (record.key === null || record.key.length < 2) return undefined;
  const type = record.key.readInt16BE(0);
  const schemas = findRecordSchemas(topic)?.find((candidate) => candidate.type === type);
  const key = schemas && tryDecode(schemas.key, record.key)?.value;
  return schemas && key && { key, definition: schemas.value };
}

function tryDecode(definition: StoredDefinition, bytes: Buffer) {
  return tryCodec(() => decodeStored(definition, bytes));
}

/** Returns the result of decoding or encoding, or undefined if the data does not match its schema. */
export function tryCodec<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
