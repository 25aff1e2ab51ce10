import { describe, expect, test } from 'vitest';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import {
  buildLogRows,
  getRowRecord,
  type LogRow,
  type LogRowsOptions,
} from '../../../../../renderer/features/logs/paging/log-rows.ts';
import { batch, marker, record, transactionalBatch } from '../../drawings/view-builders.ts';

const RANGE = { start: 0, end: 20 };

function formatRow(row: LogRow): string {
  switch (row.kind) {
    case 'gap':
      return `gap ${row.first}..${row.last}`;
    case 'lso':
      return `LSO ${row.offset}`;
    case 'batch':
      return `${row.first}..${row.last}`;
    default:
      return row.recordIndex === null ? `${row.offset} marker` : String(row.offset);
  }
}

function formatRows(
  batches: readonly BatchView[],
  options: Partial<LogRowsOptions & { from: number; to: number }> = {},
) {
  const { from = 0, to = 19, ...rest } = options;
  const rows = buildLogRows(
    { batches, from, to },
    { unit: 'records', range: RANGE, isNewestFirst: false, lastStableOffset: null, ...rest },
  );
  return rows.map(formatRow);
}

const BATCHES = [
  batch(0, { keys: ['a', 'b'] }),
  transactionalBatch(4, { keys: ['c'], verdict: 'committed' }),
  marker(5, 'COMMIT', { firstOffset: 4 }),
  transactionalBatch(8, { keys: ['d', 'e'], verdict: 'open' }),
];

describe('log table rows', () => {
  test('reuses row objects when more batches are loaded', () => {
    const options = { unit: 'records', range: RANGE, isNewestFirst: false, lastStableOffset: null } as const;
    const [first] = buildLogRows({ batches: BATCHES.slice(0, 1), from: 0, to: 1 }, options);
    expect(buildLogRows({ batches: BATCHES, from: 0, to: 19 }, options)[0]).toBe(first);
  });

  test('has rows for records, markers and offset gaps', () => {
    expect(formatRows(BATCHES)).toEqual([
      '0',
      '1',
      'gap 2..3',
      '4',
      '5 marker',
      'gap 6..7',
      '8',
      '9',
      'gap 10..19',
    ]);
  });

  test('reverses the rows in newest-first order', () => {
    expect(formatRows(BATCHES, { isNewestFirst: true })).toEqual(formatRows(BATCHES).toReversed());
  });

  test('has one row per batch in batch mode', () => {
    expect(formatRows(BATCHES, { unit: 'batches', to: 9 })).toEqual(
      ['0..1', 'gap 2..3', '4', '5', 'gap 6..7', '8..9'].map((name) =>
        name.includes('.') ? name : `${name}..${name}`,
      ),
    );
  });

  test('shows gaps for compacted records and for empty batches', () => {
    const compacted = batch(0, { records: [record(1, 'b'), record(4, 'e')], lastOffset: 5 });
    const emptied = batch(6, { records: [], lastOffset: 8, verdict: 'gap' });
    expect(formatRows([compacted, emptied], { to: 8 })).toEqual([
      'gap 0..0',
      '1',
      'gap 2..3',
      '4',
      'gap 5..8',
    ]);
  });

  test('keys the rows of a sliced batch by record index', () => {
    const large = { recordCount: 600, lastOffset: 699 };
    const slices = [
      batch(100, {
        ...large,
        records: [record(300, 'a'), record(302, 'b')],
        slice: { from: 299, to: 303, index: 190 },
      }),
      batch(100, { ...large, records: [record(304, 'c')], slice: { from: 304, to: 305, index: 192 } }),
    ];
    const rows = buildLogRows(
      { batches: slices, from: 299, to: 305 },
      { unit: 'records', range: { start: 0, end: 700 }, isNewestFirst: false, lastStableOffset: null },
    );
    expect(rows.map(formatRow)).toEqual([
      'gap 299..299',
      '300',
      'gap 301..301',
      '302',
      'gap 303..303',
      '304',
      'gap 305..305',
    ]);
    const records = rows.filter((row) => row.kind === 'record');
    expect(records.map(({ key }) => key)).toEqual(['100:190', '100:191', '100:192']);
    expect(records.map((row) => getRowRecord(row)?.key)).toEqual(['a', 'b', 'c']);
  });

  test('inserts the LSO divider before the first unstable record', () => {
    expect(formatRows(BATCHES, { to: 9, lastStableOffset: 8 }).slice(-4)).toEqual([
      'gap 6..7',
      'LSO 8',
      '8',
      '9',
    ]);
    expect(formatRows(BATCHES, { from: 0, to: 5, lastStableOffset: 8 })).not.toContain('LSO 8');
  });

  test('keeps rows ordered and keys unique when record offsets are corrupt', () => {
    const corrupt = batch(4, { records: [record(4, 'a'), record(2, 'b'), record(900, 'c')], lastOffset: 6 });
    const rows = buildLogRows(
      { batches: [corrupt], from: 4, to: 6 },
      { unit: 'records', range: RANGE, isNewestFirst: false, lastStableOffset: null },
    );
    const firsts = rows.map(({ first }) => first);
    expect(firsts).toEqual(firsts.toSorted((a, b) => a - b));
    expect(new Set(rows.map(({ key }) => key)).size).toBe(rows.length);
  });

  test('shows all records of a batch that straddles the log start offset', () => {
    expect(
      formatRows([batch(0, { keys: ['a', 'b', 'c'] })], { range: { start: 2, end: 3 }, from: 0, to: 2 }),
    ).toEqual(['0', '1', '2']);
  });
});
