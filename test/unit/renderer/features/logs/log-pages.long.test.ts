import { describe, expect, test } from 'vitest';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { LoadedRange } from '../../../../../renderer/features/logs/paging/log-pages.ts';
import { batch } from '../../drawings/view-builders.ts';
import { buildHugeBatch, buildLog, PagingHarness } from './paging-harness.ts';

/** 100,000 records. */
const LONG_LOG = buildLog(10_000, 10);

function listOffsets(read: LoadedRange | null): readonly number[] {
  return read?.batches.flatMap(({ records }) => records.map(({ offset }) => offset)) ?? [];
}

/** Asserts that every batch in the loaded offset range is present and in order. */
function expectComplete(harness: PagingHarness): void {
  const read = harness.pages.range;
  if (read === null) throw new Error('nothing is read');
  const expected = harness.log.filter(
    ({ baseOffset, lastOffset }) => lastOffset >= read.from && baseOffset <= read.to,
  );
  expect(read.batches.map(({ baseOffset }) => baseOffset)).toEqual(
    expected.map(({ baseOffset }) => baseOffset),
  );
}

function countRecords(harness: PagingHarness): number {
  return listOffsets(harness.pages.range).length;
}

describe('LogPages', () => {
  test('loads the end of the log first', async () => {
    const harness = new PagingHarness(LONG_LOG);
    await harness.pages.restart();
    expect(harness.pages.range?.to).toBe(99_999);
    expect(harness.requests).toHaveLength(1);
    expectComplete(harness);
  });

  test('prefetches on both sides of the viewport', async () => {
    const harness = new PagingHarness(LONG_LOG);
    await harness.scrollTo(50_000);
    const { from = 0, to = 0 } = harness.pages.range ?? {};
    expect(from).toBeLessThan(50_000 - 100);
    expect(to).toBeGreaterThan(50_000 + 100);
    expectComplete(harness);
  });

  test('keeps a bounded number of records while scrolling', async () => {
    const harness = new PagingHarness(LONG_LOG);
    for (let high = 90_000; high > 70_000; high -= 40) {
      await harness.scrollTo(high);
      expect(countRecords(harness)).toBeLessThan(1_700);
      expect(listOffsets(harness.pages.range)).toContain(high);
      expect(listOffsets(harness.pages.range)).toContain(high - 19);
    }
    expectComplete(harness);
    // Scrolling reads every page once.
    expect(harness.requests.length).toBeLessThan(20_000 / 290 + 5);
  });

  test('skips pages that were scrolled past during a pending read', async () => {
    const harness = new PagingHarness(LONG_LOG);
    harness.isHeld = true;
    const scrolling = harness.scrollTo(90_000);
    for (let high = 89_000; high >= 10_000; high -= 1000) void harness.scrollTo(high);
    await harness.releaseResponses();
    expect(harness.requests.map(({ fromOffset }) => fromOffset)).toEqual([90_000, 10_000]);
    expect(harness.updates).toEqual([]);
    harness.isHeld = false;
    await harness.releaseResponses();
    await scrolling;
    expect(listOffsets(harness.pages.range)).toContain(10_000);
    expect(listOffsets(harness.pages.range)).not.toContain(90_000);
  });

  test('discards a pending response after switching logs', async () => {
    const harness = new PagingHarness(buildLog(1000, 10));
    harness.isHeld = true;
    const scrolling = harness.scrollTo(5000);
    harness.log = buildLog(10, 1);
    void harness.pages.restart();
    harness.isHeld = false;
    await harness.releaseResponses();
    await scrolling;
    expect(harness.pages.range).toMatchObject({ from: 0, to: 9 });
    expectComplete(harness);
  });

  test('loads across large offset gaps', async () => {
    const harness = new PagingHarness(
      buildLog(10_000, 10, (index) => index > 100 && index < 9000 && index !== 5000),
    );
    await harness.scrollTo(50_000);
    expectComplete(harness);
    const { from = 0, to = 0 } = harness.pages.range ?? {};
    expect(from).toBeLessThan(1000);
    expect(to).toBeGreaterThan(90_000);
  });

  test('extends the loaded range to the log start offset when the log begins with a gap', async () => {
    const harness = new PagingHarness(buildLog(50, 10, (index) => index < 40));
    await harness.scrollTo(499);
    expect(harness.pages.range).toMatchObject({ from: 0, to: 499 });
  });

  test('stops requesting offsets below an advanced log start offset', async () => {
    const harness = new PagingHarness(LONG_LOG);
    await harness.scrollTo(1000);
    harness.log = harness.log.filter(({ baseOffset }) => baseOffset >= 70_000);
    harness.start = 70_000;
    await harness.pages.refresh();
    expect(harness.pages.range?.from).toBe(70_000);
    expect(harness.requests.length).toBeLessThan(8);
  });

  test('loads appended records on refresh when at the end of the log', async () => {
    const log = buildLog(1001, 10);
    const harness = new PagingHarness(log.slice(0, 1000));
    await harness.pages.restart();
    harness.log = log;
    await harness.pages.refresh();
    expect(harness.pages.range?.to).toBe(10_009);
    expectComplete(harness);
  });

  test.each([true, false])('loads records appended during a read (refresh: %s)', async (isRefreshed) => {
    const harness = new PagingHarness(buildLog(10, 1));
    harness.isHeld = true;
    const reading = harness.pages.restart();
    harness.log = buildLog(15, 1);
    if (isRefreshed) void harness.pages.refresh();
    await harness.releaseResponses();
    // The first page is shown without waiting for the second, because a busy log can grow during every read.
    await reading;
    expect(harness.pages.range?.to).toBe(9);
    await harness.releaseResponses();
    expect(harness.pages.range?.to).toBe(14);
    expect(harness.requests).toHaveLength(2);
  });

  test('loads a viewport that is set just after one that needed no read', async () => {
    const harness = new PagingHarness(LONG_LOG);
    await harness.scrollTo(50_000);
    void harness.scrollTo(50_001);
    void harness.scrollTo(20_000);
    await expect.poll(() => listOffsets(harness.pages.range)).toContain(20_000);
  });

  test('reloads the current range on refresh when not at the end of the log', async () => {
    const harness = new PagingHarness(buildLog(1000, 10));
    await harness.scrollTo(5000);
    harness.log = harness.log.map((view) => ({ ...view, verdict: 'committed' as const }));
    await harness.pages.refresh();
    const { batches = [] } = harness.pages.range ?? {};
    expect(new Set(batches.map(({ verdict }) => verdict))).toEqual(new Set(['committed']));
    expect(listOffsets(harness.pages.range)).toContain(5000);
    expectComplete(harness);
  });

  test('sizes pages by batch count and loads no records in batch mode', async () => {
    const harness = new PagingHarness(buildLog(3000, 130));
    harness.unit = 'batches';
    await harness.scrollTo(200_000, 20 * 130);
    const { batches = [] } = harness.pages.range ?? {};
    expect(batches.length).toBeGreaterThan(200);
    expect(batches.length).toBeLessThan(1300);
    expect(countRecords(harness)).toBe(0);
    expectComplete(harness);
  });

  test('keeps the loaded records after a failed read and retries', async () => {
    const harness = new PagingHarness(buildLog(1000, 10));
    await harness.scrollTo(5000);
    const { log } = harness;
    harness.log = new Proxy(log, {
      get: (target, key) => {
        if (key === 'filter') throw new Error('gone');
        return Reflect.get(target, key) as unknown;
      },
    });
    await harness.scrollTo(9000);
    expect(listOffsets(harness.pages.range)).toContain(5000);
    harness.log = log;
    await harness.scrollTo(9001);
    expect(listOffsets(harness.pages.range)).toContain(9001);
  });

  test('reads forwards from the lowest visible offset in oldest-first order', async () => {
    const harness = new PagingHarness(buildLog(1000, 10));
    harness.isNewestFirst = false;
    await harness.pages.setViewport({ low: 5000, high: 5020, anchorOffset: 5000, isAtTail: false });
    expect(harness.requests[0]).toMatchObject({ fromOffset: 5000, direction: 'up' });
    expectComplete(harness);
  });

  test('sends no request for an empty log', async () => {
    const harness = new PagingHarness([]);
    await harness.pages.restart();
    expect(harness.pages.range).toBeNull();
    expect(harness.requests).toEqual([]);
  });
});

/** A log with offsets 10 to 50,009 in one batch, and single-record batches at 0 to 9 and 50,010 to 50,029. */
const HUGE_BATCH_LOG = [
  ...buildLog(10, 1),
  buildHugeBatch(10, 50_000),
  ...shiftOffsets(buildLog(20, 1), 50_010),
];

function shiftOffsets(log: readonly BatchView[], by: number): readonly BatchView[] {
  return log.map(({ baseOffset }) => batch(baseOffset + by));
}

/** Asserts that every offset in the loaded range appears once, in order. Requires a log without gaps. */
function expectContiguous(harness: PagingHarness): void {
  const { from = 0, to = -1 } = harness.pages.range ?? {};
  expect(listOffsets(harness.pages.range)).toEqual(Array.from({ length: to - from + 1 }, (_, i) => from + i));
}

describe('LogPages with a batch of 50,000 records', () => {
  test('loads only the records around the viewport', async () => {
    const harness = new PagingHarness(HUGE_BATCH_LOG);
    await harness.scrollTo(25_000);
    const { from = 0, to = 0 } = harness.pages.range ?? {};
    expect(from).toBeLessThan(25_000 - 100);
    expect(to).toBeGreaterThan(25_000 + 100);
    expect(countRecords(harness)).toBeLessThan(1_300);
    expectContiguous(harness);
  });

  test.each([
    { way: 'down', isNewestFirst: true, by: -40, begin: 50_029, end: 0 },
    { way: 'up', isNewestFirst: false, by: 40, begin: 19, end: 50_029 },
  ])(
    'reads each page once and keeps a bounded number of records when scrolling $way',
    async ({ isNewestFirst, by, begin, end }) => {
      const harness = new PagingHarness(HUGE_BATCH_LOG);
      harness.isNewestFirst = isNewestFirst;
      for (let high = begin; by < 0 ? high > end : high < end; high += by) {
        await harness.scrollTo(Math.max(19, high));
        expect(countRecords(harness)).toBeLessThan(1_500);
        expect(listOffsets(harness.pages.range)).toContain(Math.max(19, high) - 19);
      }
      expectContiguous(harness);
      expect(harness.requests.length).toBeLessThan(50_030 / 290 + 5);
    },
  );

  test('preserves the identity of loaded slices when adjacent ones are loaded', async () => {
    const harness = new PagingHarness(HUGE_BATCH_LOG);
    await harness.scrollTo(25_000);
    const known = new Set(harness.pages.range?.batches);
    await harness.scrollTo(24_800);
    const kept = harness.pages.range?.batches.filter((view) => known.has(view)) ?? [];
    expect(kept.length).toBeGreaterThan(4);
  });

  test('reloads the current range on refresh', async () => {
    const harness = new PagingHarness(HUGE_BATCH_LOG);
    await harness.scrollTo(25_000);
    for (let i = 0; i < 5; i++) {
      harness.log = harness.log.map((view) => ({ ...view, verdict: 'committed' as const }));
      await harness.pages.refresh();
      await harness.scrollTo(25_000 - 150 * i);
      expect(countRecords(harness)).toBeLessThan(1_500);
      expectContiguous(harness);
    }
    const statuses = harness.pages.range?.batches.map(({ verdict }) => verdict);
    expect(new Set(statuses)).toEqual(new Set(['committed']));
  });

  test('loads the end of the log first', async () => {
    const harness = new PagingHarness(HUGE_BATCH_LOG);
    await harness.pages.restart();
    expect(harness.pages.range?.to).toBe(50_029);
    expectContiguous(harness);
  });
});
