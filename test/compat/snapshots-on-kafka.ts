/**
 * Checks that Apache Kafka starts on exported log snapshots and that consumers of both isolation levels receive what
 * Fencepost's inspector reports. Kafka starts with and without log recovery. Exits with 1 if a check fails.
 *
 * Snapshots are taken while idle, while five producers write, with an open transaction, after compaction, after
 * SIGKILL, and with prepared transactions whose markers Kafka must write.
 *
 *   KAFKA_BOOTS=COMMAND npx tsx test/compat/snapshots-on-kafka.ts [--only NAME] [--port 22500] [--seed 1]
 *
 * The seed varies the number and size of records. `COMMAND DIR --expected FILE --port PORT [--unclean]` must start
 * Apache Kafka on a copy of DIR, consume every partition, and exit with 0 if the result matches FILE (in the format of
 * `inspect --json`). Skipped without KAFKA_BOOTS.
 */

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { Task } from '#core/base/task.ts';
import { type RunningLab, startLab } from '#core/host/start-lab.ts';
import { inspect } from '#core/inspect/inspect.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import { NodePacking } from '#core/platform/node/node-packing.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import type { SnapshotManifest } from '#core/snapshot/archive/manifest.ts';
import { extractArchive } from '#core/snapshot/archive/read-archive.ts';
import { writeArchive } from '#core/snapshot/archive/write-archive.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';
import { prepareOpenTransactions } from './snapshots/prepare-transactions.ts';
import {
  attachToBroker,
  createCompactedTopic,
  killAndWait,
  leaveTransactionOpen,
  produceWithRetry,
  spawnBroker,
  startProducers,
  writeSampleData,
} from './snapshots/workloads.ts';

const { values: args } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    port: { type: 'string', default: '22500' },
    seed: { type: 'string', default: '1' },
  },
});

const SELECT_ALL = { topics: [], transactionalIds: [], fromMs: null, toMs: null };
const COMPACTION_TIMEOUT_MS = 60_000;

const folder = mkdtempSync(join(tmpdir(), 'fencepost-snapshots-'));
const { disk, clock } = createNodePlatform();
const packing = new NodePacking();
const port = Number(args.port);
const seed = Number(args.seed);

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Writes a snapshot archive to `path`. */
type SnapshotCase = (path: string) => Promise<void>;

async function exportLab({ lab }: RunningLab, path: string): Promise<void> {
  await lab.snapshots?.export(SELECT_ALL, { path, scenario: null });
}

/** Runs a callback against a new lab and stops the lab afterwards. */
async function withLab(
  callback: (running: RunningLab, name: string) => Promise<void>,
  name: string,
): Promise<void> {
  const data = join(folder, `${name}-data`);
  mkdirSync(data);
  const running = await startLab({ port: 0, data });
  try {
    await callback(running, name);
  } finally {
    await running.stop();
  }
}

const CASES: { readonly [name: string]: SnapshotCase } = {
  idle: (path) =>
    withLab(async (running) => {
      await writeSampleData(attachToBroker(running.lab.cluster.port), 'orders');
      await exportLab(running, path);
    }, 'idle'),
  'five-producers': (path) =>
    withLab(async (running) => {
      const subject = attachToBroker(running.lab.cluster.port);
      await writeSampleData(subject, 'orders');
      const writing = startProducers(subject, 'orders', { valueSize: 100 * seed });
      await sleep(1000 + 337 * seed);
      await exportLab(running, path);
      print(`      ${await writing.stop()} transactions ran during the export`);
    }, 'five'),
  open: (path) =>
    withLab(async (running) => {
      const subject = attachToBroker(running.lab.cluster.port);
      await writeSampleData(subject, 'orders');
      await leaveTransactionOpen(subject, 'orders');
      const plain = await WireProducer.openAndInit(subject, null);
      await produceWithRetry(plain, 'orders', ['behind the open one']);
      await exportLab(running, path);
    }, 'open'),
  compacted: (path) =>
    withLab(async (running) => {
      const subject = attachToBroker(running.lab.cluster.port);
      await createCompactedTopic(subject, 'latest');
      const producer = await WireProducer.openAndInit(subject, 'latest-tx', CLIENT_VERSIONS.tv2);
      for (let i = 0; i < 16 + 4 * seed; i++) {
        await produceWithRetry(producer, 'latest', [{ key: `k${i % 3}`, value: `v${i}` }]);
        await producer.end(i % 4 !== 3);
        await sleep(60);
      }
      const cleaned = (): boolean => running.lab.journal.since(0).some(({ type }) => type === 'log.cleaned');
      for (let waited = 0; !cleaned() && waited < COMPACTION_TIMEOUT_MS; waited += 200) await sleep(200);
      if (!cleaned()) throw new Error('the log cleaner did nothing');
      await exportLab(running, path);
    }, 'compacted'),
  killed: async (path) => {
    const data = join(folder, 'killed-data');
    mkdirSync(data);
    const broker = await spawnBroker(data, port + 50);
    const subject = attachToBroker(port + 50);
    await writeSampleData(subject, 'orders');
    await leaveTransactionOpen(subject, 'orders');
    const writing = startProducers(subject, 'orders', { ends: 20 + 10 * seed, valueSize: 100 * seed });
    await writing.waitForFinalTransactions();
    await sleep(200);
    await killAndWait(broker);
    void writing.stop().catch(() => undefined);
    await exportDirectory(data, path);
  },
  decided: async (path) => {
    const data = join(folder, 'decided-data');
    mkdirSync(data);
    const broker = await spawnBroker(data, port + 50);
    const subject = attachToBroker(port + 50);
    await writeSampleData(subject, 'orders');
    for (let i = 0; i < 2 + seed; i++) await leaveTransactionOpen(subject, 'orders', `${i}`);
    await killAndWait(broker);
    print(`      ${await prepareOpenTransactions(data)} transactions were prepared`);
    await exportDirectory(data, path);
  },
};

/** Writes a snapshot archive of a log directory. */
async function exportDirectory(data: string, path: string): Promise<void> {
  const task = new Task({ clock });
  const snapshot = await snapshotDirectory({
    disk,
    packing,
    directory: data,
    selects: () => true,
    nowMs: clock.nowMs(),
    task,
  });
  await writeArchive(
    { disk, clock, packing, path, task },
    { snapshot, selection: SELECT_ALL, history: null, scenario: null, checks: [], writtenBy: 'a check' },
  );
}

/**
 * Logged when Kafka loads a prepared transaction before its partitions' leaders are known. It then treats the
 * partitions as deleted and completes the transaction without markers.
 *
 * @see Kafka's `TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue`
 */
const MARKERS_SKIPPED_MESSAGE = 'these partitions are likely deleted already and hence can be skipped';
/** Maximum number of Kafka starts. More consecutive failures are not attributed to the race. */
const STARTS_MAX = 4;

/** Checks that Kafka completes the prepared transactions, retrying if its log shows the start-up race above. */
async function verifyCompletion(
  line: string,
  metadata: SnapshotManifest,
  before: readonly PartitionReport[],
): Promise<void> {
  const kept = join(folder, 'kept');
  for (let start = 1; ; start++) {
    rmSync(kept, { recursive: true, force: true });
    const mismatches = await findCompletionErrors(`${line} --keep ${kept}`, metadata, before);
    if (mismatches.length === 0) return;
    const hitStartupRace = readFileSync(join(kept, 'server.log'), 'utf8').includes(MARKERS_SKIPPED_MESSAGE);
    if (!hitStartupRace || start === STARTS_MAX) throw new Error(mismatches.slice(0, 10).join('; '));
    print('      Kafka treated partitions as deleted; restarting it');
  }
}

/** Starts Kafka and lists the records whose status differs from the outcome stored in the snapshot. */
async function findCompletionErrors(
  line: string,
  { decided }: SnapshotManifest,
  before: readonly PartitionReport[],
): Promise<readonly string[]> {
  // The command fails because the new markers changed the logs. Only its recorded output matters.
  await promisify(execFile)('sh', ['-c', line], { maxBuffer: 1 << 26 }).catch(() => undefined);
  const { partitions } = JSON.parse(readFileSync(join(folder, 'seen.json'), 'utf8')) as {
    readonly partitions: readonly (PartitionReport & {
      readonly read_committed?: { readonly offsets: readonly number[] };
    })[];
  };
  const mismatches: string[] = [];
  let completed = 0;
  for (const report of before) {
    const { topic, partition } = report;
    if (topic.startsWith('__')) continue;
    const seen = partitions.find(
      (candidate) => candidate.topic === topic && candidate.partition === partition,
    );
    const received = new Set(seen?.read_committed?.offsets);
    for (const record of report.records) {
      const { producerId, offset } = record;
      const ended = decided.find(
        (candidate) =>
          candidate.producerId === producerId && candidate.partitions.includes(`${topic}-${partition}`),
      );
      const isDecided = record.verdict === 'open' && ended !== undefined;
      const wanted = isDecided ? ended.outcome : record.verdict;
      const actual = seen?.records.find((candidate) => candidate.offset === offset)?.verdict;
      if (isDecided) completed++;
      if (actual !== wanted) mismatches.push(`${topic}-${partition} ${offset}: ${actual}, not ${wanted}`);
      if (isDecided && received.has(offset) !== (wanted === 'committed'))
        mismatches.push(`${offset}: received ${received.has(offset)}`);
    }
  }
  if (completed === 0) mismatches.push('no record was completed');
  if (mismatches.length === 0)
    print(`      ${completed} records of ${decided.length} transactions were completed`);
  return mismatches;
}

async function runCase(name: string, createSnapshot: SnapshotCase, kafkaCommand: string): Promise<number> {
  const archivePath = join(folder, `${name}.fence`);
  const out = join(folder, `${name}-out`);
  await createSnapshot(archivePath);
  const metadata = await extractArchive({ disk, packing, path: archivePath, task: new Task({ clock }) }, out);
  const reports: PartitionReport[] = [];
  for await (const report of inspect(disk, `${out}/logs`)) reports.push(report);
  const records = reports.reduce((sum, report) => sum + report.records.length, 0);
  const expected = join(folder, `${name}.json`);
  writeFileSync(expected, JSON.stringify({ set: name, partitions: reports }));
  let failures = 0;
  const mismatches = metadata.partitions.filter((partition) => {
    const report = reports.find(
      (candidate) => candidate.topic === partition.topic && candidate.partition === partition.partition,
    );
    return (
      report?.logEndOffset !== partition.logEndOffset ||
      report.lastStableOffset !== partition.lastStableOffset
    );
  });
  if (mismatches.length > 0) {
    failures++;
    print(`FAIL  ${name}: the manifest and the logs differ: ${JSON.stringify(mismatches)}`);
  }
  // A snapshot taken after an unclean shutdown always needs recovery.
  for (const startFlag of metadata.point === 'crashed' ? ['--unclean'] : ['', '--unclean']) {
    const line = `${kafkaCommand} ${out}/logs --expected ${expected} --port ${port} --out ${folder}/seen.json ${startFlag}`;
    try {
      if (metadata.decided.length > 0) await verifyCompletion(line, metadata, reports);
      else await promisify(execFile)('sh', ['-c', line], { maxBuffer: 1 << 26 });
      print(
        `pass  ${name} ${startFlag || '--clean'}: ${metadata.partitions.length} partitions, ${records} records`,
      );
    } catch (error) {
      failures++;
      const { stderr } = error as { readonly stderr?: string };
      print(`FAIL  ${name} ${startFlag || '--clean'}: ${stderr || String(error)}`);
    }
  }
  return failures;
}

const kafkaCommand = process.env['KAFKA_BOOTS'];
if (kafkaCommand === undefined) {
  print('skipped: set KAFKA_BOOTS to a command that starts Apache Kafka on a log directory');
} else {
  let failures = 0;
  for (const [name, createSnapshot] of Object.entries(CASES)) {
    if (name.includes(args.only)) failures += await runCase(name, createSnapshot, kafkaCommand);
  }
  print(failures === 0 ? 'all passed' : `${failures} failed`);
  process.exitCode = failures === 0 ? 0 : 1;
}
rmSync(folder, { recursive: true, force: true });
