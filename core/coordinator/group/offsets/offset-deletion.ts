/**
 * Deletes committed offsets, including pending transactional offsets, by partition or group.
 * @see Kafka's `OffsetMetadataManager.deleteOffsets`, `ClassicGroup.validateOffsetDelete`
 */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { CoordinatorResult } from '../../runtime/coordinator-shard.ts';
import { CONSUMER_PROTOCOL_TYPE } from '../classic/classic-group.ts';
import { createConsumerGroupTombstones } from '../consumer/member-records.ts';
import type { GroupRecord } from '../group-records.ts';
import type { GroupResult } from '../group-result.ts';
import { GroupResultDraft, responseOnly } from '../group-result.ts';
import type { GroupShard } from '../group-shard.ts';
import { subscribedTopicFilter } from './offset-expiry.ts';

/** The result of OffsetDelete. An `error` other than NONE applies to all partitions. */
export interface OffsetDeletionResult {
  readonly error: ErrorName;
  /** Per-partition errors, in request order. */
  readonly errors: readonly ErrorName[];
}

/** Returns tombstones for the requested offsets, except those of topics that the group subscribes to. */
export function prepareOffsetDeletion(
  shard: GroupShard,
  groupId: string,
  partitions: readonly TopicPartition[],
): CoordinatorResult<GroupRecord, OffsetDeletionResult> {
  const errorResult = (error: ErrorName) => ({ records: [], response: { error, errors: [] } });
  const group = shard.groups.get(groupId);
  if (group === undefined) return errorResult('GROUP_ID_NOT_FOUND');
  const hasConsumerProtocolType = group.type === 'consumer' || group.protocolType === CONSUMER_PROTOCOL_TYPE;
  if (!group.isEmpty && !hasConsumerProtocolType) return errorResult('NON_EMPTY_GROUP');
  const isSubscribedTopic = subscribedTopicFilter(group);
  const isSubscribed = ({ topic }: TopicPartition): boolean => isSubscribedTopic(topic);
  const deletable = partitions.filter((topicPartition) => !isSubscribed(topicPartition));
  return {
    records: deletable
      .filter(
        (topicPartition) =>
          shard.offsets.get(groupId, topicPartition) !== undefined ||
          shard.offsets.isPending(groupId, topicPartition),
      )
      .map((topicPartition) => createTombstone(groupId, topicPartition)),
    response: {
      error: 'NONE',
      errors: partitions.map((topicPartition) =>
        isSubscribed(topicPartition) ? 'GROUP_SUBSCRIBED_TO_TOPIC' : 'NONE',
      ),
    },
  };
}

/** Returns tombstones for an empty group and its committed and pending offsets. */
export function prepareGroupDeletion(shard: GroupShard, groupId: string): GroupResult<ErrorName> {
  const group = shard.groups.get(groupId);
  if (group === undefined) return responseOnly('GROUP_ID_NOT_FOUND');
  if (!group.isEmpty) return responseOnly('NON_EMPTY_GROUP');
  const topicPartitions = new Map<string, TopicPartition>();
  for (const topicPartition of shard.offsets.all(groupId))
    topicPartitions.set(partitionName(topicPartition), topicPartition);
  for (const topicPartition of shard.offsets.allPending(groupId))
    topicPartitions.set(partitionName(topicPartition), topicPartition);
  const draft = new GroupResultDraft();
  draft.add(
    ...[...topicPartitions.values()].map((topicPartition) => createTombstone(groupId, topicPartition)),
  );
  if (group.type === 'consumer') {
    draft.add(...createConsumerGroupTombstones(group));
  } else {
    draft.add({ kind: 'group', group: groupId, value: null });
    draft.afterAppend(() => shard.closeGroup(group));
  }
  return draft.build('NONE');
}

function createTombstone(group: string, { topic, partition }: TopicPartition): GroupRecord {
  return { kind: 'offset', group, topic, partition, value: null };
}
