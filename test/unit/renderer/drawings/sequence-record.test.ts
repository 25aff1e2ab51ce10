import { expect, test } from 'vitest';
import { formatRecord } from '../../../../renderer/drawings/sequence/sequence-labels.ts';

test('a shortened record keeps the ends of its key and its value', () => {
  expect(formatRecord({ key: 'customer-order-0001', value: 'status-of-order-paid' })).toMatch(
    /^c.+001=s.+aid$/,
  );
  expect(formatRecord({ key: 'customer-order-1', value: 'paid' })).toBe('customer-order-1=paid');
});

test.each(['paid'.padEnd(20), `${'paid'.padEnd(32)}…`])('marks the omitted padding of %j', (value) => {
  expect(formatRecord({ key: null, value })).toBe('paid…');
});
