import { describe, expect, test } from 'vitest';
import { Purgatory } from '#core/broker/replica/purgatory.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

function startWait(keys: readonly string[], bytes: number, timeoutMs = 1000) {
  const clock = new SimClock();
  const purgatory = new Purgatory(clock);
  const ends: string[] = [];
  let cancel = (): void => undefined;
  void purgatory
    .wait({
      keys,
      bytes,
      timeoutMs,
      onCancel: (stop) => {
        cancel = stop;
      },
    })
    .then((end) => ends.push(end));
  return { clock, purgatory, ends, cancel: () => cancel() };
}

describe('a request in purgatory', () => {
  test('completes when enough bytes have accumulated across its partitions', async () => {
    const { clock, purgatory, ends } = startWait(['t-0', 't-1'], 100);
    purgatory.notifyAppended('t-0', 60);
    purgatory.notifyAppended('other-0', 500);
    await clock.advance(0);
    expect(ends).toEqual([]);
    purgatory.notifyAppended('t-1', 40);
    await clock.advance(0);
    expect(ends).toEqual(['ready']);
    expect([purgatory.size, clock.pendingCount]).toEqual([0, 0]);
  });

  test('completes when its timeout expires', async () => {
    const { clock, purgatory, ends } = startWait(['t-0'], 1, 500);
    await clock.advance(499);
    expect(ends).toEqual([]);
    await clock.advance(1);
    expect(ends).toEqual(['timedOut']);
    expect(purgatory.size).toBe(0);
  });

  test('is removed when cancelled', async () => {
    const { clock, purgatory, ends, cancel } = startWait(['t-0'], 1);
    cancel();
    purgatory.notifyAppended('t-0', 5);
    await clock.advance(2000);
    expect(ends).toEqual(['cancelled']);
    expect([purgatory.size, clock.pendingCount]).toEqual([0, 0]);
  });

  test('completes when its partition is closed', async () => {
    const { clock, purgatory, ends } = startWait(['t-0'], 1_000_000);
    purgatory.notifyClosed('t-0');
    await clock.advance(0);
    expect(ends).toEqual(['ready']);
  });
});
