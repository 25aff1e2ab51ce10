import { defineMessages } from '#core/base/message.ts';

/**
 * Reasons why a log snapshot cannot be opened or exported. Each is appended to a message that names the failed
 * operation.
 */
export const snapshotMessage = defineMessages({
  'snapshot.version': 'its format version is {version}, but this release supports only version {supported}',
  'snapshot.invalidJson': '{name} is not valid JSON, or has too many values or levels',
  'snapshot.invalidManifest': '{name} is not a valid manifest: {detail}',
  'snapshot.noSpace': 'extracting it requires {needed} bytes, but only {free} are free; free up disk space',
  'snapshot.notASnapshot': 'the ZIP file is not a log snapshot: {name} is missing',
  'snapshot.invalidChecksums': '{name} is not a list of checksums',
  'snapshot.listedButMissing': '{name} has a checksum, but is missing',
  'snapshot.duplicateChecksum': '{name} has two checksums',
  'snapshot.noChecksum': '{name} has no checksum',
  'snapshot.checksumMismatch': '{name} does not match its SHA-256 checksum',
  'snapshot.nameCollision': '{name} collides with another entry on this file system',
  'snapshot.entryMissing': '{name} is missing',
  'snapshot.entryTooLarge': '{name} is too large: {size} bytes, but the limit is {max}',
  'snapshot.tooManyLines': '{name} is too large: it has more than {max} lines',
  'snapshot.tooManyPackets': 'the packet capture is too large: it has more than {max} packets',
  'snapshot.eventCount': 'the manifest declares {declared} events, but {file} has {found}',
  'snapshot.packetCount': 'the manifest declares {declared} packets, but {file} has {found}',
  'snapshot.logMissing': 'the manifest lists {name}, but its log is missing',
  'snapshot.logUnlisted': 'the log of {name} is not listed in the manifest',
  'snapshot.logStartOffset':
    'the log start offset of {name} is {found}, but the manifest declares {declared}',
  'snapshot.logEndOffset': 'the log end offset of {name} is {found}, but the manifest declares {declared}',
  'snapshot.lastStableOffset':
    'the last stable offset of {name} is {found}, but the manifest declares {declared}',
  'snapshot.highWatermark': 'the high watermark of {name} is {found}, but the manifest declares {declared}',
  'snapshot.logSize': 'the log of {name} has {found} bytes, but the manifest declares {declared}',
  'snapshot.segmentExists': 'the file already exists, and log segments are never overwritten',
  'snapshot.otherFileExists': 'the file already exists, and only a .{kind} file can be overwritten',
  'snapshot.replacesSource': 'it would replace {source}, which is open read-only',
  'snapshot.insideLogDirectory': 'the path is inside the Kafka log directory {folder}',
  'snapshot.tooManyNames':
    'the selection has too many transactional IDs, groups and clients; select fewer topics',
  'snapshot.sourceDeleted': '{path} was deleted while it was being read; try again',
  'snapshot.sourceTruncated': '{path} was truncated during the export; export again',
  'snapshot.sourceChanged':
    '{directory} changed during the export; stop the process that writes to it and export again',
  'snapshot.sourceLocked':
    '{directory} is in use by process {holder}; stop it or export a copy of the directory (in a running lab, use Export in the title bar)',
});
