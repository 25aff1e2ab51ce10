/**
 * Runs a Kafka Streams application with `exactly_once_v2` on the Fencepost broker. It emits running sums by key while
 * it is killed three times and the broker once. A read_committed consumer must receive each sum once, in order. Exits
 * with 1 on failure.
 *
 *   node test/compat/streams-exactly-once.ts [--records 20000] [--port 19270] [--transaction-version 2]
 *     [--broker 'node dist/cli.cjs']
 */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { sleep } from '#core/base/clock.ts';
import { CompatHarness } from './own-client/compat-harness.ts';
import { buildApplication, StreamsApplication } from './streams/application.ts';

const { values: args } = parseArgs({
  options: {
    records: { type: 'string', default: '20000' },
    port: { type: 'string', default: '19270' },
    'transaction-version': { type: 'string', default: '2' },
    broker: { type: 'string', default: 'node dist/cli.cjs' },
  },
});

const RECORDS = Number(args.records);
const KEYS = 40;
const PARTITIONS = 4;
/** Number of records sent between pauses. */
const BURST = 25;
const PAUSE_MS = 50;
/** The kill schedule. `at` is the fraction of the output consumed so far. */
const KILLS = [
  { at: 0.1, what: 'application' },
  { at: 0.3, what: 'broker' },
  { at: 0.4, what: 'application' },
  { at: 0.6, what: 'application' },
] as const;
/** Maximum time without progress. Allows for state restoration, a rebalance and a transaction timeout. */
const STALL_TIMEOUT_MS = 90_000;

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

function startBroker(directory: string): Promise<ChildProcess> {
  const [program = '', ...options] = args.broker.split(' ');
  const brokerArgs = [
    '--port',
    args.port,
    '--data',
    directory,
    '--transaction-version',
    args['transaction-version'],
  ];
  const broker = spawn(program, [...options, 'broker', ...brokerArgs], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return new Promise((resolve, reject) => {
    broker.stdout.once('data', () => resolve(broker));
    broker.once('exit', (code) => reject(new Error(`the broker exited with status ${code}`)));
  });
}

async function stopBroker(broker: ChildProcess, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
  const ended = new Promise((resolve) => broker.once('exit', resolve));
  broker.kill(signal);
  await ended;
}

/** Produces the numbers from 1 to `RECORDS`, cycling through the keys. */
async function produce(harness: CompatHarness, topic: string): Promise<void> {
  const producer = harness.producer({ 'max.block.ms': '120000', 'delivery.timeout.ms': '240000' });
  const sent: Promise<unknown>[] = [];
  for (let i = 1; i <= RECORDS; i++) {
    const key = i % KEYS;
    sent.push(producer.send({ topic, partition: key % PARTITIONS, key: `k${key}`, value: `${i}` }));
    if (i % BURST === 0) await sleep(harness.clock, PAUSE_MS);
  }
  await Promise.all(sent);
}

function expectedSums(): Map<string, string[]> {
  const sums = new Map<string, string[]>();
  for (let i = 1; i <= RECORDS; i++) {
    const key = `k${i % KEYS}`;
    const before = sums.get(key) ?? [];
    before.push(`${Number(before.at(-1) ?? 0) + i}`);
    sums.set(key, before);
  }
  return sums;
}

/** Describes the first difference from the expected sums, or returns undefined. */
function findMismatch(actual: ReadonlyMap<string, readonly string[]>): string | undefined {
  for (const [key, expected] of expectedSums()) {
    const seen = actual.get(key) ?? [];
    const at = expected.findIndex((sum, i) => sum !== seen[i]);
    if (at >= 0) return `sum ${at} of ${key} is ${seen[at] ?? 'missing'}, not ${expected[at]}`;
    if (seen.length > expected.length) return `${key} has ${seen.length - expected.length} sums too many`;
  }
  return undefined;
}

/** Consumes the committed output and kills processes according to `KILLS`. */
class CrashTestRun {
  readonly #world: CompatHarness;
  readonly #application: StreamsApplication;
  readonly #data: string;
  readonly #kills = [...KILLS];
  readonly sums = new Map<string, string[]>();
  broker: ChildProcess;
  #read = 0;

  constructor(
    harness: CompatHarness,
    parts: { application: StreamsApplication; broker: ChildProcess; data: string },
  ) {
    this.#world = harness;
    this.#application = parts.application;
    this.broker = parts.broker;
    this.#data = parts.data;
  }

  async #kill(target: 'application' | 'broker'): Promise<void> {
    if (target === 'application') {
      await this.#application.kill();
      this.#application.start();
    } else {
      this.broker.removeAllListeners('exit');
      await stopBroker(this.broker, 'SIGKILL');
      this.broker = await startBroker(this.#data);
    }
    print(`killed the ${target} at ${this.#read} of ${RECORDS}`);
  }

  async consumeAll(output: string): Promise<string | undefined> {
    const { clock } = this.#world;
    const consumer = this.#world.consumer({ 'isolation.level': 'read_committed' });
    consumer.assign(Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: output, partition })));
    let lastMs = clock.monotonicMs();
    while (this.#read < RECORDS) {
      for (const { key, value } of await consumer.poll(200)) {
        const name = String(key);
        const seen = this.sums.get(name) ?? [];
        seen.push(String(value));
        this.sums.set(name, seen);
        this.#read++;
        lastMs = clock.monotonicMs();
      }
      const next = this.#kills[0];
      if (next !== undefined && this.#read >= next.at * RECORDS) {
        this.#kills.shift();
        await this.#kill(next.what);
        lastMs = clock.monotonicMs();
      }
      if (clock.monotonicMs() - lastMs > STALL_TIMEOUT_MS)
        return `received only ${this.#read} of ${RECORDS} sums`;
    }
    // Poll once more to detect trailing duplicates.
    for (const { key, value } of await consumer.poll(2000)) return `unexpected extra record: ${key} ${value}`;
    return findMismatch(this.sums);
  }
}

async function run(classPath: string): Promise<boolean> {
  const root = mkdtempSync(join(tmpdir(), 'compat-streams-'));
  const data = join(root, 'data');
  const broker = await startBroker(data);
  const bootstrap = `127.0.0.1:${args.port}`;
  const harness = new CompatHarness(bootstrap);
  const startMs = harness.clock.monotonicMs();
  const input = await harness.newTopic(PARTITIONS);
  const output = await harness.newTopic(PARTITIONS);
  const stateDirectory = join(root, 'state');
  const application = new StreamsApplication(classPath, { bootstrap, input, output, stateDirectory });
  application.start();
  const testRun = new CrashTestRun(harness, { application, broker, data });
  const [problem] = await Promise.all([testRun.consumeAll(output), produce(harness, input)]);
  await application.kill();
  await harness.closeAll();
  testRun.broker.removeAllListeners('exit');
  await stopBroker(testRun.broker, 'SIGTERM');
  rmSync(root, { recursive: true, force: true });
  const seconds = Math.round((harness.clock.monotonicMs() - startMs) / 1000);
  if (problem !== undefined) print(application.outputLines.join('\n'));
  print(
    `${problem === undefined ? 'pass' : 'FAIL'}  ${problem ?? `${RECORDS} sums, each once, in order`}  ${seconds} s`,
  );
  return problem === undefined;
}

process.exitCode = (await run(buildApplication())) ? 0 : 1;
