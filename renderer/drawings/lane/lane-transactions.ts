/** A transaction as drawn in a lane: its batches, its marker and the level of its span. */
import type { BatchView } from '#core/inspect/views/log-views.ts';

export interface LaneTransaction {
  readonly key: string;
  /** Data batches in view, in offset order. */
  readonly data: readonly BatchView[];
  readonly marker: BatchView | null;
  readonly firstOffset: number;
  /** Offset after the transaction's last record in view, or `firstOffset` if none is in view. */
  readonly ownEnd: number;
  /** Offset of the marker, or the log end while it is open. */
  readonly closeOffset: number;
  readonly verdict: 'open' | 'committed' | 'aborted';
  /** Stacking level of the line over other records between the last record and the marker. Null if there are none. */
  readonly level: number | null;
}

/** Maximum number of stacked lines. Further transactions are shown as a count. */
export const LEVELS_MAX = 3;

/** Groups batches into transactions, ordered by first offset. */
export function groupTransactions(batches: readonly BatchView[], logEndOffset: number): LaneTransaction[] {
  const groups = new Map<string, { data: BatchView[]; marker: BatchView | null; first: number }>();
  for (const batch of batches) {
    // The first offset of a long transaction may be unknown; its marker identifies it then.
    const markerOffset = batch.marker === null ? batch.markerOffset : batch.baseOffset;
    const key = `${batch.producerId}:${batch.transactionFirstOffset ?? markerOffset}`;
    const first = groups.get(key)?.first ?? getFirstOffset(batch);
    if (first === null || batch.verdict === 'gap') continue;
    let group = groups.get(key);
    if (group === undefined) {
      group = { data: [], marker: null, first };
      groups.set(key, group);
    }
    if (batch.marker === null) group.data.push(batch);
    else group.marker = batch;
  }
  const found = [...groups].map(([key, { data, marker, first }]) => {
    const ownEnd = (data.at(-1)?.lastOffset ?? first - 1) + 1;
    const closeOffset = marker?.baseOffset ?? logEndOffset;
    return { key, data, marker, firstOffset: first, ownEnd, closeOffset, verdict: getStatus(data, marker) };
  });
  found.sort((a, b) => a.firstOffset - b.firstOffset);
  return assignLevels(found);
}

function getFirstOffset(batch: BatchView): number | null {
  if (batch.marker !== null) return batch.transactionFirstOffset;
  return batch.isTransactional ? (batch.transactionFirstOffset ?? batch.baseOffset) : null;
}

function getStatus(data: readonly BatchView[], marker: BatchView | null): LaneTransaction['verdict'] {
  if (marker?.marker) return marker.marker.type === 'COMMIT' ? 'committed' : 'aborted';
  const status = data[0]?.verdict;
  return status === 'committed' || status === 'aborted' ? status : 'open';
}

function assignLevels(transactions: readonly Omit<LaneTransaction, 'level'>[]): LaneTransaction[] {
  /** The last offset at which each level is occupied. */
  const takenUntil: number[] = [];
  return transactions.map((transaction) => {
    if (transaction.closeOffset <= transaction.ownEnd) return { ...transaction, level: null };
    let level = takenUntil.findIndex((until) => until < transaction.ownEnd);
    if (level < 0) level = takenUntil.length;
    takenUntil[level] = transaction.closeOffset;
    return { ...transaction, level };
  });
}
