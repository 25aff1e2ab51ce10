import { describe, expect, it } from 'vitest';
import { Task, TaskCancelledError } from '#core/base/task.ts';
import { runInterruptibly } from '#core/cli/command.ts';
import { NodeClock } from '#core/platform/node/node-clock.ts';

describe('interruptible CLI tasks', () => {
  it('cancels the task on SIGINT and lets it clean up', async () => {
    let isCleanedUp = false;
    const running = runInterruptibly(async (signal) => {
      const task = new Task({ clock: new NodeClock(), signal });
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
    await expect(running).rejects.toThrow(TaskCancelledError);
    expect(isCleanedUp).toBe(true);
  });

  it('removes its signal handler when the task completes', async () => {
    const before = process.listenerCount('SIGINT');
    expect(await runInterruptibly(async () => 7)).toBe(7);
    expect(process.listenerCount('SIGINT')).toBe(before);
  });
});
