import { expect, it } from 'vitest';
import { SuspendableClock } from '#core/lab/clients/producers/suspendable-clock.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

it('counts only the time in which it runs or is advanced', async () => {
  const inner = new SimClock();
  const clock = new SuspendableClock(inner);
  const startMs = clock.monotonicMs();
  const fired: number[] = [];
  const record = () => fired.push(clock.monotonicMs() - startMs);
  for (const delayMs of [100, 300]) clock.schedule(delayMs, record);
  const cancel = clock.schedule(200, record);
  await inner.advance(50);
  clock.setSuspended(true);
  await inner.advance(10_000);
  cancel();
  expect(fired).toEqual([]);
  clock.advance(70);
  await inner.advance(10_000);
  expect(fired).toEqual([120]);
  clock.setSuspended(false);
  await inner.advance(10_000);
  expect(fired).toEqual([120, 300]);
});
