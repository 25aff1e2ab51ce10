import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { AdminDriver } from '#core/client/admin/admin-driver.ts';
import { type ErrorFields, settle, throwIfError, toResult } from '#core/client/admin/admin-result.ts';
import { fetchPartition } from '#core/client/admin/partition-requests.ts';
import type { Node } from '#core/client/network/cluster.ts';
import { decodeOffsetCommits } from '#core/inspect/stored/offset-commits.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { DescribeGroups } from '#core/protocol/messages/15-describe-groups.ts';
import { ListGroups } from '#core/protocol/messages/16-list-groups.ts';
import { ConsumerGroupDescribe } from '#core/protocol/messages/69-consumer-group-describe.ts';
import { iterateBatches } from '#core/protocol/records/batch-reader.ts';
import type { DescribedGroup, GroupOffsets } from '../../cluster/groups/group-views.ts';

/** The OffsetFetch versions that accept several groups and address topics by name. */
const BATCHED_OFFSET_FETCH = { min: 8, max: 9 };
/** Limits on the search for pending offsets: open transactions per poll, and bytes from the start of each. */
const PENDING_TRANSACTIONS_MAX = 50;
const PENDING_BYTES = 32 * 1024;

type PendingOffset = GroupOffsets['pending'][number] & { readonly group: string };

/**
 * Describes the classic and KIP-848 groups of one coordinator with their committed offsets, in at most four requests on Kafka 3.0
 * and later. Omits groups that the user may not describe.
 * @throws {KafkaError}
 */
export async function pollGroups(driver: AdminDriver, coordinator: Node) {
  const listing = await driver.request(coordinator, { api: ListGroups, body: {} });
  throwIfError(listing);
  const listIds = (type: string): string[] =>
    listing.groups
      .filter(({ groupType }) => (groupType.toLowerCase() || 'classic') === type)
      .map(({ groupId }) => groupId);
  const [classicIds, consumerIds] = [listIds('classic'), listIds('consumer')];
  const [classic, consumer, offsets] = await Promise.all([
    describeClassicGroups(driver, coordinator, classicIds),
    describeConsumerGroups(driver, coordinator, consumerIds),
    fetchOffsets(driver, coordinator, [...classicIds, ...consumerIds]),
  ]);
  const topicsByGroup = new Map(offsets.filter(isAvailable).map(({ groupId, topics }) => [groupId, topics]));
  return [...classic, ...consumer].map((group) => ({
    group,
    committed: (topicsByGroup.get(group.groupId) ?? []).flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition, committedOffset: offset }) => ({
        topic,
        partition,
        entry: { offset },
      })),
    ),
  }));
}

/** Reads the offsets of open transactions from `__consumer_offsets`, if the user may read it. No admin API returns them. */
export async function readPendingOffsets(
  driver: AdminDriver,
  partitions: readonly PartitionView[],
): Promise<PendingOffset[]> {
  const read = async (log: TopicPartition, producerId: number, firstOffset: number) => {
    const fetched = await settle(
      fetchPartition(driver, log, { offset: firstOffset, maxBytes: PENDING_BYTES }),
    );
    if (fetched instanceof KafkaError || fetched.records === null) return [];
    const pending: PendingOffset[] = [];
    for (const batch of iterateBatches(fetched.records)) {
      if (batch.producerId !== producerId) continue;
      if (batch.isControl) return [];
      for await (const { key, offset } of decodeOffsetCommits(batch))
        pending.push({ ...key, producerId, entry: { offset } });
    }
    return pending;
  };
  const open = partitions
    .filter(({ topic }) => topic === CONSUMER_OFFSETS)
    .flatMap((log) => log.openTransactions.map((transaction) => ({ log, ...transaction })))
    .slice(0, PENDING_TRANSACTIONS_MAX);
  return (
    await Promise.all(open.map(({ log, producerId, firstOffset }) => read(log, producerId, firstOffset)))
  ).flat();
}

async function describeClassicGroups(
  driver: AdminDriver,
  coordinator: Node,
  groups: readonly string[],
): Promise<DescribedGroup[]> {
  if (groups.length === 0) return [];
  const response = await driver.request(coordinator, { api: DescribeGroups, body: { groups } });
  return response.groups.filter(isAvailable).map((group) => ({
    ...group,
    state: group.groupState,
    protocol: group.protocolData,
    members: group.members.map((member) => ({
      ...member,
      metadata: member.memberMetadata,
      assignment: member.memberAssignment,
    })),
  }));
}

async function describeConsumerGroups(
  driver: AdminDriver,
  coordinator: Node,
  groupIds: readonly string[],
): Promise<DescribedGroup[]> {
  if (groupIds.length === 0) return [];
  const response = await driver.request(coordinator, {
    api: ConsumerGroupDescribe,
    body: { groupIds, includeAuthorizedOperations: false },
  });
  return response.groups.filter(isAvailable).map((group) => ({
    ...group,
    state: group.groupState,
    members: group.members.map((member) => ({
      ...member,
      subscribedTopicRegex: member.subscribedTopicRegex ?? '',
      isClassic: member.memberType === 0,
      assignment: member.assignment.topicPartitions,
      targetAssignment: member.targetAssignment.topicPartitions,
    })),
  }));
}

async function fetchOffsets(driver: AdminDriver, coordinator: Node, groupIds: readonly string[]) {
  if (groupIds.length === 0) return [];
  const groups = groupIds.map((groupId) => ({ groupId, topics: null }));
  const batched = await settle(
    driver.request(coordinator, { api: OffsetFetch, versions: BATCHED_OFFSET_FETCH, body: { groups } }),
  );
  if (!(batched instanceof KafkaError)) return batched.groups;
  if (batched.error !== 'UNSUPPORTED_VERSION') throw batched;
  return Promise.all(
    groups.map(async (body) => ({
      ...body,
      ...(await driver.request(coordinator, { api: OffsetFetch, body })),
    })),
  );
}

/** Returns false for a group that is forbidden or was just deleted. @throws {KafkaError} If its coordinator is changing. */
function isAvailable(group: ErrorFields): boolean {
  const result = toResult(group);
  if (result instanceof KafkaError && result.retriable) throw result;
  return result === group;
}
