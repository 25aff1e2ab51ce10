import { expect, onTestFinished, test } from 'vitest';
import { Task } from '#core/base/task.ts';
import { KafkaProducer } from '#core/client/producer/kafka-producer.ts';
import { readBatchPage } from '#core/inspect/pages/read-page.ts';
import { RemoteCluster } from '#core/lab/backends/remote/remote-cluster.ts';
import { ADMIN_CLIENT_ID } from '#core/lab/clients/lab-clients.ts';
import { readTransactionRecords } from '#core/lab/views/transaction-records.ts';
import { TRANSACTION_STATE } from '#core/protocol/internal-topics.ts';
import { SimLab } from '../../../../../support/lab/sim-lab.ts';

const T0 = { topic: 't', partition: 0 };
const PAGE = { fromOffset: 0, direction: 'up', recordsMax: 100 } as const;

type Read = (remote: RemoteCluster, task: Task) => Promise<unknown>;

const FETCHES: { readonly [reader: string]: Read } = {
  'a lane': async ({ logs }, task) => readBatchPage(await logs.openPartition(T0), PAGE, task),
  'the Logs tab': async ({ logs }, task) =>
    readBatchPage(await logs.openPartition(T0, { failsIfOffline: true }), PAGE, task),
  'an export': ({ fetcher }, task) =>
    fetcher.fetch(T0, { fromOffset: 0 }, task)[Symbol.asyncIterator]().next(),
};

const PRODUCER_LOOKUPS = [false, true].map(
  (failsIfOffline): Read =>
    async ({ logs }) =>
      (await logs.openPartition(T0, { failsIfOffline })).listOpenTransactions(),
);

/** Connects to three brokers as a remote cluster, on which another client has created a topic that broker 1 leads. */
async function startCluster() {
  const sim = await SimLab.start(3);
  const { cluster, platform, bus } = sim.lab;
  const createTopic = async (replicas: readonly number[]): Promise<void> => {
    await cluster.admin.deleteTopics(['t']);
    await cluster.admin.createTopic({ name: 't', partitions: 1, replicas: [replicas], overrides: {} });
    const producer = new KafkaProducer({ platform, config: { 'bootstrap.servers': cluster.bootstrap } });
    await producer.send({ ...T0, key: null, value: 'a' });
    await producer.close();
  };
  await sim.settle(createTopic([1, 2, 3]));
  const remote = await sim.settle(
    RemoteCluster.connect({ platform, settings: { bootstrap: cluster.bootstrap } }),
  );
  onTestFinished(() => remote.close());
  /** Returns the brokers that served the requests of `read` for the partition. */
  const listServers = async (read: Read): Promise<unknown[]> => {
    const servers = new Set<number | undefined>();
    const unsubscribe = bus.subscribe(({ type, data, nodeId }) => {
      if (type !== 'frame.exchanged' || data.clientId !== ADMIN_CLIENT_ID) return;
      if (['Fetch', 'DescribeProducers'].includes(data.api) && data.partitionErrors.length === 0)
        servers.add(nodeId);
    });
    await sim.settle(read(remote, new Task({ clock: platform.clock })));
    unsubscribe();
    return [...servers];
  };
  return { sim, remote, createTopic, listServers };
}

// A follower also serves these requests, but its high watermark and its producers can be out of date.
test.each(Object.entries(FETCHES))(
  '%s reads a recreated topic from its new leader, even before a poll has found the topic',
  async (_, read) => {
    const { sim, createTopic, listServers } = await startCluster();
    expect(await listServers(read)).toEqual([1]);
    for (const replicas of [
      [2, 3, 1],
      [3, 1, 2],
    ]) {
      await sim.settle(createTopic(replicas));
      expect(await listServers(read)).toEqual([replicas[0]]);
    }
  },
);

test('requests the open transactions of a recreated topic from its new leader', async () => {
  const { sim, remote, createTopic, listServers } = await startCluster();
  for (const replicas of [
    [1, 2, 3],
    [2, 3, 1],
    [3, 1, 2],
  ]) {
    await sim.settle(createTopic(replicas).then(() => remote.refresh()));
    for (const read of PRODUCER_LOOKUPS) expect(await listServers(read)).toEqual([replicas[0]]);
  }
});

test('reads the records of a transactional ID again after their topic was recreated', async () => {
  const { sim, remote } = await startCluster();
  const { cluster, platform } = sim.lab;
  const readTimeouts = async (timeoutMs: number) => {
    await cluster.admin.deleteTopics([TRANSACTION_STATE]);
    const config = { 'transactional.id': 'id', 'transaction.timeout.ms': String(timeoutMs) };
    const producer = new KafkaProducer({
      platform,
      config: { ...config, 'bootstrap.servers': cluster.bootstrap },
    });
    await producer.initTransactions();
    await producer.close();
    await remote.refresh();
    const records = await readTransactionRecords(remote, 'id', new Task({ clock: platform.clock }));
    return records.map(({ value }) => value?.timeoutMs);
  };
  for (const timeoutMs of [10_000, 20_000])
    expect(await sim.settle(readTimeouts(timeoutMs))).toEqual([timeoutMs]);
});
