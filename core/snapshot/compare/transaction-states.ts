import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { readTransactionMetadata } from '../summary/transaction-metadata.ts';
import type { LogSource } from './log-source.ts';

/** The latest state of a transactional ID in `__transaction_state`. */
export interface TransactionalIdState {
  readonly state: string;
  readonly producerId: number;
  readonly epoch: number;
}

/**
 * Returns the latest state of each transactional ID in a log source, excluding tombstoned IDs.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function readTransactionStates(
  disk: Disk,
  source: LogSource,
  task: Task,
): Promise<ReadonlyMap<string, TransactionalIdState>> {
  const states = await readTransactionMetadata(disk, source.partitions, task.yieldIfDue);
  return new Map(
    [...states].map(([id, { state, producerId, producerEpoch: epoch }]) => [
      id,
      { state, producerId, epoch },
    ]),
  );
}
