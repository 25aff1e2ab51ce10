import { stat } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { advanceUntilSettled } from '../support/fakes/simulated-time.ts';

test.each([1, 2, 4])('file operations that start at %d ms take no simulated time', async (startMs) => {
  const clock = new SimClock();
  const ended = sleep(clock, startMs).then(async () => {
    for (let i = 0; i < 20; i++) await stat('.');
    return clock.monotonicMs();
  });
  expect(await advanceUntilSettled(clock, ended, 5)).toBe(startMs);
});
