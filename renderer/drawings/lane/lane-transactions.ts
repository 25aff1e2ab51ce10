import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { LaneContext, MarkGroup } from './lane-scene.ts';

/** A transaction as drawn in a lane: its batches and its marker. */
export interface LaneTransaction {
  readonly key: string;
  /** Data batches in view, in offset order. */
  readonly data: readonly BatchView[];
  readonly marker: BatchView | null;
  readonly firstOffset: number;
  /** Offset of the marker, or the log end while it is open. */
  readonly closeOffset: number;
  readonly status: 'open' | 'committed' | 'aborted';
}

/** Maximum number of stacked lines. Further transactions have a line only while they are selected. */
const LEVELS_MAX = 3;

/** Groups batches into transactions, ordered by first offset. */
export function groupTransactions(batches: readonly BatchView[], logEndOffset: number): LaneTransaction[] {
  const groups = new Map<string, { data: BatchView[]; marker: BatchView | null; first: number }>();
  for (const batch of batches) {
    // Group by the marker's offset if the transaction's first offset is unknown, as it can be for a long transaction.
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
  return [...groups]
    .map(([key, { data, marker, first }]) => ({
      key,
      data,
      marker,
      firstOffset: first,
      closeOffset: marker?.baseOffset ?? logEndOffset,
      status: getStatus(data, marker),
    }))
    .sort((a, b) => a.firstOffset - b.firstOffset);
}

function getFirstOffset(batch: BatchView): number | null {
  if (batch.marker !== null) return batch.transactionFirstOffset;
  return batch.isTransactional ? (batch.transactionFirstOffset ?? batch.baseOffset) : null;
}

function getStatus(data: readonly BatchView[], marker: BatchView | null): LaneTransaction['status'] {
  if (marker?.marker) return marker.marker.type === 'COMMIT' ? 'committed' : 'aborted';
  const status = data[0]?.verdict;
  return status === 'committed' || status === 'aborted' ? status : 'open';
}

/** Returns the transactions that overlap another. They must be ordered by first offset. */
function findInterleaved(transactions: readonly LaneTransaction[]): LaneTransaction[] {
  let end = -1;
  return transactions.filter(({ firstOffset, closeOffset }, index) => {
    const overlaps = firstOffset < end || (transactions[index + 1]?.firstOffset ?? Infinity) < closeOffset;
    end = Math.max(end, closeOffset);
    return overlaps;
  });
}

/** Draws a line that joins a transaction's batches and its marker: for the selected transaction, or else for those that interleave. */
export function drawTransactionSpans({
  lane,
  columns,
  geometry,
  isSelected,
  isLinked,
}: LaneContext): MarkGroup[] {
  const transactions = groupTransactions(lane.batches, lane.logEndOffset);
  const isInSelection = (batch: BatchView | null) =>
    batch !== null && (isLinked(batch) || isSelected({ kind: 'batch', batch, offset: batch.baseOffset }));
  const selected = transactions.filter(({ data, marker }) => [...data, marker].some(isInSelection));
  const levelEndOffsets = Array<number>(LEVELS_MAX).fill(-1);
  return (selected.length > 0 ? selected : findInterleaved(transactions)).flatMap(
    (transaction): MarkGroup[] => {
      const { key, data, marker, firstOffset, closeOffset, status } = transaction;
      const level = levelEndOffsets.findIndex((end) => end < firstOffset);
      const x = firstOffset < lane.fromOffset ? 0 : columns.getCentreX(firstOffset);
      const endX = marker ? columns.getCentreX(closeOffset) : columns.endX;
      // A transaction inside a fold has no width.
      if (level < 0 || endX <= x) return [];
      levelEndOffsets[level] = closeOffset;
      const y = Math.max(geometry.blockY - 8, geometry.labelY + 3) + level * 3;
      const ticks = (marker ? [...data, marker] : data).map(
        ({ baseOffset }) => `M${columns.getCentreX(baseOffset)} ${y}V${geometry.blockY}`,
      );
      const d = `M${x} ${y}H${endX}${ticks.join('')}`;
      return [
        { key, x, width: endX - x, marks: [{ kind: 'path', d, stroke: `status-${status}`, width: 1.3 }] },
      ];
    },
  );
}
