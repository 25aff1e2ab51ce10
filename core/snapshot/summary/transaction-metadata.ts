import type { Disk } from '#core/base/disk.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { TransactionMetadata } from '#core/coordinator/transaction/transaction-metadata.ts';
import { decodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { canReadSync, readRecords } from '#core/protocol/records/batch-reader.ts';
import { iterateBatches } from './iterate-batches.ts';
import type { PartitionSegments } from './summarize-partition.ts';

/** A partition's files; only those of `__transaction_state` are read. */
export interface StateLog extends TopicPartition, PartitionSegments {}

/**
 * Replays `__transaction_state` from disk and returns the latest metadata by transactional ID, excluding tombstoned
 * IDs. Propagates I/O errors and errors from `yieldIfDue`.
 */
export async function readTransactionMetadata(
  disk: Disk,
  logs: readonly StateLog[],
  yieldIfDue: () => Promise<void> | undefined,
): Promise<ReadonlyMap<string, TransactionMetadata>> {
  const states = new Map<string, TransactionMetadata>();
  for (const files of logs) {
    if (files.topic !== TRANSACTION_STATE) continue;
    for (const { batch } of iterateBatches(disk, files)) {
      const pause = yieldIfDue();
      if (pause !== undefined) await pause;
      if (batch.magic < 2 || batch.isControl || !canReadSync(batch)) continue;
      for (const { key, value } of readRecords(batch)) applyRecord(states, key, value);
    }
  }
  return states;
}

function applyRecord(
  states: Map<string, TransactionMetadata>,
  key: Buffer | null,
  value: Buffer | null,
): void {
  let decoded: ReturnType<typeof decodeTransactionRecord>;
  try {
    decoded = key === null ? undefined : decodeTransactionRecord(key, value);
  } catch (error) {
    // Skip malformed records. The inspector reports them.
    if (error instanceof RangeError) return;
    throw error;
  }
  if (decoded === undefined) return;
  const { transactionalId, metadata } = decoded;
  if (metadata === null) states.delete(transactionalId);
  else states.set(transactionalId, metadata);
}
