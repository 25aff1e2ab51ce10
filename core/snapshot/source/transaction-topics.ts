import type { Disk } from '#core/base/disk.ts';
import { decodeTransactionRecord } from '#core/coordinator/transaction/transaction-record.ts';
import { findPartitions } from '#core/inspect/read/partition-files.ts';
import { SegmentReader } from '#core/inspect/read/segment-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { assertPartitionReadable } from './assert-readable.ts';
import { isInternalTopic } from './log-snapshot.ts';

/**
 * Returns the user topics that a transactional ID wrote to, according to the records retained in `__transaction_state`.
 * Returns undefined if the ID has no records.
 * @throws {NotALogError} If a file of that topic is unreadable.
 */
export async function findTransactionTopics(
  disk: Disk,
  directory: string,
  transactionalId: string,
): Promise<ReadonlySet<string> | undefined> {
  let topics: Set<string> | undefined;
  for (const files of findPartitions(disk, directory)) {
    if (files.topic !== TRANSACTION_STATE) continue;
    assertPartitionReadable(disk, files);
    for (const { path, baseOffset } of files.segments) {
      await SegmentReader.withFile(disk, path, baseOffset, async (reader) => {
        for await (const { control, records } of reader.batches()) {
          if (control) continue;
          for (const { key, value } of records) {
            const decoded = key === null ? undefined : decodeTransactionRecord(key, value);
            if (decoded?.transactionalId !== transactionalId) continue;
            topics ??= new Set();
            for (const { topic } of decoded.metadata?.partitions ?? []) {
              if (!isInternalTopic(topic)) topics.add(topic);
            }
          }
        }
      });
    }
  }
  return topics;
}
