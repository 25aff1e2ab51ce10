/** Checks that every query answers at an earlier position as it did then. `REWIND_SEEDS=1-100` runs more seeds. */
import { expect, test } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { sleep } from '#core/base/clock.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { LabError } from '#core/lab-api/lab-error.ts';
import { HOLD_REPLICATION } from '#core/lab-api/replication-faults.ts';
import type { BrokerCount } from '#core/lab-api/views/lab-views.ts';
import { deleteRecords } from '../../../../support/lab/delete-records.ts';
import { getBroker, getPartitionLog } from '../../../../support/lab/embedded-broker.ts';
import { exploreSandbox } from '../../../../support/lab/random-sandbox.ts';
import { SequenceLab } from '../../../../support/lab/sequence-lab.ts';
import { SimLab } from '../../../../support/lab/sim-lab.ts';
import { readWindow } from '../../../../support/lab/window-queries.ts';

const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (process.env['REWIND_SEEDS'] ?? '1-2')
  .split('-')
  .map(Number);
const SEEDS = Array.from({ length: LAST_SEED - FIRST_SEED + 1 }, (_, index) => FIRST_SEED + index);

/** Remembers what the window shows, and reads the same positions again later. */
function createRecorder(sim: SimLab) {
  const { lab } = sim;
  const calls = createLabHandlers(lab);
  const shown: { step: string; at: number; window: Awaited<ReturnType<typeof readWindow>> }[] = [];
  return {
    calls,
    async record(step: string) {
      for (;;) {
        const at = lab.bus.seq;
        const window = await sim.settle(readWindow(calls, {}));
        if (at !== lab.bus.seq) continue;
        shown.push({ step, at, window });
        return { at, window };
      }
    },
    async expectSameWindows() {
      for (const { step, at, window } of shown)
        expect(await sim.settle(readWindow(calls, { at })), `${step} at ${at}`).toEqual(window);
    },
  };
}

test.each(SEEDS)('answers as it did at each position of the random run %i', async (seed) => {
  const sim = await SimLab.start(seed % 2 === 0 ? 3 : 1);
  const recorder = createRecorder(sim);
  for await (const step of exploreSandbox(sim, seed)) await recorder.record(step);
  await recorder.expectSameWindows();
});

async function startWriting(brokerCount: BrokerCount, config = {}) {
  const driver = await SequenceLab.start(2, 1, brokerCount);
  const producer = await driver.startProducer({ config: { 'request.timeout.ms': '20000', ...config } });
  const readLane = async (at?: number) => {
    const lanes = driver.calls['lanes.list']({ topics: ['payments'], recordsMax: 20, at });
    return (await driver.sim.settle(Promise.resolve(lanes))).value[0]?.batches.map(
      ({ baseOffset, verdict, records, removedBy = [] }) =>
        [baseOffset, verdict, ...records.map(({ value }) => value), ...removedBy].join(' '),
    );
  };
  return { driver, sim: driver.sim, lab: driver.sim.lab, producer, readLane };
}

test('shows the record that a failover later replaced', async () => {
  const { driver, sim, lab, producer, readLane } = await startWriting(3, {
    acks: '1',
    'enable.idempotence': 'false',
  });
  const findPartition = () => requireNonNull(lab.cluster.metadata.partitions('payments')[0], 'the partition');
  await driver.send(producer, 'A');
  await sim.waitFor(() => expect(findPartition().highWatermark).toBe(1));
  const fault = lab.faults.add(HOLD_REPLICATION);
  await driver.send(producer, 'B');
  const at = lab.bus.seq;
  await sim.settle(Promise.resolve(driver.calls['broker.crash']({ nodeId: findPartition().leader })));
  lab.faults.remove(fault);
  await driver.send(producer, 'C');
  expect(await readLane()).toEqual(['0 plain A', '1 plain C']);
  expect(await readLane(at)).toEqual(['0 plain A', '1 plain B truncation']);
  const batch = { topic: 'payments', partition: 0, baseOffset: 1, at };
  await expect(sim.settle(Promise.resolve(driver.calls['logs.batchBytes'](batch)))).rejects.toThrow(LabError);
});

test('describes the data of an earlier session, and reports it as unknown once it is deleted', async () => {
  const earlier = await SequenceLab.start();
  const open = await earlier.startProducer({ transactionalId: 'open' });
  await earlier.run(open, 'begin');
  await earlier.send(open, 'A', 'B');
  await earlier.sim.settle(earlier.sim.lab.stop());

  const sim = await SimLab.start(1, { directory: earlier.sim.lab.directory });
  const recorder = createRecorder(sim);
  const { at, window } = await recorder.record('start');
  expect(window.lanes).toMatchObject([{ lastStableOffset: 0, batches: [{ verdict: 'open' }] }]);
  const config = {
    'bootstrap.servers': sim.lab.cluster.bootstrap,
    'client.id': 'app',
    'transactional.id': 'open',
  };
  await sim.settle(new KafkaProducer({ platform: sim.lab.platform, config }).initTransactions());
  expect((await recorder.record('fenced')).window.externalClients).toMatchObject([{ clientId: 'app' }]);
  await recorder.expectSameWindows();

  await sim.settle(Promise.resolve(recorder.calls['topics.delete']({ topic: 'payments' })));
  const page = { topic: 'payments', partition: 0, fromOffset: 0, direction: 'up', recordsMax: 10 } as const;
  expect((await recorder.calls['logs.batches']({ ...page, at })).value).toMatchObject([
    { baseOffset: 0, lastOffset: 1, verdict: 'gap', removedBy: ['topicDeletion'] },
  ]);
});

test('does not show the records of an earlier session as offset gaps before their compaction', async () => {
  const { driver, sim: earlier, producer } = await startWriting(1, { 'enable.idempotence': 'false' });
  for (const value of ['A', 'A', 'B']) await driver.send(producer, value);
  await earlier.settle(earlier.lab.stop());
  const sim = await SimLab.start(1, { directory: earlier.lab.directory });
  const { calls, record } = createRecorder(sim);
  const { at } = await record('start');
  const log = { topic: 'payments', partition: 0, isConfirmed: true };
  await sim.settle(
    Promise.resolve(calls['topics.configure']({ ...log, configs: { 'cleanup.policy': 'compact' } })),
  );
  for (const name of ['topics.rollSegment', 'topics.cleanLog'] as const)
    await sim.settle(Promise.resolve(calls[name](log)));
  expect(await calls['logs.gaps']({ ...log, at })).toMatchObject({ gaps: [] });
  expect(await calls['logs.offsetForTime']({ ...log, at, timestampMs: 0 })).toMatchObject({
    offset: 1,
    unknown: { offset: 0, removedBy: ['compaction'] },
  });
});

test('shows the records that DeleteRecords and compaction later removed', async () => {
  const { driver, sim, lab, producer, readLane } = await startWriting(1, { 'enable.idempotence': 'false' });
  const configure = (overrides: { readonly [key: string]: string }) =>
    getBroker(lab).controller.reconfigureTopics(new Map([['payments', { 'segment.ms': '1', ...overrides }]]));
  configure({});
  for (const value of ['A', 'B', 'B', 'C']) {
    await driver.send(producer, value);
    await sim.settle(sleep(lab.clock, 10));
  }
  const at = lab.bus.seq;
  configure({ 'cleanup.policy': 'compact,delete', 'min.cleanable.dirty.ratio': '0' });
  const log = getPartitionLog(lab, 'payments', 0);
  await sim.settle(deleteRecords(lab, 'payments', [1]));
  log.applyRetention();
  await sim.waitFor(async () => expect(await readLane()).toEqual(['2 plain B', '3 plain C']));
  expect(await readLane(at)).toEqual([
    '0 plain A deleteRecords',
    '1 plain B compaction',
    '2 plain B',
    '3 plain C',
  ]);
});

test("shows a finished lesson's lanes at its start and at the end of each step", async () => {
  const sim = await SimLab.start();
  let { source, steps } = await sim.runLesson('read-committed');
  const calls = createLabHandlers(sim.lab);
  const readLanes = async (at: number) =>
    (await calls['lanes.list']({ source, at, topics: ['orders', 'invoices'], recordsMax: 64 })).value;
  expect(await readLanes(0)).toEqual([]);
  for (const { seq } of steps)
    for (const { consumers, highWatermark } of await readLanes(seq))
      expect(consumers[1]).toMatchObject({ isolation: 'read_uncommitted', position: highWatermark });
  ({ source, steps } = await sim.runLesson('exactly-once', 'off'));
  const last = await readLanes(Math.max(...steps.map(({ seq }) => seq)));
  expect(last.filter(({ duplicates = {} }) => Object.keys(duplicates).length > 0)).toHaveLength(1);
});

test('rejects a position before the first position, and one for a call that examines the present', async () => {
  const { driver, sim, lab } = await startWriting(1);
  const { calls } = driver;
  const at = lab.bus.seq;
  const noHistory = { failure: { code: 'NO_HISTORY' } };
  await expect(calls['doctor.diagnose']({ at, verifiesFiles: false })).rejects.toMatchObject(noHistory);
  await expect(calls['logs.summary']({ at, topic: null, partition: 0 })).rejects.toMatchObject(noHistory);
  await sim.settle(lab.reset({ includeProgress: false }));
  await expect(calls['producers.list']({ at })).rejects.toMatchObject({ failure: { code: 'EVICTED' } });
  const { range } = await calls['source.describe']({ at });
  expect((await calls['producers.list']({ at: range?.first })).value).toEqual([]);
});
