import { describe, expect, it } from 'vitest';
import { SimClock } from '#core/platform/sim/sim-clock.ts';
import { CancellableTask, type TaskProgress } from '#core/snapshot/cancellable-task.ts';

describe('task progress', () => {
  it('raises the total when more bytes are read than expected', async () => {
    const clock = new SimClock();
    const reports: TaskProgress[] = [];
    const task = new CancellableTask(clock, (progress) => reports.push(progress));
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

  it('keeps an unknown total at -1', () => {
    const clock = new SimClock();
    const reports: TaskProgress[] = [];
    const task = new CancellableTask(clock, (progress) => reports.push(progress));
    task.advance(5);
    expect(reports.at(-1)).toMatchObject({ doneBytes: 5, totalBytes: -1 });
  });
});
