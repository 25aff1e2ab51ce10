import { describe, expect, test } from 'vitest';
import { repeat } from '#core/base/clock.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { AdvanceableClock } from '../support/advanceable-clock.ts';

const DAY_MS = 86_400_000;

function createClock(): AdvanceableClock {
  return new AdvanceableClock(new NodeClock());
}

describe('AdvanceableClock.advance', () => {
  test('moves wall-clock and monotonic time by the given duration', async () => {
    const clock = createClock();
    const wallMs = clock.nowMs();
    const monotonicMs = clock.monotonicMs();
    await clock.advance(7 * DAY_MS);
    expect(clock.shiftMs).toBe(7 * DAY_MS);
    for (const passedMs of [clock.nowMs() - wallMs, clock.monotonicMs() - monotonicMs]) {
      expect(passedMs).toBeGreaterThanOrEqual(7 * DAY_MS);
      expect(passedMs).toBeLessThan(7 * DAY_MS + 5000);
    }
  });

  test('runs only due timers, ordered by deadline and then by scheduling order', async () => {
    const clock = createClock();
    const ran: string[] = [];
    clock.schedule(2000, () => ran.push('second'));
    clock.schedule(1000, () => ran.push('first'));
    clock.schedule(2000, () => ran.push('third'));
    clock.schedule(60_000, () => ran.push('later'));
    await clock.advance(3000);
    expect(ran).toEqual(['first', 'second', 'third']);
  });

  test('runs a timer with the clock close to its deadline', async () => {
    const clock = createClock();
    const startMs = clock.monotonicMs();
    let seenMs = 0;
    clock.schedule(4000, () => {
      seenMs = clock.monotonicMs() - startMs;
    });
    await clock.advance(10_000);
    expect(seenMs).toBeGreaterThanOrEqual(4000);
    expect(seenMs).toBeLessThan(4000 + 1000);
  });

  test('runs timers scheduled during the advance, and a repeating timer at most once per step', async () => {
    const clock = createClock();
    let repeated = 0;
    let hasNestedTimerFired = false;
    const cancel = repeat(clock, 5000, () => repeated++);
    clock.schedule(DAY_MS, () => clock.schedule(DAY_MS, () => (hasNestedTimerFired = true)));
    await clock.advance(7 * DAY_MS);
    cancel();
    expect(hasNestedTimerFired).toBe(true);
    expect(repeated).toBeGreaterThan(500);
    expect(repeated).toBeLessThanOrEqual(1001);
  });

  test('lets a timer cancel another with the same deadline', async () => {
    const clock = createClock();
    let ran = 0;
    const cancels = [0, 1].map(() =>
      clock.schedule(1000, () => {
        ran++;
        for (const cancel of cancels) cancel();
      }),
    );
    await clock.advance(5000);
    expect(ran).toBe(1);
  });

  test('serialises concurrent calls', async () => {
    const clock = createClock();
    const seenMs: number[] = [];
    clock.schedule(1500, () => seenMs.push(clock.shiftMs));
    await Promise.all([clock.advance(1000), clock.advance(1000)]);
    expect(clock.shiftMs).toBe(2000);
    expect(seenMs).toHaveLength(1);
    expect(seenMs[0]).toBeGreaterThan(1000);
  });

  test('lets later timers fire once in real time', async () => {
    const clock = createClock();
    await clock.advance(DAY_MS);
    let fired = 0;
    await new Promise<void>((resolve) => {
      clock.schedule(20, () => {
        fired++;
        resolve();
      });
    });
    await clock.advance(1000);
    expect(fired).toBe(1);
  });

  test("rejects with a timer's error and can be called again", async () => {
    const clock = createClock();
    clock.schedule(10, () => {
      throw new Error('of the timer');
    });
    await expect(clock.advance(100)).rejects.toThrow('of the timer');
    await clock.advance(100);
  });
});
