import type { ArchiveCodecs } from '#core/base/archive-codecs.ts';
import type { Disk } from '#core/base/disk.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { PARTITION_METADATA_FILE } from '#core/format/file-names.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';
import { formatPartitionMetadata, readTopicId } from '#core/log/directory/partition-metadata.ts';
import { uuidFromBytes } from '#core/protocol/uuid.ts';
import { createMemoryFile, referenceFileIfExists, type SnapshotFile } from './log-snapshot.ts';

/**
 * Returns a partition's `partition.metadata` for export. Current brokers require a topic ID, so if there is none
 * (before Kafka 2.8), one is derived from the topic name.
 */
export function createTopicIdFiles(
  { disk, packing, nowMs }: { readonly disk: Disk; readonly packing: ArchiveCodecs; readonly nowMs: number },
  files: PartitionFiles,
): readonly SnapshotFile[] {
  const path = `${partitionName(files)}/${PARTITION_METADATA_FILE}`;
  const topicId = readTopicId(disk, files.directory);
  if (topicId !== undefined)
    return referenceFileIfExists(disk, `${files.directory}/${PARTITION_METADATA_FILE}`, path);
  const digest = packing.sha256();
  digest.update(Buffer.from(`fencepost topic id of ${files.topic}`));
  const bytes = Buffer.from(digest.hex().slice(0, 32), 'hex');
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x40, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  // Kafka's topic IDs never start with a dash in base64.
  bytes.writeUInt8(bytes.readUInt8(0) & 0x7f, 0);
  return [createMemoryFile(path, formatPartitionMetadata(uuidFromBytes(bytes)), nowMs)];
}

/** Reports the topics for which an ID was generated. */
export function checkTopicIds(disk: Disk, partitions: readonly PartitionFiles[]): readonly SnapshotCheck[] {
  const withoutId = partitions.filter(({ directory }) => readTopicId(disk, directory) === undefined);
  const topics = new Set(withoutId.map(({ topic }) => topic));
  return [...topics].map((topic) => ({ check: 'topicIdMade', outcome: 'note', params: { topic } }));
}
