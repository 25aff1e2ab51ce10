import fs from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeInstallation } from '#core/host/installation.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { Lab } from '#core/lab/lab.ts';
import { WorkerLauncher } from '#core/lab/player/simulation/worker-launcher.ts';
import type { ComparePlan } from '#core/lab-api/compare/compare-contract.ts';
import type { LabHandlers } from '#core/lab-api/contract.ts';
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { ProducerSettings } from '#core/lab-api/views/lab-views.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { createProducerSettings } from '../../../../support/lab/running-lab.ts';
import { THIS_PROCESS } from '../../../../support/lab/this-process.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

const PLAN: ComparePlan = { setting: 'compression.type', values: ['none', 'gzip'], partitions: 1, rate: 0 };
const ORDERS = Array.from({ length: 600 }, (_, n): ListRecord => {
  const value = JSON.stringify({
    id: `ORD-${n}`,
    city: ['서울', 'Lima', 'Oslo'][n % 3],
    cents: (n * 7_919) % 10_007,
  });
  return {
    key: `customer-${n % 40}`,
    value,
    headers: [{ key: 'trace', value: { base64: 'AAEC' } }],
    partition: 9,
  };
});

const root = createTestDirectory({ prefersMemory: true });
let lab: Lab;
let calls: LabHandlers;
beforeAll(async () => {
  const platform = createNodePlatform();
  lab = await Lab.start({
    platform,
    launcher: new WorkerLauncher(platform, THIS_PROCESS),
    createClusterDirectory() {
      const path = `${root}/cluster`;
      fs.mkdirSync(path);
      return { path, remove: () => removeRecursively(path) };
    },
    installation: describeInstallation(),
    directory: `${root}/data`,
    port: 0,
  });
  calls = createLabHandlers(lab);
});
afterAll(async () => {
  await lab.stop();
  removeRecursively(root);
});

/** Adds a transactional producer that is not running, and returns its ID. */
function addProducer(config: ProducerSettings['config'], records?: readonly ListRecord[]): string {
  const id = lab.platform.random.nextBytes(8).toString('hex');
  if (records) lab.processes.lists.keep(id, records);
  const list = records && {
    id,
    count: records.length,
    topics: [],
    name: 'a.jsonl',
    reading: { form: 'jsonRecords' as const },
  };
  // With this linger.ms, batches do not depend on the machine's speed.
  lab.processes.addStopped({
    settings: createProducerSettings({ config: { 'linger.ms': '20000', ...config }, list }),
  });
  return lab.processes.all().at(-1)?.id ?? '';
}

test("sends a list once per round with each value, and leaves the user's lab alone", async () => {
  const view = await calls['compare.run']({ ...PLAN, process: addProducer({}, ORDERS) });
  const [none, gzip] = view.rows;
  expect(view.workload).toMatchObject({
    kind: 'list',
    fileName: 'a.jsonl',
    records: 600,
    hasDestinations: true,
  });
  for (const row of view.rows) expect(row).toMatchObject({ failed: 0, records: { min: 600, max: 600 } });
  expect(none?.ratio).toEqual({ median: 1, min: 1, max: 1 });
  expect(none?.bytesOnDisk.min).toBeGreaterThan(view.workload.bytes);
  expect(gzip?.ratio?.min).toBeGreaterThan(3);
  expect(await calls['compare.latest'](null)).toBe(view);
  expect(lab.topicNames()).toEqual([]);
  expect(fs.readdirSync(root)).toEqual(['data']);
});

test('fills its batches as a producer that has learnt the compression ratio', async () => {
  const process = addProducer({ 'batch.size': '1024' }, ORDERS.slice(0, 400));
  const { rows } = await calls['compare.run']({ ...PLAN, values: ['gzip'], process });
  // A new producer closes a batch at 1,024 bytes before compression, which leaves about 300.
  expect((rows[0]?.bytesOnDisk.median ?? 0) / (rows[0]?.batches.median ?? 1)).toBeGreaterThan(600);
});

test('reports records that fail only in the warm-up', async () => {
  // The first batch is too large and is split, but the batch after it is stored first. The parts are then out of order.
  const scans = Array.from({ length: 120 }, (_, n) => ({
    key: 'door',
    value: `scan-${n} ${'x'.repeat(20_000)}`,
    headers: [],
  }));
  const process = addProducer(
    { 'linger.ms': '1000', 'request.timeout.ms': '5000', 'delivery.timeout.ms': '6000' },
    scans,
  );
  const { rows } = await calls['compare.run']({
    ...PLAN,
    setting: 'batch.size',
    values: ['2097152'],
    process,
  });
  expect(rows).toMatchObject([{ failed: 104, errors: ['TimeoutException'], hasFailedOnlyInWarmUp: true }]);
});

test('counts the records that each partitioner puts in each partition', async () => {
  const process = addProducer(
    {},
    ORDERS.slice(0, 90).map((record) => ({ ...record, key: null })),
  );
  const plan = {
    ...PLAN,
    setting: 'partitioner.class',
    values: ['default', 'RoundRobinPartitioner'],
    partitions: 3,
  };
  const { rows } = await calls['compare.run']({ ...plan, process });
  expect(rows.map((row) => row.recordsByPartition?.toSorted())).toEqual([
    [0, 0, 90],
    [30, 30, 30],
  ]);
});

test('keeps the counts of a short list, and reports failed records', async () => {
  const process = addProducer({}, [
    ...ORDERS.slice(0, 9),
    { key: null, value: 'x'.repeat(3_000), headers: [] },
  ]);
  const { rows } = await calls['compare.run']({
    ...PLAN,
    setting: 'max.request.size',
    values: ['2000', 'default'],
    process,
  });
  expect(rows).toMatchObject([
    { failed: 1, errors: ['RecordTooLargeException'], records: { median: 9 } },
    { failed: 0, batches: { median: 1 }, ratio: null, recordsPerBatch: null, latencyMs: null },
  ]);
});

test('does not time a short list whose pace ends it at once', async () => {
  const process = addProducer({}, ORDERS.slice(0, 20));
  const { rows } = await calls['compare.run']({ ...PLAN, values: ['none'], rate: 100_000, process });
  expect(rows).toMatchObject([{ latencyMs: null, recordsPerSecond: null }]);
});

test("varies the acks of an idempotent producer's pattern without idempotence, and hides ignored values", async () => {
  const process = addProducer({ acks: 'all', 'enable.idempotence': 'true', 'ssl.key.password': 'hunter2' });
  const view = await calls['compare.run']({ ...PLAN, setting: 'acks', values: ['0', 'all'], process });
  expect(view).toMatchObject({
    workload: { kind: 'pattern', records: 5_000, keyed: 5_000 },
    replicas: 3,
    config: { 'enable.idempotence': 'false' },
    ignoredKeys: ['ssl.key.password'],
  });
  for (const row of view.rows) expect(row.records).toEqual({ median: 5_000, min: 5_000, max: 5_000 });
  expect(JSON.stringify(view)).not.toContain('hunter2');
});

test.each([
  ['linger.mss', '1', 'Did you mean linger.ms?'],
  ['partitioner.rack.aware', 'true', 'requires a newer client'],
  ['send.buffer.bytes', '1', 'does not implement'],
  ['transactional.id', 'a', 'cannot be set'],
  ['compression.gzip.level', '9', 'unless compression.type is gzip'],
  ['partitioner.class', 'default', 'with one partition'],
  ['batch.size', 'big', 'cannot start with batch.size=big'],
  ['enable.idempotence', 'true', 'Must set acks to all'],
])('rejects %s=%s', async (setting, value, expected) => {
  const process = addProducer({ acks: '1' });
  await expect(calls['compare.run']({ ...PLAN, setting, values: [value], process })).rejects.toThrow(
    expected,
  );
});

test('removes its cluster when it is cancelled, and keeps the earlier result', async () => {
  const earlier = await calls['compare.latest'](null);
  const abort = new AbortController();
  const running = calls['compare.run'](
    { ...PLAN, process: addProducer({}, ORDERS) },
    { signal: abort.signal, onProgress: ({ doneBytes }) => doneBytes === 1 && abort.abort() },
  );
  await expect(running).rejects.toThrow('cancelled');
  expect(fs.readdirSync(root)).toEqual(['data']);
  expect(await calls['compare.latest'](null)).toBe(earlier);
});
