import { describe, expect, it } from 'vitest';
import { TaskCancelledError } from '#core/base/task.ts';
import { JobRegistry } from '#core/lab/export/job-registry.ts';
import { SimClock } from '#core/sim/sim-clock.ts';

function createRegistry(): JobRegistry {
  const clock = new SimClock();
  return new JobRegistry(clock);
}

describe('the job registry', () => {
  it('cancels running jobs on close and waits for their cleanup', async () => {
    const jobs = createRegistry();
    let finishCleanup: () => void = () => undefined;
    const cleanup = new Promise<void>((resolve) => {
      finishCleanup = resolve;
    });
    let resume: () => void = () => undefined;
    const pause = new Promise<void>((resolve) => {
      resume = resolve;
    });
    let isCleanedUp = false;
    const job = jobs.run({}, async (task) => {
      await pause;
      try {
        task.throwIfCancelled();
      } finally {
        await cleanup;
        isCleanedUp = true;
      }
    });
    const rejected = expect(job).rejects.toThrow(TaskCancelledError);
    const closed = jobs.close().then(() => isCleanedUp);
    resume();
    await Promise.resolve();
    expect(isCleanedUp).toBe(false);
    finishCleanup();
    expect(await closed).toBe(true);
    await rejected;
  });

  it('rejects new jobs after close', async () => {
    const jobs = createRegistry();
    await jobs.close();
    await expect(jobs.run({}, () => Promise.resolve('written'))).rejects.toThrow(TaskCancelledError);
  });
});
