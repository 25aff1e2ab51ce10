import type { TopicPartition } from '#core/base/topic-partition.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import type { DefaultRecord } from '#core/protocol/records/record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';

/** A data record in a leader's log. The key and the value have one character per byte (Latin-1), so binary data compares exactly. */
export interface StoredRecord extends TopicPartition {
  readonly offset: number;
  readonly key: string | null;
  /** Empty for a tombstone. */
  readonly value: string;
  readonly isTombstone?: boolean;
  readonly producerEpoch: number;
  /** True outside a transaction, or if the producer's next marker is COMMIT. */
  isCommitted: boolean;
}

/**
 * Reads a log's records. It uses only the batches, so that the result does not depend on the indexes or the producer state.
 * @param decode Replaces `readRecords`, which supports only the codecs that decompress synchronously.
 */
export function readStoredRecords(
  partition: TopicPartition,
  batches: Iterable<RecordBatch>,
  decode: (batch: RecordBatch) => Iterable<DefaultRecord> = readRecords,
): StoredRecord[] {
  const records: StoredRecord[] = [];
  const pendingByProducer = new Map<number, StoredRecord[]>();
  for (const batch of batches) {
    const { producerId, producerEpoch, baseOffset, isTransactional } = batch;
    const pending = pendingByProducer.get(producerId) ?? [];
    const marker = readMarker(batch);
    if (marker !== undefined) {
      for (const record of pending.splice(0)) record.isCommitted = marker.type === 'COMMIT';
      continue;
    }
    const added = Array.from(decode(batch), ({ offsetDelta, key, value }) => ({
      ...partition,
      offset: baseOffset + offsetDelta,
      key: key?.toString('latin1') ?? null,
      value: value?.toString('latin1') ?? '',
      isTombstone: value === null,
      producerEpoch,
      isCommitted: !isTransactional,
    }));
    records.push(...added);
    if (isTransactional) pendingByProducer.set(producerId, [...pending, ...added]);
  }
  return records;
}
