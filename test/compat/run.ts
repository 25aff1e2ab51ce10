/**
 * Runs the comparisons with Apache Kafka: `npm run test:kafka [-- CHECK…]`. Exits with 1 if a check fails or a
 * prerequisite is missing, and with 2 for an unknown check name.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { type Cluster, startBroker, startKafka } from './support/clusters.ts';
import { fetchKafka, findMissingPrerequisite, isInstalled, KAFKA_RELEASE } from './support/java.ts';

const KAFKA_PORT = 19280;
const FENCEPOST_PORT = 19282;
/** The jars that contain JSON message definitions. */
const DEFINITION_JARS = ['kafka-clients', 'kafka-group-coordinator', 'kafka-transaction-coordinator'];

type Result = 'passed' | 'failed' | 'skipped';

const CHECKS = new Map<string, () => Promise<Result>>([
  ['definitions', compareDefinitions],
  ['client', () => runOnKafka('own-client-on-kafka')],
  ['mixed-group', () => runOnKafka('own-client-with-java')],
  ['java-faults', () => runNode(['node_modules/@playwright/test/cli.js', 'test', '-c', 'test/compat'])],
  ['restarts', () => runScript('own-client-through-restarts')],
  ['tools', () => runScript('apache-tools')],
  ['compaction', compareCompaction],
  ['sizes', () => runScript('compare-like-kafka')],
  ['streams', () => runScript('streams-exactly-once')],
  [
    'tshark',
    () => (isInstalled('tshark', '--version') ? runScript('frames-in-tshark') : skip('install tshark')),
  ],
  [
    'examples',
    () =>
      runExamples('code-boxes').then((result) =>
        result === 'passed' ? runExamples('examples-on-kafka') : result,
      ),
  ],
  ['advice', () => runExamples('advice-on-kafka')],
  ['searches', () => runExamples('examples-in-verify')],
  ['snapshots', () => runScript('snapshots-on-kafka')],
  ['security', () => runScript('security-on-kafka')],
]);

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

async function skip(remedy: string): Promise<Result> {
  print(`To run this check, ${remedy}.`);
  return 'skipped';
}

async function runNode(args: readonly string[], env = process.env): Promise<Result> {
  const [status] = await once(spawn(process.execPath, args, { stdio: 'inherit', env }), 'exit');
  return status === 0 ? 'passed' : 'failed';
}

function runScript(name: string, ...args: string[]): Promise<Result> {
  return runNode([`test/compat/${name}.ts`, ...args]);
}

function runExamples(script: string): Promise<Result> {
  return process.platform !== 'win32' && isInstalled('sqlite3', '--version')
    ? runScript(script)
    : skip('install sqlite3 on Linux or macOS');
}

async function runOnKafka(script: string): Promise<Result> {
  const kafka = await startKafka(KAFKA_PORT);
  return runScript(script, '--bootstrap', kafka.bootstrap).finally(kafka.stop);
}

async function compareDefinitions(): Promise<Result> {
  const jars = fetchKafka();
  for (const name of DEFINITION_JARS) {
    execFileSync('jar', ['xf', `${name}-${KAFKA_RELEASE}.jar`, 'common/message'], { cwd: jars });
  }
  return runNode(['node_modules/vitest/vitest.mjs', 'run', 'kafka-definitions.test.ts'], {
    ...process.env,
    KAFKA_MESSAGE_DEFINITIONS: join(jars, 'common/message'),
  });
}

async function compareCompaction(): Promise<Result> {
  const settings = ['log.cleaner.backoff.ms=200'];
  const locate = ({ bootstrap, logDirectory }: Cluster): string => `${bootstrap},${logDirectory}`;
  const kafka = await startKafka(KAFKA_PORT, settings);
  try {
    const broker = await startBroker([process.execPath, 'dist/cli.cjs'], FENCEPOST_PORT, settings);
    const args = ['--reference', locate(kafka), '--subject', locate(broker)];
    return await runScript('compaction-like-kafka', ...args).finally(broker.stop);
  } finally {
    await kafka.stop();
  }
}

async function main(names: readonly string[]): Promise<number> {
  if (names.some((name) => !CHECKS.has(name))) {
    process.stderr.write(`Usage: npm run test:kafka [-- CHECK…]\nChecks: ${[...CHECKS.keys()].join(', ')}\n`);
    return 2;
  }
  const missing = findMissingPrerequisite();
  if (missing !== undefined) {
    process.stderr.write(`${missing}\n`);
    return 1;
  }
  const counts = { passed: 0, failed: 0, skipped: 0 };
  for (const [name, check] of CHECKS) {
    if (names.length > 0 && !names.includes(name)) continue;
    print(`\n== ${name}`);
    const result = await check().catch((error: unknown): Result => {
      print(String(error));
      return 'failed';
    });
    print(`${name}: ${result}`);
    counts[result]++;
  }
  print(`\n${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
  return counts.failed === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.slice(2));
