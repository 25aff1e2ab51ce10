/** Reads a transactional ID's records from `__transaction_state` and groups them by transaction. */

import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';
import {
  type BatchLocation,
  isTransactionStateLog,
  readTransactionLog,
  type StoredTransaction,
} from '#core/inspect/transactions/transaction-log.ts';
import type { TransactionRecordView } from '#core/inspect/views/record-views.ts';
import { decodeTransactionLog } from '../transaction-records.ts';
import {
  beginPartitionSearch,
  type FetchedPartition,
  findRecordFrom,
  isFetched,
  scanBatchesFrom,
  type TracePartition,
  type TraceScanSource,
} from './trace-source.ts';

/** Number of recent matching records that are always retained. Up to twice as many are buffered. */
const RECORDS_MAX = 1_000;
/** The assumed maximum delay between the end of a transaction and its Complete record. */
const COMPLETION_DELAY_MAX_MS = 60_000;
/** A high estimate of the size of a state record's batch, used to convert a download limit to a number of offsets. */
const STATE_BATCH_BYTES = 1024;

/** A decoded `__transaction_state` record and the location of its batch. */
export interface TracedStateRecord extends StoredTransaction, Omit<TransactionRecordView, 'value'> {
  readonly batch: BatchLocation;
}

/**
 * The state records of one transaction: `records` runs from Ongoing to Complete, and `before` is the preceding record,
 * which assigned the producer's epoch.
 */
export interface TransactionHistory {
  readonly before: TracedStateRecord | null;
  readonly records: readonly TracedStateRecord[];
}

/** The criteria for a search of `__transaction_state`. */
export interface StateSearch {
  readonly matches: (record: TracedStateRecord) => boolean;
  /** The transaction's end time, or null if unknown. The search stops at the first Complete record well after it. */
  readonly endedMs: number | null;
}

/**
 * Returns the matching state records, oldest first, skipping any that cannot be decoded. If there are too many, keeps
 * those near the end time, or else the latest. Stops after the first partition with a match, because a producer ID maps
 * to only one.
 */
export async function readStates(
  source: TraceScanSource,
  partitions: readonly TracePartition[],
  search: StateSearch,
): Promise<readonly TracedStateRecord[]> {
  for (const log of partitions.filter(isTransactionStateLog)) {
    const records = isFetched(log)
      ? await fetchStates(source, log, search)
      : await collectStates(
          readTransactionLog(source.disk, [log], beginPartitionSearch(source, log)),
          search,
        );
    if (records.length > 0) return records;
  }
  return [];
}

/** Searches a remote partition within the download limit: near the transaction's end, and then from the compacted start. */
async function fetchStates(
  source: TraceScanSource,
  log: FetchedPartition,
  search: StateSearch,
): Promise<readonly TracedStateRecord[]> {
  const scanFrom = async (offset: number): Promise<readonly TracedStateRecord[]> => {
    log.isIncomplete = false;
    const records = await collectStates(
      decodeTransactionLog(scanBatchesFrom(source, log, offset), log.partition),
      search,
    );
    if (!log.isIncomplete) return records;
    // The download limit cut the scan short, so drop an unfinished last transaction: it may have ended in the unread part.
    const completed = records.slice(
      0,
      records.findLastIndex(({ state }) => state.startsWith('Complete')) + 1,
    );
    return (completed.at(-1)?.timestampMs ?? -1) >= (search.endedMs ?? Infinity) ? completed : [];
  };
  const end = search.endedMs === null ? undefined : await findRecordFrom(source, log, search.endedMs);
  const nearOffset =
    (end?.offset ?? log.lastStableOffset) - Math.ceil(log.limits.scanBytes / STATE_BATCH_BYTES);
  const near = nearOffset > log.reader.logStartOffset ? await scanFrom(nearOffset) : [];
  if (near.length === 0) return scanFrom(0);
  log.isIncomplete = true;
  return near;
}

async function collectStates(
  stored: AsyncIterable<TransactionRecordView & { readonly batch: BatchLocation }>,
  search: StateSearch,
): Promise<readonly TracedStateRecord[]> {
  const records: TracedStateRecord[] = [];
  for await (const { value, ...header } of stored) {
    const record = value && { ...header, ...value };
    if (record === null || !search.matches(record)) continue;
    if (records.length >= 2 * RECORDS_MAX) records.splice(0, RECORDS_MAX);
    records.push(record);
    if (isPastSearchRange(record, search)) break;
  }
  return records;
}

function isPastSearchRange({ state, timestampMs }: TracedStateRecord, { endedMs }: StateSearch): boolean {
  return endedMs !== null && state.startsWith('Complete') && timestampMs > endedMs + COMPLETION_DELAY_MAX_MS;
}

/**
 * Groups an ID's state records by transaction, in order. Compaction may have left only the last records of a
 * transaction.
 */
export function groupByTransaction(records: readonly TracedStateRecord[]): readonly TransactionHistory[] {
  const histories: { before: TracedStateRecord | null; records: TracedStateRecord[] }[] = [];
  let open: TracedStateRecord[] | undefined;
  let before: TracedStateRecord | null = null;
  for (const stateRecord of records) {
    if (stateRecord.state === 'Empty' || stateRecord.state === 'Dead') {
      before = stateRecord;
      open = undefined;
      continue;
    }
    const isNew = stateRecord.state === 'Ongoing' && open?.at(-1)?.state !== 'Ongoing';
    if (open === undefined || isNew) {
      open = [];
      histories.push({ before, records: open });
      before = null;
    }
    open.push(stateRecord);
    if (stateRecord.state.startsWith('Complete')) {
      before = stateRecord;
      open = undefined;
    }
  }
  return histories;
}

/**
 * Returns the history that matches a transaction found in a data partition, or undefined if it cannot be determined.
 */
export function findHistory(
  histories: readonly TransactionHistory[],
  transaction: ScannedTransaction,
  target: { readonly name: string; readonly markerMs: number | null },
): TransactionHistory | undefined {
  const candidates = histories.filter(({ records }) => {
    const producerRecords = records.filter(({ producerId }) => producerId === transaction.producerId);
    if (producerRecords.length === 0) return false;
    const partitionNames = records.flatMap(({ partitions }) => partitions);
    if (partitionNames.length > 0 && !partitionNames.includes(target.name)) return false;
    const ongoing = records.find(({ state }) => state === 'Ongoing');
    return ongoing === undefined || ongoing.producerEpoch === transaction.epoch;
  });
  const { markerMs } = target;
  if (markerMs === null)
    return candidates.findLast(({ records }) => !records.at(-1)?.state.startsWith('Complete'));
  return (
    candidates.find((history) => matchesMarkerTime(history, markerMs)) ??
    (candidates.length === 1 ? candidates[0] : undefined)
  );
}

/** Returns true if a marker's timestamp is between those of the Prepare and Complete records. */
export function matchesMarkerTime({ records }: TransactionHistory, markerMs: number): boolean {
  const prepare = records.find(({ state }) => state.startsWith('Prepare'));
  const complete = records.find(({ state }) => state.startsWith('Complete'));
  if (prepare === undefined && complete === undefined) return false;
  return (
    (prepare?.timestampMs ?? 0) <= markerMs && markerMs <= (complete?.timestampMs ?? Number.POSITIVE_INFINITY)
  );
}
