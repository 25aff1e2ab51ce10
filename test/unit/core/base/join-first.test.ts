import { expect, test } from 'vitest';
import { joinFirst } from '#core/base/join-first.ts';

test('counts the names that it leaves out', () => {
  expect(joinFirst(['a', 'b'], 2)).toBe('a, b');
  expect(joinFirst(['a', 'b', 'c'], 2)).toBe('a, b (+1)');
  expect(joinFirst(['a'], 2, 5_000)).toBe('a (+4,999)');
});
