import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { previewEnds } from '#core/base/preview.ts';
import {
  COLUMNS,
  fitName,
  fitPartition,
  fitText,
  Labels,
} from '../../../../renderer/drawings/labels/labels.ts';
import { type DrawnRecord, RecordLabels } from '../../../../renderer/drawings/labels/record-labels.ts';
import { measureText } from '../../../../renderer/drawings/marks/text-width.ts';
import FAMILIES from '../../../fixtures/text-families.json' with { type: 'json' };

const WIDTHS = [6, 10, 18, 28];
const toPreview = (text: string) => previewEnds(Buffer.from(text));
const countDistinct = (labels: readonly string[]) => new Set(labels).size;

function store(contents: readonly Pick<DrawnRecord, 'key' | 'value'>[]) {
  const records = contents.map((content, offset) => ({ ...content, partition: 0, offset }));
  return { records, labels: new RecordLabels(() => records) };
}

describe('Labels', () => {
  it.each([
    ['JSON, a type first', 'content', 0, '…88178…', '{"eventType":"OrderCr…88178…'],
    ['a counter at the end', 'content', 3, '…1001', 'This is test message nu…1001'],
    ['transactional IDs', 'name', 0, '…b6589fc…0', 'tx-orders-b6589fc6-ab0d-c8…0'],
    ['short values', 'content', 0, 'item-1', 'item-1'],
    ['UUID keys', 'content', 0, 'b6589fc6-…', 'b6589fc6-ab0d-c82c-f120-99d…'],
  ] as const)('keeps the words that differ in %s', (family, kind, index, narrow, wide) => {
    const { fit: shorten } = new Labels(FAMILIES[family], kind);
    expect([10, 28].map((width) => shorten(FAMILIES[family][index] ?? '', width, COLUMNS))).toEqual([
      narrow,
      wide,
    ]);
  });

  it('cuts a text without neighbours once, and keeps the last word of a name', () => {
    expect(fitText('duplicate', 6, COLUMNS)).toBe('dupli…');
    expect(fitName('order-service-17', 10, COLUMNS)).toBe('order-s…17');
    expect(fitPartition('com.acme.orders.created-12', 16, COLUMNS)).toBe('com.a…created-12');
    expect(fitText('order-17', 1, COLUMNS)).toBe('');
    expect(fitText('x'.repeat(1_000_000), 4, COLUMNS)).toBe('xxx…');
  });

  it('gives a later row the words that it chose from the first rows', () => {
    const labels = new Labels(FAMILIES['JSON, a type first'], 'content');
    expect(labels.fit('{"eventType":"OrderCreated","orderId":"ORD-99001","amount":5}', 10, COLUMNS)).toBe(
      '…99001…',
    );
  });

  it('does not count a shorter preview of a text as another text', () => {
    const [text = ''] = FAMILIES['JSON, a type first'];
    expect(new Labels([text, `${text.slice(0, 64)}…`], 'content').fit(text, 10, COLUMNS)).toBe('{"eventTy…');
  });

  it('keeps the start of a long hexadecimal text', () => {
    const texts = ['1', '2'].map((digit) => `0x${'ab'.repeat(20)}${digit}${'cd'.repeat(20)}`);
    expect(new Labels(texts, 'content').fit(texts[0] ?? '', 28, COLUMNS)).toBe(
      '0xababa…babababab1cdcdcdcdc…',
    );
  });

  it('tells apart texts that differ in the length of a run', () => {
    const texts = [1, 2, 3].map((stars) => `customer review rating ${'*'.repeat(stars)}`);
    const { fit: shorten } = new Labels(texts, 'content');
    expect(texts.map((text) => shorten(text, 11, COLUMNS))).toEqual([
      '…rating *',
      '…rating **',
      '…rating ***',
    ]);
  });

  it('never splits an emoji or the notation of an invisible character', () => {
    expect(fitText('ab👨‍👩‍👧cdefghijk', 4, COLUMNS)).toBe('ab…');
    expect(fitText('👨‍👩‍👧cdefghijk', 5, COLUMNS)).toBe('👨‍👩‍👧c…');
    expect(fitText('ab<U+200B>cd', 8, COLUMNS)).toBe('ab…');
  });

  it('fits the width, and gives different texts different labels unless it reports that it could not', async () => {
    const word = fc.constantFrom(
      'a',
      'order',
      'orders',
      '1',
      '10',
      '1001',
      '1002',
      '주문',
      '😀',
      '-',
      '*',
      '.',
      '":"',
      ' ',
    );
    const texts = fc.uniqueArray(
      fc.array(word, { minLength: 1, maxLength: 12 }).map((words) => words.join('')),
      { maxLength: 12 },
    );
    await fc.assert(
      fc.property(
        texts,
        fc.constantFrom('content', 'name'),
        fc.integer({ min: 3, max: 24 }),
        (list, kind, width) => {
          const labels = new Labels(list, kind);
          const results = list.map((text) => labels.shorten(text, width, COLUMNS));
          for (const { label } of results) expect(measureText(label, COLUMNS)).toBeLessThan(width + 0.01);
          const distinct = results.flatMap(({ label, isDistinct }) => (isDistinct ? label : []));
          expect(countDistinct(distinct)).toBe(distinct.length);
        },
      ),
      { numRuns: 2_000, seed: 1 },
    );
  });
});

describe('RecordLabels', () => {
  it.each(Object.entries(FAMILIES))(
    'tells apart %s as keys, as values and as values of one key',
    (_, texts) => {
      const previews = texts.map(toPreview);
      for (const width of WIDTHS) {
        for (const contents of [
          previews.map((key) => ({ key, value: 'v' })),
          previews.map((value) => ({ key: null, value })),
        ]) {
          const { records, labels } = store(contents);
          expect(countDistinct(records.map((record) => labels.fitName(record, width, COLUMNS)))).toBe(
            texts.length,
          );
        }
        const { records, labels } = store(previews.map((value) => ({ key: 'k', value })));
        expect(countDistinct(records.map((record) => labels.format(record, width + 2)))).toBe(texts.length);
      }
    },
  );

  it('shows the offsets of equal previews that are cut, and gives a duplicate the label of its original', () => {
    const value = toPreview(FAMILIES['a difference beyond the preview'][0] ?? '');
    const list = (...records: DrawnRecord[]) =>
      records.map((each) => new RecordLabels(() => records).format(each, 10));
    const first = { key: null, value, partition: 0, offset: 4 };
    const duplicate = { ...first, offset: 5, original: first };
    expect(list(first, duplicate)).toEqual(['{"schema"…', '{"schema"…']);
    expect(list(first, duplicate, { ...first, offset: 6 })).toEqual(['@4', '@4', '@6']);
    expect(list(first, { ...first, partition: 1 })).toEqual(['p0@4', 'p1@4']);
  });

  it('keeps the words of a long order that is stored twice', () => {
    const { records, labels } = store(
      [1001, 1002, 1002].map((id) => ({
        key: null,
        value: toPreview(`{"orderId":${id},"note":"${'x'.repeat(120)}"}`),
      })),
    );
    expect(records.map((record) => labels.format(record, 10))).toEqual(['…1001…', '…1002…@1', '…1002…@2']);
  });

  it('numbers a waiting record whose start lacks the words of the stored ones', () => {
    const records = [
      ...['PAID', 'SENT'].map((status) => ({
        value: `{"specversion…"status":"${status}"…`,
        isCompared: true,
      })),
      { value: '{"specversion":"1.0","source":"/…' },
    ].map((record, index) => ({ ...record, key: null, number: index + 1 }));
    const labels = new RecordLabels(() => records);
    expect(records.map((record) => labels.format(record, 10))).toEqual(['…PAID…', '…SENT…', '#3']);
  });

  it('numbers the records of a producer whose previews are cut and equal', () => {
    const records = [1, 2].map((number) => ({ key: 'till', value: `${'x'.repeat(32)}…`, number }));
    expect(records.map((record) => new RecordLabels(() => records).format(record, 12))).toEqual([
      'till=#1',
      'till=#2',
    ]);
  });

  it('adds the value only to different records with the same key', () => {
    const { records, labels } = store(
      ['alice v1', 'alice v2', 'bob v1', 'bob v1'].map((text) => {
        const [key = null, value = null] = text.split(' ');
        return { key, value };
      }),
    );
    expect(records.map((record) => labels.distinguish(record, 10, COLUMNS))).toEqual(['=v1', '=v2', '', '']);
  });
});
