/** The faults between the application and its database. Each begins with a single record, so that `nth` counts that record's round trips. */
import { requireNonNull } from '#core/base/assert.ts';
import type { DatabaseProxy, ProxyRule } from '../trial/database-proxy.ts';
import { type Injection, REPEAT_MS } from './injection.ts';

/** Lets a timeout that equals `--settle` fire. */
const MARGIN_MS = 5_000;
/** Exceeds the ten deliveries after which Spring Kafka skips a record. */
const DELIVERIES_MAX = 11;

/** Returns the time for which an outage lasts at least, if the application neither gives up nor exits. */
export function getOutageMs(settleMs: number): number {
  return Math.max(settleMs, REPEAT_MS) + MARGIN_MS;
}

/**
 * Refuses all connections until the application keeps exiting, gives up, or seems to retry for ever. A framework that retries by fetching the
 * record again may wait for its connection pool each time, so each of the first deliveries renews the outage.
 */
export function takeDatabaseDown(injection: Injection): Promise<void> {
  const { trial, baseline, step } = injection;
  return atRoundTrip(injection, { phase: 'request', action: 'refuse' }, async (database) => {
    let renewal = { deliveries: 0, atMs: trial.nowMs };
    await trial.waitUntil(() => {
      const { nowMs, input, context } = trial;
      const deliveries = Math.min(
        DELIVERIES_MAX,
        Math.max(0, ...step.inputs.map((each) => input.countDeliveries(each))),
      );
      if (deliveries > renewal.deliveries) renewal = { deliveries, atMs: nowMs };
      // A closed connection can crash an instance whose successor then skips records.
      const keepsExiting = trial.instances[injection.instance.number]?.state === 'dead';
      const hasGivenUp = trial.isConfirmed && nowMs - database.lastRefusedMs > baseline.patienceMs;
      return keepsExiting || hasGivenUp || nowMs - renewal.atMs > getOutageMs(context.settleMs);
    });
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

export function loseDatabaseResponse(injection: Injection): Promise<void> {
  return atRoundTrip(injection, { phase: 'response', action: 'disconnect' });
}

/** Kills the instance when the database has executed a statement, and before the instance can send another. */
export function killBetweenStatements(injection: Injection): Promise<void> {
  return atRoundTrip(injection, { phase: 'response', action: 'hold' }, () => injection.instance.kill());
}

/** Feeds the application until a rule applies, and removes the rule when `run` has ended. */
async function atRoundTrip(
  injection: Injection,
  rule: Pick<ProxyRule, 'phase' | 'action'>,
  run?: (database: DatabaseProxy) => Promise<void>,
): Promise<void> {
  const { trial, baseline, step, fault } = injection;
  const database = requireNonNull(trial.database, 'the database proxy');
  const isFed = () => step.inputs.length > 0 && trial.input.isDelivered;
  database.setRule({ ...rule, nth: fault.nth, onApplied: () => injection.begin() });
  trial.feed(step.number, baseline.backlog.count);
  // One record is enough, unless the application filters it out or waits for a batch.
  await trial.waitUntil(() => injection.hasBegun || (isFed() && trial.isConfirmed), baseline.patienceMs);
  if (!injection.hasBegun) {
    await trial.release(step.number);
    await step.flowUntil(() => injection.hasBegun);
  }
  if (injection.hasBegun) await run?.(database);
  else if (fault.nth > 1) injection.abandon();
  database.removeRule();
}
