import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import type { CompareRow, CompareView } from '#core/lab-api/compare/compare-contract.ts';
import { describeComparison } from '#core/lab-api/texts/compare/describe-comparison.ts';
import {
  formatComparisonCsv,
  formatComparisonMarkdown,
} from '#core/lab-api/texts/compare/format-comparison.ts';

const range = (min: number, max = min) => ({ min, max, median: (min + max) / 2 });

function createRow(value: string, changes: Partial<CompareRow> = {}): CompareRow {
  return {
    value,
    records: range(5_000),
    batches: range(60),
    requests: range(60),
    bytesOnDisk: range(1_000_000),
    recordsPerBatch: range(83),
    ratio: range(1),
    latencyMs: range(10, 14),
    recordsPerSecond: range(40_000, 50_000),
    recordsByPartition: null,
    fullestPartition: null,
    hasSingleBatches: false,
    failed: 0,
    hasFailedOnlyInWarmUp: false,
    errors: [],
    configNotes: [],
    ...changes,
  };
}

function createView(setting: string, rows: readonly CompareRow[], fileName = 'orders.jsonl'): CompareView {
  return {
    plan: { setting, values: rows.map(({ value }) => value), partitions: 2, rate: 0 },
    producer: { process: 'A', label: 'A', isTransactional: true },
    workload: {
      kind: 'list',
      fileName,
      records: 5_000,
      keyed: 0,
      bytes: 950_000,
      listed: 5_000,
      hasDestinations: true,
    },
    rounds: 5,
    replicas: 1,
    config: { 'batch.size': '16384' },
    ignoredKeys: ['send.buffer.bytes'],
    rows,
  };
}

/** Returns the English conclusion, and checks that the Korean one has as many sentences. */
function conclude(setting: string, ...rows: readonly CompareRow[]): readonly string[] {
  const view = createView(setting, rows);
  const { headline, findings } = describeComparison(view, 'en');
  expect(describeComparison(view, 'ko').findings).toHaveLength(findings.length);
  return [headline, ...findings];
}

const compressed = (ratio: number) => ({ ratio: range(ratio), bytesOnDisk: range(1_000_000 / ratio) });

test('shows the range of a count that varied between the rounds', () => {
  const rows = [createRow('a', { batches: range(10, 20) }), createRow('b', { batches: range(60, 62) })];
  const { columns, rows: described } = describeComparison(createView('linger.ms', rows), 'en');
  const column = columns.findIndex(({ id }) => id === 'batches');
  expect(described.map(({ cells }) => cells[column]?.range)).toEqual(['10–20', '']);
});

describe('the conclusion', () => {
  test('names the codecs that compress best, and those that are clearly slower', () => {
    const slow = { latencyMs: range(30, 40), recordsPerSecond: range(10_000, 20_000) };
    expect(
      conclude(
        'compression.type',
        createRow('none'),
        createRow('gzip', { ...compressed(5.5), ...slow }),
        createRow('zstd', compressed(5.6)),
      ),
    ).toEqual([
      'gzip and zstd store these records in 18 % of their uncompressed size.',
      'Latency is higher with gzip than with none.',
      'Throughput is lower with gzip than with none.',
      'Between gzip and zstd, there is no clear difference in bytes on disk.',
      'Between none and zstd, there is no clear difference in latency or throughput.',
      'A difference of up to 40 % in latency or 25 % in throughput could have been missed.',
    ]);
  });

  test.each([
    ['overlap', { latencyMs: range(13, 90) }],
    ['are barely disjoint', { latencyMs: range(15, 16), recordsPerSecond: range(52_000, 53_000) }],
    ['differ by a few bytes', { bytesOnDisk: range(1_010_000), batches: range(63) }],
  ])('finds no clear difference between ranges that %s', (_, changes) => {
    expect(conclude('retries', createRow('5'), createRow('5', changes))).toEqual([
      'There is no clear difference in latency, throughput, the number of batches or bytes on disk.',
      expect.stringContaining('could have been missed'),
    ]);
  });

  test('gives the figures of a clear difference', () => {
    expect(conclude('linger.ms', createRow('100', { latencyMs: range(50, 60) }), createRow('0'))[0]).toBe(
      'linger.ms=0 has the lowest latency: 12.0 ms, against 55.0 ms with linger.ms=100.',
    );
  });

  test('begins with failed records, and does not let their row win', () => {
    const failing = { failed: 7, errors: ['RecordTooLargeException'], bytesOnDisk: range(10) };
    expect(conclude('max.request.size', createRow('200', failing), createRow('9000'))).toEqual([
      'With max.request.size=200, 7 of 5,000 records failed (RecordTooLargeException), so it is not compared.',
      'A comparison needs two values that store all records.',
    ]);
  });

  test('gives no verdict on a few records', () => {
    const empty = { ratio: null, recordsPerBatch: null, latencyMs: null, recordsPerSecond: null };
    const rows = [createRow('none', empty), createRow('zstd', { ...compressed(3), ...empty })];
    expect(conclude('compression.type', ...rows)).toEqual([
      expect.stringContaining('too few records to fill a batch'),
      expect.stringContaining('too few records to time'),
    ]);
  });

  test.each([
    [50, 1_000, /set a rate of at most 500 /],
    [50, 0, /a rate such as 500 .+ at most 500 /],
    [19, 1_000, /use at least 20 records/],
  ])('says how to time %i records at a rate of %i', (records, rate, expected) => {
    const rows = ['0', '100'].map((value) => createRow(value, { latencyMs: null, recordsPerSecond: null }));
    const view = createView('linger.ms', rows);
    const small = { ...view, plan: { ...view.plan, rate }, workload: { ...view.workload, records } };
    expect(describeComparison(small, 'en').findings.join(' ')).toMatch(expected);
  });
});

describe('a comparison of partitioners', () => {
  const spread = (...counts: number[]) => ({
    recordsByPartition: counts,
    fullestPartition: range(Math.max(...counts)),
  });
  const view = createView('partitioner.class', [
    createRow('default', spread(1_000, 4_000)),
    createRow('RoundRobinPartitioner', { ...spread(2_500, 2_500), batches: range(120) }),
  ]);
  const describeWith = (keyed: number, rate: number) =>
    describeComparison(
      { ...view, plan: { ...view.plan, rate }, workload: { ...view.workload, keyed } },
      'en',
    );

  test('shows the spread, and names the sticky partitioner', () => {
    const { headline, findings, rows } = describeWith(0, 1_000);
    expect(headline).toMatch(/^default \(sticky\) writes the fewest batches/);
    expect(findings[0]).toMatch(/^RoundRobinPartitioner spreads the records most evenly: 2,500 in/);
    expect(findings.join()).not.toMatch(/keys|set a rate/);
    expect(rows[0]?.cells.at(-1)).toEqual({ value: 4_000, text: '1,000–4,000', range: '1000 / 4000' });
  });

  test('explains keys and full speed, which hide the effect', () => {
    const { findings, rows } = describeWith(5_000, 0);
    expect(rows[0]?.label).toBe('default (key hash)');
    expect(findings.join()).toMatch(/ignores keys.+remove the keys.+set a rate such as 1,000/);
  });
});

test('does not claim a pace that a row did not reach', () => {
  const describeAt = (rate: number, language: 'en' | 'ko' = 'en') => {
    const slow = createRow('gzip', { recordsPerSecond: range(10_000, 11_000) });
    const view = createView('compression.type', [createRow('none'), slow]);
    const { headline, findings, notes } = describeComparison(
      { ...view, plan: { ...view.plan, rate } },
      language,
    );
    return [headline, ...findings, ...notes].join(' ');
  };
  expect(describeAt(10_000)).toContain('at 10,000 per second');
  expect(describeAt(10_000)).not.toContain('throughput');
  expect(describeAt(45_000)).toContain('at up to 45,000 per second');
  expect(describeAt(45_000)).toContain('With gzip, throughput stayed below 45,000 records per second.');
  expect(describeAt(45_000)).toContain('none has the highest throughput');
  expect(describeAt(45_000, 'ko')).toContain('초당 최대 45,000개');
});

test('states the workload', () => {
  expect(describeComparison(createView('acks', [createRow('0')]), 'en').notes[0]).toBe(
    '5,000 records from orders.jsonl (950,000 bytes), sent to a topic with 2 partitions as fast as possible, then flushed. Medians of 5 rounds. ' +
      "Producer A's other settings, without its transactional.id: batch.size=16384. The built-in client ignores send.buffer.bytes. " +
      'The topics and partitions that the records name are ignored.',
  );
});

test("keeps the user's text as text in Markdown and CSV", () => {
  const view = createView('acks', [createRow('=1|2'), createRow('=1|2')], '<b>[a](http://b)\n# *.csv');
  const text = describeComparison(view, 'en');
  const markdown = formatComparisonMarkdown(text);
  expect(markdown).toContain('| =1\\|2 #2 | 1,000,000 | 1.00 | 60 | 83 | 60 | 12.0 (10.0–14.0) |');
  expect(markdown).toContain('\\<b\\>\\[a\\](http\\://b) # \\*.csv');
  const { data } = Papa.parse(formatComparisonCsv(view, text), { header: true, skipEmptyLines: true });
  const row = { setting: 'acks', value: "'=1|2", bytesOnDisk: '1000000', latencyMsMax: '14' };
  expect(data).toMatchObject([row, row]);
});

test.each([
  ['# a.csv', '\\# a.csv'],
  ['- a.csv', '\\- a.csv'],
  ['+ a.csv', '\\+ a.csv'],
  ['1. 주문.csv', '1\\. 주문.csv'],
  ['12) 주문.csv', '12\\) 주문.csv'],
  ['    a.csv', 'a.csv'],
])('keeps the file name "%s" as text where it begins a Korean paragraph', (fileName, expected) => {
  const text = describeComparison(createView('acks', [createRow('0')], fileName), 'ko');
  expect(formatComparisonMarkdown(text)).toContain(`\n\n${expected}의 레코드`);
});
