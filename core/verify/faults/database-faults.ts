/** The faults between the application and its database. */
import { requireNonNull } from '#core/base/assert.ts';
import type { ProxyRule } from '../trial/database-proxy.ts';
import { DELAY_MS, type Injection, REPEAT_MS } from './injection.ts';

/** Lets a timeout that equals `--settle` fire. */
const MARGIN_MS = 5_000;
/** Exceeds the ten deliveries after which Spring Kafka skips a record. */
const DELIVERIES_MAX = 11;

/** Returns the time for which an outage lasts at least, unless the application keeps exiting. */
export function getOutageMs(settleMs: number): number {
  return Math.max(settleMs, REPEAT_MS) + MARGIN_MS;
}

/**
 * Rejects all connections until the application keeps exiting or seems to retry for ever. A committed offset does not end the outage,
 * because the record may be waiting in a retry topic. A framework that retries by fetching the record again may wait for its connection
 * pool each time, so each of the first deliveries renews the outage.
 */
export function takeDatabaseDown(injection: Injection): Promise<void> {
  const { trial, step } = injection;
  return atRoundTrip(injection, { phase: 'request', action: 'reject' }, async () => {
    let renewal = { deliveries: 0, atMs: trial.nowMs };
    await trial.waitUntil(() => {
      const { nowMs, input, context } = trial;
      const deliveries = Math.min(
        DELIVERIES_MAX,
        Math.max(0, ...step.inputs.map((each) => input.countDeliveries(each))),
      );
      if (deliveries > renewal.deliveries) renewal = { deliveries, atMs: nowMs };
      return keepsExiting(injection) || nowMs - renewal.atMs > getOutageMs(context.settleMs);
    });
  });
}

/** Rejects all connections for a moment, while the application has a batch of records. */
export function interruptDatabase(injection: Injection): Promise<void> {
  return atRoundTrip(injection, { phase: 'request', action: 'reject', isBatch: true }, async () => {
    await injection.trial.waitUntil(() => keepsExiting(injection), DELAY_MS);
  });
}

/** Holds all statements, as a slow database would, and kills the instance once it has confirmed its input or had time to. */
export function holdDatabaseThenKill(injection: Injection): Promise<void> {
  const { trial, baseline } = injection;
  return atRoundTrip(injection, { phase: 'request', action: 'hold' }, async () => {
    await trial.waitUntil(
      () => trial.isConfirmed || injection.instance.state === 'dead',
      baseline.patienceMs,
    );
    await injection.instance.kill();
  });
}

/** Like `holdDatabaseThenKill`, but holds one statement, as a row lock would, so that other workers can overtake it. */
export function holdStatementThenKill(injection: Injection): Promise<void> {
  const { trial, step } = injection;
  return atRoundTrip(injection, { phase: 'request', action: 'holdOne' }, async () => {
    await trial.release(step.number);
    const held = step.inputs.slice(0, 1);
    await step.flowUntil(
      () => held.some((each) => trial.input.isConfirmed(each)) || injection.instance.state === 'dead',
    );
    await injection.instance.kill();
  });
}

export function loseDatabaseRequest(injection: Injection): Promise<void> {
  return atRoundTrip(injection, { phase: 'request', action: 'disconnect' });
}

export function loseDatabaseResponse(injection: Injection): Promise<void> {
  return atRoundTrip(injection, { phase: 'response', action: 'disconnect' });
}

/** Kills the instance when the database has executed a statement, and before the instance can send another. */
export function killBetweenStatements(injection: Injection): Promise<void> {
  return atRoundTrip(injection, { phase: 'response', action: 'hold' }, () => injection.instance.kill());
}

/** One exit does not count, because a closed connection can crash an instance whose successor then skips records. */
function keepsExiting({ trial, instance }: Injection): boolean {
  return trial.instances.some(({ number, state }) => number > instance.number && state === 'dead');
}

/** Feeds the application until a rule applies, and removes the rule when `run` has ended. */
async function atRoundTrip(
  injection: Injection,
  { isBatch = false, ...rule }: Pick<ProxyRule, 'phase' | 'action'> & { readonly isBatch?: boolean },
  run?: () => Promise<void>,
): Promise<void> {
  const { trial, baseline, step, fault } = injection;
  const database = requireNonNull(trial.database, 'the database proxy');
  database.setRule({ ...rule, nth: fault.nth, onApplied: () => injection.begin() });
  if (!isBatch) {
    // With a single record, `nth` counts its round trips. It is enough, unless the application filters it out or waits for more.
    trial.feed(step.number, baseline.backlog.count);
    await trial.waitUntil(
      () => injection.hasBegun || (step.inputs.length > 0 && trial.isConfirmed),
      baseline.patienceMs,
    );
  }
  if (!injection.hasBegun) {
    await trial.release(step.number);
    await step.flowUntil(() => injection.hasBegun);
  }
  if (injection.hasBegun) await run?.();
  else if (fault.nth > 1) injection.abandon();
  database.removeRule();
}
