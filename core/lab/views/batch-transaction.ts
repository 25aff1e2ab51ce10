import type { YieldingTask } from '#core/base/task.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { findTransaction } from '#core/inspect/transactions/find-transaction.ts';
import { matchStateRecords } from '#core/inspect/transactions/match-state-records.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import type {
  BatchTransactionView,
  CoordinatorRecordsView,
  PartitionTransactionView,
} from '#core/inspect/views/transaction-views.ts';
import type { InputOf } from '#core/lab-api/contract.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { LogSource } from '../cluster/logs/log-source.ts';
import { decodeTransactionLog } from './transaction-records.ts';

/** The most bytes that one pass over the partition reads. */
const BYTES_MAX = { local: 4 * 1024 ** 3, remote: 16 * 1024 ** 2 };
/** How many offsets of the state log are read on each side of a marker's time, and at most for a long transaction. */
const STATE_OFFSETS = { nearby: 500, max: 50_000 };

type BatchRef = InputOf<'logs.transaction'>;

/**
 * Returns the transaction of a batch or marker with its coordinator's records, or null if it is in no transaction.
 * @throws {TaskCancelledError}
 */
export async function readBatchTransaction(
  logs: LogSource,
  ref: BatchRef,
  task: YieldingTask,
): Promise<BatchTransactionView | null> {
  const reader = await logs.openPartition(ref);
  const present = ref.at === undefined ? logs.files : undefined;
  const files = present && { disk: present.disk, directory: (await present.findPartition(ref)).directory };
  const bytesMax = logs.files ? BYTES_MAX.local : BYTES_MAX.remote;
  const transaction = await findTransaction(reader, { baseOffset: ref.baseOffset, files, bytesMax }, task);
  if (transaction === null) return null;
  try {
    return { ...transaction, coordinator: await readCoordinatorRecords(logs, ref, transaction, task) };
  } catch (error) {
    // The state log can be absent, offline, forbidden or corrupt while the partition is readable.
    if (!(error instanceof LabError || error instanceof DecodeError)) throw error;
    return { ...transaction, coordinator: { match: 'unavailable', records: [] } };
  }
}

/** Reads the state log around the time of a transaction, so that the cost does not depend on its age. */
async function readCoordinatorRecords(
  logs: LogSource,
  ref: BatchRef,
  transaction: PartitionTransactionView,
  task: YieldingTask,
): Promise<CoordinatorRecordsView> {
  const states = await logs.listTransactions(task);
  if (states === null) return { match: 'unavailable', records: [] };
  if (transaction.status === null) return { match: 'unsearched', records: [] };
  // A directory's batches have no transactional ID until the background scan has reached the state log.
  const state = states.find(({ transactionalId, producerId }) =>
    ref.transactionalId === null
      ? producerId === transaction.producerId
      : transactionalId === ref.transactionalId,
  );
  if (state === undefined)
    return { match: ref.transactionalId === null ? 'unsearched' : 'notFound', records: [] };
  const { transactionalId } = state;
  const partition = state.coordinatorPartition;
  const reader = await logs.openPartition({ topic: TRANSACTION_STATE, partition });
  const findOffset = async (timeMs = -1) =>
    timeMs < 0 ? undefined : (await reader.findOffsetByTimestamp(timeMs, task))?.offset;
  async function matchRange(from: number, to: number): Promise<CoordinatorRecordsView> {
    const records: TransactionRecordView[] = [];
    const { batches } = reader.scan(Math.max(from, reader.logStartOffset), task);
    for await (const record of decodeTransactionLog(batches, partition)) {
      if (record.offset > to || records.length === STATE_OFFSETS.max) break;
      if (record.offset >= from && record.transactionalId === transactionalId) records.push(record);
    }
    return matchStateRecords(records, partitionName(ref), transaction);
  }

  const { nearby, max } = STATE_OFFSETS;
  const end = await findOffset(transaction.marker?.timestampMs);
  if (end === undefined) {
    const latestStart = (await findOffset(state.startedAtMs)) ?? reader.logStartOffset;
    return matchRange(latestStart - nearby, latestStart + max);
  }
  const found = await matchRange(end - nearby, end + nearby);
  const start = (await findOffset(found.records[0]?.value?.startedAtMs)) ?? end;
  return start < end - nearby ? matchRange(Math.max(start, end - max), end + nearby) : found;
}
