/**
 * Runs Fencepost's consumer and the Java consumer in one group, for each rebalance strategy and both join orders.
 * Checks that they share the partitions, that each record is consumed once, and that Fencepost's takes over when Java's
 * leaves. Requires Java 25, and Maven on the first run.
 *
 *   node test/compat/own-client-with-java.ts --bootstrap 127.0.0.1:9092
 */
import { parseArgs } from 'node:util';
import { assertEqual, CheckFailed, CompatHarness } from './own-client/compat-harness.ts';
import { spawnMember } from './own-client/member-processes.ts';
import { buildJavaCommand } from './support/java.ts';

const RELEASE = '4.3.1';
const PARTITIONS = 6;
const PACKAGE = 'org.apache.kafka.clients.consumer';
const SHORT_TIMEOUTS = { 'heartbeat.interval.ms': '300', 'session.timeout.ms': '6000' };
const STRATEGIES: { readonly [strategy: string]: { readonly [key: string]: string } } = {
  range: { ...SHORT_TIMEOUTS, 'partition.assignment.strategy': `${PACKAGE}.RangeAssignor` },
  roundrobin: { ...SHORT_TIMEOUTS, 'partition.assignment.strategy': `${PACKAGE}.RoundRobinAssignor` },
  'the default assignors': SHORT_TIMEOUTS,
};

async function checkMixedGroup(
  harness: CompatHarness,
  strategy: string,
  first: 'own' | 'java',
): Promise<string> {
  const topic = await harness.newTopic(PARTITIONS);
  const config = { ...harness.consumerConfig, ...STRATEGIES[strategy], 'group.id': harness.uniqueName('g') };
  const values: string[] = [];
  const startOwn = () => {
    const consumer = harness.consumer(config);
    consumer.subscribe([topic]);
    return consumer;
  };
  const settings = Object.entries(config).map(([key, value]) => `${key}=${value}`);
  const startJava = () => spawnMember(buildJavaCommand(RELEASE, 'GroupMember.java', [topic, ...settings]));
  let own = first === 'own' ? startOwn() : undefined;
  const poll = async (): Promise<void> => {
    for (const { value } of (await own?.poll(100)) ?? []) values.push(String(value));
    await own?.commitSync().catch(() => undefined);
  };
  await harness.waitUntil(async () => {
    await poll();
    return own === undefined || own.assignment().length === PARTITIONS;
  }, 30000);
  const java = startJava();
  try {
    if (own === undefined)
      await harness.waitUntil(async () => java.assigned() === `ready ${PARTITIONS}`, 40000);
    own ??= startOwn();
    const half = PARTITIONS / 2;
    await harness.waitUntil(async () => {
      await poll();
      return own?.assignment().length === half && java.assigned() === `ready ${half}`;
    }, 40000);
    const p = harness.producer();
    for (let i = 0; i < 60; i++) void p.send({ topic, partition: i % PARTITIONS, value: `${i}` });
    await p.flush();
    await harness.waitUntil(async () => {
      await poll();
      return values.length + java.values().length >= 60;
    }, 20000);
    const all = [...values, ...java.values()].sort((a, b) => Number(a) - Number(b));
    assertEqual(
      all,
      Array.from({ length: 60 }, (_, i) => `${i}`),
      'each record once',
    );
  } finally {
    java.end();
  }
  await harness.waitUntil(async () => {
    await poll();
    return own?.assignment().length === PARTITIONS;
  }, 40000);
  return `${values.length} + ${java.values().length} records`;
}

async function run(bootstrap: string): Promise<number> {
  const harness = new CompatHarness(bootstrap);
  let failures = 0;
  for (const strategy of Object.keys(STRATEGIES)) {
    for (const first of ['own', 'java'] as const) {
      let line: string;
      try {
        line = `pass  ${strategy}, ${first} first (${await checkMixedGroup(harness, strategy, first)})`;
      } catch (error) {
        failures++;
        const reason = error instanceof CheckFailed ? error.message : (error as Error).stack;
        line = `FAIL  ${strategy}, ${first} first: ${reason}`;
      }
      await harness.closeAll();
      process.stdout.write(`${line}\n`);
    }
  }
  return failures;
}

const { values: args } = parseArgs({ options: { bootstrap: { type: 'string' } } });
if (args.bootstrap === undefined) {
  process.stderr.write('own-client-with-java: --bootstrap HOST:PORT is missing\n');
  process.exitCode = 2;
} else {
  process.exitCode = (await run(args.bootstrap)) === 0 ? 0 : 1;
}
