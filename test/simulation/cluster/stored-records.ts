import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { readRecords } from '#core/protocol/records/batch-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';

/** A data record in a leader's log. */
export interface StoredRecord extends TopicPartition {
  readonly offset: number;
  readonly value: string;
  readonly producerEpoch: number;
  /** True outside a transaction, or if the producer's next marker is COMMIT. */
  isCommitted: boolean;
}

/** Reads a log's records. It uses only the batches, so that the result does not depend on the indexes or the producer state. */
export function readStoredRecords(log: PartitionLog): StoredRecord[] {
  const records: StoredRecord[] = [];
  const pendingByProducer = new Map<number, StoredRecord[]>();
  for (const batch of log.batchesFrom(0)) {
    const { producerId, producerEpoch, baseOffset, isTransactional } = batch;
    const pending = pendingByProducer.get(producerId) ?? [];
    const marker = readMarker(batch);
    if (marker !== undefined) {
      for (const record of pending.splice(0)) record.isCommitted = marker.type === 'COMMIT';
      continue;
    }
    const added = Array.from(readRecords(batch), ({ offsetDelta, value }) => ({
      ...log.topicPartition,
      offset: baseOffset + offsetDelta,
      value: String(value),
      producerEpoch,
      isCommitted: !isTransactional,
    }));
    records.push(...added);
    if (isTransactional) pendingByProducer.set(producerId, [...pending, ...added]);
  }
  return records;
}
