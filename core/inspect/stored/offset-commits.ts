import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { decodeStored } from '#core/protocol/schema/codec.ts';
import { OffsetCommitKey, OffsetCommitValue } from '#core/protocol/stored/offset-commit.ts';
import { openBoundedRecords } from '../read/bounded-records.ts';

/**
 * Yields the offset commits in a data batch of `__consumer_offsets`, up to the first undecodable record.
 * `offset` is −1 for a tombstone.
 */
export async function* decodeOffsetCommits(batch: RecordBatch) {
  try {
    const cursor = await openBoundedRecords(batch);
    while (cursor.next()) {
      if (cursor.key === null || cursor.key.readInt16BE(0) > OffsetCommitKey.versions[1]) continue;
      const key = decodeStored(OffsetCommitKey, cursor.key).value;
      const offset = cursor.value === null ? -1 : decodeStored(OffsetCommitValue, cursor.value).value.offset;
      yield { key, offset };
    }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
}
