/** Drives a simulated clock for code that uses the real file system. */
import { setImmediate } from 'node:timers/promises';
import { loadXxh3 } from '#core/base/xxh3.ts';
import type { SimClock } from '#core/sim/sim-clock.ts';

// Compiling WebAssembly takes real time, which must not advance the simulated clock while a broker starts.
await loadXxh3();

const SIMULATED_TIMEOUT_MS = 600_000;

/** Runs everything that is due and waits for pending file operations, without advancing the clock. */
export async function runUntilIdle(clock: SimClock): Promise<void> {
  await clock.advance(0);
  while (hasPendingFileOperation()) {
    await setImmediate();
    await clock.advance(0);
  }
}

/**
 * Advances the clock until `promise` settles. File operations take no simulated time, so a slow disk cannot cause a timeout.
 *
 * @param stepMaxMs The step grows from 1 ms to this size.
 * @throws If the promise is still pending after ten simulated minutes.
 */
export async function advanceUntilSettled<T>(
  clock: SimClock,
  promise: Promise<T>,
  stepMaxMs: number,
): Promise<T> {
  let isSettled = false;
  void Promise.allSettled([promise]).then(() => {
    isSettled = true;
  });
  const deadlineMs = clock.monotonicMs() + SIMULATED_TIMEOUT_MS;
  await runUntilIdle(clock);
  for (let step = 1; !isSettled; step++) {
    if (clock.monotonicMs() >= deadlineMs)
      throw new Error(`Still pending after ${SIMULATED_TIMEOUT_MS} simulated ms`);
    await clock.advance(Math.min(step, stepMaxMs));
    if (hasPendingFileOperation()) await runUntilIdle(clock);
  }
  return promise;
}

function hasPendingFileOperation(): boolean {
  return process.getActiveResourcesInfo().some((resource) => resource.startsWith('FSReq'));
}
