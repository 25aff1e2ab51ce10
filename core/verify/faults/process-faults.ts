/** The faults that kill, stop, pause or add an instance of the application. */

import { sleep } from '#core/base/clock.ts';
import { MessageError } from '#core/base/message.ts';
import { isSettled } from '#core/history/handlers/rebalances.ts';
import { verifyMessage } from '#core/lab-api/texts/verify-messages.ts';
import { START_TIMEOUT_MS } from '../trial/ends.ts';
import type { Instance } from '../trial/instance.ts';
import type { Trial } from '../trial/trial.ts';
import { HOLD_MS, type Injection } from './injection.ts';

const SHUTDOWN_MS = 10_000;
/** The time in which a process or a broker handles what is already queued for it. */
const REACTION_MS = 100;
/** Only bounds a wait for the brokers' own work. */
const BROKER_WAIT_MS = 10_000;

export function kill({ instance }: Injection): Promise<void> {
  return instance.kill();
}

/** Kills the instance once it confirms input whose output is held. It may do so after a timeout of its own, so this waits for `--settle`. */
export async function killOnceConfirmed({ trial, baseline, step, instance }: Injection): Promise<void> {
  await trial.waitUntil(
    () => instance.state === 'dead' || step.isPartlyConfirmed,
    Math.max(baseline.patienceMs, trial.context.settleMs),
  );
  await instance.kill();
}

/** Kills the instance, and times out its transaction before another can fence it. */
export async function killThenExpire(injection: Injection): Promise<void> {
  await kill(injection);
  if (!injection.trial.expireTransactions(injection.instance)) injection.abandon();
}

/** Sends SIGTERM, delivers any held message while the instance shuts down, and kills it if it has not exited in time. */
export async function terminate(injection: Injection, instance = injection.instance): Promise<void> {
  const { trial } = injection;
  instance.terminate();
  await sleep(trial.lab.clock, REACTION_MS);
  injection.releaseHeld();
  await trial.waitUntil(() => instance.state === 'dead', SHUTDOWN_MS);
  await instance.kill();
}

export async function restartWhenIdle(injection: Injection): Promise<void> {
  await injection.step.waitForEnd(false);
  injection.begin();
  await terminate(injection);
}

/** Runs a successor while the instance is paused. It is killed afterwards, so that it cannot hide a first instance that never recovers. */
export function runZombie(injection: Injection): Promise<void> {
  const { trial, step } = injection;
  return whilePaused(injection, async () => {
    const second = await startSecondInstance(trial, (instance) => trial.input.isReady(instance));
    await step.waitForEnd(true);
    await second.kill();
  });
}

export function expireSession(injection: Injection): Promise<void> {
  const { trial, instance } = injection;
  return whilePaused(injection, async () => {
    // The coordinator removes a member on a timer, and a heartbeat that arrives first renews the session.
    const hasExpired =
      trial.expireSessions(instance) &&
      (await trial.waitUntil(() => !trial.expireSessions(instance), BROKER_WAIT_MS));
    if (!hasExpired) injection.abandon();
  });
}

/**
 * Times out the transaction, which cannot happen before the request that begins it. That request is therefore handled, and its
 * response is lost, so that its retry finds the transaction expired, as it would after a slow handler.
 */
export function expireTransaction(injection: Injection): Promise<void> {
  const { trial, instance, injector, fault, match } = injection;
  return whilePaused(injection, async () => {
    let hasExpired = trial.expireTransactions(instance);
    if (!hasExpired && fault.phase === 'before') {
      injector.add({ match, action: { kind: 'hold', phase: 'response' } });
      injection.releaseHeld();
      await trial.waitUntil(() => injector.held.length > 0, BROKER_WAIT_MS);
      hasExpired = trial.expireTransactions(instance);
      injector.clear();
    }
    if (hasExpired) await trial.waitUntil(() => trial.openTransactions.length === 0, BROKER_WAIT_MS);
    else injection.abandon();
  });
}

/** Adds an instance, and delivers the held message once the group is rebalancing. The phase also selects the instance that leaves. */
export async function rebalance(injection: Injection): Promise<void> {
  const { trial, step, fault, instance: first } = injection;
  const { traffic, lab } = trial;
  if (!(await trial.owners.distinguish(first))) return injection.abandon();
  const second = await startSecondInstance(trial, (each) => traffic.getActivity(each).sessionTimeoutMs > 0);
  await trial.wait(REACTION_MS);
  injection.releaseHeld();
  await trial.waitUntil(() => lab.cluster.metadata.groups().every(isSettled), HOLD_MS);
  trial.resetQuiet();
  await step.waitForEnd(true);
  if (first.state === 'running' && second.state === 'running')
    await terminate(injection, fault.phase === 'before' ? first : second);
}

/** The held message is delivered afterwards, as if the instance had been paused just before sending or reading it. */
async function whilePaused(injection: Injection, action: () => Promise<void>): Promise<void> {
  const { trial, instance } = injection;
  instance.pause();
  // Connections that are already queued must be accepted before another instance runs.
  await sleep(trial.lab.clock, REACTION_MS);
  await action();
  await sleep(trial.lab.clock, REACTION_MS);
  instance.resume();
  injection.releaseHeld();
}

/** @throws {MessageError} If it exits or times out before it is ready. */
async function startSecondInstance(
  trial: Trial,
  isReady: (instance: Instance) => boolean,
): Promise<Instance> {
  const second = await trial.startInstance();
  await trial.waitUntil(() => isReady(second) || second.state === 'dead', START_TIMEOUT_MS);
  if (isReady(second)) return second;
  throw new MessageError(
    second.exitStatus === undefined
      ? verifyMessage('verify.error.secondNotReady', { seconds: START_TIMEOUT_MS / 1000 })
      : verifyMessage('verify.error.secondExited', { status: second.exitStatus, port: '{port}' }),
  );
}
