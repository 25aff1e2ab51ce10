/** Presents the text files of a log directory as entries. */
import { type ParsedCheckpoint, parsePartitionMetadata } from '#core/protocol/stored/text-files.ts';
import { exact, type SideEntries } from './entry.ts';

/** Yields the well-formed entries of a checkpoint, including those after a malformed line. */
export function* checkpointEntries({
  entries,
  problem,
}: ParsedCheckpoint<{ readonly [field: string]: string | number | bigint }>): SideEntries {
  for (const entry of entries) {
    yield Object.fromEntries(
      Object.entries(entry).map(([field, value]) => [
        field,
        typeof value === 'bigint' ? exact(value) : value,
      ]),
    );
  }
  return problem;
}

/** Yields the version and topic ID of a `partition.metadata` file. */
export function* metadataEntries(text: string): SideEntries {
  const metadata = parsePartitionMetadata(text);
  if (metadata === undefined)
    return 'it does not say "version: 0" and "topic_id: …" with an id of 22 characters';
  yield metadata;
  return null;
}
