/** Reads a transactional ID's records from `__transaction_state` and groups them by transaction. */
import { partitionName } from '#core/base/topic-partition.ts';
import {
  decodeTransactionRecord,
  type TransactionRecord,
} from '#core/coordinator/transaction/transaction-record.ts';
import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';
import type { SegmentScanner } from '#core/inspect/scan/segment-scanner.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import type { LogSource, PartitionSource } from '#core/snapshot/compare/log-source.ts';
import { findScanStart, scanBatchesFrom, type TraceScanSource } from './scan-batches.ts';

/** Number of recent matching records that are always retained. Up to twice as many are buffered. */
const RECORDS_MAX = 1_000;
/** The assumed maximum delay between the end of a transaction and its Complete record. */
const COMPLETION_DELAY_MAX_MS = 60_000;

/** A decoded `__transaction_state` record and the location of its batch. */
export interface TracedStateRecord {
  readonly transactionalId: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly state: string;
  readonly producerId: number;
  readonly epoch: number;
  readonly partitions: readonly string[];
  readonly timeoutMs: number;
  readonly clientTransactionVersion: number;
  readonly segment: number;
  readonly position: number;
  readonly size: number;
  readonly baseOffset: number;
}

/**
 * The state records of one transaction: `before` assigned the producer's epoch, and `records` runs from Ongoing to
 * Complete.
 */
export interface TransactionHistory {
  readonly before: TracedStateRecord | null;
  readonly records: readonly TracedStateRecord[];
}

/** The criteria for a search of `__transaction_state`. */
export interface StateSearch {
  readonly matches: (record: TransactionRecord) => boolean;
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
  logs: Pick<LogSource, 'partitions'>,
  search: StateSearch,
): Promise<readonly TracedStateRecord[]> {
  for (const files of logs.partitions) {
    if (files.topic !== TRANSACTION_STATE) continue;
    const records = await readPartition(source, files, search);
    if (records.length > 0) return records;
  }
  return [];
}

async function readPartition(
  source: TraceScanSource,
  files: PartitionSource,
  search: StateSearch,
): Promise<readonly TracedStateRecord[]> {
  const records: TracedStateRecord[] = [];
  const from = findScanStart(source, files, 0);
  for await (const { segment, scanner } of scanBatchesFrom(source, files, from)) {
    const { head } = scanner;
    if (head.magic < 2 || head.isControl || head.count === 0) continue;
    if (head.lastOffset < files.checkpointedLogStart) continue;
    for (const stateRecord of await readBatchStates(scanner, {
      segment,
      partition: files.partition,
      search,
    })) {
      if (records.length >= 2 * RECORDS_MAX) records.splice(0, RECORDS_MAX);
      records.push(stateRecord);
      if (isPastSearchRange(stateRecord, search)) return records;
    }
  }
  return records;
}

function isPastSearchRange({ state, timestampMs }: TracedStateRecord, { endedMs }: StateSearch): boolean {
  return endedMs !== null && state.startsWith('Complete') && timestampMs > endedMs + COMPLETION_DELAY_MAX_MS;
}

async function readBatchStates(
  scanner: SegmentScanner,
  options: { readonly segment: number; readonly partition: number; readonly search: StateSearch },
): Promise<readonly TracedStateRecord[]> {
  const { head } = scanner;
  const { segment, partition, search } = options;
  const records: TracedStateRecord[] = [];
  try {
    const batch = scanner.batch();
    const cursor = await scanner.records();
    while (cursor.next()) {
      const decoded = tryDecode(cursor.key, cursor.value);
      if (decoded?.metadata == null || !search.matches(decoded)) continue;
      const { metadata, transactionalId } = decoded;
      records.push({
        transactionalId,
        partition,
        offset: head.baseOffset + cursor.offsetDelta,
        timestampMs: recordTimestamp(batch, cursor),
        state: metadata.state,
        producerId: metadata.producerId,
        epoch: metadata.producerEpoch,
        partitions: metadata.partitions.map(partitionName),
        timeoutMs: metadata.timeoutMs,
        clientTransactionVersion: metadata.clientTransactionVersion,
        segment,
        position: head.position,
        size: head.size,
        baseOffset: head.baseOffset,
      });
    }
  } catch (error) {
    // Skip the corrupt batch; the offset summary reports it.
    if (!(error instanceof DecodeError)) throw error;
  }
  return records;
}

function tryDecode(key: Buffer | null, value: Buffer | null): TransactionRecord | undefined {
  try {
    return key === null ? undefined : decodeTransactionRecord(key, value);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** Returns the transactional ID in a state record's key, or null if it has none. */
export function decodeTransactionalId(key: Buffer | null): string | null {
  return tryDecode(key, null)?.transactionalId ?? null;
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
    return ongoing === undefined || ongoing.epoch === transaction.epoch;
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
