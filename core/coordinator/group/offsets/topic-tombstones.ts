import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { TopicImage } from '../consumer/topic-image.ts';
import type { GroupRecord, OffsetEntry } from '../group-records.ts';
import type { GroupTable } from '../group-table.ts';
import type { OffsetStore } from './offset-store.ts';

/**
 * Returns tombstones for every group's committed and pending offsets of deleted topics.
 * @param deletedTopics The names of the deleted topics, by topic ID. Undefined selects every topic that is
 * not in `topics`.
 */
export function createTopicTombstones(
  { groups, offsets }: { readonly groups: GroupTable; readonly offsets: OffsetStore },
  deletedTopics: ReadonlyMap<string, string> | undefined,
  topics: TopicImage,
): GroupRecord[] {
  const deletedNames = deletedTopics && new Set(deletedTopics.values());
  // Transactional commits have no topic ID, so they are kept if they could belong to a new topic with the
  // same name.
  const matchesDeletedTopic = ({
    topic,
    entry,
  }: TopicPartition & { readonly entry: OffsetEntry }): boolean =>
    entry.topicId === ZERO_UUID
      ? (deletedNames?.has(topic) ?? true) && topics.byName(topic) === undefined
      : (deletedTopics?.has(entry.topicId) ?? topics.byId(entry.topicId) === undefined);
  return [...groups.all()].flatMap(({ groupId }) => {
    const topicPartitions = new Map<string, TopicPartition>();
    for (const stored of [...offsets.all(groupId), ...offsets.allPending(groupId)]) {
      if (matchesDeletedTopic(stored)) topicPartitions.set(partitionName(stored), stored);
    }
    return [...topicPartitions.values()].map(
      ({ topic, partition }): GroupRecord => ({
        kind: 'offset',
        group: groupId,
        topic,
        partition,
        value: null,
      }),
    );
  });
}
