/**
 * Shows that Spring's default listener loses records on Apache Kafka, as `fencepost verify` reports. Exits with 1 on failure.
 *
 *   node test/compat/examples-on-kafka.ts [CHECK…]
 *
 * It needs POSIX signals.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { isInShard } from '#core/verify/plan.ts';
import { assertEqual, CompatHarness } from './own-client/compat-harness.ts';
import { startKafka } from './support/clusters.ts';
import { runVerify } from './support/examples.ts';
import { fetchJars, SPRING_BOOT } from './support/java.ts';

const KAFKA_PORT = 19284;
/** Allows for a start of the JVM on a busy machine. */
const WAIT_MS = 240_000;
const SHARD_COUNT = 997;

const run = promisify(execFile);
const directory = await mkdtemp(join(tmpdir(), 'compat-examples-'));
const kafka = await startKafka(KAFKA_PORT, [
  'transaction.abort.timed.out.transaction.cleanup.interval.ms=500',
]);
const harness = new CompatHarness(kafka.bootstrap);
const admin = harness.admin();
const producer = harness.producer();
const waitUntil = (condition: () => Promise<boolean>) => harness.waitUntil(condition, WAIT_MS);

async function buildDefaultListener(): Promise<string[]> {
  const starter = `org.springframework.boot:spring-boot-starter-kafka:${SPRING_BOOT}`;
  const jars = `${fetchJars(`spring-boot-${SPRING_BOOT}`, [starter])}/*`;
  await run('javac', ['-cp', jars, '-d', directory, 'test/compat/java/DefaultListener.java']);
  return ['-cp', `${directory}${delimiter}${jars}`, 'DefaultListener'];
}

async function checkDefaultListenerOnKafka(): Promise<void> {
  await admin.createTopics(['in', 'out'].map((name) => ({ name, partitions: 1, replicationFactor: 1 })));
  await Promise.all(['first', 'slow', 'same poll'].map((value) => producer.send({ topic: 'in', value })));
  const application = spawn('java', await buildDefaultListener(), {
    env: { ...process.env, SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka.bootstrap },
    stdio: 'ignore',
  });
  const exited = once(application, 'exit');
  const readOutput = () => harness.readValues('out', 'read_committed');
  try {
    await waitUntil(async () => (await readOutput()).includes('first'));
    await producer.send({ topic: 'in', value: 'next poll' });
    await waitUntil(async () => (await readOutput()).includes('next poll'));
    assertEqual(await readOutput(), ['first', 'next poll'], 'the output after a transaction timeout');
  } finally {
    application.kill();
    await exited;
  }
}

/** Runs only the shard with the fault that the slow record causes on Kafka. */
async function checkDefaultListenerInVerify(): Promise<void> {
  const fault = {
    kind: 'transaction-timeout',
    phase: 'before',
    api: 'TxnOffsetCommit',
    step: 2,
    nth: 1,
  } as const;
  let index = 1;
  while (!isInShard([fault], { index, count: SHARD_COUNT })) index++;
  const options = [
    '--input',
    'in:1',
    '--output',
    'out:1',
    '--shard',
    `${index}/${SHARD_COUNT}`,
    '--settle',
    '20',
  ];
  const command = ['java', ...(await buildDefaultListener())];
  const { violations } = await runVerify([...options, '--', ...command], directory);
  assertEqual(
    violations.map(({ anomaly }) => anomaly),
    ['lost'],
    'the violations',
  );
}

const CHECKS: { readonly [name: string]: () => Promise<unknown> } = {
  'default-listener-on-kafka': checkDefaultListenerOnKafka,
  'default-listener-in-verify': checkDefaultListenerInVerify,
};

try {
  const selected = process.argv.slice(2);
  for (const [name, check] of Object.entries(CHECKS)) {
    if (selected.length > 0 && !selected.includes(name)) continue;
    const failure = await check().then(() => undefined, String);
    process.stdout.write(`${name}: ${failure ?? 'passed'}\n`);
    if (failure !== undefined) process.exitCode = 1;
  }
} finally {
  await harness.closeAll();
  await kafka.stop();
  await rm(directory, { recursive: true, force: true });
}
