import { expect, test } from 'vitest';
import { findContinuation } from '#core/lab-api/records/compare-lists.ts';

/** Each letter is the key of a record. */
const toList = (keys: string, currency: string) =>
  Array.from(keys, (key) => ({ key, value: JSON.stringify({ id: key, currency }), headers: [] }));

test.each([
  ['every record is corrected', 'ABCDEF', 'D'],
  ['a sent one is also removed', 'ACDEF', 'D'],
  ['one is also added at the top', 'XABCDEF', 'D'],
  ['the key of a sent one is also corrected', 'ABXDEF', 'D'],
  ['every key is also corrected', 'UVWXYZ', 'X'],
])('continues after three records if %s', (_, keys, next) => {
  const edited = toList(keys, 'KRW');
  expect(edited[findContinuation(toList('ABCDEF', 'EUR'), 3, edited)]?.key).toBe(next);
});

test('identifies records by their contents if their keys repeat', () => {
  const former = ['new', 'paid', 'shipped'].map((value) => ({ key: 'ORD-1', value, headers: [] }));
  expect(findContinuation(former, 2, former.slice(1))).toBe(1);
});
