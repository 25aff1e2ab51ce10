/**
 * `partition.metadata`, which stores the topic ID of a partition directory.
 * @see Kafka's `PartitionMetadataFile`
 */

import type { Disk } from '#core/base/disk.ts';
import { readSmallFile } from '#core/base/read-small-file.ts';
import { parsePartitionMetadata } from '#core/protocol/stored/text-files.ts';
import { PARTITION_METADATA_FILE } from './file-names.ts';

/** Returns the topic ID in Kafka's base64 format, or undefined if the file is missing or malformed. */
export function readTopicId(disk: Disk, directory: string): string | undefined {
  const path = `${directory}/${PARTITION_METADATA_FILE}`;
  if (!disk.exists(path)) return undefined;
  return parsePartitionMetadata(readSmallFile(disk, path).toString('utf8'))?.topicId;
}

/** Formats a `partition.metadata` file. */
export function formatPartitionMetadata(topicId: string): string {
  return `version: 0\ntopic_id: ${topicId}`;
}

/** Writes `partition.metadata` without fsync, because an OS crash that loses the file also loses the new partition. */
export function writeTopicId(disk: Disk, directory: string, topicId: string): void {
  using file = disk.open(`${directory}/${PARTITION_METADATA_FILE}`, 'write');
  const text = Buffer.from(formatPartitionMetadata(topicId));
  file.write(0, text);
  file.truncate(text.length);
}
