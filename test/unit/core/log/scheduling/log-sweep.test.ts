import { describe, expect, test } from 'vitest';
import type { PartitionLog } from '#core/log/partition-log.ts';
import { createLogSweep } from '#core/log/scheduling/log-sweep.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

/** A clock that advances 1 ms each time it is read. */
class BusyClock extends SimClock {
  #reads = 0;
  override monotonicMs(): number {
    return super.monotonicMs() + this.#reads++;
  }
}

/** Placeholder objects, because the sweep never accesses the logs itself. */
const LOGS = Array.from({ length: 20 }, (_, index) => ({ index })) as unknown as PartitionLog[];
const all = { logs: () => LOGS, isOpen: () => true, onComplete: () => undefined };

describe('a sweep over all logs', () => {
  test('yields to the event loop, visits each log once and then runs its final step', async () => {
    const clock = new BusyClock();
    const visited: (PartitionLog | 'rest')[] = [];
    const sweep = createLogSweep(clock, {
      ...all,
      visit: (log) => visited.push(log),
      onComplete: () => visited.push('rest'),
    });
    sweep();
    expect(visited.length).toBeGreaterThan(0);
    expect(visited.length).toBeLessThan(10);
    await clock.advance(0);
    for (let i = 0; i < 20; i++) await clock.advance(1);
    expect(visited).toEqual([...LOGS, 'rest']);
  });

  test('does not start again while running', async () => {
    const clock = new BusyClock();
    let visits = 0;
    const sweep = createLogSweep(clock, { ...all, visit: () => visits++ });
    sweep();
    sweep();
    for (let i = 0; i < 20; i++) await clock.advance(1);
    expect(visits).toBe(LOGS.length);
    sweep();
    for (let i = 0; i < 20; i++) await clock.advance(1);
    expect(visits).toBe(2 * LOGS.length);
  });

  test('skips removed logs and continues after a disk error', async () => {
    const clock = new SimClock();
    const visited: PartitionLog[] = [];
    const sweep = createLogSweep(clock, {
      ...all,
      isOpen: (log) => log !== LOGS[1],
      visit(log) {
        if (log === LOGS[0]) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
        visited.push(log);
      },
    });
    sweep();
    await clock.advance(0);
    expect(visited).toEqual(LOGS.slice(2));
  });

  test('rethrows an unexpected error from a clock task', async () => {
    const clock = new SimClock();
    const sweep = createLogSweep(clock, {
      ...all,
      visit() {
        throw new TypeError('a mistake');
      },
    });
    sweep();
    await new Promise((resolve) => setImmediate(resolve));
    expect(clock.pendingCount).toBe(1);
    await expect(clock.advance(0)).rejects.toThrow('a mistake');
  });
});
