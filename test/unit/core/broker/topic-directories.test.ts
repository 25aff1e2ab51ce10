import { afterEach, expect, test, vi } from 'vitest';
import { present } from '#core/base/assert.ts';
import { NodeDisk } from '#core/platform/node/node-disk.ts';
import { SimClock } from '#core/platform/sim/sim-clock.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { Metadata } from '#core/protocol/messages/03-metadata.ts';
import { CreateTopics } from '#core/protocol/messages/19-create-topics.ts';
import {
  BrokerWorld,
  type BrokerWorldOptions,
  batchOf,
  createTopic,
  produceTo,
} from '../../../support/broker-world.ts';
import { FailingDisk } from '../../../support/failing-disk.ts';

const ORDERS = { topic: 'orders', partition: 0 };
let world: BrokerWorld;
afterEach(() => world.end());

/** Starts a broker with one record in `orders`, on a disk that presents itself as case-insensitive. */
async function start(options: BrokerWorldOptions = {}) {
  const disk = new FailingDisk(new NodeDisk());
  disk.exists = (path) => path.endsWith('META.PROPERTIES') || new NodeDisk().exists(path);
  world = await BrokerWorld.start({ ...options, diskOver: () => disk });
  const client = await world.connect();
  await createTopic(client, 'orders');
  await produceTo(client, 'orders', batchOf(['a']));
  return { disk, client };
}

function deleteWhileInUse(disk: FailingDisk): void {
  disk.fails = (operation) => (operation === 'rename' ? 'EPERM' : undefined);
  world.broker.topics.delete(present(world.broker.topics.get('orders'), 'topic'));
}

test('rejects names that differ only in case where the file system ignores case', async () => {
  const { client } = await start();
  const { topics } = await client.ask(CreateTopics, 7, {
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
  await client.ask(Metadata, 9, {
    topics: ['ORDERS', 'auto', 'Auto'].map((name) => ({ name })),
    allowAutoTopicCreation: true,
  });
  expect([...world.broker.topics.all()].map(({ name }) => name)).toEqual(['orders', 'pay', 'auto']);
});

test('never creates a log in an existing directory', async () => {
  const { disk } = await start();
  const { logs } = world.broker;
  disk.makeDirectory(`${logs.directory}/orders-1`);
  const { topicId, config } = present(logs.get(ORDERS), 'log');
  expect(() => logs.create({ ...ORDERS, partition: 1 }, { topicId, config })).toThrow('already exists');
  expect(disk.list(`${logs.directory}/orders-1`)).toEqual([]);
});

test.each([0, 1, 2])(
  'does not restore deleted records after a failed rename and %i restarts',
  async (restarts) => {
    const { disk } = await start();
    deleteWhileInUse(disk);
    for (let i = 0; i < restarts; i++) await world.restart();
    expect(world.broker.topics.get('orders')).toBeUndefined();
    expect(() => world.broker.topics.create({ name: 'Orders', partitions: 1, overrides: {} })).toThrow(
      'collides',
    );
    disk.fails = () => undefined;
    await createTopic(await world.connect(), 'orders');
    await world.restart();
    expect(world.broker.logs.get(ORDERS)?.logEndOffset).toBe(0);
  },
);

test('stops waiting for a directory that stays in use, and keeps its name reserved', async () => {
  const clock = new SimClock();
  const { disk } = await start({ clock });
  deleteWhileInUse(disk);
  await Promise.all([world.broker.topics.whenRemoved('orders'), clock.advance(10_000)]);
  expect(world.broker.topics.findDirectoryConflict('orders')).toBe('orders');
});

test('reports a programming error during an append as a handler failure, not a storage error', async () => {
  const { client } = await start();
  vi.spyOn(present(world.broker.logs.get(ORDERS), 'log'), 'append').mockImplementation(() => {
    throw Object.assign(new RangeError('bug'), { code: 'ERR_OUT_OF_RANGE' });
  });
  expect((await produceTo(client, 'orders', batchOf(['b']))).errorCode).toBe(
    errorCode('UNKNOWN_SERVER_ERROR'),
  );
  expect(world.events.splice(0).map(({ type }) => type)).toContain('broker.handlerFailed');
});
