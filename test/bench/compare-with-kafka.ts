/**
 * Compares the broker with Apache Kafka, using Kafka's own performance tools as the load. Both brokers run every case once to warm
 * up, and then take turns. Prints medians. Needs a JDK, Maven and about 3 GB of temporary disk space.
 *
 *   npm run bench:kafka [-- --records N --rounds N]
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { type Cluster, startBroker, startKafka } from '../compat/support/clusters.ts';
import { findMissingPrerequisite, KAFKA_RELEASE, runKafkaTool } from '../compat/support/java.ts';
import { formatLoadAverage, print, quantile } from './support/report.ts';

const KAFKA_PORT = 19290;
const FENCEPOST_PORT = 19292;
const RECORD_BYTES = 1000;

/** A Kafka tool run. `pattern` captures the result in its output. */
interface BenchCase {
  readonly label: string;
  readonly tool: string;
  readonly options: Readonly<Record<string, string | number | readonly string[]>>;
  readonly pattern: RegExp;
}

function listCases(records: number, payloadFile: string): BenchCase[] {
  const produceCases = ['none', 'lz4', 'zstd'].map((codec) => ({
    label: `Produce, ${codec} (MiB/s)`,
    tool: 'ProducerPerformance',
    options: {
      topic: codec,
      'num-records': records,
      // Each run starts a new JVM, so the client needs its own warm-up.
      'warmup-records': Math.floor(records / 2),
      throughput: -1,
      'payload-file': payloadFile,
      'command-property': [`compression.type=${codec}`, 'batch.size=65536'],
    },
    pattern: /steady state records sent, .*?\(([\d.]+) MB\/sec\)/,
  }));
  return [
    ...produceCases,
    {
      label: 'Fetch (MiB/s)',
      tool: 'ConsumerPerformance',
      options: { topic: 'none', 'num-records': records },
      // The column fetch.MB.sec excludes the time to join the group.
      pattern: /([\d.]+), [\d.]+\s*$/,
    },
    {
      label: 'End-to-end latency, mean (ms)',
      tool: 'EndToEndLatency',
      options: {
        topic: 'latency',
        'num-records': Math.ceil(records / 50),
        'producer-acks': 'all',
        'record-size': RECORD_BYTES,
      },
      pattern: /Avg latency: ([\d.]+) ms/,
    },
  ];
}

/** Returns lines of JSON-like text with random numbers, which compress about as well as application logs. */
function createPayloads(): string {
  const keys = ['order', 'user', 'item', 'price', 'status', 'session', 'trace'];
  const createField = (_: unknown, i: number): string =>
    `"${keys[i % keys.length]}":${Math.floor(Math.random() * 1e6)}`;
  const createLine = (): string => Array.from({ length: 100 }, createField).join().slice(0, RECORD_BYTES);
  return Array.from({ length: 1000 }, createLine).join('\n');
}

async function measure({ tool, options, pattern }: BenchCase, { bootstrap }: Cluster): Promise<number> {
  const args = Object.entries(options).flatMap(([name, value]) => [
    `--${name}`,
    ...[value].flat().map(String),
  ]);
  const output = await runKafkaTool(tool, ['--bootstrap-server', bootstrap, ...args]);
  const figure = pattern.exec(output)?.[1];
  if (figure === undefined) throw new Error(`${tool} printed no result:\n${output}`);
  return Number(figure);
}

async function compare(
  cases: readonly BenchCase[],
  rounds: number,
  kafka: Cluster,
  fencepost: Cluster,
): Promise<void> {
  print('Warming up …');
  for (const benchCase of cases) for (const cluster of [kafka, fencepost]) await measure(benchCase, cluster);
  const printRow = (label: string, ...cells: readonly string[]): void =>
    print(label.padEnd(30) + cells.map((cell) => cell.padStart(20)).join(''));
  printRow('', `Kafka ${KAFKA_RELEASE}`, 'Fencepost', 'Ratio (min–max)');
  for (const benchCase of cases) {
    const results: { theirs: number; ours: number }[] = [];
    for (let round = 0; round < rounds; round++)
      results.push({ theirs: await measure(benchCase, kafka), ours: await measure(benchCase, fencepost) });
    const format = (share: number, select: (result: (typeof results)[number]) => number): string =>
      quantile(results.map(select), share).toFixed(2);
    const [median, min, max] = [0.5, 0, 1].map((share) => format(share, ({ ours, theirs }) => ours / theirs));
    printRow(
      benchCase.label,
      format(0.5, ({ theirs }) => theirs),
      format(0.5, ({ ours }) => ours),
      `${median} (${min}–${max})`,
    );
  }
  print(`Node ${process.versions.node}, load average ${formatLoadAverage()}`);
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: { records: { type: 'string', default: '200000' }, rounds: { type: 'string', default: '3' } },
  });
  const records = Number(values.records);
  const rounds = Number(values.rounds);
  if (![records, rounds].every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--records and --rounds must be positive integers.');
  const missing = findMissingPrerequisite();
  if (missing !== undefined) throw new Error(missing);
  const folder = createTemporaryDirectory('bench');
  const payloadFile = join(folder, 'payloads.txt');
  let kafka: Cluster | undefined;
  let fencepost: Cluster | undefined;
  try {
    writeFileSync(payloadFile, createPayloads());
    kafka = await startKafka(KAFKA_PORT);
    fencepost = await startBroker([process.execPath, 'dist/cli.cjs'], FENCEPOST_PORT, []);
    await compare(listCases(records, payloadFile), rounds, kafka, fencepost);
  } finally {
    await Promise.all([kafka?.stop(), fencepost?.stop()]);
    removeTemporaryDirectory(folder);
  }
}

await main().catch((error: Error) => {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
});
