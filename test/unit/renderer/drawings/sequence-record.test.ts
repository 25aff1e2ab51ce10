import { expect, test } from 'vitest';
import type { SequenceView } from '#core/lab-api/views/sequence-views.ts';
import { formatRecord } from '../../../../renderer/drawings/sequence/sequence-labels.ts';

/** Formats a record in a diagram whose log has it and a record with the same key and `storedValue`. */
function format(key: string | null, value: string | null, storedValue = value): string {
  const view = {
    items: [],
    logs: [{ cells: [value, storedValue].map((each) => ({ record: { key, value: each } })) }],
  };
  return formatRecord({ key, value }, view as unknown as SequenceView);
}

test('labels a record with its key, and adds the value only to a tombstone or an ambiguous key', () => {
  expect(format('x-1', 'item-1')).toBe('x-1');
  expect(format('alice', 'v2', 'v1')).toBe('alice=v2');
  expect(format('alice', null)).toBe('alice=null');
});

test('shortens a key and its value separately, and keeps the word in which the values differ', () => {
  expect(format('customer-order-0001', 'status-of-order-paid', 'status-of-order-new')).toMatch(
    /^customer.*=.*…paid$/,
  );
  expect(format('customer-order-1', 'paid', 'new')).toBe('customer-order-1=paid');
});

test.each(['paid'.padEnd(20), `${'paid'.padEnd(32)}…`])('marks the omitted padding of %j', (value) => {
  expect(format(null, value, 'new')).toBe('paid…');
});
