import { expect, test } from 'vitest';
import { Semester } from '../../../support/lab/semester.ts';
import { sample } from '../../../support/sample.ts';

const SEEDS = Array.from({ length: 45 }, (_, index) => index + 1);

test.each(sample(SEEDS, { long: 1 }))('a semester loses nothing (seed %i)', async (seed) => {
  expect(await Semester.run(seed)).toEqual([]);
});
