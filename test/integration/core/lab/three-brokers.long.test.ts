import { describe, expect, onTestFinished, test } from 'vitest';
import { sleep } from '#core/base/clock.ts';
import { verbatim } from '#core/base/message.ts';
import { Task } from '#core/base/task.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { EmbeddedCluster } from '#core/lab/backends/embedded/embedded-cluster.ts';
import { RemoteCluster } from '#core/lab/backends/remote/remote-cluster.ts';
import { createLabHandlers } from '#core/lab/calls/handlers.ts';
import { writeSeedRecords } from '#core/lab/clients/lab-clients.ts';
import { diagnose } from '#core/lab/diagnosis/diagnose.ts';
import { toLogSource } from '#core/lab/recording/cluster-source.ts';
import { SimLab } from '../../../support/lab/sim-lab.ts';
import { removeRecursively } from '../../../support/system/files.ts';

const RECORD = { partition: 0, key: 'k', value: 'v' };
const ORDERS = { topic: 'orders', partition: 0 };
/** Simulated time in which each follower completes at least one empty fetch and learns the high watermark. */
const FETCH_WAIT_MS = 1000;

/** Starts three brokers with the topic `orders`, which broker 2 leads, and the external client `app`. */
async function start(config: { readonly [key: string]: string } = {}) {
  const sim = await SimLab.start(3);
  const { lab } = sim;
  const overrides = { 'min.insync.replicas': '2' };
  await lab.cluster.admin.createTopic({ name: 'orders', partitions: 1, replicas: [[2, 3, 1]], overrides });
  const producer = new KafkaProducer({
    platform: lab.platform,
    config: { 'bootstrap.servers': lab.cluster.bootstrap, 'client.id': 'app', ...config },
  });
  const settle = <T>(result: T | Promise<T>) => sim.settle(Promise.resolve(result));
  const calls = createLabHandlers(lab);
  return {
    sim,
    lab,
    calls,
    producer,
    settle,
    send: () => settle(producer.send({ ...ORDERS, value: 'v' })),
    kill: (nodeId: number) => settle(calls['broker.crash']({ nodeId })),
  };
}

describe('a lab with three brokers', () => {
  test.each([
    [3, 'no broker', [1, 2, 3]],
    [3, 'one broker killed', [1]],
    [1, 'its broker', []],
  ] as const)(
    "deletes the demo's topic after a leader change and a stop of %i with %s",
    async (count, _, killed) => {
      const sim = await SimLab.start(count);
      const { lab } = sim;
      const { control } = lab.cluster;
      await sim.settle(lab.demo.reset());
      await sim.settle(Promise.resolve(control?.stop('crash', 1).then(() => control.start(1))));
      await sim.settle(lab.writeSeedRecords('demo-orders', [RECORD]));
      await sim.settle(Promise.all(killed.map((nodeId) => control?.stop('crash', nodeId))));
      await sim.settle(lab.stop());
      expect((await SimLab.start(count, { directory: lab.directory })).lab.topicNames()).toEqual([]);
    },
  );

  test("keeps the demo's topic if a later broker run wrote to a partition whose leader had not changed", async () => {
    const sim = await SimLab.start(3);
    const { lab } = sim;
    const { platform, bus, directory } = lab;
    const { control } = lab.cluster;
    const replicas = [
      [1, 2, 3],
      [3, 2, 1],
    ];
    await lab.workspaces.createDemoTopic({ name: 'orders', partitions: 2, replicas, overrides: {} });
    // Partition 0 reaches a higher leader epoch than partition 1 has after the next start.
    for (const nodeId of [1, 2, 1, 2]) {
      await sim.settle(Promise.resolve(control?.stop('crash', nodeId).then(() => control.start(nodeId))));
      await sim.waitFor(() => expect(lab.cluster.metadata.partition(ORDERS)?.isr).toHaveLength(3));
    }
    await sim.settle(lab.writeSeedRecords('orders', [RECORD, { ...RECORD, partition: 1 }]));
    await sim.settle(lab.stop());
    const cluster = await sim.settle(
      EmbeddedCluster.start({ platform, bus, directory, port: 0, brokerCount: 3, config: {} }),
    );
    await sim.settle(writeSeedRecords({ cluster }, 'orders', [{ partition: 1, key: 'k', value: 'v' }]));
    await sim.settle(cluster.close());
    expect((await SimLab.start(3, { directory })).lab.topicNames()).toEqual(['orders']);
  });

  test('follows the leader and the coordinator, and keeps their last state while they are down', async () => {
    const { sim, lab, calls, producer, settle, send, kill } = await start({ 'transactional.id': 'tx' });
    const { metadata } = lab.cluster;
    await settle(producer.initTransactions());
    producer.beginTransaction();
    await send();
    await kill(2);
    await send();
    const offsets = { lastStableOffset: 0, highWatermark: 2, logEndOffset: 2 };
    expect(metadata.partition(ORDERS)).toMatchObject({ leader: 3, isr: [3, 1], ...offsets });

    await settle(sleep(lab.clock, FETCH_WAIT_MS));
    for (const nodeId of [3, 1]) await kill(nodeId);
    expect(metadata.partition(ORDERS)).toMatchObject({ leader: -1, ...offsets });
    expect(metadata.transactions()).toMatchObject([{ transactionalId: 'tx', state: 'Ongoing' }]);

    await settle(calls['broker.start'](null));
    await settle(producer.commitTransaction());
    await sim.waitFor(() => expect(metadata.transaction('tx')?.state).toBe('CompleteCommit'));
    await settle(producer.close(0));
  });

  test("shows a record to the lab's consumers only when the high watermark passes it", async () => {
    const { sim, lab, calls, producer, settle, send } = await start({
      acks: '1',
      'enable.idempotence': 'false',
    });
    const countDelivered = () =>
      lab.history.deliveries.find({ topic: 'orders', partition: 0 }, 'read_uncommitted')?.deliveredCount;
    lab.watch('orders');
    await send();
    await sim.waitFor(() => expect(countDelivered()).toBe(1));
    await settle(calls['broker.pause']({ nodeId: 3 }));
    await send();
    expect([lab.cluster.metadata.partition(ORDERS)?.highWatermark, countDelivered()]).toEqual([1, 1]);
    await settle(calls['broker.resume']({ nodeId: 3 }));
    await sim.waitFor(() => expect(countDelivered()).toBe(2));
    await settle(producer.close(0));
  });

  test('keeps replication out of the external clients, the faults and the timeline', async () => {
    const { lab, calls, producer, settle, send, kill } = await start();
    lab.faults.add({ match: { api: 'Fetch' }, action: { kind: 'hold' }, when: { kind: 'always' } });
    await send();
    expect(lab.faults.held).toEqual([]);
    await kill(1);
    expect(lab.history.externalClients.list()).toMatchObject([{ clientId: 'app', isConnected: true }]);

    const sinceSeq = lab.bus.seq;
    await settle(sleep(lab.clock, FETCH_WAIT_MS));
    expect((await calls['timeline.read']({ sinceSeq })).value).toEqual([]);
    const moments = (await calls['story.moments']({ sinceSeq: 0 })).value;
    expect(moments.filter(({ processId }) => processId === null)).toMatchObject([
      { name: 'broker', values: { nodeId: 1, change: 'crashed' } },
      { values: { partition: 'orders-0', isr: '2, 3' } },
    ]);
    expect(lab.frames.list().find(({ api }) => api.name === 'Produce')?.nodeId).toBe(2);
    await settle(producer.close(0));
  });

  test('recreates a topic and resets while a broker is paused and another is down', async () => {
    const { sim, lab, calls, settle, kill } = await start();
    await settle(calls['broker.pause']({ nodeId: 1 }));
    await kill(2);
    await settle(lab.cluster.admin.deleteTopics(['orders']));
    await lab.cluster.admin.createTopic({ name: 'orders', partitions: 1, replicas: [[1, 3]], overrides: {} });
    expect(lab.cluster.metadata.partition(ORDERS)?.topicId).toBe(lab.cluster.metadata.topic('orders')?.id);
    await settle(calls['lab.reset']({ includeProgress: false }));
    await sim.waitFor(() => expect(lab.topicNames()).not.toContain('orders'));
    expect(lab.cluster.control?.brokers().map(({ state }) => state)).toEqual([
      'running',
      'running',
      'running',
    ]);
  });

  test('runs a lesson while a broker is down', async () => {
    const { sim, lab, calls, kill } = await start();
    await kill(2);
    calls['scenarios.run']({ scenario: 'at-least-once', variant: null });
    await sim.waitFor(() => expect(lab.scenarios.list().current).toBeNull());
    const runs = lab.scenarios.list().lastRuns;
    expect(runs).toMatchObject([{ outcomes: [{ result: 'passed' }] }]);
  });

  test('the Doctor lists every degraded partition of a topic, with the ISRs of the first three', async () => {
    const { lab, calls, settle, kill } = await start();
    const replicas = [
      [1, 2],
      [1, 3],
      [3, 2],
      [1, 2],
      [1, 2],
    ];
    await lab.cluster.admin.createTopic({ name: 'wide', partitions: 5, replicas, overrides: {} });
    await kill(2);
    const { findings } = await settle(calls['doctor.diagnose']({ verifiesFiles: false }));
    expect(findings.find(({ topic }) => topic === 'wide')).toMatchObject({
      partitions: [0, 2, 3, 4],
      evidence: ['ISR [1]', 'ISR [3]', 'ISR [1]'].map((text) => ({ label: verbatim(text) })),
    });
  });

  test('reports the folder of its logs if the data folder was created with one broker', async () => {
    const single = await SimLab.start();
    const { directory } = single.lab;
    const describeLab = ({ lab }: SimLab) => createLabHandlers(lab)['lab.describe'](null);
    expect(await describeLab(single)).toMatchObject({ dataDirectory: directory, logDirectory: null });
    await single.settle(single.lab.stop());
    const logDirectory = `${directory}-3-brokers`;
    onTestFinished(() => removeRecursively(logDirectory));
    expect(await describeLab(await SimLab.start(3, { directory }))).toMatchObject({
      dataDirectory: directory,
      logDirectory,
    });
  });

  test.each(['embedded', 'remote'])(
    'the Doctor reports degraded partitions of the %s cluster',
    async (kind) => {
      const { lab, settle, kill } = await start();
      const { platform, clock } = lab;
      await lab.cluster.admin.createTopic({
        name: 'single',
        partitions: 1,
        replicas: [[3]],
        overrides: { 'min.insync.replicas': '2' },
      });
      const run = async (errorText?: string) => {
        const settings = { bootstrap: lab.cluster.bootstrap };
        const cluster =
          kind === 'remote' ? await settle(RemoteCluster.connect({ platform, settings })) : lab.cluster;
        const diagnosis = await settle(diagnose({ source: toLogSource(cluster), cluster, clock, errorText }));
        if (kind === 'remote') await settle(cluster.close());
        return diagnosis;
      };
      const list = async () => (await run()).findings.map(({ code, topic }) => `${code} ${topic}`);
      const listConfirmed = async (errorText: string) =>
        (await run(errorText)).explanation?.causes.flatMap(({ status, cause }) =>
          status === 'confirmed' ? [cause] : [],
        );
      expect(await list()).toEqual([]);
      await kill(2);
      expect(await list()).toEqual(['under-replicated orders']);
      await kill(3);
      expect(await list()).toEqual(['offline-partition single', 'below-min-isr orders']);
      expect(await listConfirmed('LeaderNotAvailableException')).toEqual(['offline-partition']);
      expect(await listConfirmed('NotLeaderOrFollowerException')).toEqual(['offline-partition']);
      expect(await listConfirmed('NotEnoughReplicasException')).toEqual(['below-min-isr']);
      expect(await listConfirmed('TimeoutException: Expiring 1 record(s) for orders-0')).toEqual([
        'below-min-isr',
      ]);
    },
  );

  test('reads and describes a remote cluster after its only bootstrap broker has failed', async () => {
    const { lab, settle, send, kill } = await start();
    await send();
    const settings = { bootstrap: lab.cluster.bootstrap.split(',')[0] ?? '' };
    const remote = await settle(RemoteCluster.connect({ platform: lab.platform, settings }));
    onTestFinished(() => remote.close());
    await kill(1);
    const page = { fromOffset: 0, direction: 'up', recordsMax: 10 } as const;
    const reader = await remote.logs.openPartition(ORDERS);
    expect(await settle(readBatchPage(reader, page, new Task({ clock: lab.clock })))).toHaveLength(1);
    remote.setWritable(true);
    await settle(remote.admin.deleteTopics(['orders']));
    expect(remote.metadata.topic('orders')).toBeUndefined();
  });
});
