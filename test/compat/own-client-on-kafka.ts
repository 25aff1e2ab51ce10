/**
 * Tests Fencepost's client against a running Kafka cluster. Prints one line per check and exits with 1 if any fails.
 *
 *   node test/compat/own-client-on-kafka.ts --bootstrap 127.0.0.1:9092 [--only PATTERN]
 *
 * Expectations follow the transaction version that the cluster advertises.
 */
import { parseArgs } from 'node:util';
import { ADMIN_CHECKS } from './own-client/admin-checks.ts';
import { CheckFailed, CompatHarness } from './own-client/compat-harness.ts';
import { CONSUMER_CHECKS } from './own-client/consumer-checks.ts';
import { EXACTLY_ONCE_CHECKS } from './own-client/exactly-once-checks.ts';
import { GROUP_CHECKS } from './own-client/group-checks.ts';
import { PRODUCE_CHECKS } from './own-client/produce-checks.ts';
import { TRANSACTION_CHECKS } from './own-client/transaction-checks.ts';

const { values: args } = parseArgs({
  options: { bootstrap: { type: 'string' }, only: { type: 'string', default: '' } },
});

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

async function run(bootstrap: string, only: string): Promise<number> {
  const harness = new CompatHarness(bootstrap);
  const { p } = await harness.transactional();
  print(`own client on ${bootstrap}, transaction protocol ${p.isTransactionV2 ? 'TV2' : 'TV1'}`);
  await harness.closeAll();
  const checks = {
    ...PRODUCE_CHECKS,
    ...TRANSACTION_CHECKS,
    ...EXACTLY_ONCE_CHECKS,
    ...CONSUMER_CHECKS,
    ...GROUP_CHECKS,
    ...ADMIN_CHECKS,
  };
  let failures = 0;
  for (const [name, check] of Object.entries(checks)) {
    if (!name.includes(only)) continue;
    const startMs = harness.clock.monotonicMs();
    let line: string;
    try {
      const note = await check(harness);
      line = `pass  ${name}${note === undefined ? '' : ` (${note})`}`;
    } catch (error) {
      failures++;
      line = `FAIL  ${name}: ${error instanceof CheckFailed ? error.message : (error as Error).stack}`;
    }
    await harness.closeAll();
    print(`${line}  ${Math.round(harness.clock.monotonicMs() - startMs)} ms`);
  }
  print(failures === 0 ? 'all passed' : `${failures} failed`);
  return failures;
}

if (args.bootstrap === undefined) {
  process.stderr.write('own-client-on-kafka: --bootstrap HOST:PORT is missing\n');
  process.exitCode = 2;
} else {
  process.exitCode = (await run(args.bootstrap, args.only)) === 0 ? 0 : 1;
}
