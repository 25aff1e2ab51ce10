/**
 * Records the Java producer's requests and Apache Kafka's responses for the scripts in
 * test/support/client/transaction-scripts.ts, then repeats them with Fencepost's producer. Prints any differences and exits
 * with 1.
 *
 *   node test/compat/record-transaction-sequences.ts --port P --transaction-version 1|2 [--write]
 *
 * Kafka must listen on P, advertise P + 2 (this program's proxy) and
 * set `transaction.abort.timed.out.transaction.cleanup.interval.ms=200`. `--write` updates the fixture.
 */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { playScript } from '../support/client/script-player.ts';
import type { TransactionSequence } from '../support/client/transaction-scripts.ts';
import { TRANSACTION_SCRIPTS } from '../support/client/transaction-scripts.ts';
import { ExchangeTap } from '../support/protocol/exchange-tap.ts';
import { buildJavaCommand, KAFKA_RELEASE } from './support/java.ts';

const FIXTURE = fileURLToPath(
  new URL('../fixtures/producer-parity/transaction-sequences.json', import.meta.url),
);

const { values: args } = parseArgs({
  options: {
    port: { type: 'string', default: '22300' },
    'transaction-version': { type: 'string', default: '2' },
    write: { type: 'boolean', default: false },
  },
});
const port = Number(args.port);

type Sequences = { [script: string]: TransactionSequence };

/** Starts a recording proxy on Kafka's advertised port. */
async function startProxy(tap: { current: ExchangeTap }): Promise<Server> {
  const server = createServer((client) => {
    const broker = connect(port, '127.0.0.1');
    const tapped = tap.current.connection();
    client.on('data', (chunk: Buffer) => {
      tapped.sent(chunk);
      broker.write(chunk);
    });
    broker.on('data', (chunk: Buffer) => {
      tapped.received(chunk);
      client.write(chunk);
    });
    for (const [socket, other] of [
      [client, broker],
      [broker, client],
    ] as const) {
      socket.on('error', () => other.destroy());
      socket.on('close', () => other.destroy());
    }
  });
  await new Promise<void>((resolve) => server.listen(port + 2, '127.0.0.1', resolve));
  return server;
}

function collectSequences(
  tap: ExchangeTap,
  outcomes: { readonly [script: string]: readonly string[] },
): Sequences {
  const found: Sequences = {};
  for (const script of Object.keys(TRANSACTION_SCRIPTS)) {
    const ids = tap.clientIds.filter((id) => id.startsWith(`${script}/`)).sort();
    found[script] = {
      requests: Object.fromEntries(ids.map((id) => [id.slice(script.length + 1), tap.getLines(id)])),
      outcomes: outcomes[script] ?? [],
    };
  }
  return found;
}

async function runJavaProducer(topic: string): Promise<{ [script: string]: string[] }> {
  const scripts = Object.entries(TRANSACTION_SCRIPTS).map(([name, calls]) => `${name}=${calls}`);
  const [java, ...command] = buildJavaCommand(KAFKA_RELEASE, 'TransactionSequences.java', [
    `127.0.0.1:${port + 2}`,
    topic,
    ...scripts,
  ]);
  const { stdout } = await promisify(execFile)(java, command);
  const outcomes: { [script: string]: string[] } = {};
  for (const line of stdout.trim().split('\n')) {
    const [script = '', ...rest] = line.split(' ');
    outcomes[script] = [...(outcomes[script] ?? []), rest.join(' ')];
  }
  return outcomes;
}

async function main(): Promise<void> {
  const tap = { current: new ExchangeTap() };
  const proxy = await startProxy(tap);
  const platform = createNodePlatform();
  const bootstrap = `127.0.0.1:${port + 2}`;
  const admin = new KafkaAdmin({
    platform,
    config: { 'bootstrap.servers': bootstrap, 'client.id': 'admin' },
  });
  const topic = `parity-${Date.now()}`;
  await admin.createTopics([{ name: topic, partitions: 2, replicationFactor: 1 }]);
  await admin.close();
  // Warm up: coordinators are unavailable until Kafka has created its internal topics on first use.
  await playScript({ platform, bootstrap, topic, name: 'first', calls: 'A.init,A.begin,A.offsets,A.commit' });
  const byJava = collectSequences(tap.current, await runJavaProducer(topic));
  const version = `tv${args['transaction-version']}`;
  if (args.write) {
    const fixture = existsSync(FIXTURE) ? JSON.parse(readFileSync(FIXTURE, 'utf8')) : {};
    writeFileSync(FIXTURE, `${JSON.stringify({ ...fixture, [version]: byJava }, null, 1)}\n`);
  }
  // Repeat the scripts with different transactional IDs.
  tap.current = new ExchangeTap();
  const outcomes: { [script: string]: readonly string[] } = {};
  for (const [name, calls] of Object.entries(TRANSACTION_SCRIPTS)) {
    outcomes[name] = await playScript({ platform, bootstrap, topic, name, calls, idSuffix: '-own' });
  }
  const byOurs = collectSequences(tap.current, outcomes);
  let differences = 0;
  for (const script of Object.keys(TRANSACTION_SCRIPTS)) {
    const expected = JSON.stringify(byJava[script], null, 1);
    const seen = JSON.stringify(byOurs[script], null, 1).replaceAll(`${script}-own`, script);
    if (seen === expected) continue;
    differences++;
    process.stdout.write(`${script} differs\nJava ${expected}\nours ${seen}\n`);
  }
  process.stdout.write(
    `${version}: ${Object.keys(TRANSACTION_SCRIPTS).length} scripts, ${differences} differ\n`,
  );
  process.exitCode = differences === 0 ? 0 : 1;
  proxy.close();
}

await main();
process.exit();
