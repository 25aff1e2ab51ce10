import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TXN_INDEX_ENTRY } from '#core/format/indexes.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { SegmentBatch, SegmentedLog } from '#core/lab-api/views/disk-views.ts';
import { listCells, type SegmentCell } from '../../../../renderer/drawings/segments/segment-cells.ts';
import { layoutSegments } from '../../../../renderer/drawings/segments/segment-map-layout.ts';
import { createTranslator } from '../../../../renderer/i18n/messages.svelte.ts';

const BATCH_SIZE = 100;

function createBatch(offset: number, position: number): SegmentBatch {
  const records = [{ key: `k${offset}`, value: 'v' }];
  return {
    baseOffset: offset,
    lastOffset: offset,
    position,
    size: BATCH_SIZE,
    verdict: 'plain',
    recordCount: 1,
    records,
  };
}

function createSegment(baseOffset: number, nextOffset: number, batchCount = nextOffset - baseOffset) {
  return { baseOffset, nextOffset, sizeBytes: batchCount * BATCH_SIZE, isActive: false, files: [] };
}

/** Returns a log of equal segments, of which the 100 batches around an offset are loaded. */
function createLog(segmentCount: number, length: number, loadedOffset = 0): SegmentedLog {
  return {
    segments: Array.from({ length: segmentCount }, (_, i) => createSegment(i * length, (i + 1) * length)),
    batches: Array.from({ length: 100 }, (_, i) => loadedOffset - 50 + i)
      .filter((offset) => offset >= 0 && offset < segmentCount * length)
      .map((offset) => createBatch(offset, (offset % length) * BATCH_SIZE)),
    spans: [],
  };
}

function layOut(log: SegmentedLog, focusOffset: number, width = 720, language: 'en' | 'ko' = 'en') {
  return layoutSegments(log, { width, focusOffset, corruptions: [], t: createTranslator(() => language).t });
}

function formatCells(cells: readonly SegmentCell[]): string {
  return cells
    .map(({ kind, firstOffset, lastOffset }) =>
      lastOffset < firstOffset ? kind : `${kind} ${firstOffset}-${lastOffset}`,
    )
    .join(', ');
}

test('a map of any size fits, draws the focused batch, and accounts for every segment and offset', async () => {
  const sizes = fc.record({
    count: fc.integer({ min: 1, max: 1000 }),
    length: fc.constantFrom(1, 3, 40, 50_000),
    seed: fc.nat(),
    width: fc.integer({ min: 560, max: 2000 }),
    language: fc.constantFrom('en', 'ko'),
  });
  await fc.assert(
    fc.property(sizes, ({ count, length, seed, width, language }) => {
      const offset = seed % (count * length);
      const log = createLog(count, length, offset);
      const { cards, earlierCount, laterCount } = layOut(log, offset, width, language);
      expect(cards.map(({ segment }) => segment)).toEqual(
        log.segments.slice(earlierCount, count - laterCount),
      );
      expect(cards.flatMap(({ cells }) => cells)).toContainEqual(
        expect.objectContaining({ kind: 'batch', firstOffset: offset }),
      );
      for (const { segment, cells } of cards) {
        expect([...cells.map(({ firstOffset }) => firstOffset), segment.nextOffset]).toEqual([
          segment.baseOffset,
          ...cells.map(({ lastOffset }) => lastOffset + 1),
        ]);
        expect(Math.max(...cells.map((cell) => cell.x + cell.width))).toBeLessThanOrEqual(width);
      }
    }),
  );
});

test('a large segment is filled by its loaded batches and a labelled fold', () => {
  const cells = layOut({ ...createLog(1, 4001), batches: [createBatch(4000, 400_000)] }, 4000).cards[0]
    ?.cells;
  expect(cells).toMatchObject([
    { detail: '4,000 offsets', offsets: '0..3999' },
    { name: 'batch at offset 4000, non-transactional, 100 B' },
  ]);
  expect(cells?.reduce((sum, { width }) => sum + width, 0)).toBeGreaterThan(700);
});

test('the segment before a large one keeps its card', () => {
  const { cards } = layOut(createLog(2, 4000, 7999), 7999);
  expect(cards.map(({ cells }) => formatCells(cells))).toEqual([
    'fold 0-3999',
    expect.stringMatching(/^fold 4000-.*batch 7999-7999$/),
  ]);
});

test('a transaction is drawn whole if it fits, and otherwise with an open end', () => {
  const draw = (firstOffset: number) =>
    layOut({ ...createLog(100, 3, 50), spans: [{ kind: 'aborted', firstOffset, lastOffset: 50 }] }, 50)
      .brackets;
  expect(draw(42)).toMatchObject([
    { label: 'aborted transaction, across 3 files', hasStart: true, hasEnd: true },
  ]);
  expect(draw(0)).toMatchObject([{ label: 'aborted transaction, across 17 files', hasStart: false }]);
});

test('offsets are a gap only if no unread bytes can hold them', () => {
  const batches = [createBatch(2, 0), createBatch(5, 200)];
  expect(formatCells(listCells(createSegment(0, 8, 3), batches, []))).toBe(
    'gap 0-1, batch 2-2, fold 3-4, batch 5-5, gap 6-7',
  );
  expect(formatCells(listCells(createSegment(8, 8), batches, []))).toBe('empty');
});

test('the offsets of a corrupt range are not a gap', () => {
  const corruption = { segment: 0, kind: 'crc', position: 100, nextPosition: 200 } as CorruptionView;
  const cells = listCells(createSegment(0, 3), [createBatch(0, 0), createBatch(2, 200)], [corruption]);
  expect(formatCells(cells)).toBe('batch 0-0, corruption 1-1, batch 2-2');
});

test.each([
  ['a loaded marker', 500, 470, 1, ['includes ABORT', '…']],
  ['a drawn marker', 500, 500, 1, ['…', '…']],
  ['an indexed marker in the only unloaded range', 999, -1, 1, ['includes ABORT']],
  ['an indexed marker on either side', 500, -1, 1, ['may include ABORT', 'may include ABORT']],
  ['no marker', 500, -1, 0, ['…', '…']],
])('labels the folds of a segment with %s', (_, focus, marker, entryCount, titles) => {
  const files = [
    { name: '0.txnindex', kind: 'txnindex', sizeBytes: TXN_INDEX_ENTRY.size * entryCount },
  ] as const;
  const batches = createLog(1, 1000, focus).batches.map(
    (batch): SegmentBatch => (batch.baseOffset === marker ? { ...batch, verdict: 'marker-abort' } : batch),
  );
  const [card] = layOut(
    { segments: [{ ...createSegment(0, 1000), files }], batches, spans: [] },
    focus,
  ).cards;
  expect(card?.cells.filter(({ kind }) => kind === 'fold').map(({ title }) => title)).toEqual(titles);
});

test.each([
  [8, 'deleted 0-7, batch 8-8, batch 9-9'],
  [10, 'deleted 0-9'],
])('the offsets below the log start offset %d are deleted, not folded', (logStartOffset, cells) => {
  const log = createLog(1, 10);
  const { cards } = layoutSegments(
    { ...log, batches: log.batches.slice(logStartOffset) },
    { width: 720, focusOffset: 9, logStartOffset, corruptions: [], t: createTranslator(() => 'en').t },
  );
  expect(formatCells(cards.flatMap((card) => card.cells))).toBe(cells);
});

test('counts the files of a segment that it does not list', () => {
  const files = Array.from({ length: 15 }, (_, i) => ({
    name: `${i}.snapshot`,
    kind: 'snapshot' as const,
    sizeBytes: 10,
  }));
  const { cards } = layOut({ ...createLog(1, 20), segments: [{ ...createSegment(0, 20), files }] }, 0);
  expect(cards).toMatchObject([{ files: { length: 12 }, omittedFiles: 3 }]);
});
