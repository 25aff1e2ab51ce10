/**
 * Splits a batch that the broker rejected with MESSAGE_TOO_LARGE.
 * @see Kafka's `ProducerBatch.split`, `RecordAccumulator.splitAndReenqueue`
 */
import type { AppendableRecord } from '#core/protocol/records/batch-builder.ts';
import { batchSizeUpperBound } from '#core/protocol/records/batch-builder.ts';
import { readRecordsAsync, recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { Callback } from '../producer.ts';
import type { TxnPartitionMap } from '../transactions/txn-partition-map.ts';
import type { PartitionQueue } from './partition-queue.ts';
import type { ProducerBatch } from './producer-batch.ts';

/** Decodes the records of a sealed batch so that they can be appended again. */
export async function readAppendedRecords(batch: ProducerBatch): Promise<readonly AppendableRecord[]> {
  const original = new RecordBatch(batch.bytes);
  const records = await readRecordsAsync(original);
  return records.map((record) => {
    const { key, value, headers } = record;
    return { timestamp: recordTimestamp(original, record), key, value, headers };
  });
}

/**
 * Distributes records and their callbacks over new batches of at most `targetSize` bytes. A larger record gets a batch
 * sized to fit.
 */
export function splitRecords(
  records: readonly AppendableRecord[],
  callbacks: readonly Callback[],
  targetSize: number,
  create: (writeLimit: number) => ProducerBatch,
): readonly ProducerBatch[] {
  const parts: ProducerBatch[] = [];
  for (const [index, record] of records.entries()) {
    const callback = callbacks[index] as Callback;
    if (parts.at(-1)?.tryAppend(record, callback) === true) continue;
    const part = create(Math.max(targetSize, batchSizeUpperBound(record)));
    part.tryAppend(record, callback);
    parts.push(part);
  }
  return parts;
}

/**
 * Enqueues the split batches in place of the original, reusing its sequence numbers. `sequences` is `undefined` without
 * idempotence.
 */
export function enqueueSplitBatches(
  original: ProducerBatch,
  parts: readonly ProducerBatch[],
  queue: PartitionQueue,
  sequences: TxnPartitionMap | undefined,
): void {
  // Replace the batch synchronously, so that the sender cannot drain a later batch in between.
  sequences?.removeInFlight(original);
  let sequence = original.baseSequence;
  const producer = { producerId: original.producerId, epoch: original.producerEpoch };
  for (const part of parts) {
    if (!original.hasSequence || part.isDone) continue;
    part.setProducerState(producer, sequence, original.isTransactional);
    sequence += part.recordCount;
    sequences?.addInFlight(part);
  }
  for (const part of parts.toReversed()) {
    if (part.isDone) continue;
    if (sequences === undefined) queue.unshift(part);
    else queue.insertInSequence(part);
  }
}
