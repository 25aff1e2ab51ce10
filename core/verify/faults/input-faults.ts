/** The faults that change the input: with a transaction that aborts, or with a backlog. */
import { type Clock, sleep } from '#core/base/clock.ts';
import { POLL_MS } from '../trial/trial.ts';
import { DELAY_MS, type FaultAction, type Injection } from './injection.ts';

/** The work in a backlog. A longer one would only make the trial slower. */
const BACKLOG_MS = 4_000;
/** The part of that time in which a fault occurs. The measured pace includes the time to observe the output, so the rest may be idle. */
const BUSY_SHARE = 0.5;
const PUNCTUALITY = { toleranceMs: 3, attempts: 20 };

export async function abortInput(injection: Injection): Promise<void> {
  const abort = await openTransaction(injection);
  await abort?.();
}

/** Releases the step's records behind an open transaction, and aborts that later. */
export async function keepInputOpen(injection: Injection): Promise<void> {
  const abort = await openTransaction(injection);
  await injection.trial.release(injection.step.number);
  await injection.trial.wait(DELAY_MS);
  await abort?.();
}

/** Returns a fault that releases a backlog, and performs an action at the fault's `moment` of the application's work on it. */
export function inBacklog(action: FaultAction): FaultAction {
  return async (injection) => {
    const { trial, baseline, step, fault } = injection;
    const { count, recordMs } = baseline.backlog;
    const backlogCount = Math.min(count, Math.ceil(BACKLOG_MS / recordMs));
    const hasArrived = () => step.inputs.some((each) => trial.input.countDeliveries(each) > 0);
    await trial.release(step.number, { backlogCount });
    if (!hasArrived() && !(await trial.waitUntil(hasArrived, baseline.patienceMs))) return;
    const workMs = Math.min(Math.max(backlogCount, step.inputs.length) * recordMs, BACKLOG_MS);
    // Squaring favours early moments, which are the only ones at which a fast application is busy.
    const delayMs = (fault.moment ?? 0) ** 2 * BUSY_SHARE * workMs;
    const dueMs = trial.nowMs + delayMs;
    if (delayMs > POLL_MS) await trial.wait(delayMs - POLL_MS);
    await sleepUntil(trial.lab.clock, dueMs);
    injection.begin();
    await action(injection);
  };
}

/**
 * Waits until a monotonic time, and then until a timer is punctual. After a late one, the application is usually waiting for a broker in
 * this busy process, which the faults at requests cover, instead of doing its own work.
 */
async function sleepUntil(clock: Clock, dueMs: number): Promise<void> {
  for (let attempt = 0; attempt < PUNCTUALITY.attempts; attempt++) {
    const startMs = clock.monotonicMs();
    const delayMs = Math.max(dueMs - startMs, PUNCTUALITY.toleranceMs);
    await sleep(clock, delayMs);
    if (clock.monotonicMs() - startMs < delayMs + PUNCTUALITY.toleranceMs) return;
  }
}

async function openTransaction(injection: Injection) {
  const { trial, step } = injection;
  if (trial.input.writeUncommitted === undefined) injection.abandon();
  else injection.begin();
  trial.traffic.step = step.number;
  return trial.input.writeUncommitted?.(step.number);
}
