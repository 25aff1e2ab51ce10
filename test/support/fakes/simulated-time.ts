/** Drives a simulated clock for code that uses the real file system. */
import { setImmediate } from 'node:timers/promises';
import { loadXxh3 } from '#core/base/xxh3.ts';
import type { SimClock } from '#core/sim/sim-clock.ts';

// Compiling WebAssembly takes real time, which must not advance the simulated clock while a broker starts.
await loadXxh3();

const SIMULATED_TIMEOUT_MS = 600_000;
const instantWork = new Set<Promise<unknown>>();

/** Keeps `advanceUntilSettled` from advancing during work that it cannot detect, such as compression on the thread pool. */
export function takeNoTime<T>(work: Promise<T>): Promise<T> {
  instantWork.add(work);
  return work.finally(() => instantWork.delete(work));
}

/** Runs everything that is due and waits for pending file operations, without advancing the clock. */
export async function runUntilIdle(clock: SimClock): Promise<void> {
  await waitForFileOperations();
  await runTimers(clock, clock.monotonicMs());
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
    while (instantWork.size > 0) await runUntilIdle(clock);
    const untilMs = clock.monotonicMs() + Math.min(step, stepMaxMs);
    await runTimers(clock, untilMs);
    await clock.advance(untilMs - clock.monotonicMs());
    if (hasPendingFileOperation()) await runUntilIdle(clock);
  }
  return promise;
}

/** Runs the timers that are due by `untilMs`. The file operations of each one end before the next one runs. */
async function runTimers(clock: SimClock, untilMs: number): Promise<void> {
  while (clock.runNext(untilMs)) await waitForFileOperations();
}

async function waitForFileOperations(): Promise<void> {
  do await setImmediate();
  while (hasPendingFileOperation());
}

function hasPendingFileOperation(): boolean {
  return process.getActiveResourcesInfo().some((resource) => resource.startsWith('FSReq'));
}
