import { expect, test } from 'vitest';
import { formatFailure, simulate } from './simulation.ts';
import { digestTrace } from './trace-digest.ts';

test.each([1, 2, 3, 8])('seed %i keeps every guarantee', async (seed) => {
  const { violations } = await simulate(seed);
  expect(violations, formatFailure(seed, violations)).toEqual([]);
});

test('a seed repeats its trace', async () => {
  expect(await digestTrace(4)).toBe(await digestTrace(4));
});
