import { describe, expect, test } from 'vitest';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import {
  getLoadedRange,
  getRecordAt,
  isLoadedAround,
  mergeSlices,
  splitSlice,
} from '../../../../../renderer/features/logs/paging/batch-slices.ts';
import { batch, record } from '../../drawings/view-builders.ts';

/** Builds the slice `from`..`to` (inclusive) of a batch that spans offsets 10 to 9,999. */
function createSlice(from: number, to: number): BatchView {
  const records = Array.from({ length: to - from + 1 }, (_, i) => record(from + i, 'k'));
  return batch(10, { records, recordCount: 9990, lastOffset: 9999, slice: { from, to, index: from - 10 } });
}

const extents = (batches: readonly BatchView[]) => batches.map(getLoadedRange);

describe('batch slices', () => {
  test('returns the offset range of the slice, or of the whole batch if it is not sliced', () => {
    expect(getLoadedRange(createSlice(50, 60))).toMatchObject({ from: 50, to: 60 });
    expect(getLoadedRange(batch(3, { keys: ['a', 'b'] }))).toEqual({ from: 3, to: 4 });
  });

  test('looks up a record by its index in the batch', () => {
    expect(getRecordAt(createSlice(50, 60), 45)?.offset).toBe(55);
    expect(getRecordAt(createSlice(50, 60), 39)).toBeUndefined();
    expect(getRecordAt(createSlice(50, 60), 51)).toBeUndefined();
    expect(getRecordAt(batch(3, { keys: ['a', 'b'] }), 1)?.offset).toBe(4);
  });

  test('checks whether a slice covers a margin around an offset, clipped to the batch', () => {
    expect(isLoadedAround(createSlice(50, 60), 55, 5)).toBe(true);
    expect(isLoadedAround(createSlice(50, 60), 55, 6)).toBe(false);
    expect(isLoadedAround(createSlice(10, 60), 12, 30)).toBe(true);
    expect(isLoadedAround(createSlice(9990, 9999), 9995, 5)).toBe(true);
    expect(isLoadedAround(createSlice(9990, 9999), 20, 5)).toBe(false);
  });

  test('splits a slice into contiguous parts and joins them again', () => {
    const original = createSlice(50, 299);
    const pieces = splitSlice(original, 100);
    expect(pieces.map((piece) => piece.slice)).toEqual([
      { from: 50, to: 149, index: 40 },
      { from: 150, to: 249, index: 140 },
      { from: 250, to: 299, index: 240 },
    ]);
    expect(mergeSlices(pieces)).toEqual([original]);
  });

  test('assigns every offset to one part when splitting a slice with gaps', () => {
    const records = [20, 40, 60, 80, 100].map((offset) => record(offset, 'k'));
    const withGaps = batch(0, {
      records,
      recordCount: 600,
      lastOffset: 999,
      slice: { from: 11, to: 119, index: 3 },
    });
    expect(extents(splitSlice(withGaps, 2))).toEqual([
      { from: 11, to: 59, index: 3 },
      { from: 60, to: 99, index: 5 },
      { from: 100, to: 119, index: 7 },
    ]);
  });

  test('does not split a slice without records', () => {
    const empty = batch(0, {
      records: [],
      recordCount: 600,
      lastOffset: 999,
      slice: { from: 5, to: 9, index: 5 },
    });
    expect(splitSlice(empty, 100)).toEqual([empty]);
  });

  test('keeps parts within the batch when record offsets are corrupt', () => {
    const records = [5000, 3, 99_999, 20].map((offset) => record(offset, 'k'));
    const corrupt = batch(10, {
      records,
      recordCount: 600,
      lastOffset: 9999,
      slice: { from: 10, to: 9999, index: 0 },
    });
    for (const { slice: piece } of splitSlice(corrupt, 1)) {
      expect(piece?.from).toBeGreaterThanOrEqual(10);
      expect(piece?.to).toBeLessThanOrEqual(9999);
      expect(piece?.from).toBeLessThanOrEqual(piece?.to ?? -1);
    }
  });
});

test('preserves the identity of unsliced batches when joining slices', () => {
  const before = batch(0, { keys: ['a'] });
  const after = batch(10_000, { keys: ['a'] });
  const [first, joined, last] = mergeSlices([
    before,
    createSlice(9800, 9899),
    createSlice(9900, 9999),
    after,
  ]);
  expect(first).toBe(before);
  expect(joined).toMatchObject({ slice: { from: 9800, to: 9999, index: 9790 } });
  expect(joined?.records).toHaveLength(200);
  expect(last).toBe(after);
});
