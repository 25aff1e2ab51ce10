/**
 * Consumer group records in __consumer_offsets: types 3 to 8 and 16.
 * @see KIP-848, KIP-1101 (metadata hash)
 */

import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import {
  ConsumerGroupCurrentMemberAssignmentKey,
  ConsumerGroupCurrentMemberAssignmentValue,
  ConsumerGroupMemberMetadataKey,
  ConsumerGroupMemberMetadataValue,
  ConsumerGroupMetadataKey,
  ConsumerGroupMetadataValue,
  ConsumerGroupPartitionMetadataKey,
  ConsumerGroupPartitionMetadataValue,
  ConsumerGroupRegularExpressionKey,
  ConsumerGroupRegularExpressionValue,
  ConsumerGroupTargetAssignmentMemberKey,
  ConsumerGroupTargetAssignmentMemberValue,
  ConsumerGroupTargetAssignmentMetadataKey,
  ConsumerGroupTargetAssignmentMetadataValue,
} from '#core/protocol/stored/consumer-group-records.ts';
import type { EncodedRecord } from '../../runtime/coordinator-shard.ts';
import {
  type Assignment,
  type EpochAssignment,
  type TopicPartitions,
  toOrderedPartitionEpochs,
  toTopicPartitions,
} from './assignment.ts';
import type { ResolvedRegex } from './consumer-group.ts';
import { type ConsumerMember, MEMBER_STATES, type MemberState } from './consumer-member.ts';

const VALUE_VERSION = 0;

/** A member's client details and subscription. */
export type MemberMetadata = Pick<
  ConsumerMember,
  | 'instanceId'
  | 'rackId'
  | 'clientId'
  | 'clientHost'
  | 'subscribedTopicNames'
  | 'subscribedTopicRegex'
  | 'rebalanceTimeoutMs'
  | 'serverAssignor'
  | 'classic'
>;

/** A member's epoch, reconciliation state and assigned partitions. */
export type CurrentAssignment = Pick<
  ConsumerMember,
  'memberEpoch' | 'previousMemberEpoch' | 'state' | 'assigned' | 'pendingRevocation'
>;

interface GroupScopedRecord<K extends string, V> {
  readonly kind: K;
  readonly group: string;
  readonly value: V | null;
}
interface MemberScopedRecord<K extends string, V> extends GroupScopedRecord<K, V> {
  readonly memberId: string;
}

/** A decoded consumer group record. A null value is a tombstone. */
export type ConsumerGroupRecord =
  | GroupScopedRecord<'groupEpoch', { readonly epoch: number; readonly metadataHash: bigint }>
  /** Only tombstones are written. Values come from Kafka 4.0, and only their presence matters. */
  | GroupScopedRecord<'partitionMetadata', true>
  | MemberScopedRecord<'member', MemberMetadata>
  | GroupScopedRecord<'targetEpoch', { readonly epoch: number; readonly timestampMs: number }>
  | MemberScopedRecord<'target', Assignment>
  | MemberScopedRecord<'currentAssignment', CurrentAssignment>
  | (GroupScopedRecord<'regex', ResolvedRegex> & { readonly regex: string });

/** The record type IDs that prefix the keys. */
const CONSUMER_GROUP_RECORD_TYPES = {
  groupEpoch: 3,
  partitionMetadata: 4,
  member: 5,
  targetEpoch: 6,
  target: 7,
  currentAssignment: 8,
  regex: 16,
} as const satisfies { readonly [K in ConsumerGroupRecord['kind']]: number };

/** Serialises the key and value of a consumer group record. */
export function encodeConsumerGroupRecord(record: ConsumerGroupRecord): EncodedRecord {
  return { key: encodeKey(record), value: encodeValue(record) };
}

function encodeKey(record: ConsumerGroupRecord): Buffer {
  const type = CONSUMER_GROUP_RECORD_TYPES[record.kind];
  const groupId = record.group;
  switch (record.kind) {
    case 'groupEpoch':
      return encodeStored(ConsumerGroupMetadataKey, type, { groupId });
    case 'partitionMetadata':
      return encodeStored(ConsumerGroupPartitionMetadataKey, type, { groupId });
    case 'member':
      return encodeStored(ConsumerGroupMemberMetadataKey, type, { groupId, memberId: record.memberId });
    case 'targetEpoch':
      return encodeStored(ConsumerGroupTargetAssignmentMetadataKey, type, { groupId });
    case 'target':
      return encodeStored(ConsumerGroupTargetAssignmentMemberKey, type, {
        groupId,
        memberId: record.memberId,
      });
    case 'currentAssignment':
      return encodeStored(ConsumerGroupCurrentMemberAssignmentKey, type, {
        groupId,
        memberId: record.memberId,
      });
    case 'regex':
      return encodeStored(ConsumerGroupRegularExpressionKey, type, {
        groupId,
        regularExpression: record.regex,
      });
  }
}

function encodeValue(record: ConsumerGroupRecord): Buffer | null {
  if (record.value === null) return null;
  switch (record.kind) {
    case 'groupEpoch':
      return encodeStored(ConsumerGroupMetadataValue, VALUE_VERSION, record.value);
    case 'partitionMetadata':
      return encodeStored(ConsumerGroupPartitionMetadataValue, VALUE_VERSION, { topics: [] });
    case 'member':
      return encodeMember(record.value);
    case 'targetEpoch':
      return encodeStored(ConsumerGroupTargetAssignmentMetadataValue, VALUE_VERSION, {
        assignmentEpoch: record.value.epoch,
        assignmentTimestamp: record.value.timestampMs,
      });
    case 'target':
      return encodeStored(ConsumerGroupTargetAssignmentMemberValue, VALUE_VERSION, {
        topicPartitions: toTopicPartitions(record.value),
      });
    case 'currentAssignment':
      return encodeCurrentAssignment(record.value);
    case 'regex':
      return encodeStored(ConsumerGroupRegularExpressionValue, VALUE_VERSION, {
        topics: [...record.value.topics].sort(),
        version: record.value.version,
        timestamp: record.value.timestampMs,
      });
  }
}

function encodeMember(value: MemberMetadata): Buffer {
  return encodeStored(ConsumerGroupMemberMetadataValue, VALUE_VERSION, {
    instanceId: value.instanceId,
    rackId: value.rackId,
    clientId: value.clientId,
    clientHost: value.clientHost,
    subscribedTopicNames: [...value.subscribedTopicNames].sort(),
    subscribedTopicRegex: value.subscribedTopicRegex,
    rebalanceTimeoutMs: value.rebalanceTimeoutMs,
    serverAssignor: value.serverAssignor,
    classicMemberMetadata: value.classic,
  });
}

function encodeCurrentAssignment(value: CurrentAssignment): Buffer {
  return encodeStored(ConsumerGroupCurrentMemberAssignmentValue, VALUE_VERSION, {
    memberEpoch: value.memberEpoch,
    previousMemberEpoch: value.previousMemberEpoch,
    state: MEMBER_STATES[value.state],
    assignedPartitions: toStoredAssignment(value.assigned),
    partitionsPendingRevocation: toStoredAssignment(value.pendingRevocation),
  });
}

function toStoredAssignment(assignment: EpochAssignment) {
  return toOrderedPartitionEpochs(assignment).map(({ topicId, partitions, epochs }) => ({
    topicId,
    partitions,
    assignmentEpochs: epochs,
  }));
}

/**
 * Decodes a consumer group record of __consumer_offsets (types 3 to 8 and 16). Returns undefined for other types.
 * @throws {DecodeError} If the key or value is malformed.
 */
export function decodeConsumerGroupRecord(
  type: number,
  key: Buffer,
  value: Buffer | null,
): ConsumerGroupRecord | undefined {
  switch (type) {
    case CONSUMER_GROUP_RECORD_TYPES.groupEpoch:
      return {
        kind: 'groupEpoch',
        group: decodeStored(ConsumerGroupMetadataKey, key).value.groupId,
        value: decodeNullable(ConsumerGroupMetadataValue, value),
      };
    case CONSUMER_GROUP_RECORD_TYPES.partitionMetadata:
      return {
        kind: 'partitionMetadata',
        group: decodeStored(ConsumerGroupPartitionMetadataKey, key).value.groupId,
        value: value === null ? null : true,
      };
    case CONSUMER_GROUP_RECORD_TYPES.targetEpoch:
      return {
        kind: 'targetEpoch',
        group: decodeStored(ConsumerGroupTargetAssignmentMetadataKey, key).value.groupId,
        value: mapNullable(decodeNullable(ConsumerGroupTargetAssignmentMetadataValue, value), (stored) => ({
          epoch: stored.assignmentEpoch,
          timestampMs: stored.assignmentTimestamp,
        })),
      };
    case CONSUMER_GROUP_RECORD_TYPES.regex:
      return decodeRegex(key, value);
    default:
      return decodeMemberRecord(type, key, value);
  }
}

function decodeRegex(key: Buffer, value: Buffer | null): ConsumerGroupRecord {
  const { groupId, regularExpression } = decodeStored(ConsumerGroupRegularExpressionKey, key).value;
  return {
    kind: 'regex',
    group: groupId,
    regex: regularExpression,
    value: mapNullable(decodeNullable(ConsumerGroupRegularExpressionValue, value), (stored) => ({
      topics: new Set(stored.topics),
      version: stored.version,
      timestampMs: stored.timestamp,
    })),
  };
}

function decodeMemberRecord(
  type: number,
  key: Buffer,
  value: Buffer | null,
): ConsumerGroupRecord | undefined {
  switch (type) {
    case CONSUMER_GROUP_RECORD_TYPES.member: {
      const { groupId: group, memberId } = decodeStored(ConsumerGroupMemberMetadataKey, key).value;
      return { kind: 'member', group, memberId, value: mapNullable(value, decodeMember) };
    }
    case CONSUMER_GROUP_RECORD_TYPES.target: {
      const { groupId: group, memberId } = decodeStored(ConsumerGroupTargetAssignmentMemberKey, key).value;
      const target = mapNullable(
        decodeNullable(ConsumerGroupTargetAssignmentMemberValue, value),
        ({ topicPartitions }) => toAssignment(topicPartitions),
      );
      return { kind: 'target', group, memberId, value: target };
    }
    case CONSUMER_GROUP_RECORD_TYPES.currentAssignment: {
      const { groupId: group, memberId } = decodeStored(ConsumerGroupCurrentMemberAssignmentKey, key).value;
      return {
        kind: 'currentAssignment',
        group,
        memberId,
        value: mapNullable(value, decodeCurrentAssignment),
      };
    }
    default:
      return undefined;
  }
}

function decodeNullable<D extends StoredDefinition>(definition: D, value: Buffer | null) {
  return mapNullable(value, (bytes) => decodeStored(definition, bytes).value);
}

function mapNullable<T, U>(value: T | null, transform: (value: T) => U): U | null {
  return value === null ? null : transform(value);
}

function toAssignment(topicPartitions: readonly TopicPartitions[]): Assignment {
  return new Map(topicPartitions.map(({ topicId, partitions }) => [topicId, new Set(partitions)]));
}

function decodeMember(bytes: Buffer): MemberMetadata {
  const { value } = decodeStored(ConsumerGroupMemberMetadataValue, bytes);
  const { classicMemberMetadata: classic, subscribedTopicNames, subscribedTopicRegex, ...rest } = value;
  return {
    ...rest,
    subscribedTopicNames: new Set(subscribedTopicNames),
    subscribedTopicRegex: subscribedTopicRegex ?? '',
    classic: mapNullable(classic, ({ sessionTimeoutMs, supportedProtocols }) => ({
      sessionTimeoutMs,
      // Copy the metadata, because the segment's read buffer is reused.
      supportedProtocols: supportedProtocols.map(({ name, metadata }) => ({
        name,
        metadata: Buffer.from(metadata),
      })),
    })),
  };
}

function decodeCurrentAssignment(bytes: Buffer): CurrentAssignment {
  const { value } = decodeStored(ConsumerGroupCurrentMemberAssignmentValue, bytes);
  const { memberEpoch, previousMemberEpoch, state } = value;
  // Records written before KIP-1251 have no assignment epochs.
  const fallback = Math.max(memberEpoch, 0);
  return {
    memberEpoch,
    previousMemberEpoch,
    state: toMemberState(state),
    assigned: toEpochAssignment(value.assignedPartitions, fallback),
    pendingRevocation: toEpochAssignment(value.partitionsPendingRevocation, fallback),
  };
}

function toMemberState(stateId: number): MemberState {
  const found = Object.entries(MEMBER_STATES).find(([, value]) => value === stateId);
  return (found?.[0] ?? 'Unknown') as MemberState;
}

function toEpochAssignment(
  stored: readonly (TopicPartitions & { readonly assignmentEpochs: readonly number[] | null })[],
  fallback: number,
): EpochAssignment {
  return new Map(
    stored.map(({ topicId, partitions, assignmentEpochs }) => {
      const epochs = assignmentEpochs?.length === partitions.length ? assignmentEpochs : undefined;
      return [topicId, new Map(partitions.map((partition, i) => [partition, epochs?.[i] ?? fallback]))];
    }),
  );
}
