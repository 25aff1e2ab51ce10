/**
 * Measures, on a running plaintext cluster, the time from clicking Connect to the rendered Logs screen, and the speed
 * of `fencepost export` relative to `kafka-consumer-perf-test`. It creates two topics and deletes them afterwards.
 *
 *   npx tsx test/bench/remote-cluster.ts --bootstrap HOST:PORT [--partitions N] [--mib N] [--runs N]
 *
 * Needs a build, a JDK and Maven.
 */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { sleep } from '#core/base/clock.ts';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { RemoteCluster } from '#core/lab/sources/remote/remote-cluster.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import {
  createTemporaryDirectory,
  removeTemporaryDirectory,
} from '#core/platform/node/temporary-directory.ts';
import { runKafkaTool } from '../compat/support/java.ts';
import { SourceMenu } from '../e2e/pages/source-menu.ts';
import { type BenchLab, withBenchLab } from './window/bench-lab.ts';
import { formatLoadAverage, formatMs, print } from './window/report.ts';

const CLI = fileURLToPath(new URL('../../dist/cli.cjs', import.meta.url));
const RECORD_BYTES = 1024;
/** The column of `MB.sec` in the output of kafka-consumer-perf-test. */
const RATE_COLUMN = 3;

const { values: args } = parseArgs({
  options: {
    bootstrap: { type: 'string', default: '127.0.0.1:9092' },
    partitions: { type: 'string', default: '1000' },
    mib: { type: 'string', default: '1024' },
    runs: { type: 'string', default: '3' },
  },
});
const { bootstrap } = args;
const platform = createNodePlatform();
const admin = new KafkaAdmin({ platform, config: { 'bootstrap.servers': bootstrap } });
/** Sorts before other topics, because Logs opens the first one and the measurement waits for its records. */
const topic = `0-fencepost-bench-${Date.now()}`;
const run = promisify(execFile);

function runTool(name: string, ...options: readonly string[]): Promise<string> {
  const records = String((Number(args.mib) * 2 ** 20) / RECORD_BYTES);
  const shared = ['--bootstrap-server', bootstrap, '--topic', topic, '--num-records', records];
  return runKafkaTool(name, [...shared, ...options]);
}

async function withTopic(name: string, partitions: number, use: () => Promise<void>): Promise<void> {
  await admin.createTopics([{ name, partitions, replicationFactor: 1 }]);
  try {
    const cluster = await RemoteCluster.connect({ platform, settings: { bootstrap } });
    while (cluster.metadata.partitions(name).length < partitions && cluster.failure === null)
      await sleep(platform.clock, 500).then(() => cluster.refresh());
    await cluster.close();
    await use();
  } finally {
    await admin.deleteTopics([name]);
  }
}

/** The export's time includes process start, fsync and verification. The consumer's includes joining its group, but not JVM start. */
async function measureExport(): Promise<void> {
  const report = await runTool('ConsumerPerformance', '--timeout', '60000');
  const consumerRate = Number(report.trim().split('\n').at(-1)?.split(',')[RATE_COLUMN]);
  const folder = createTemporaryDirectory('bench');
  try {
    const startMs = performance.now();
    await run(process.execPath, [
      CLI,
      'export',
      '--bootstrap',
      bootstrap,
      '--topic',
      topic,
      '--out',
      `${folder}/bench.fence`,
    ]);
    const rate = (1000 * Number(args.mib)) / (performance.now() - startMs);
    print(
      `export ${rate.toFixed(0)} MiB/s, consumer ${consumerRate.toFixed(0)} MiB/s, ratio ${(rate / consumerRate).toFixed(2)} (target ≥ 0.5)`,
    );
  } finally {
    removeTemporaryDirectory(folder);
  }
}

async function measureFirstScreen({ page }: BenchLab): Promise<void> {
  await new SourceMenu(page).choose('Connect to a remote cluster');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('bootstrap.servers').fill(bootstrap);
  const startMs = performance.now();
  await dialog.getByRole('button', { name: 'Connect', exact: true }).click();
  // Checks on every frame, whereas a locator backs off to 500 ms.
  await page.waitForFunction(
    (selectors) => selectors.every((selector) => document.querySelector(selector)?.checkVisibility()),
    [`button[aria-label="${topic}-wide-0"]`, '[role="grid"] tbody tr[aria-rowindex]'],
  );
  await page.evaluate(() => new Promise(requestAnimationFrame));
  print(
    `first screen, ${args.partitions} partitions: ${formatMs(performance.now() - startMs)} (target ≤ 2000 ms)`,
  );
}

await withTopic(topic, 3, async () => {
  await runTool('ProducerPerformance', '--record-size', String(RECORD_BYTES), '--throughput', '-1');
  for (let i = 0; i < Number(args.runs); i++) await measureExport();
  await withTopic(`${topic}-wide`, Number(args.partitions), async () => {
    for (let i = 0; i < Number(args.runs); i++) {
      const dataDirectory = createTemporaryDirectory('bench');
      await withBenchLab(
        { dataDirectory, viewport: { width: 1366, height: 768 } },
        measureFirstScreen,
      ).finally(() => removeTemporaryDirectory(dataDirectory));
    }
  });
}).finally(() => admin.close());
print(`load average ${formatLoadAverage()}`);
