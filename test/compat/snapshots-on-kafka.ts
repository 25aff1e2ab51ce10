/**
 * Checks that Apache Kafka starts on exported log snapshots and that consumers of both isolation levels receive what
 * Fencepost's inspector reports. Kafka starts with and without log recovery, and then by the commands in the snapshot's
 * README. Exits with 1 if a check fails.
 *
 * Snapshots are taken while idle, while five producers write, with an open transaction, after compaction, after
 * SIGKILL, while the lab's broker is down, with a topic filter, with deleted records, with redaction, on three brokers after failovers, and with
 * prepared transactions whose markers Kafka must write.
 *
 *   node test/compat/snapshots-on-kafka.ts [--only NAME] [--port 22500] [--seed 1]
 *
 * The seed varies the number and size of records.
 */

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Task } from '#core/base/task.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import { inspect } from '#core/inspect/inspect.ts';
import type { PartitionReport } from '#core/inspect/transactions/partition-report.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { NodeArchiveCodecs } from '#core/platform/node/node-archive-codecs.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { extractArchive } from '#core/snapshot/archive/read-archive.ts';
import { writeArchive } from '#core/snapshot/archive/write-archive.ts';
import { snapshotDirectory } from '#core/snapshot/source/snapshot-directory.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';
import { writeAndDeleteRecords } from './snapshots/deleted-records.ts';
import { followReadme } from './snapshots/follow-readme.ts';
import { prepareOpenTransactions } from './snapshots/prepare-transactions.ts';
import { verifyOnKafka } from './snapshots/verify-on-kafka.ts';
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
const platform = createNodePlatform();
const { disk, clock } = platform;
const codecs = new NodeArchiveCodecs();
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
  brokerCount: BrokerCount = 1,
): Promise<void> {
  const data = join(folder, `${name}-data`);
  mkdirSync(data);
  const running = await startLab({ port: 0, data, brokerCount });
  try {
    await callback(running, name);
  } finally {
    await running.stop();
  }
}

const CASES: { readonly [name: string]: SnapshotCase } = {
  idle: (path) =>
    withLab(async (running) => {
      const subject = attachToBroker(running.lab.cluster.port);
      await writeSampleData(subject, 'orders');
      await produceWithRetry(await WireProducer.openAndInit(subject, null), 'orders', ['only batch']);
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
  crashed: (path) =>
    withLab(async (running) => {
      const subject = attachToBroker(running.lab.cluster.port);
      await writeSampleData(subject, 'orders');
      const producer = await WireProducer.openAndInit(subject, null);
      // Each of these batches adds index entries, which the crash does not store.
      for (const letter of 'abc') await produceWithRetry(producer, 'orders', [letter.repeat(5_000)]);
      await running.lab.cluster.control?.stop('crash');
      await exportLab(running, path);
    }, 'crashed'),
  filtered: (path) =>
    withLab(async ({ lab }) => {
      const subject = attachToBroker(lab.cluster.port);
      for (const topic of ['orders', 'other']) {
        await writeSampleData(subject, topic);
        await leaveTransactionOpen(subject, topic);
      }
      await lab.snapshots?.export({ ...SELECT_ALL, topics: ['orders'] }, { path, scenario: null });
    }, 'filtered'),
  'deleted-records': (path) =>
    withLab(async (running) => {
      const expected = await writeAndDeleteRecords(running.lab);
      await exportLab(running, path);
      const out = join(folder, 'deleted-records-compared');
      await extractArchive({ disk, codecs, path, task: new Task({ clock }) }, out);
      for await (const { topic, records, read_committed: consumer } of inspect(disk, `${out}/logs`)) {
        const values = records.flatMap(({ offset, value }) =>
          consumer.offsets.includes(offset) ? [value] : [],
        );
        if (expected.has(topic)) assert.deepEqual({ topic, values }, { topic, values: expected.get(topic) });
      }
    }, 'deleted'),
  redacted: (path) =>
    withLab(async ({ lab }) => {
      await writeSampleData(attachToBroker(lab.cluster.port), 'orders');
      await lab.snapshots?.export(SELECT_ALL, { path, scenario: null, redact: true });
    }, 'redacted'),
  'three-brokers': (path) =>
    withLab(
      async (running) => {
        const { control, bootstrap } = running.lab.cluster;
        assert(control);
        const client = await attachToBroker(running.lab.cluster.port).connect();
        const topics = [
          { name: 'orders', numPartitions: 2, replicationFactor: 3, assignments: [], configs: [] },
        ];
        await client.request(CreateTopics, 4, { topics, timeoutMs: 10_000 });
        client.close();
        const config = { 'bootstrap.servers': bootstrap, 'transactional.id': 'orders-tx' };
        const producer = new KafkaProducer({ platform, config });
        await producer.initTransactions();
        // Partition 0 stays empty, and the leader epochs exceed those of a new cluster.
        for (let round = 0; round < 12; round++) {
          await control.stop('clean', 1 + (round % 3));
          await control.start(1 + (round % 3));
          producer.beginTransaction();
          await producer.send({ topic: 'orders', partition: 1, value: `round ${round}` });
          await (round % 4 === 1 ? producer.abortTransaction() : producer.commitTransaction());
        }
        await producer.close();
        // This waits until the last transaction is complete and replicated.
        const successor = new KafkaProducer({ platform, config });
        await successor.initTransactions();
        await successor.close();
        await exportLab(running, path);
      },
      'three',
      3,
    ),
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
    codecs,
    directory: data,
    partitionFilter: () => true,
    nowMs: clock.nowMs(),
    task,
  });
  await writeArchive(
    { disk, clock, codecs, path, task },
    { snapshot, selection: SELECT_ALL, history: null, scenario: null, checks: [], writtenBy: 'a check' },
  );
}

/** Checks the README's warning on a broker that was restored from the `idle` case, whose producers had the IDs 0 to 2. */
async function checkReusedProducerIds(brokerPort: number): Promise<void> {
  const subject = attachToBroker(brokerPort);
  const offsetOfOnlyBatch = 22;
  for (const expected of ['INVALID_PRODUCER_EPOCH', 'OUT_OF_ORDER_SEQUENCE_NUMBER', offsetOfOnlyBatch]) {
    const producer = await WireProducer.openAndInit(subject, null);
    assert.equal(await producer.produce('orders', ['not stored']), expected);
  }
  await writeSampleData(subject, 'new-topic');
}

async function runCase(name: string, createSnapshot: SnapshotCase): Promise<number> {
  const archivePath = join(folder, `${name}.fence`);
  const out = join(folder, `${name}-out`);
  await createSnapshot(archivePath);
  const metadata = await extractArchive({ disk, codecs, path: archivePath, task: new Task({ clock }) }, out);
  const reports: PartitionReport[] = [];
  for await (const report of inspect(disk, `${out}/logs`)) reports.push(report);
  const records = reports.reduce((sum, report) => sum + report.records.length, 0);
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
  const logs = { directory: `${out}/logs`, reports, decided: metadata.decided };
  for (const start of [...(metadata.point === 'crashed' ? [] : ['clean']), 'unclean', 'README']) {
    try {
      if (start === 'README') await followReadme(logs, name === 'idle' ? checkReusedProducerIds : undefined);
      else await verifyOnKafka(logs, port, start === 'clean');
      print(`pass  ${name}, ${start} start: ${metadata.partitions.length} partitions, ${records} records`);
    } catch (error) {
      failures++;
      print(`FAIL  ${name}, ${start} start: ${error}`);
    }
  }
  return failures;
}

let failures = 0;
for (const [name, createSnapshot] of Object.entries(CASES)) {
  if (name.includes(args.only)) failures += await runCase(name, createSnapshot);
}
print(failures === 0 ? 'all passed' : `${failures} failed`);
process.exitCode = failures === 0 ? 0 : 1;
rmSync(folder, { recursive: true, force: true });
