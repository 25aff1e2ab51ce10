import { defineMessages } from '#core/base/message.ts';

/** Reasons why a path cannot be opened as a Kafka log, and notes on directories that are opened together. */
export const pathMessage = defineMessages({
  'path.unreadable': '{path} cannot be read: {reason}',
  'path.brokenLink': 'it is a broken symbolic link; restore its target or remove the link',
  'path.directory': 'it is a directory, not a regular file; move it elsewhere',
  'path.nonUtf8Name': 'its name is not UTF-8; rename it',
  'path.missing': '{path} does not exist. Specify a log directory, a partition directory or a segment file.',
  'path.noPartitions':
    '{path} contains no partitions. Expected directories such as orders-0 that contain .log segments.',
  'path.severalLogDirectories':
    '{name} contains {count} log directories, but {other} has no meta.properties with a cluster ID or a broker ID. Copy that file from the broker, or open one directory.',
  'path.differentClusters':
    '{first} (cluster {firstId}) and {other} (cluster {otherId}) belong to different clusters. Put the directories of each cluster in their own folder.',
  'path.topicIdConflict':
    '{first} and {other} have different topics named {topic}, with the IDs {firstId} and {otherId}. Each is listed as {topic}@ID.',
  'path.duplicateNodeId': '{first} and {other} have the same node ID, {nodeId}.',
  'path.clusterAssumed':
    '{directory} records no cluster ID, as was usual before Kafka 2.4. All directories are assumed to belong to one cluster.',
  'path.skippedFolders':
    'Folders that are not named like a partition were not read: {folders}. To read one, copy it elsewhere under a partition’s name, such as orders-0, and open the copy.',
  'path.unsupportedArchive':
    '{name} is an archive that cannot be opened here. Extract it, and open the extracted folder.',
  'path.notALog':
    '{name} is not a Kafka log file. Expected a 20-digit offset followed by .log, .index, .timeindex, .txnindex or .snapshot, a checkpoint file, or partition.metadata.',
  'path.offsetTooLarge':
    '{name} is not a Kafka log file: its name exceeds the largest offset, 9223372036854775807. Rename it to its base offset.',
});
