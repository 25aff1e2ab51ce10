import { expect, test } from 'vitest';
import { Semester } from '../../../support/lab/semester.ts';
import { sample } from '../../../support/sample.ts';

const WEEKS = 15;
const SEEDS = Array.from({ length: 50 }, (_, index) => index + 1);

test.each(sample(SEEDS, { long: 2 }))(
  'a semester loses nothing that the window does not name (seed %i)',
  async (seed) => {
    const hasLargeTopic = seed % 10 === 6;
    const semester = await Semester.start(seed);
    for (let week = 1; week <= WEEKS; week++) await semester.visit(week, hasLargeTopic);
    if (!hasLargeTopic) expect([...semester.excused]).toEqual([]);
  },
);
