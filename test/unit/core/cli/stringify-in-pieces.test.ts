import { expect, it } from 'vitest';
import { stringifyInPieces } from '#core/cli/stringify-in-pieces.ts';

const records = Array.from({ length: 5001 }, (_, offset) => ({
  offset,
  key: '주문',
  headers: [['a', null]],
}));

it.each([
  ['the records of a partition', { topic: 'orders', damage: null, records, segments: [] }],
  ['the records after a corruption', { records: [], behindDamage: { offset: 3, records } }],
  ['an object with missing fields', { first: undefined, copy: {}, last: undefined, records }],
])('writes %s in pieces that do not grow with the log', (_, report) => {
  const pieces = [...stringifyInPieces(report)];
  expect(pieces.join('')).toBe(JSON.stringify(report));
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThan(10_000);
});
