import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { decodeStored } from '#core/protocol/schema/codec.ts';
import { TransactionLogKey, TransactionLogValue } from '#core/protocol/stored/transaction-log.ts';
import { openSegmentFile } from '../read/file-access.ts';
import type { SegmentFile } from '../read/partition-directory.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import { SegmentScanner } from '../scan/segment-scanner.ts';

const IDS_MAX = 200_000;
/** A larger `__transaction_state` is skipped. The IDs are only labels and do not affect the counts. */
const BYTES_MAX = 1 << 29;

/** True for a partition of `__transaction_state`. */
export function isTransactionStateLog({ topic }: PartitionFiles): boolean {
  return topic === TRANSACTION_STATE;
}

/**
 * Maps producer IDs to transactional IDs by reading the `__transaction_state` partitions in `stateLogs`. The latest
 * record wins.
 */
export async function readTransactionalIds(
  disk: Disk,
  stateLogs: readonly PartitionFiles[],
  task: Task,
): Promise<ReadonlyMap<number, string>> {
  const ids = new Map<number, string>();
  const segments = stateLogs.flatMap((files) => files.segments);
  if (segments.reduce((sum, { size }) => sum + size, 0) > BYTES_MAX) return ids;
  for (const segment of segments) await readSegment(disk, segment, ids, task);
  return ids;
}

async function readSegment(
  disk: Disk,
  log: SegmentFile,
  ids: Map<number, string>,
  task: Task,
): Promise<void> {
  const file = log.size === 0 ? undefined : openSegmentFile(disk, log);
  if (file === undefined) return;
  try {
    const segment = log.baseOffset;
    const scanner = new SegmentScanner(file, { segment, depth: 'contents' });
    for (let read = 0; ; read = scanner.readBytes) {
      const step = scanner.next();
      if (step === 'end') return;
      if (step === 'batch' && scanner.head.magic === 2 && !scanner.head.isControl) {
        await readBatch(scanner, ids);
      }
      if (scanner.readBytes > read) await task.yieldIfDue(scanner.readBytes - read);
    }
  } finally {
    file.close();
  }
}

async function readBatch(scanner: SegmentScanner, ids: Map<number, string>): Promise<void> {
  try {
    const records = scanner.records();
    const cursor = records instanceof Promise ? await records : records;
    while (cursor.next()) applyRecord(cursor, ids);
  } catch (error) {
    // Skip a batch that cannot be decoded. That partition's offset summary reports it.
    if (!(error instanceof DecodeError)) throw error;
  }
}

function applyRecord({ key, value }: RecordCursor, ids: Map<number, string>): void {
  if (key === null || value === null || ids.size >= IDS_MAX) return;
  const { transactionalId } = decodeStored(TransactionLogKey, key).value;
  const { producerId } = decodeStored(TransactionLogValue, value).value;
  ids.delete(producerId);
  ids.set(producerId, transactionalId);
}
