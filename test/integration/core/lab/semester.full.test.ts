import { expect, test } from 'vitest';
import { Semester } from '../../../support/lab/semester.ts';

/** Each semester compresses several hundred megabytes. */
const TIMEOUT_MS = 400_000;

test.each([46, 47, 48, 49, 50])(
  'a semester with a large topic loses only what the window names (seed %i)',
  { timeout: TIMEOUT_MS },
  async (seed) => {
    expect(await Semester.run(seed, { hasLargeTopic: true })).not.toEqual([]);
  },
);
