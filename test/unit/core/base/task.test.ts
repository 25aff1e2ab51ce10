import { getEventListeners } from 'node:events';
import { describe, expect, it } from 'vitest';
import { Task, TaskCancelledError, type TaskProgress, withTimeoutSignal } from '#core/base/task.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

describe('task progress', () => {
  it('raises the total when more bytes are read than expected', async () => {
    const clock = new SimClock();
    const reports: TaskProgress[] = [];
    const task = new Task({ clock, onProgress: (progress) => reports.push(progress) });
    task.setRemaining(10);
    for (let i = 0; i < 4; i++) {
      await clock.advance(1_000);
      task.advance(5);
    }
    expect(reports.map(({ doneBytes, totalBytes }) => [doneBytes, totalBytes])).toEqual([
      [5, 10],
      [10, 10],
      [15, 15],
      [20, 20],
    ]);
  });

  it('reports nothing until it has counted bytes or has a total', async () => {
    const clock = new SimClock();
    const reports: TaskProgress[] = [];
    const task = new Task({ clock, sliceMs: 0, onProgress: (progress) => reports.push(progress) });
    await Promise.all([task.yieldIfDue(), clock.advance(1)]);
    task.advance(5);
    expect(reports).toEqual([{ phase: 'read', doneBytes: 5, totalBytes: -1 }]);
  });

  it('keeps an unknown total at -1', () => {
    const clock = new SimClock();
    const reports: TaskProgress[] = [];
    const task = new Task({ clock, onProgress: (progress) => reports.push(progress) });
    task.advance(5);
    expect(reports.at(-1)).toMatchObject({ doneBytes: 5, totalBytes: -1 });
  });
});

describe('Task.yieldIfDue', () => {
  it('returns a promise only when the time slice has expired', async () => {
    const clock = new SimClock();
    const task = new Task({ clock, sliceMs: 10 });
    expect(task.yieldIfDue(5)).toBeUndefined();
    await clock.advance(10);
    expect(task.yieldIfDue(5)).toBeInstanceOf(Promise);
    await clock.advance(1);
    expect(task.yieldIfDue()).toBeUndefined();
    expect(task.progress.doneBytes).toBe(10);
  });

  it('rejects if the signal is aborted during a yield, and throws afterwards', async () => {
    const clock = new SimClock();
    const abort = new AbortController();
    const task = new Task({ clock, signal: abort.signal, sliceMs: 0 });
    const rejected = expect(task.yieldIfDue()).rejects.toThrow(TaskCancelledError);
    abort.abort();
    await clock.advance(1);
    await rejected;
    expect(() => task.yieldIfDue()).toThrow(TaskCancelledError);
  });
});

it('cancels concurrent operations through one listener, which it then removes', async () => {
  const abort = new AbortController();
  const task = new Task({ clock: new SimClock(), signal: abort.signal });
  await task.race(Promise.resolve());
  await expect.poll(() => getEventListeners(abort.signal, 'abort')).toHaveLength(0);
  const races = Array.from({ length: 20 }, () => task.race(new Promise(() => undefined)));
  expect(getEventListeners(abort.signal, 'abort')).toHaveLength(1);
  abort.abort();
  races.push(task.race(new Promise(() => undefined)));
  await Promise.all(races.map((race) => expect(race).rejects.toThrow(TaskCancelledError)));
});

it('withTimeoutSignal aborts after the timeout, and leaves no timer if its operation ends first', async () => {
  const clock = new SimClock();
  await withTimeoutSignal(clock, 100, async (signal) => {
    await clock.advance(99);
    expect(signal.aborted).toBe(false);
    await clock.advance(1);
    expect(signal.aborted).toBe(true);
  });
  await withTimeoutSignal(clock, 100, async () => undefined);
  await expect(withTimeoutSignal(clock, 100, () => Promise.reject(new Error('failed')))).rejects.toThrow(
    'failed',
  );
  expect(clock.pendingCount).toBe(0);
});
