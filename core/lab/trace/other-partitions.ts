/**
 * Finds the same transaction in other partitions. Each is searched from around the transaction's start time first, and
 * from the beginning only if that fails, for example because of unreliable timestamps.
 */
import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import { findOffsetByTimestamp } from '#core/inspect/pages/index-lookup.ts';
import type { LogPosition } from '#core/inspect/pages/walk-batches.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import type { PartitionSource } from '#core/snapshot/compare/log-source.ts';
import { findOpenTransactionStart, scanTransactions, type TransactionCandidate } from './find-transaction.ts';
import { type PartitionTransaction, readPartitionTransaction } from './partition-transaction.ts';
import { beginPartitionSearch, findScanStart } from './scan-batches.ts';
import type { TraceSource } from './trace-source.ts';
import { matchesMarkerTime, type TransactionHistory } from './transaction-history.ts';

/**
 * The assumed maximum time between the markers of one transaction. Limits the search, and matches markers when the
 * coordinator's records are gone.
 */
const MARKERS_APART_MS_MAX = 60_000;
/** How far a transaction's record timestamps may precede its earliest known time. */
const TIMESTAMP_SKEW_MS = 60_000;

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
  const partitionNames = new Set(history?.records.flatMap(({ partitions }) => partitions) ?? []);
  const query = createQuery(primary, history);
  const partitionTxns: PartitionTransaction[] = [];
  for (const files of source.logs.partitions) {
    const name = partitionName(files);
    if (name === partitionName(primary.files) || files.topic === TRANSACTION_STATE) continue;
    if (parsePartitionName(name) === undefined || (partitionNames.size > 0 && !partitionNames.has(name)))
      continue;
    const partitionTxn = await findInPartition(source, files, query);
    if (partitionTxn !== undefined) partitionTxns.push(partitionTxn);
  }
  return partitionTxns;
}

/**
 * Finds the transaction in a partition that matches a coordinator history. Falls back to the epoch's last transaction
 * if there is no history, or if nothing matches and `isExact` is false.
 */
export async function findTransactionByHistory(
  source: TraceSource,
  files: PartitionSource,
  {
    producerId,
    epoch,
    episode: history,
    isExact = false,
  }: {
    readonly producerId: number;
    readonly epoch: number;
    readonly episode: TransactionHistory | undefined;
    readonly isExact?: boolean;
  },
): Promise<PartitionTransaction | undefined> {
  const last = history?.records.at(-1);
  const isDone = last?.state.startsWith('Complete') === true;
  if (history !== undefined && last !== undefined) {
    const doneMs = last.timestampMs;
    const partitionTxn = await findInPartition(source, files, {
      producerId,
      isLast: false,
      beganMs: findStartTime(history),
      matches: ({ epoch: candidateEpoch, marker }) =>
        candidateEpoch === epoch &&
        (marker === null ? !isDone : matchesMarkerTime(history, marker.timestampMs)),
      isPastRange: ({ marker }) => isDone && (marker?.timestampMs ?? 0) > doneMs + MARKERS_APART_MS_MAX,
    });
    if (partitionTxn !== undefined || isExact) return partitionTxn;
  }
  return findInPartition(source, files, {
    producerId,
    isLast: true,
    beganMs: null,
    matches: (candidate) => candidate.epoch === epoch,
    isPastRange: () => false,
  });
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
  // The Ongoing record may have been compacted away, and the marker's timestamp does not indicate the start.
  const beganMs = known.length === 0 ? null : Math.min(...known);
  return {
    producerId: transaction.producerId,
    isLast: false,
    beganMs,
    matches: (candidate) => {
      // If only the marker remains, the epoch of its data is unknown.
      if (candidate.epoch !== transaction.epoch && primary.batchCount > 0) return false;
      if (marker === null) return true;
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
  files: PartitionSource,
  query: TransactionQuery,
): Promise<PartitionTransaction | undefined> {
  const { producerId } = query;
  const near = await findPositionByTime(source, files, query.beganMs);
  const candidate =
    (near === undefined ? undefined : await scanForMatch(source, files, { wanted: query, from: near })) ??
    (await scanForMatch(source, files, { wanted: query, from: findScanStart(source, files, 0) }));
  if (candidate === undefined) return undefined;
  const earlierStart = candidate.isStartCertain
    ? undefined
    : await findOpenTransactionStart(source, files, { producerId, offset: candidate.firstOffset });
  return readPartitionTransaction(source, files, {
    producerId,
    firstOffset: earlierStart ?? candidate.firstOffset,
  });
}

async function scanForMatch(
  source: TraceSource,
  files: PartitionSource,
  { wanted: query, from }: { readonly wanted: TransactionQuery; readonly from: LogPosition | undefined },
): Promise<TransactionCandidate | undefined> {
  let last: TransactionCandidate | undefined;
  for await (const candidate of scanTransactions(source, files, { producerId: query.producerId, from })) {
    if (query.isPastRange(candidate)) break;
    if (!query.matches(candidate)) continue;
    if (!query.isLast) return candidate;
    last = candidate;
  }
  return last;
}

/**
 * Returns the log position shortly before a start time, or undefined if the time is unknown or all records are older.
 */
async function findPositionByTime(
  source: TraceSource,
  files: PartitionSource,
  beganMs: number | null,
): Promise<LogPosition | undefined> {
  if (beganMs === null) return undefined;
  const { disk } = source;
  const found = await findOffsetByTimestamp(
    { disk, files },
    { timestamp: beganMs - TIMESTAMP_SKEW_MS, fromOffset: 0 },
    beginPartitionSearch(source, files),
  );
  return found === undefined ? undefined : findScanStart(source, files, found.offset);
}
