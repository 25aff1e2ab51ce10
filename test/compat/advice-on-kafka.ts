/**
 * Runs each piece of advice under its fault on Apache Kafka, once as advised and once without it. Exits with 1 on failure.
 *
 *   node test/compat/advice-on-kafka.ts [--bootstrap 127.0.0.1:PORT] [PART OF A CHECK'S NAME…]
 *
 * `--bootstrap` names a throwaway broker with the settings below, instead of starting one. It needs POSIX signals.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Semaphore } from '#core/verify/semaphore.ts';
import type { AdviceCheck } from './advice/advice-check.ts';
import { ADVICE_CHECKS } from './advice/all-checks.ts';
import { FaultProxy } from './advice/fault-proxy.ts';
import { Trial } from './advice/trial.ts';
import { startKafka } from './support/clusters.ts';

const KAFKA_PORT = 19288;
const KAFKA_SETTINGS = [
  'transaction.abort.timed.out.transaction.cleanup.interval.ms=500',
  'group.min.session.timeout.ms=1000',
];
const TRIAL_TIMEOUT_MS = 300_000;

const { values, positionals } = parseArgs({
  options: { bootstrap: { type: 'string' } },
  allowPositionals: true,
});
const checks = ADVICE_CHECKS.filter(
  ({ name }) => positionals.length === 0 || positionals.some((part) => name.includes(part)),
);
if (checks.length === 0) throw new Error(`No check matches ${positionals.join(' or ')}.`);
const directory = await mkdtemp(join(tmpdir(), 'compat-advice-'));
const kafka =
  values.bootstrap === undefined
    ? await startKafka(KAFKA_PORT, KAFKA_SETTINGS)
    : { bootstrap: values.bootstrap, stop: undefined };
const permits = { fixedNames: new Semaphore(1), uniqueNames: new Semaphore(2) };

/** Returns a description of the failure, if the trial has another result than expected. */
async function runTrial(check: AdviceCheck, isAdvised: boolean): Promise<string | undefined> {
  const release = await (check.hasFixedNames ? permits.fixedNames : permits.uniqueNames).acquire();
  const trial = new Trial(isAdvised, kafka.bootstrap, await FaultProxy.start(kafka.bootstrap), directory);
  const timeout = setTimeout(TRIAL_TIMEOUT_MS, 'a timeout', { ref: false });
  const result = await Promise.race([check.run(trial).catch(String), timeout]);
  await trial.close().finally(release);
  const expected = isAdvised ? 'none' : check.harm;
  if (result === expected) return undefined;
  return `${isAdvised ? 'with' : 'without'} the advice, expected ${expected} but got ${result}\n${trial.outputTail}`;
}

async function runCheck(check: AdviceCheck): Promise<void> {
  const results = await Promise.all([runTrial(check, true), runTrial(check, false)]);
  const failures = results.filter((result) => result !== undefined);
  if (failures.length > 0) process.exitCode = 1;
  const summary =
    failures.length > 0 ? `FAILED ${failures.join('\n')}` : `passed (without it: ${check.harm})`;
  process.stdout.write(`${check.name}: ${summary}\n`);
}

try {
  await Promise.all(checks.map(runCheck));
} finally {
  await kafka.stop?.();
  await rm(directory, { recursive: true, force: true });
}
