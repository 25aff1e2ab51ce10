import { describe, expect, it } from 'vitest';
import type { EpochHistoryEntry } from '#core/lab-api/views/lab-views.ts';
import { layoutEpochHistory } from '../../../../renderer/drawings/epoch-history/epoch-history-layout.ts';

function createEntry(epoch: number, options: Partial<EpochHistoryEntry> = {}): EpochHistoryEntry {
  return {
    producerId: 1000,
    epoch,
    atMs: 0,
    cause: 'endTxnCommit',
    processId: 'A',
    holders: [],
    ...options,
  };
}

describe('the epoch history layout', () => {
  it('lists epochs newest first', () => {
    const rows = layoutEpochHistory([createEntry(0), createEntry(1)]);
    expect(rows.map((row) => (row.kind === 'epochEntry' ? row.entry.epoch : row.kind))).toEqual([1, 0]);
  });

  it('marks a process that holds an older epoch as stale', () => {
    const rows = layoutEpochHistory([createEntry(0, { holders: ['A'] }), createEntry(1, { holders: ['B'] })]);
    expect(rows.flatMap((row) => (row.kind === 'epochEntry' ? row.holders : []))).toEqual([
      { processId: 'B', isStale: false },
      { processId: 'A', isStale: true },
    ]);
  });

  it('shows up to nine epochs and collapses the middle of a longer history', () => {
    const createRows = (count: number) =>
      layoutEpochHistory(Array.from({ length: count }, (_, epoch) => createEntry(epoch)));
    expect(createRows(9).every((row) => row.kind === 'epochEntry')).toBe(true);
    expect(createRows(33).map((row) => (row.kind === 'fold' ? `fold ${row.count}` : row.kind))).toEqual([
      'epochEntry',
      'epochEntry',
      'epochEntry',
      'epochEntry',
      'fold 27',
      'epochEntry',
      'epochEntry',
    ]);
  });

  it('does not collapse an epoch that a process still holds', () => {
    const entries = Array.from({ length: 20 }, (_, epoch) =>
      createEntry(epoch, epoch === 8 ? { holders: ['A'] } : {}),
    );
    const rows = layoutEpochHistory(entries);
    expect(rows.filter((row) => row.kind === 'fold').map((row) => row.kind === 'fold' && row.count)).toEqual([
      7, 6,
    ]);
    expect(rows.some((row) => row.kind === 'epochEntry' && row.entry.epoch === 8)).toBe(true);
  });

  it('lists a single epoch instead of a fold that would take its row', () => {
    const entries = Array.from({ length: 12 }, (_, epoch) =>
      createEntry(epoch, epoch === 3 ? { cause: 'fence' } : {}),
    );
    expect(layoutEpochHistory(entries).flatMap((row) => (row.kind === 'fold' ? row.count : []))).toEqual([4]);
  });

  it.each<Partial<EpochHistoryEntry>>([
    { cause: 'fence' },
    { cause: 'timeout' },
    { cause: 'initTransactions', fencing: { cause: 'newInstance', fenced: 'A', by: 'B' } },
  ])('does not collapse an epoch that fenced a producer: $cause', (fault) => {
    const entries = Array.from({ length: 20 }, (_, epoch) => createEntry(epoch, epoch === 8 ? fault : {}));
    expect(layoutEpochHistory(entries)).toContainEqual(expect.objectContaining({ entry: entries[8] }));
  });

  it('collapses an earlier producer ID into one row with the processes that still use it', () => {
    const rows = layoutEpochHistory([
      createEntry(0),
      createEntry(1, { holders: ['A'] }),
      createEntry(0, { producerId: 1001 }),
    ]);
    expect(rows.at(-1)).toEqual({
      kind: 'earlier',
      key: 'earlier1000',
      producerId: 1000,
      count: 2,
      holders: [{ processId: 'A', isStale: true }],
    });
  });

  it('has no rows for an empty history', () => {
    expect(layoutEpochHistory([])).toEqual([]);
  });
});
