/**
 * Decodes records of `__transaction_state` and `__consumer_offsets` using their key and value schemas.
 * @see Kafka's `DumpLogSegments.CoordinatorRecordMessageParser`, `CoordinatorRecordSerde`
 */
import { ByteReader, DecodeError } from '#core/protocol/byte-reader.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { CONSUMER_GROUP_RECORDS } from '#core/protocol/stored/consumer-group-records.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import type { CoordinatorRecordType } from '#core/protocol/stored/coordinator-record-type.ts';
import { GroupMetadataKey, GroupMetadataValue } from '#core/protocol/stored/group-metadata.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { SHARE_GROUP_RECORDS } from '#core/protocol/stored/share-group-records.ts';
import { STREAMS_GROUP_RECORDS } from '#core/protocol/stored/streams-group-records.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import type { JsonNode } from '../dump/record-json.ts';
import { decodeToJson } from '../dump/record-json.ts';

/** Record schemas of `__transaction_state`. */
export const TRANSACTION_RECORDS: readonly CoordinatorRecordType[] = [
  { type: 0, key: TransactionLogKey, value: TransactionLogValue },
];

/** Record schemas of `__consumer_offsets`. */
export const GROUP_RECORDS: readonly CoordinatorRecordType[] = [
  // Brokers before 0.9 wrote type 0, whose value uses the version 0 schema.
  { type: 0, key: OffsetCommitKey, value: { ...OffsetCommitValue, versions: [0, 0] } },
  { type: 1, key: OffsetCommitKey, value: OffsetCommitValue },
  { type: 2, key: GroupMetadataKey, value: GroupMetadataValue },
  ...CONSUMER_GROUP_RECORDS,
  ...SHARE_GROUP_RECORDS,
  ...STREAMS_GROUP_RECORDS,
];

const SCHEMAS_BY_TOPIC: { readonly [topic: string]: readonly CoordinatorRecordType[] } = {
  __transaction_state: TRANSACTION_RECORDS,
  __consumer_offsets: GROUP_RECORDS,
};

/** Returns the record schemas of a coordinator's topic, or undefined for other topics. */
export function findRecordSchemas(topic: string | null): readonly CoordinatorRecordType[] | undefined {
  return topic !== null && Object.hasOwn(SCHEMAS_BY_TOPIC, topic) ? SCHEMAS_BY_TOPIC[topic] : undefined;
}

/** The reason why a key or value cannot be decoded. */
export type RecordDecodeProblem =
  | { readonly kind: 'unknownType'; readonly type: number }
  | { readonly kind: 'unknownVersion'; readonly type: number; readonly version: number }
  /** Too short for the two-byte type or version. */
  | { readonly kind: 'noVersion'; readonly part: RecordPart }
  | {
      readonly kind: 'unreadable';
      readonly part: RecordPart;
      readonly version: number;
      readonly reason: string;
    };

type RecordPart = 'key' | 'value';

/** A coordinator record whose key was decoded successfully. */
export interface DecodedCoordinatorRecord {
  readonly kind: 'record';
  readonly record: CoordinatorRecordType;
  readonly key: JsonNode;
  /** Null for a tombstone. */
  readonly value:
    | { readonly kind: 'read'; readonly version: number; readonly node: JsonNode }
    | null
    | RecordDecodeProblem;
}

/** Decodes a record with the schema that matches its key type. Decode errors are returned, not thrown. */
export function decodeCoordinatorRecord(
  schemas: readonly CoordinatorRecordType[],
  { key, value }: { readonly key: Buffer; readonly value: Buffer | null },
): DecodedCoordinatorRecord | RecordDecodeProblem {
  const keyReader = new ByteReader(key);
  if (keyReader.remaining < 2) return { kind: 'noVersion', part: 'key' };
  const type = keyReader.int16();
  const record = schemas.find((candidate) => candidate.type === type);
  if (record === undefined) return { kind: 'unknownType', type };
  const decodedKey = decodePart(record.key, keyReader, { version: type, part: 'key' });
  if (decodedKey.kind === 'unreadable') return decodedKey;
  return {
    kind: 'record',
    record,
    key: decodedKey.node,
    value: value === null ? null : decodeValue(record, value),
  };
}

function decodeValue(
  record: CoordinatorRecordType,
  value: Buffer,
): NonNullable<DecodedCoordinatorRecord['value']> {
  const reader = new ByteReader(value);
  if (reader.remaining < 2) return { kind: 'noVersion', part: 'value' };
  const version = reader.int16();
  const [min, max] = record.value.versions;
  if (version < min || version > max) return { kind: 'unknownVersion', type: record.type, version };
  const found = decodePart(record.value, reader, { version, part: 'value' });
  if (found.kind === 'unreadable') return found;
  const node = record.value === GroupMetadataValue ? decodeConsumerProtocol(found.node) : found.node;
  return { kind: 'read', version, node };
}

function decodePart(
  definition: StoredDefinition,
  reader: ByteReader,
  { version, part }: { readonly version: number; readonly part: RecordPart },
): { readonly kind: 'read'; readonly node: JsonNode } | Extract<RecordDecodeProblem, { kind: 'unreadable' }> {
  try {
    return { kind: 'read', node: decodeToJson(definition, reader, version) };
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return { kind: 'unreadable', part, version, reason: error.message };
  }
}

/** Decodes the members' subscription and assignment bytes if the group uses the consumer protocol. */
function decodeConsumerProtocol(group: JsonNode): JsonNode {
  if (group.kind !== 'object') return group;
  const protocolType = group.fields.get('protocolType');
  const members = group.fields.get('members');
  if (protocolType?.kind !== 'text' || protocolType.text !== 'consumer' || members?.kind !== 'array')
    return group;
  const items = members.items.map((member) => {
    if (member.kind !== 'object') return member;
    const fields = new Map(member.fields);
    replaceBytes(fields, 'subscription', ConsumerProtocolSubscription);
    replaceBytes(fields, 'assignment', ConsumerProtocolAssignment);
    return { kind: 'object', fields } as const;
  });
  return { kind: 'object', fields: new Map(group.fields).set('members', { kind: 'array', items }) };
}

function replaceBytes(fields: Map<string, JsonNode>, name: string, definition: StoredDefinition): void {
  const node = fields.get(name);
  if (node?.kind !== 'bytes') return;
  try {
    const reader = new ByteReader(node.bytes);
    fields.set(name, decodeToJson(definition, reader, reader.int16()));
  } catch (error) {
    // Keep the raw bytes if they do not parse.
    if (!(error instanceof DecodeError)) throw error;
  }
}
