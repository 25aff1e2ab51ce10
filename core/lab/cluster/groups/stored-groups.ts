import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { describeClassicGroup, describeConsumerGroup } from '#core/coordinator/group/group-descriptions.ts';
import { decodeGroupRecord, type GroupRecord } from '#core/coordinator/group/group-records.ts';
import { loadClassicGroup } from '#core/coordinator/group/group-shard.ts';
import { GroupTable } from '#core/coordinator/group/group-table.ts';
import { OffsetStore } from '#core/coordinator/group/offsets/offset-store.ts';
import { PARTITION_METADATA_FILE } from '#core/format/file-names.ts';
import { walkBatches } from '#core/inspect/pages/walk-batches.ts';
import { tryReadText } from '#core/inspect/read/file-access.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import type { GroupView } from '#core/lab-api/views/group-views.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { parsePartitionMetadata } from '#core/protocol/stored/text-files.ts';
import { toGroupView } from './group-views.ts';

/** The replayed state of one `__consumer_offsets` partition. */
interface Shard {
  readonly groups: GroupTable;
  readonly offsets: OffsetStore;
}

/**
 * Returns the groups that a coordinator would load from the `__consumer_offsets` partitions among `partitions`, or null if
 * there is no such partition. Unlike a coordinator, it skips corrupt batches.
 * @param highWatermarks By partition name.
 */
export async function readStoredGroups(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  highWatermarks: ReadonlyMap<string, number>,
  task: YieldingTask,
): Promise<readonly GroupView[] | null> {
  const logs = partitions.filter(({ topic }) => topic === CONSUMER_OFFSETS);
  if (logs.length === 0) return null;
  const names = await readTopicNames(disk, partitions, task);
  // A topic that is stored on other brokers is known only by its ID.
  const topics = { byId: (id: string) => ({ name: names.get(id) ?? id }) };
  const views: GroupView[] = [];
  for (const files of logs) {
    const { groups, offsets } = await replayPartition(disk, files, task);
    for (const group of groups.all()) {
      views.push(
        toGroupView(
          group.type === 'classic' ? describeClassicGroup(group) : describeConsumerGroup(group, topics, ''),
          { committed: [...offsets.all(group.groupId)], pending: [...offsets.allPending(group.groupId)] },
          (partition) => highWatermarks.get(partitionName(partition)),
        ),
      );
    }
  }
  return views.sort((a, b) => a.groupId.localeCompare(b.groupId));
}

async function readTopicNames(disk: Disk, partitions: readonly PartitionFiles[], task: YieldingTask) {
  const names = new Map<string | undefined, string>();
  for (const { topic, directory } of partitions) {
    const text = tryReadText(disk, `${directory}/${PARTITION_METADATA_FILE}`);
    names.set(parsePartitionMetadata(text ?? '')?.topicId, topic);
    await task.yieldIfDue();
  }
  return names;
}

async function replayPartition(disk: Disk, files: PartitionFiles, task: YieldingTask): Promise<Shard> {
  const shard = { groups: new GroupTable(), offsets: new OffsetStore() };
  const from = { segment: 0, position: 0 };
  for await (const { scanner } of walkBatches(disk, files, { from, depth: 'contents', task })) {
    if (scanner.head.magic < 2 || scanner.head.lastOffset < files.checkpointedLogStart) continue;
    try {
      await replayBatch(shard, scanner);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
    await task.yieldIfDue();
  }
  return shard;
}

/** @throws {RangeError} If a record is malformed or contradicts an earlier one. */
async function replayBatch(shard: Shard, scanner: SegmentScanner): Promise<void> {
  const { isControl, isTransactional, producerId, baseOffset } = scanner.head;
  const marker = scanner.tryReadMarker();
  if (marker !== undefined) shard.offsets.endTransaction(producerId, marker.type === 'COMMIT');
  if (isControl) return;
  for (const cursor = await scanner.records(); cursor.next();) {
    const record = cursor.key && decodeGroupRecord(cursor.key, cursor.value);
    if (record)
      replayRecord(shard, record, baseOffset + cursor.offsetDelta, isTransactional ? producerId : null);
  }
}

function replayRecord(
  { groups, offsets }: Shard,
  record: GroupRecord,
  offset: number,
  producerId: number | null,
): void {
  if (record.kind === 'group') {
    if (record.value === null) groups.remove(record.group);
    else groups.put(loadClassicGroup(record.group, record.value));
  } else if (record.kind !== 'offset') groups.replay(record);
  else if (record.value === null) offsets.delete(record.group, record);
  else {
    groups.getOrCreate(record.group, record.value.commitTimestampMs);
    if (producerId === null) offsets.commit(record.group, record, record.value, offset);
    else offsets.addPendingCommit(producerId, record.group, record, record.value, offset);
  }
}
