import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import type { RunningLab } from '#core/host/running-lab.ts';
import { startLab } from '#core/host/start-lab.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import type { Lab } from '#core/lab/lab.ts';
import type { DemoStep } from '#core/lab-api/views/demo-views.ts';
import { playDemo } from '../../../../../support/lab/demo-driver.ts';
import { getBroker, getPartitionLog } from '../../../../../support/lab/embedded-broker.ts';
import { sendExternally } from '../../../../../support/lab/external-client.ts';
import { createTestDirectory, removeRecursively } from '../../../../../support/system/files.ts';

const START = { kind: 'start', producer: 'A' } as const;
const FRESH = {
  situation: 'ready',
  values: { topic: 'demo-orders', transactionalId: 'demo-order-service', lso: 0 },
};
const FRESH_RERUN = { ...FRESH, values: { ...FRESH.values, transactionalId: 'demo-order-service-2' } };
let data: string;
let running: RunningLab;
let lab: Lab;

async function start(): Promise<void> {
  running = await startLab({ port: 0, data });
  lab = running.lab;
}

beforeEach(async () => {
  data = createTestDirectory();
  await start();
});
afterEach(async () => {
  await running.stop();
  removeRecursively(data);
});

describe('a run of the demo', { timeout: 120_000 }, () => {
  it('returns to its initial state when it is reset at any step', async () => {
    for (const [steps, runNumber] of [
      [1, 2],
      [2, 3],
      [3, 4],
      [0, 4],
    ]) {
      await playDemo(lab, 'pause', steps);
      expect(await lab.demo.reset()).toMatchObject({
        ...FRESH,
        sentences: ['intro', 'newRun'],
        values: { ...FRESH.values, transactionalId: `demo-order-service-${runNumber}` },
      });
      expect([lab.processes.all(), lab.cluster.metadata.transactions(), lab.topicNames()]).toEqual([
        [],
        [],
        ['demo-orders'],
      ]);
      const findDelivery = () =>
        lab.history.deliveries.find({ topic: 'demo-orders', partition: 0 }, 'read_committed');
      await expect.poll(() => findDelivery()?.received.list(0, 0, lab.bus.seq)).toEqual([]);
    }
  });

  it.each(['pause', 'kill'] as const)('narrates the %s path correctly on three brokers', async (path) => {
    const cluster = await startLab({ port: 0, brokerCount: 3 });
    onTestFinished(cluster.stop);
    const { situation } = await playDemo(lab, path);
    expect(await playDemo(cluster.lab, path)).toMatchObject({ situation });
  });

  it('can be reset during a step and while its partitions are being read', async () => {
    let isDone = false;
    const reading = (async () => {
      while (!isDone) {
        for (const log of lab.cluster.metadata.partitions('demo-orders')) await lab.lanes.read(log, 100);
        await new Promise((resolve) => setImmediate(resolve));
      }
    })();
    const views = await Promise.all([lab.demo.act(START), lab.demo.reset()]);
    isDone = true;
    await reading;
    expect(views).toMatchObject([FRESH_RERUN, FRESH_RERUN]);
  });

  it('starts clean when the whole lab is reset during a step', async () => {
    await playDemo(lab, 'kill', 2);
    await Promise.all([
      lab.demo.act({ kind: 'restart', producer: 'A' }),
      lab.reset({ includeProgress: false }),
    ]);
    expect([lab.processes.all(), lab.topicNames()]).toEqual([[], []]);
    expect(await lab.demo.reset()).toMatchObject(FRESH_RERUN);
  });

  it('starts one process for a double click', async () => {
    await Promise.all([lab.demo.act(START), lab.demo.act(START)]);
    expect(lab.processes.all()).toHaveLength(1);
  });

  it('has a position for each step', async () => {
    const { steps } = await playDemo(lab, 'kill');
    expect(steps.map(({ situation }) => situation)).toEqual([
      'ready',
      'open',
      'killed',
      'restarted',
      'recovered',
    ]);
    const calls = createLabHandlers(lab);
    const readLso = async ({ seq: at }: DemoStep) =>
      (await calls['lanes.list']({ at, topics: ['demo-orders'], recordsMax: 1 })).value[0]?.lastStableOffset;
    expect(await Promise.all(steps.map(readLso))).toEqual([0, 3, 3, 6, 10]);
    const killed = { at: steps[2]?.seq };
    expect((await calls['demo.describe'](killed)).value.situation).toBe('killed');
    expect((await calls['producers.list'](killed)).value).toMatchObject([{ state: 'dead' }]);
    expect((await calls['transactions.list'](killed)).value).toMatchObject([{ state: 'Ongoing' }]);
  });

  it('starts clean after the lab is restarted with a transaction open', async () => {
    await playDemo(lab, 'kill', 2);
    await running.stop();
    await start();
    expect(lab.topicNames()).toEqual([]);
    expect(await lab.demo.reset()).toMatchObject(FRESH);
    expect((await playDemo(lab, 'kill')).situation).toBe('recovered');
  });

  it("continues after another client's write and never deletes it", async () => {
    await playDemo(lab, 'kill', 2);
    await sendExternally(lab.cluster.port, 'demo-orders');
    expect(await playDemo(lab, 'kill')).toMatchObject({ situation: 'recovered', values: { abortOffset: 6 } });
    expect((await lab.demo.reset()).values.topic).toBe('demo-orders-2');
    await running.stop();
    await start();
    expect(getPartitionLog(lab, 'demo-orders', 0).logEndOffset).toBe(11);
  });

  it('reports that its topic was deleted', async () => {
    await playDemo(lab, 'kill', 1);
    getBroker(lab).controller.deleteTopics(['demo-orders']);
    expect(await lab.demo.describe()).toMatchObject({ situation: 'topicDeleted', actions: [] });
    await lab.demo.reset();
    expect((await playDemo(lab, 'kill')).situation).toBe('recovered');
  });

  it('leaves its transactional ID to a client that takes it over', async () => {
    await playDemo(lab, 'kill', 1);
    const config = { 'bootstrap.servers': lab.cluster.bootstrap, 'transactional.id': 'demo-order-service' };
    const producer = new KafkaProducer({ platform: lab.platform, config });
    await producer.initTransactions();
    await producer.close();
    expect((await lab.demo.describe()).situation).toBe('idTaken');
    expect((await lab.demo.reset()).values.transactionalId).not.toBe('demo-order-service');
    expect(lab.cluster.metadata.transaction('demo-order-service')).toBeDefined();
  });
});
