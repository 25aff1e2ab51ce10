import { expect, it } from 'vitest';
import { BoundedMap } from '#core/base/bounded-map.ts';

it('evicts the first-inserted entry, even if its value was replaced', () => {
  const map = new BoundedMap<string, number>(2).set('a', 1).set('b', 2).set('a', 3);
  expect(Object.fromEntries(map)).toEqual({ a: 3, b: 2 });
  expect(Object.fromEntries(map.set('c', 4))).toEqual({ b: 2, c: 4 });
});
