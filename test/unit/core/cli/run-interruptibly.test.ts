import { describe, expect, it } from 'vitest';
import { runInterruptibly } from '#core/cli/run-interruptibly.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';
import { CancellableTask } from '#core/snapshot/cancellable-task.ts';

describe('interruptible CLI tasks', () => {
  it('cancels the task on SIGINT and lets it clean up', async () => {
    const task = new CancellableTask(new NodeClock());
    let isCleanedUp = false;
    const running = runInterruptibly(task, async () => {
      try {
        for (;;) {
          task.throwIfCancelled();
          await new Promise((resolve) => setImmediate(resolve));
        }
      } finally {
        isCleanedUp = true;
      }
    });
    process.emit('SIGINT');
    await expect(running).rejects.toThrow('it was cancelled');
    expect(isCleanedUp).toBe(true);
  });

  it('removes its signal handler when the task completes', async () => {
    const before = process.listenerCount('SIGINT');
    expect(await runInterruptibly(new CancellableTask(new NodeClock()), async () => 7)).toBe(7);
    expect(process.listenerCount('SIGINT')).toBe(before);
  });
});
