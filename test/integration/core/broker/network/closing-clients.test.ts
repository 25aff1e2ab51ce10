/** Uses real sockets, because only a write shows whether a client has closed its socket or just its sending side. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { BrokerCluster } from '#core/broker/broker-cluster.ts';
import { EventBus } from '#core/events/event-bus.ts';
import { createNodePlatform } from '#core/platform/node/node-platform.ts';
import { PASS } from '#core/protocol/interceptor.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import {
  buildProduceRequest,
  buildValueBatch,
  produceTo,
  TestClient,
} from '../../../../support/broker/broker-harness.ts';
import { createTestDirectory, removeRecursively } from '../../../../support/system/files.ts';

const WRITE_COUNT = 5;

/** Starts a cluster, and connects to the leader of a topic with one record. */
async function connect(brokerCount: 1 | 3) {
  const platform = createNodePlatform();
  const bus = new EventBus(platform.clock);
  const directory = createTestDirectory({ prefersMemory: true });
  const cluster = await BrokerCluster.start({ platform, bus, directory, port: 0, brokerCount, config: {} });
  onTestFinished(() => cluster.close().then(() => removeRecursively(directory)));
  const { broker, port } = cluster.node(1);
  broker.topicCreation.create({
    name: 'orders',
    partitions: 1,
    overrides: {},
    assignments: [[1, 2, 3].slice(0, brokerCount)],
  });
  const socket = await platform.network.connect('127.0.0.1', port);
  const client = new TestClient(socket, 'till');
  await vi.waitUntil(
    async () => (await produceTo(client, 'orders', buildValueBatch(['first']))).errorCode === 0,
  );
  const counts = { stored: 0, closed: 0 };
  bus.subscribe(({ type, nodeId = 1 }) => {
    if (type === 'log.appended' && nodeId === 1) counts.stored++;
    else if (type === 'connection.closed') counts.closed++;
  });
  const write = (acks: number) => {
    for (let n = 0; n < WRITE_COUNT; n++)
      client.send(Produce, 11, {
        ...buildProduceRequest('orders', buildValueBatch([`order-${n}`]), { acks }),
        timeoutMs: 30_000,
      });
  };
  const delay = (api: { readonly key: number }) =>
    cluster.interceptor.onRequest(undefined, (exchange) =>
      exchange.api === api ? { kind: 'delay', delayMs: 100 } : PASS,
    );
  return { socket, client, counts, write, delay };
}

test.each([1, 3] as const)(
  'answers every request of a client that has only stopped sending (%i brokers)',
  async (brokerCount) => {
    const { socket, client, write } = await connect(brokerCount);
    write(-1);
    socket.end();
    for (let n = 0; n < WRITE_COUNT; n++)
      expect((await client.receive(Produce, 11)).responses).toMatchObject([
        { partitionResponses: [{ errorCode: 0 }] },
      ]);
    expect(await client.next()).toBe('closed');
  },
);

test('stores the acks=0 writes that wait behind a delayed Metadata request when their client closes', async () => {
  const { socket, client, counts, write, delay } = await connect(1);
  delay(Metadata);
  client.send(Metadata, 1, { topics: [] });
  write(0);
  // A socket may send its writes only in the next tick.
  await new Promise(setImmediate);
  socket.destroy();
  await vi.waitUntil(() => counts.closed > 0);
  await vi.waitFor(() => expect(counts).toEqual({ stored: WRITE_COUNT, closed: 1 }));
});

test('stops at the second response to a client that has closed its socket, as Kafka does', async () => {
  const { socket, counts, write, delay } = await connect(1);
  delay(Produce);
  write(-1);
  await new Promise(setImmediate);
  socket.destroy();
  await vi.waitUntil(() => counts.closed > 0, 10_000);
  expect(counts).toEqual({ stored: 2, closed: 1 });
});
