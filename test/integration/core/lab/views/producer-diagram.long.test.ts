import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { createKeyedRecords, createKeylessRecords, createKeys } from '#core/course/steps/producer-helpers.ts';
import { requireCapability } from '#core/lab/cluster/cluster.ts';
import { send, sendLoad } from '#core/lab/runs/producer-actions.ts';
import { Run } from '#core/lab/runs/runner.ts';
import { buildProducerDiagram } from '#core/lab/views/diagrams/producer-diagram.ts';
import type { ProducerDiagramView } from '#core/lab-api/views/producer-diagram-views.ts';
import { readRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { compareSize, describeStickyCount } from '../../../../../renderer/drawings/producer/batch-labels.ts';
import { createTranslator } from '../../../../../renderer/i18n/messages.svelte.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { sample } from '../../../../support/sample.ts';

type Config = Record<string, string>;

async function start(config: Config, { partitions = 1, release = '4.3', topicConfig = {} as Config } = {}) {
  const sim = await SimLab.start();
  const run = new Run(sim.lab);
  const topic = 'orders';
  await sim.lab.cluster.admin.createTopic({ name: topic, partitions, overrides: topicConfig });
  const { process, ready } = await sim.settle(run.startProducer({ name: 'orders', topic, config, release }));
  await sim.settle(ready);
  const draw = (at?: number) => {
    const scope = { clientIds: [process.clientId], topics: [], at, source: 'r1' };
    return requireNonNull(buildProducerDiagram(sim.lab.history, scope), 'a diagram');
  };
  const read = (partition: number) =>
    requireCapability(sim.lab.cluster, 'files').readBatches({ topic, partition }, 0);
  return { sim, process, draw, read };
}

/** Returns the number of records that a diagram draws or declares as omitted. */
function countRecords({ queues, otherRecords }: ProducerDiagramView): number {
  return queues
    .flatMap(({ waiting, queuedRecords, sent, earlier }) => [
      waiting?.recordCount ?? 0,
      queuedRecords,
      earlier.records,
      ...sent.map(({ recordCount }) => recordCount),
    ])
    .reduce((sum, count) => sum + count, otherRecords);
}

test.each(
  sample(
    Array.from({ length: 20 }, (_, i) => i + 1),
    { long: 5 },
  ),
)('draws the batches and offsets on disk with the settings of seed %i', async (seed) => {
  const random = new SeededRandom(seed);
  const pick = <T>(...values: T[]) => values[random.nextInt(values.length)] as T;
  const partitions = pick(1, 3, 5, 20);
  const config = {
    'batch.size': pick('0', '200', '1000', '16384'),
    'linger.ms': pick('0', '5', '100'),
    'buffer.memory': pick('32768', '33554432'),
    'compression.type': pick('none', 'gzip', 'lz4', 'snappy', 'zstd'),
    acks: pick('1', 'all'),
    ...pick<Config>({}, { 'partitioner.class': 'RoundRobinPartitioner' }),
  };
  const { sim, process, draw, read } = await start(config, {
    partitions,
    release: pick('2.8', '3.9', '4.3'),
  });
  for (let round = 0; round < 3; round++) {
    const count = 1 + random.nextInt(30);
    const records = pick(
      createKeylessRecords(count, random.nextInt(300)),
      createKeyedRecords(createKeys(count), 'paid'),
    );
    await sim.settle(send(process, records));
  }

  const view = draw();
  for (let partition = 0; partition < partitions; partition++) {
    const stored = read(partition).map(({ baseOffset, recordCount, batchBytes }) => ({
      baseOffset,
      recordCount,
      sentBytes: batchBytes.length,
    }));
    expect(view.batches.filter((batch) => batch.partition === partition)).toMatchObject(stored);
    const queue = view.queues.find((shown) => shown.partition === partition);
    if (!queue) continue;
    expect(queue.sent.at(-1)?.baseOffset).toBe(stored.at(-1)?.baseOffset);
    expect(queue.sent).toMatchObject(stored.filter(({ baseOffset }) => baseOffset >= queue.earlier.records));
  }
  for (const { record, batch } of view.records) {
    const holder = requireNonNull(
      read(batch.partition).find(({ baseOffset }) => baseOffset === batch.baseOffset),
      'a batch',
    );
    const stored = (await readRecordsAsync(holder))[record.recordIndex];
    expect([record.key, record.value?.replace(/ *…?$/, '')]).toEqual([
      stored?.key?.toString() ?? null,
      stored?.value?.toString().trim(),
    ]);
    expect(batch.frame).not.toBeNull();
  }
  expect(view.queues).toHaveLength(partitions === 20 ? 6 : partitions);
  expect(countRecords(view)).toBe(view.accumulator.appendedRecords);
  expect(view).toMatchObject({ isPartial: false, accumulator: { reservedBytes: 0, waitingRecords: 0 } });
});

test.each([
  ['stickyBytes', '4.3', {}, {}],
  ['stickyBatch', '3.2', {}, {}],
  ['roundRobin', '2.3', {}, {}],
  ['keyHash', '2.3', {}, { key: 'a' }],
  ['keyHash', '4.3', {}, { key: 'a' }],
  ['stickyBytes', '4.3', { 'partitioner.ignore.keys': 'true' }, { key: 'a' }],
  ['explicit', '4.3', {}, { key: 'a', partition: 0 }],
])('names the rule %s for release %s with %j and %j', async (rule, release, config, record) => {
  const { sim, process, draw } = await start(config, { release });
  await sim.settle(send(process, [{ key: null, partition: null, value: 'v', ...record }]));
  expect(draw().records).toMatchObject([{ record: { rule } }]);
});

test.each([
  ['k'.repeat(32), 'k'.repeat(32)],
  ['k'.repeat(33), `${'k'.repeat(32)}…`],
  [`k${'📦'.repeat(32)}`, `k${'📦'.repeat(31)}…`],
  ['\0'.repeat(16), `0x${'00'.repeat(15)}…`],
])('does not pass off the start of %j as the whole content', async (content, drawn) => {
  const { sim, process, draw } = await start({});
  await sim.settle(send(process, [{ key: content, partition: null, value: content }]));
  expect(draw().records).toMatchObject([{ record: { key: drawn, value: drawn } }]);
});

test('replays earlier positions, and shows the open batch of a killed producer as lost', async () => {
  const { sim, process, draw } = await start({ 'linger.ms': '60000' });
  await sim.settle(process.command({ kind: 'sendAsync', count: 20, template: undefined }));
  await sim.settle(sleep(sim.lab.clock, 500));
  const position = sim.lab.bus.seq;
  expect(draw().stoppedAtMs).toBeNull();
  await sim.settle(process.kill());

  expect(draw(0)).toMatchObject({
    records: [],
    queues: [{ waiting: null, sent: [] }],
    accumulator: { reservedBytes: 0 },
  });
  expect(draw(position)).toMatchObject({
    batches: [{ state: 'open', recordCount: 20 }],
    accumulator: { reservedBytes: 16_384 },
  });
  expect(draw()).toMatchObject({ batches: [{ state: 'lost' }], accumulator: { reservedBytes: 0 } });
});

test('releases the memory of a split batch', async () => {
  const { sim, process, draw } = await start(
    { 'batch.size': '2000' },
    { topicConfig: { 'max.message.bytes': '1000' } },
  );
  await sim.settle(send(process, createKeylessRecords(4, 300)));
  expect(draw().batches[0]?.state).toBe('split');
  expect(countRecords(draw())).toBe(4);
  expect(draw()).toMatchObject({
    queues: [{ waiting: null }],
    accumulator: { reservedBytes: 0, sentRecords: 4 },
  });
});

test('omits batches under load but keeps the totals and the latest record exact', async () => {
  const { sim, process, draw } = await start({ 'batch.size': '0' });
  await sim.settle(sendLoad(process, { count: 3_000 }));
  expect(sim.lab.journal.since(0).filter(({ type }) => type.startsWith('producer.')).length).toBeLessThan(
    3_000,
  );
  expect(draw()).toMatchObject({ isPartial: true, accumulator: { sentRecords: 3_000, reservedBytes: 0 } });
  expect(countRecords(draw())).toBe(3_000);
  expect(draw().records.at(-1)).toMatchObject({ record: { record: 3_000 }, batch: { baseOffset: 2_999 } });
});

test('reports a record that send() rejects', async () => {
  const { sim, process } = await start({ 'max.request.size': '100' });
  await expect(sim.settle(send(process, createKeylessRecords(1, 200)))).rejects.toThrow();
  expect(sim.lab.journal.since(0).filter(({ type }) => type === 'producer.recordRejected')).toMatchObject([
    { data: { error: 'RecordTooLargeException' } },
  ]);
});

test('never omits the newest batch of a partition, which later records may join', async () => {
  const { sim, process, draw } = await start({ 'batch.size': '0' }, { partitions: 2 });
  const records = createKeylessRecords(60, 100).map((record, i) => ({
    ...record,
    partition: Math.min(i, 1),
  }));
  await sim.settle(send(process, records));
  expect(draw().isPartial).toBe(true);
  expect(draw().queues.map(({ sent }) => sent.at(-1)?.baseOffset)).toEqual([0, 58]);
});

test.each(['gzip', 'snappy', 'lz4', 'zstd'])(
  'labels a batch with its stored sizes without and with %s',
  async (codec) => {
    const { t } = createTranslator(() => 'en');
    const store = async (config: Config) => {
      const { sim, process, draw, read } = await start(config);
      await sim.settle(send(process, createKeyedRecords(['x-1'], 'item-1')));
      await sim.settle(send(process, createKeylessRecords(3, 200)));
      const { queues, accumulator } = draw();
      return {
        sizes: read(0).map(({ batchBytes }) => batchBytes.length),
        labels: queues[0]?.sent.map((batch) => compareSize(t, batch, accumulator).label),
      };
    };
    const plain = await store({});
    const { sizes, labels } = await store({ 'compression.type': codec });
    expect(plain.labels).toEqual([`${plain.sizes[0]} B, <1% full`, `${plain.sizes[1]} B, 4% full`]);
    expect(labels).toEqual([
      `${plain.sizes[0]} B → ${sizes[0]} B, larger with ${codec}`,
      `${plain.sizes[1]} B → ${sizes[1]} B with ${codec}`,
    ]);
  },
);

test.each([
  { batchSize: 110, perChoice: 7, cause: 'reached the limit: 200 B + 74 B ≥ 220 B' },
  { batchSize: 100, perChoice: 3, cause: 'had 100 B ≥ 100 B (batch.size)' },
])(
  'finds every sticky choice with batch.size $batchSize, also of the same partition',
  async ({ batchSize, perChoice, cause }) => {
    const { t } = createTranslator(() => 'en');
    const config = { 'batch.size': String(batchSize), 'linger.ms': '100' };
    const { sim, process, draw } = await start(config, { partitions: 2 });
    await sim.settle(
      send(
        process,
        createKeylessRecords(40, 6).map((record) => ({ ...record, value: 'item-1' })),
      ),
    );
    const appends = sim.lab.journal.since(0).filter(({ type }) => type === 'producer.recordAppended');
    const steps = appends
      .map(({ seq }) => draw(seq))
      .map((view) => ({
        partition: view.records.at(-1)?.record.partition,
        text: describeStickyCount(t, view),
      }));
    expect(steps[perChoice]?.text).toContain(cause);
    expect(steps.map(({ text }) => text).join()).toContain('again');
    for (const [index, { partition, text }] of steps.slice(1).entries())
      expect(/next random choice was orders-\d\.$/.test(text), text).toBe(
        partition !== steps[index]?.partition,
      );
  },
);
