import { describe, expect, test } from 'vitest';
import type { BufferMemoryNotice } from '#core/client/client-observer.ts';
import { BufferPool } from '#core/client/producer/batching/buffer-pool.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import { trackPromise } from '../../../../../support/client/client-harness.ts';

describe('the buffer pool', () => {
  test('serves waiters in FIFO order, before new allocations', async () => {
    const clock = new SimClock();
    const memory = new BufferPool(clock, 100);
    expect(memory.tryReserve(90)).toBe(true);
    const served: string[] = [];
    void memory.reserve(50, 1000).then(() => served.push('large'));
    void memory.reserve(10, 1000).then(() => served.push('small'));
    expect(memory.tryReserve(5)).toBe(false);
    expect(memory.waitingCount).toBe(2);
    memory.release(20);
    await clock.advance(0);
    expect(served).toEqual([]);
    memory.release(70);
    await clock.advance(0);
    expect(served).toEqual(['large', 'small']);
    expect(memory.availableBytes).toBe(40);
  });

  test('throws BufferExhaustedException on timeout and serves the next waiter', async () => {
    const clock = new SimClock();
    const memory = new BufferPool(clock, 100);
    memory.tryReserve(90);
    const large = trackPromise(memory.reserve(50, 1000));
    const small = trackPromise(memory.reserve(10, 2000).then(() => 'served'));
    await clock.advance(1001);
    expect(large.error).toMatchObject({ exception: 'BufferExhaustedException', retriable: true });
    expect(large.error?.message).toMatch(
      /^Failed to allocate 50 bytes within the configured max blocking time 1000 ms/,
    );
    expect(small.value).toBe('served');
  });

  test('reports the duration of each wait', async () => {
    const clock = new SimClock();
    const notices: (readonly [what: string, waitedMs: number])[] = [];
    const notice = ({ what, waitedMs }: BufferMemoryNotice) => void notices.push([what, waitedMs]);
    const memory = new BufferPool(clock, 10, { onBufferMemory: notice });
    memory.tryReserve(10);
    const timedOut = trackPromise(memory.reserve(10, 500));
    const granted = trackPromise(memory.reserve(10, 2000));
    await clock.advance(700);
    memory.release(10);
    await clock.advance(0);
    expect([timedOut.error, granted.error]).toEqual([expect.anything(), undefined]);
    expect(notices).toEqual([
      ['waiting', 0],
      ['waiting', 0],
      ['exhausted', 500],
      ['freed', 0],
      ['granted', 700],
    ]);
  });

  test('fails pending allocations on close', async () => {
    const clock = new SimClock();
    const memory = new BufferPool(clock, 10);
    memory.tryReserve(10);
    const waiting = trackPromise(memory.reserve(1, 1000));
    memory.close();
    await clock.advance(0);
    expect(waiting.error).toMatchObject({ exception: 'KafkaException' });
  });
});
