/** Row layout of the epoch history: entries and collapsed ranges. */
import type { EpochHistoryEntry } from '#core/lab-api/views/lab-views.ts';

/** A process that holds an epoch. It is stale if a newer epoch exists. */
export interface EpochHolder {
  readonly processId: string;
  readonly isStale: boolean;
}

export type EpochHistoryRow =
  | {
      readonly kind: 'epochEntry';
      readonly key: string;
      readonly entry: EpochHistoryEntry;
      readonly isCurrent: boolean;
      readonly holders: readonly EpochHolder[];
    }
  /** A collapsed range of entries. */
  | { readonly kind: 'fold'; readonly key: string; readonly count: number }
  /** The collapsed history of an earlier producer ID. */
  | {
      readonly kind: 'earlier';
      readonly key: string;
      readonly producerId: number;
      readonly count: number;
      readonly holders: readonly EpochHolder[];
    };

/** In a longer history, the routine entries in the middle are collapsed. */
const ENTRIES_MAX = 9;
const NEWEST_ENTRIES_KEPT = 4;
const OLDEST_ENTRIES_KEPT = 2;

/**
 * Returns the rows for one transactional ID, top to bottom. Each earlier producer ID collapses into one row.
 *
 * @param entries The epoch history, oldest first.
 * @param isExpanded Lists every entry of the current producer ID.
 */
export function layoutEpochHistory(
  entries: readonly EpochHistoryEntry[],
  isExpanded = false,
): EpochHistoryRow[] {
  const producerId = entries.at(-1)?.producerId;
  const currentEntries = entries.filter((entry) => entry.producerId === producerId);
  return [...collapseEntries(currentEntries, isExpanded), ...collapseEarlierProducerIds(entries, producerId)];
}

/** Returns true if the coordinator raised the epoch to abort a transaction. */
export function isFencingBump({ cause }: EpochHistoryEntry): boolean {
  return cause === 'fence' || cause === 'timeout';
}

function collapseEntries(entries: readonly EpochHistoryEntry[], isExpanded: boolean): EpochHistoryRow[] {
  const top = entries.length - 1;
  const isKept = (entry: EpochHistoryEntry, index: number) =>
    isExpanded ||
    entries.length <= ENTRIES_MAX ||
    isFencingBump(entry) ||
    entry.fencing !== undefined ||
    index > top - NEWEST_ENTRIES_KEPT ||
    index < OLDEST_ENTRIES_KEPT ||
    entry.holders.length > 0;
  const kept = entries.map(isKept);
  const rows: EpochHistoryRow[] = [];
  for (let index = top; index >= 0; index--) {
    const entry = entries[index];
    if (entry === undefined) continue;
    const last = rows.at(-1);
    // A fold of one entry would take the row that it saves.
    if (kept[index] || (kept[index - 1] && kept[index + 1])) {
      rows.push({
        kind: 'epochEntry',
        key: `${entry.producerId}:${entry.epoch}:${index}`,
        entry,
        isCurrent: index === top,
        holders: entry.holders.map((processId) => ({ processId, isStale: index !== top })),
      });
    } else if (last?.kind === 'fold') {
      rows[rows.length - 1] = { ...last, count: last.count + 1 };
    } else {
      rows.push({ kind: 'fold', key: `fold${index}`, count: 1 });
    }
  }
  return rows;
}

function collapseEarlierProducerIds(
  entries: readonly EpochHistoryEntry[],
  current: number | undefined,
): EpochHistoryRow[] {
  const earlier = new Set(entries.map(({ producerId }) => producerId).filter((id) => id !== current));
  return [...earlier].reverse().map((producerId) => {
    const list = entries.filter((entry) => entry.producerId === producerId);
    const holders = list.flatMap((entry) => entry.holders.map((processId) => ({ processId, isStale: true })));
    return { kind: 'earlier', key: `earlier${producerId}`, producerId, count: list.length, holders };
  });
}
