import { describe, expect, it } from 'vitest';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import {
  type FilterSubject,
  getSearchableKeys,
  parseRecordFilter,
} from '../../../../../renderer/features/logs/table/record-filter.ts';

const RECORD: FilterSubject = {
  offset: 17,
  producerId: 1000,
  producerEpoch: 3,
  verdict: 'aborted',
  keys: ['o-20'],
  transactionalId: 'order-service-1',
};

const matches = (text: string) => parseRecordFilter(text).filter?.(RECORD);

describe('the record filter', () => {
  it('matches every record when empty', () => {
    expect(matches('  ')).toBe(true);
  });

  it('requires all terms to match', () => {
    expect(matches('pid:1000 status:aborted')).toBe(true);
    expect(matches('pid:1000 status:committed')).toBe(false);
  });

  it('supports numeric comparisons and inclusive ranges', () => {
    expect(['epoch:>2', 'epoch:>=3', 'epoch:<3', 'offset:17..17', 'offset:18..20'].map(matches)).toEqual([
      true,
      true,
      false,
      true,
      false,
    ]);
  });

  it('takes a quoted value as one term', () => {
    const keys = ['order 1001', '{"id":1}'];
    const terms = ['key:"order 1001" pid:1000', 'key:"order *"', 'key:{"id":1}', 'key:"order 1002"'];
    expect(terms.map((text) => parseRecordFilter(text).filter?.({ ...RECORD, keys }))).toEqual([
      true,
      true,
      true,
      false,
    ]);
  });

  it('treats * as the only wildcard', () => {
    expect(['key:o-*', 'key:o.20', 'txn:*-1', 'txn:order'].map(matches)).toEqual([true, false, true, false]);
  });

  it.each([
    ['0x0000002a', '42'],
    ['0x30786666', '0xff'],
  ])('matches the key %s as %s', (key, typed) => {
    expect(getSearchableKeys({ key } as RecordView)).toContain(typed);
  });

  it('matches a record of an internal topic by its decoded key', () => {
    const stored = {
      key: { key: 'stored.key.offset', params: { group: 'g1', topic: 'orders', partition: '0' } },
      value: null,
    } as const;
    const keys = getSearchableKeys({
      offset: 17,
      timestampMs: 0,
      key: '0x0001',
      value: null,
      stored,
      keySize: 2,
      valueSize: -1,
      headers: [],
      sequence: -1,
    });
    const matchesStored = (text: string) => parseRecordFilter(text).filter?.({ ...RECORD, keys });
    expect(['key:g1', 'key:orders-0', 'key:orders', 'key:0x*', 'key:g2'].map(matchesStored)).toEqual([
      true,
      true,
      true,
      true,
      false,
    ]);
  });

  it('matches markers by status but not by key', () => {
    const marker = { ...RECORD, verdict: 'marker-abort', keys: [] } as const;
    expect(parseRecordFilter('status:marker').filter?.(marker)).toBe(true);
    expect(parseRecordFilter('key:*').filter?.(marker)).toBe(false);
  });

  it.each(['status:constructor', 'status:__proto__'])('rejects %s', (term) => {
    expect(parseRecordFilter(term).badTerm).toBe(term);
  });

  it('reports an invalid term', () => {
    expect(
      ['pid:x', 'colour:red', 'status:nice', 'orders', 'pid:'].map((text) => parseRecordFilter(text).badTerm),
    ).toEqual(['pid:x', 'colour:red', 'status:nice', 'orders', 'pid:']);
  });
});
