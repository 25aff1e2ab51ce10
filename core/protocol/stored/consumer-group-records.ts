import { defineStored } from '../schema/api.ts';
import { array, bytes, exactInt64, int8, int32, int64, string, struct, uuid } from '../schema/field.ts';
import type { CoordinatorRecordType } from './coordinator-record-type.ts';
import { defineGroupKey, defineMemberKey } from './coordinator-record-type.ts';

const V0 = { versions: [0, 0], flexibleSince: 0 } as const;

const assignedPartitions = array(
  struct({
    topicId: uuid(),
    partitions: array(int32()),
    assignmentEpochs: array(int32(), { nullable: true, tag: 0 }),
  }),
);

/** A member's client details and subscription. */
export const ConsumerGroupMemberMetadataValue = defineStored({
  name: 'ConsumerGroupMemberMetadataValue',
  ...V0,
  shape: struct({
    instanceId: string({ nullable: true }),
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    subscribedTopicNames: array(string()),
    subscribedTopicRegex: string({ nullable: true }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    serverAssignor: string({ nullable: true }),
    classicMemberMetadata: struct(
      {
        sessionTimeoutMs: int32(),
        supportedProtocols: array(struct({ name: string(), metadata: bytes() })),
      },
      { nullable: true, tag: 0 },
    ),
  }),
});

/** Metadata of the subscribed topics, written by Kafka 4.0. Later versions write only its tombstone. */
export const ConsumerGroupPartitionMetadataValue = defineStored({
  name: 'ConsumerGroupPartitionMetadataValue',
  ...V0,
  shape: struct({
    topics: array(
      struct({
        topicId: uuid(),
        topicName: string(),
        numPartitions: int32(),
        partitionMetadata: array(struct({ partition: int32(), racks: array(string()) })),
      }),
    ),
  }),
});

export const ConsumerGroupRegularExpressionKey = defineStored({
  name: 'ConsumerGroupRegularExpressionKey',
  versions: [16, 16],
  shape: struct({ groupId: string(), regularExpression: string() }),
});

/** The group epoch and the metadata hash of the subscribed topics. */
export const ConsumerGroupMetadataValue = defineStored({
  name: 'ConsumerGroupMetadataValue',
  ...V0,
  shape: struct({ epoch: int32(), metadataHash: exactInt64({ default: 0n, tag: 0 }) }),
});

/** The group epoch for which the target assignment was computed. */
export const ConsumerGroupTargetAssignmentMetadataValue = defineStored({
  name: 'ConsumerGroupTargetAssignmentMetadataValue',
  ...V0,
  shape: struct({
    assignmentEpoch: int32(),
    assignmentTimestamp: int64({ default: 0, tag: 0, ignorable: true }),
  }),
});

/** A member's target assignment. */
export const ConsumerGroupTargetAssignmentMemberValue = defineStored({
  name: 'ConsumerGroupTargetAssignmentMemberValue',
  ...V0,
  shape: struct({ topicPartitions: array(struct({ topicId: uuid(), partitions: array(int32()) })) }),
});

/** A member's assigned partitions and partitions pending revocation. */
export const ConsumerGroupCurrentMemberAssignmentValue = defineStored({
  name: 'ConsumerGroupCurrentMemberAssignmentValue',
  ...V0,
  shape: struct({
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    state: int8(),
    assignedPartitions,
    partitionsPendingRevocation: assignedPartitions,
  }),
});

/** The topics that a regex subscription resolves to. */
export const ConsumerGroupRegularExpressionValue = defineStored({
  name: 'ConsumerGroupRegularExpressionValue',
  ...V0,
  shape: struct({ topics: array(string()), version: int64(), timestamp: int64() }),
});

export const ConsumerGroupMetadataKey = defineGroupKey('ConsumerGroupMetadataKey', 3);
export const ConsumerGroupPartitionMetadataKey = defineGroupKey('ConsumerGroupPartitionMetadataKey', 4);
export const ConsumerGroupMemberMetadataKey = defineMemberKey('ConsumerGroupMemberMetadataKey', 5);
export const ConsumerGroupTargetAssignmentMetadataKey = defineGroupKey(
  'ConsumerGroupTargetAssignmentMetadataKey',
  6,
);
export const ConsumerGroupTargetAssignmentMemberKey = defineMemberKey(
  'ConsumerGroupTargetAssignmentMemberKey',
  7,
);
export const ConsumerGroupCurrentMemberAssignmentKey = defineMemberKey(
  'ConsumerGroupCurrentMemberAssignmentKey',
  8,
);

/** Records of consumer groups (KIP-848) in __consumer_offsets, as Kafka 4.3 writes them. */
export const CONSUMER_GROUP_RECORDS: readonly CoordinatorRecordType[] = [
  { type: 3, key: ConsumerGroupMetadataKey, value: ConsumerGroupMetadataValue },
  { type: 4, key: ConsumerGroupPartitionMetadataKey, value: ConsumerGroupPartitionMetadataValue },
  { type: 5, key: ConsumerGroupMemberMetadataKey, value: ConsumerGroupMemberMetadataValue },
  {
    type: 6,
    key: ConsumerGroupTargetAssignmentMetadataKey,
    value: ConsumerGroupTargetAssignmentMetadataValue,
  },
  { type: 7, key: ConsumerGroupTargetAssignmentMemberKey, value: ConsumerGroupTargetAssignmentMemberValue },
  { type: 8, key: ConsumerGroupCurrentMemberAssignmentKey, value: ConsumerGroupCurrentMemberAssignmentValue },
  { type: 16, key: ConsumerGroupRegularExpressionKey, value: ConsumerGroupRegularExpressionValue },
];
