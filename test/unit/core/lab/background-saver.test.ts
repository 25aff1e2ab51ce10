import { expect, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { BackgroundSaver } from '#core/lab/export/background-saver.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

/** Returns a saver whose saves take `durationMs`, and the seconds at which they began. */
function createSaver(durationMs: number, fails = false) {
  const clock = new SimClock();
  const originMs = clock.monotonicMs();
  const starts: number[] = [];
  const saver = new BackgroundSaver(clock, async (signal) => {
    starts.push((clock.monotonicMs() - originMs) / 1000);
    await sleep(clock, durationMs);
    signal.throwIfAborted();
    if (fails) throw new Error('The disk is full');
  });
  return { clock, saver, starts };
}

test.each([
  [1_000, [10, 71, 132, 193, 254]],
  [5_000, [10, 115, 220]],
])('spaces the saves of %i ms of a lab that keeps changing', async (durationMs, expected) => {
  const { clock, saver, starts } = createSaver(durationMs);
  for (let second = 0; second < 300; second++) {
    saver.request();
    await clock.advance(1_000);
  }
  expect(starts).toEqual(expected);
});

test('saves only after the last hold has ended', async () => {
  const { clock, saver, starts } = createSaver(1_000);
  saver.request();
  for (const release of [saver.hold(), saver.hold()]) {
    saver.request();
    await clock.advance(100_000);
    release();
  }
  await clock.advance(100_000);
  expect(starts).toEqual([210]);
});

test.each([
  ['succeeded', 1],
  ['failed', 2],
  ['was interrupted', 2],
  ['was interrupted by closing', 1],
])('after a save that %s, has saved %i times', async (outcome, count) => {
  const { clock, saver, starts } = createSaver(1_000, outcome === 'failed');
  saver.request();
  await clock.advance(10_500);
  if (outcome === 'was interrupted') void saver.interrupt();
  if (outcome === 'was interrupted by closing') saver.close();
  await clock.advance(100_000);
  expect(starts).toHaveLength(count);
});

test.each([
  ['succeeds', [10, 20.1, 21.2]],
  ['fails', [10, 20.1, 21.2, 82.2]],
])(
  'starts a prompt save without the pause, but never beside another, if it %s',
  async (outcome, expected) => {
    const { clock, saver, starts } = createSaver(1_000, outcome === 'fails');
    saver.request();
    for (const pauseMs of [20_000, 500]) {
      await clock.advance(pauseMs);
      saver.request('prompt');
      saver.request();
    }
    await clock.advance(100_000);
    expect(starts).toEqual(expected);
  },
);
