/**
 * Finds the same transaction in other partitions. Each is searched from around the transaction's start time first, and
 * from the beginning only if that fails, for example because of unreliable timestamps.
 */
import { partitionName } from '#core/base/topic-partition.ts';
import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';
import { isTransactionStateLog } from '#core/inspect/transactions/transaction-log.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import {
  findOpenTransactionStart,
  type PartitionTransaction,
  readPartitionTransaction,
  scanTransactions,
  type TransactionCandidate,
} from './find-transaction.ts';
import {
  type FetchedPartition,
  findRecordFrom,
  isFetched,
  type TracePartition,
  type TraceSource,
} from './trace-source.ts';
import { matchesMarkerTime, type TransactionHistory } from './transaction-history.ts';

/**
 * The assumed maximum time between the markers of one transaction. Limits the search, and matches markers when the
 * coordinator's records are gone.
 */
const MARKERS_APART_MS_MAX = 60_000;
/** How far a transaction's record timestamps may precede its earliest known time. */
const TIMESTAMP_SKEW_MS = 60_000;
/** The value of `TIMESTAMP_SKEW_MS` for a remote partition, where a minute of records can exceed the download limit. */
const FETCHED_SKEW_MS = 5_000;

/** The criteria for finding a transaction in a partition. */
interface TransactionQuery {
  readonly producerId: number;
  /** Selects the last match instead of the first. */
  readonly isLast: boolean;
  /** The transaction's start time, or null if unknown. */
  readonly beganMs: number | null;
  readonly matches: (candidate: TransactionCandidate) => boolean;
  /** Returns true if neither this transaction nor any later one can match. */
  readonly isPastRange: (candidate: TransactionCandidate) => boolean;
}

/** Finds a transaction in the other partitions that the coordinator lists, or in all partitions if it lists none. */
export async function findInOtherPartitions(
  source: TraceSource,
  primary: PartitionTransaction,
  history: TransactionHistory | undefined,
): Promise<readonly PartitionTransaction[]> {
  const query = createQuery(primary, history);
  const partitionTxns: PartitionTransaction[] = [];
  for (const log of listCandidatePartitions(source, history)) {
    if (log === primary.log) continue;
    const isUnlisted = !history?.records.some(({ partitions }) => partitions.length > 0);
    const partitionTxn = await skipUnreadable(
      log,
      isFetched(log) && isUnlisted ? findOpenPart(source, log, primary) : findInPartition(source, log, query),
    );
    if (partitionTxn !== undefined) partitionTxns.push(partitionTxn);
  }
  return partitionTxns;
}

/** Finds an open transaction through the broker's producer state, because searching a whole cluster is too expensive. */
async function findOpenPart(
  source: TraceSource,
  log: FetchedPartition,
  { transaction, marker }: PartitionTransaction,
): Promise<PartitionTransaction | undefined> {
  const { producerId, epoch } = transaction;
  const open = log.openTransactions.find((each) => each.producerId === producerId && each.epoch === epoch);
  return open && marker === null
    ? readPartitionTransaction(source, log, producerId, open.firstOffset)
    : undefined;
}

/** Lets a trace continue without a remote partition that is forbidden or offline. */
function skipUnreadable<T>(log: TracePartition, search: Promise<T>): Promise<T | undefined> {
  return search.catch((error: unknown) => {
    if (!(isFetched(log) && error instanceof LabError)) throw error;
    log.isIncomplete = true;
    return undefined;
  });
}

/** Returns true under transaction version 2. The epoch then identifies the transaction even if the brokers' clocks differ. */
function hasOwnEpoch(history: TransactionHistory | undefined): boolean {
  return (
    history?.records.some((record) => record.state === 'Ongoing' && record.clientTransactionVersion >= 2) ??
    false
  );
}

/** Returns the data partitions that the coordinator lists, or all of them if it lists none. */
function listCandidatePartitions({ logs }: TraceSource, history: TransactionHistory | undefined) {
  const names = new Set(history?.records.flatMap(({ partitions }) => partitions));
  return logs.partitions.filter(
    (log) => !isTransactionStateLog(log) && (names.size === 0 || names.has(partitionName(log))),
  );
}

/**
 * Finds the transaction that matches a coordinator history, in the first partition that contains part of it. Unless
 * `isExact` is set, falls back to the epoch's last transaction.
 */
export async function findTransactionByHistory(
  source: TraceSource,
  history: TransactionHistory | undefined,
  { producerId, epoch }: Pick<ScannedTransaction, 'producerId' | 'epoch'>,
  { isExact }: { readonly isExact: boolean },
): Promise<PartitionTransaction | undefined> {
  const queries: TransactionQuery[] = [];
  const last = history?.records.at(-1);
  if (history !== undefined && last !== undefined) {
    const isDone = last.state.startsWith('Complete');
    queries.push({
      producerId,
      isLast: false,
      beganMs: findStartTime(history),
      matches: ({ epoch: candidateEpoch, marker }) =>
        candidateEpoch === epoch &&
        (marker === null ? !isDone : hasOwnEpoch(history) || matchesMarkerTime(history, marker.timestampMs)),
      isPastRange: ({ marker }) =>
        isDone && (marker?.timestampMs ?? 0) > last.timestampMs + MARKERS_APART_MS_MAX,
    });
  }
  const matches = (candidate: TransactionCandidate): boolean => candidate.epoch === epoch;
  if (!isExact) queries.push({ producerId, isLast: true, beganMs: null, matches, isPastRange: () => false });
  for (const log of listCandidatePartitions(source, history)) {
    for (const query of queries) {
      const found = await skipUnreadable(log, findInPartition(source, log, query));
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

function findStartTime({ records }: TransactionHistory): number | null {
  return records.find(({ state }) => state === 'Ongoing')?.timestampMs ?? null;
}

function createQuery(
  primary: PartitionTransaction,
  history: TransactionHistory | undefined,
): TransactionQuery {
  const { transaction, marker, batches } = primary;
  const times = [batches[0]?.timestampMs, history === undefined ? null : findStartTime(history)];
  const known = times.filter((ms) => ms !== null && ms !== undefined && ms >= 0) as number[];
  // The start time is unknown if compaction removed both the Ongoing record and the data. A marker shows only the end time.
  const beganMs = known.length === 0 ? null : Math.min(...known);
  return {
    producerId: transaction.producerId,
    isLast: false,
    beganMs,
    matches: (candidate) => {
      // If only the marker remains, the epoch of its data is unknown.
      if (candidate.epoch !== transaction.epoch && primary.batchCount > 0) return false;
      if (primary.batchCount > 0 && hasOwnEpoch(history)) return true;
      if (marker === null)
        return !candidate.marker || !history || matchesMarkerTime(history, candidate.marker.timestampMs);
      // Before KIP-890 an epoch spans many transactions, so an open one may be a later transaction.
      if (candidate.marker === null)
        return candidate.firstTimestampMs <= marker.timestampMs + MARKERS_APART_MS_MAX;
      if (candidate.marker.type !== marker.type) return false;
      if (history !== undefined && matchesMarkerTime(history, marker.timestampMs))
        return matchesMarkerTime(history, candidate.marker.timestampMs);
      return Math.abs(candidate.marker.timestampMs - marker.timestampMs) <= MARKERS_APART_MS_MAX;
    },
    isPastRange: (candidate) =>
      marker !== null &&
      candidate.marker !== null &&
      candidate.marker.timestampMs > marker.timestampMs + MARKERS_APART_MS_MAX,
  };
}

async function findInPartition(
  source: TraceSource,
  log: TracePartition,
  query: TransactionQuery,
): Promise<PartitionTransaction | undefined> {
  const { producerId, beganMs } = query;
  const scanFrom = async (offset: number): Promise<TransactionCandidate | undefined> => {
    let last: TransactionCandidate | undefined;
    for await (const candidate of scanTransactions(source, log, producerId, offset)) {
      if (query.isPastRange(candidate)) break;
      if (!query.matches(candidate)) continue;
      if (!query.isLast) return candidate;
      last = candidate;
    }
    return isFetched(log) && log.isIncomplete ? undefined : last;
  };
  const near =
    beganMs === null
      ? undefined
      : await findRecordFrom(source, log, beganMs - (isFetched(log) ? FETCHED_SKEW_MS : TIMESTAMP_SKEW_MS));
  const candidate = (near && (await scanFrom(near.offset))) ?? (await scanFrom(0));
  if (candidate === undefined) return undefined;
  const earlierStart = candidate.isStartCertain
    ? undefined
    : await findOpenTransactionStart(source, log, { producerId, offset: candidate.firstOffset });
  return readPartitionTransaction(source, log, producerId, earlierStart ?? candidate.firstOffset);
}
