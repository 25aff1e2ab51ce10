/** Presents the text files of a log directory as entries. */

import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { type ParsedCheckpoint, parsePartitionMetadata } from '#core/protocol/stored/text-files.ts';
import { type AuxiliaryEntries, toLosslessValue } from './auxiliary-entry.ts';

/** Yields the well-formed entries of a checkpoint, including those after a malformed line. */
export function* readCheckpointEntries({
  entries,
  problem,
}: ParsedCheckpoint<{ readonly [field: string]: string | number | bigint }>): AuxiliaryEntries {
  for (const entry of entries) {
    yield Object.fromEntries(
      Object.entries(entry).map(([field, value]) => [
        field,
        typeof value === 'bigint' ? toLosslessValue(value) : value,
      ]),
    );
  }
  return problem;
}

/** Yields the version and topic ID of a `partition.metadata` file. */
export function* readMetadataEntries(text: string): AuxiliaryEntries {
  const metadata = parsePartitionMetadata(text);
  if (metadata === undefined) return corruptionMessage('lab.side.noTopicId');
  yield metadata;
  return null;
}
