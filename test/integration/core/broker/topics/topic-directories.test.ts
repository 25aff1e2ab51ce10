import { afterEach, expect, test, vi } from 'vitest';
import { requireNonNull } from '#core/base/assert.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import { SimClock } from '#core/sim/sim-clock.ts';
import {
  BrokerHarness,
  type BrokerHarnessOptions,
  buildValueBatch,
  createTopic,
  produceTo,
} from '../../../../support/broker/broker-harness.ts';
import { FailingDisk } from '../../../../support/fakes/failing-disk.ts';

const ORDERS = { topic: 'orders', partition: 0 };
let harness: BrokerHarness;
afterEach(() => harness.end());

/** Starts a broker with one record in `orders`, on a disk that presents itself as case-insensitive. */
async function start(options: BrokerHarnessOptions = {}) {
  const disk = new FailingDisk(new NodeDisk());
  disk.exists = (path) => path.endsWith('META.PROPERTIES') || new NodeDisk().exists(path);
  harness = await BrokerHarness.start({ ...options, diskOver: () => disk });
  const client = await harness.connect();
  await createTopic(client, 'orders');
  await produceTo(client, 'orders', buildValueBatch(['a']));
  return { disk, client };
}

function deleteWhileInUse(disk: FailingDisk): void {
  disk.fails = (operation) => (operation === 'rename' ? 'EPERM' : undefined);
  harness.broker.controller.deleteTopics(['orders']);
}

test('rejects names that differ only in case where the file system ignores case', async () => {
  const { client } = await start();
  const { topics } = await client.request(CreateTopics, 7, {
    topics: ['Orders', 'pay', 'Pay', '__Consumer_Offsets'].map((name) => ({
      name,
      numPartitions: 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    })),
  });
  const invalid = errorCode('INVALID_TOPIC_EXCEPTION');
  expect(topics.map((topic) => topic.errorCode)).toEqual([invalid, 0, invalid, invalid]);
  await client.request(Metadata, 9, {
    topics: ['ORDERS', 'auto', 'Auto'].map((name) => ({ name })),
    allowAutoTopicCreation: true,
  });
  expect(harness.broker.metadata.topics().map(({ name }) => name)).toEqual(['orders', 'pay', 'auto']);
});

test('never creates a log in a directory that holds another', async () => {
  const { disk } = await start();
  const { logs } = harness.broker;
  const segment = '00000000000000000000.log';
  disk.makeDirectory(`${logs.directory}/orders-1`);
  disk.replace(`${logs.directory}/orders-1/${segment}`, Buffer.alloc(0));
  const { topicId, config } = requireNonNull(logs.get(ORDERS), 'log');
  expect(() => logs.create({ ...ORDERS, partition: 1 }, { topicId, config })).toThrow('already exists');
  expect(disk.list(`${logs.directory}/orders-1`).map(({ name }) => name)).toEqual([segment]);
});

test.each([0, 1, 2])(
  'does not restore deleted records after a failed rename and %i restarts',
  async (restarts) => {
    const { disk } = await start();
    deleteWhileInUse(disk);
    for (let i = 0; i < restarts; i++) await harness.restart();
    expect(harness.broker.metadata.topic('orders')).toBeUndefined();
    expect(() =>
      harness.broker.topicCreation.create({ name: 'Orders', partitions: 1, overrides: {} }),
    ).toThrow('collides');
    disk.fails = () => undefined;
    await createTopic(await harness.connect(), 'orders');
    await harness.restart();
    expect(harness.broker.logs.get(ORDERS)?.logEndOffset).toBe(0);
  },
);

test('stops waiting for a directory that stays in use, and keeps its name reserved', async () => {
  const clock = new SimClock();
  const { disk } = await start({ clock });
  deleteWhileInUse(disk);
  await Promise.all([harness.broker.partitions.whenRemoved('orders'), clock.advance(10_000)]);
  expect(harness.broker.topicCreation.findDirectoryConflict('orders')).toBe('orders');
});

test('reports a programming error during an append as a handler failure, not a storage error', async () => {
  const { client } = await start();
  vi.spyOn(requireNonNull(harness.broker.logs.get(ORDERS), 'log'), 'append').mockImplementation(() => {
    throw Object.assign(new RangeError('bug'), { code: 'ERR_OUT_OF_RANGE' });
  });
  expect((await produceTo(client, 'orders', buildValueBatch(['b']))).errorCode).toBe(
    errorCode('UNKNOWN_SERVER_ERROR'),
  );
  expect(harness.events.splice(0).map(({ type }) => type)).toContain('broker.handlerFailed');
});
