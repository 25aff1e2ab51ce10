import {
  canReadSync,
  readRecords,
  readRecordsAsync,
  recordTimestamp,
} from '#core/protocol/records/batch-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import type { DefaultRecord as StoredRecord } from '#core/protocol/records/record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { NONE } from '#core/protocol/records/record-batch.ts';
import type { CoordinatorShard } from './coordinator-shard.ts';

/**
 * Returns the data records of a batch, or a promise if another broker compressed it and it cannot be read
 * synchronously.
 * @throws {RangeError} If the records are malformed.
 */
export function readDataRecords(
  batch: RecordBatch,
): Iterable<StoredRecord> | Promise<Iterable<StoredRecord>> {
  if (batch.isControl) return [];
  return canReadSync(batch) ? readRecords(batch) : readRecordsAsync(batch);
}

/** Replays one batch into a shard. Returns the number of data records in it. */
export function replayBatch<R>(
  shard: CoordinatorShard<R>,
  batch: RecordBatch,
  records: Iterable<StoredRecord>,
): number {
  if (batch.isControl) {
    const marker = readMarker(batch);
    if (marker !== undefined) {
      const { producerId, producerEpoch } = batch;
      const { type, coordinatorEpoch } = marker;
      shard.replayTransactionEnd?.(
        { producerId, producerEpoch, commit: type === 'COMMIT', coordinatorEpoch },
        batch.baseOffset,
      );
    }
    return 0;
  }
  let count = 0;
  for (const record of records) {
    count++;
    if (record.key === null) continue;
    const decoded = shard.decode(record.key, record.value);
    if (decoded === undefined) continue;
    shard.replay(decoded, {
      offset: batch.baseOffset + record.offsetDelta,
      timestampMs: recordTimestamp(batch, record),
      producerId: batch.isTransactional ? batch.producerId : NONE,
      producerEpoch: batch.isTransactional ? batch.producerEpoch : NONE,
    });
  }
  return count;
}
