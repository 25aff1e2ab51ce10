/** Bounded reads of single partitions for the Doctor. */

import { preview } from '#core/base/preview.ts';
import type { YieldingTask } from '#core/base/task.ts';
import type { OpenTransactionEvidence, OpenTransactionRecords, TopicSample } from '#core/doctor/evidence.ts';
import type { PartitionReader, ScannedBatch } from '#core/inspect/pages/partition-reader.ts';
import { openBoundedRecords } from '#core/inspect/read/bounded-records.ts';
import { decodeTransactionBatch } from '#core/inspect/transactions/transaction-log.ts';
import type { PartitionView } from '#core/inspect/views/log-views.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { decodeStored } from '#core/protocol/schema/codec.ts';
import { OffsetCommitKey } from '#core/protocol/stored/offset-commit.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';

/** A scan ends after the batch that reaches this size. */
export const SCAN_BYTES_MAX = 1024 * 1024;
/** The number of offsets read from the end of a partition. */
export const TAIL_OFFSETS = 1_000;
/** Keys are compared by a prefix of this length. */
const KEY_BYTES_MAX = 1_024;

async function* scanRange(
  reader: PartitionReader,
  fromOffset: number,
  toOffset: number,
  task: YieldingTask,
  bytesMax = SCAN_BYTES_MAX,
): AsyncGenerator<ScannedBatch> {
  const start = Math.max(fromOffset, reader.logStartOffset);
  if (start >= toOffset) return;
  let bytes = 0;
  for await (const scanned of reader.scan(start, task).batches) {
    if (scanned.head.lastOffset < start) continue;
    yield scanned;
    bytes += scanned.head.size;
    if (bytes >= bytesMax || scanned.head.lastOffset + 1 >= toOffset) return;
  }
}

/** Returns the keys of a batch's first records, or none for a legacy message. */
async function readKeys(scanned: ScannedBatch, countMax: number) {
  const keys: { key: Buffer | null; offset: number }[] = [];
  const batch = await scanned.load();
  if (!(batch instanceof RecordBatch)) return keys;
  const cursor = await openBoundedRecords(batch);
  while (keys.length < countMax && cursor.next())
    keys.push({ key: cursor.key, offset: batch.baseOffset + cursor.offsetDelta });
  return keys;
}

/** Reads the beginning of an open transaction. */
export async function sampleOpenTransaction(
  source: LogSource,
  open: OpenTransactionEvidence,
  task: YieldingTask,
): Promise<OpenTransactionRecords> {
  const reader = await source.openPartition(open);
  const { firstOffset, logEndOffset } = open;
  const found = { firstTimestampMs: -1, blocksOthers: false };
  let offsetCommit: OpenTransactionRecords['offsetCommit'];
  for await (const scanned of scanRange(reader, firstOffset, logEndOffset, task)) {
    const { producerId, maxTimestamp, isControl } = scanned.head;
    const isOwn = producerId === open.producerId;
    if (found.firstTimestampMs < 0) {
      found.firstTimestampMs = maxTimestamp;
      const [first] =
        isOwn && !isControl && open.topic === CONSUMER_OFFSETS ? await readKeys(scanned, 1) : [];
      if (first?.key) offsetCommit = decodeStored(OffsetCommitKey, first.key).value;
    }
    if (reader.isLive) break;
    found.blocksOthers = !isOwn && !isControl;
    if (found.blocksOthers) break;
  }
  return { ...found, offsetCommit };
}

/** Reads the latest records of a `__transaction_state` partition. */
export async function sampleStateLog(
  source: LogSource,
  log: PartitionView,
  task: YieldingTask,
): Promise<readonly TransactionRecordView[]> {
  const reader = await source.openPartition(log);
  const records: TransactionRecordView[] = [];
  const end = log.logEndOffset;
  // A limit in bytes would drop the newest records, which decide an ID's state.
  for await (const scanned of scanRange(reader, end - TAIL_OFFSETS, end, task, Infinity)) {
    const batch = await scanned.load();
    if (!(batch instanceof RecordBatch)) continue;
    for (const record of decodeTransactionBatch(log.partition, batch, await openBoundedRecords(batch)))
      records.push(record);
  }
  return records;
}

/** Reads the keys at the end of a partition. */
export async function sampleRecords(
  source: LogSource,
  log: PartitionView,
  task: YieldingTask,
): Promise<Omit<TopicSample, 'offsetCounts'>> {
  const { topic, partition, logEndOffset } = log;
  const reader = await source.openPartition(log);
  const keys = new Map<string, { text: string; count: number; offset: number }>();
  let keysRead = 0;
  for await (const scanned of scanRange(reader, logEndOffset - TAIL_OFFSETS, logEndOffset, task)) {
    if (scanned.head.isControl) continue;
    for (const { key, offset } of await readKeys(scanned, TAIL_OFFSETS)) {
      keysRead++;
      if (key === null) continue;
      const id = key.toString('latin1', 0, KEY_BYTES_MAX);
      const entry = keys.get(id) ?? { text: '', count: 0, offset };
      // Only a repeated key is reported, and most keys are unique.
      if (++entry.count === 2) entry.text = preview(key) ?? '';
      keys.set(id, entry);
    }
  }
  const [topKey] = [...keys.values()].filter(({ count }) => count > 1).sort((a, b) => b.count - a.count);
  return { topic, partition, keysRead, topKey };
}
