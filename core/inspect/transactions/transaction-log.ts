/**
 * Reads `__transaction_state`. Unlike a coordinator, it skips corrupt batches and malformed records, which the
 * partition's offset summary reports.
 * @see Kafka's `TransactionLog`
 */

import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { comparePartitions, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { decodeStored } from '#core/protocol/schema/codec.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import { walkBatches } from '../pages/walk-batches.ts';
import { type PartitionFiles, sumSegmentBytes } from '../read/partition-files.ts';
import { formatTransactionState } from '../stored/state-names.ts';
import type { TransactionRecordView } from '../views/record-views.ts';

const TRANSACTIONAL_IDS_MAX = 200_000;
/**
 * `readTransactionalIds` skips `__transaction_state` if it is larger than this. The transactional IDs are only labels
 * and do not affect the offset summary's counts.
 */
const STATE_LOG_BYTES_MAX = 1 << 29;

/** The stored state of a transactional ID. */
export type StoredTransaction = NonNullable<TransactionRecordView['value']>;

/** True for a partition of `__transaction_state`. */
export function isTransactionStateLog({ topic }: TopicPartition): boolean {
  return topic === TRANSACTION_STATE;
}

/**
 * Yields the records of the `__transaction_state` partitions among `partitions`. Each is read from its log start offset
 * up to the file sizes recorded when the directory was listed.
 * @throws {TaskCancelledError}
 */
export async function* readTransactionLog(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  task: YieldingTask,
): AsyncGenerator<TransactionRecordView, void> {
  const options = {
    from: { segment: 0, position: 0 },
    depth: 'contents',
    task,
    usesListedSize: true,
  } as const;
  for (const files of partitions.filter(isTransactionStateLog)) {
    for await (const { scanner } of walkBatches(disk, files, options)) {
      const { magic, lastOffset } = scanner.head;
      if (magic < 2 || lastOffset < files.checkpointedLogStart) continue;
      try {
        yield* decodeTransactionBatch(files.partition, scanner.batch(), await scanner.records());
      } catch (error) {
        if (!(error instanceof DecodeError)) throw error;
      }
      await task.yieldIfDue();
    }
  }
}

/** Returns the latest state of each transactional ID, excluding tombstoned IDs. */
export async function readLatestTransactions(
  disk: Disk,
  partitions: readonly PartitionFiles[],
  task: YieldingTask,
): Promise<ReadonlyMap<string, StoredTransaction>> {
  const states = new Map<string, StoredTransaction>();
  for await (const { transactionalId, value } of readTransactionLog(disk, partitions, task)) {
    if (value === null) states.delete(transactionalId);
    else states.set(transactionalId, value);
  }
  return states;
}

/** Maps producer IDs to transactional IDs. The latest record wins. */
export async function readTransactionalIds(
  disk: Disk,
  stateLogs: readonly PartitionFiles[],
  task: YieldingTask,
): Promise<ReadonlyMap<number, string>> {
  const ids = new Map<number, string>();
  if (sumSegmentBytes(stateLogs) > STATE_LOG_BYTES_MAX) return ids;
  for await (const { transactionalId, value } of readTransactionLog(disk, stateLogs, task))
    if (value !== null && ids.size < TRANSACTIONAL_IDS_MAX) ids.set(value.producerId, transactionalId);
  return ids;
}

/**
 * Yields the state records of one batch.
 * @throws {DecodeError} If the batch's record framing is malformed.
 */
export function* decodeTransactionBatch(
  partition: number,
  batch: RecordBatch,
  cursor: RecordCursor,
): Generator<TransactionRecordView, void> {
  while (!batch.isControl && cursor.next()) {
    const decoded = tryDecodeStateRecord(cursor.key, cursor.value);
    const offset = batch.baseOffset + cursor.offsetDelta;
    if (decoded !== undefined)
      yield { partition, offset, timestampMs: recordTimestamp(batch, cursor), ...decoded };
  }
}

/** Decodes a state record. Returns undefined if it is malformed or has an unknown version. */
function tryDecodeStateRecord(
  key: Buffer | null,
  bytes: Buffer | null,
): Pick<TransactionRecordView, 'transactionalId' | 'version' | 'value'> | undefined {
  if (key === null) return undefined;
  try {
    const { transactionalId } = decodeStored(TransactionLogKey, key).value;
    if (bytes === null) return { transactionalId, version: 0, value: null };
    const { version, value: stored } = decodeStored(TransactionLogValue, bytes);
    const value = {
      state: formatTransactionState(stored.transactionStatus),
      producerId: stored.producerId,
      previousProducerId: stored.previousProducerId,
      nextProducerId: stored.nextProducerId,
      producerEpoch: stored.producerEpoch,
      timeoutMs: stored.transactionTimeoutMs,
      partitions: (stored.transactionPartitions ?? [])
        .flatMap(({ topic, partitionIds }) => partitionIds.map((partition) => ({ topic, partition })))
        .sort(comparePartitions)
        .map(partitionName),
      lastUpdateMs: stored.transactionLastUpdateTimestampMs,
      startedAtMs: stored.transactionStartTimestampMs,
      clientTransactionVersion: stored.clientTransactionVersion,
    };
    return { transactionalId, version, value };
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
