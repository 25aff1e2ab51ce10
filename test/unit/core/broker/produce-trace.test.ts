import { describe, expect, it } from 'vitest';
import { RejectedWrites } from '#core/lab/logs/rejected-writes.ts';
import { EventBus } from '#core/observe/event-bus.ts';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { batchOf, produceRequest } from '../../../support/broker-world.ts';
import { ReplayWorld } from '../../../support/replay-world.ts';
import { VERSIONS, WireProducer } from '../../../support/wire-producer.ts';

const TOPIC = {
  topics: ['t'],
  topicConfig: { 'max.message.bytes': '200', 'message.timestamp.type': 'LogAppendTime' },
};
const INJECTED = {
  kind: 'answer',
  response: { responses: [{ name: 't', partitionResponses: [{ index: 0, errorCode: 19, baseOffset: -1 }] }] },
} as const;

/** Returns the latest rejected write as the inspector receives it. */
function findLatest(world: ReplayWorld) {
  const bus = new EventBus(world.clock);
  const writes = new RejectedWrites(bus, () => null);
  for (const { type, data } of world.events) if (type === 'produce.rejected') bus.publish(type, data);
  return writes.find(bus.seq);
}

async function send(world: ReplayWorld, request: ReturnType<typeof produceRequest>): Promise<void> {
  const client = await world.connect();
  client.send(Produce, 9, request);
  await world.settle(client.next(60_000));
}

const corruptBatch = () => batchOf(['a']).fill(0xff, 61);

describe('the recorded checks of a rejected write', () => {
  it.each([
    ['crc', 2, produceRequest('t', corruptBatch())],
    ['requestFraming', 2, produceRequest('t', Buffer.alloc(80, 0xff))],
    ['batchFormat', 87, produceRequest('t', Buffer.alloc(3))],
    ['batchSize', 10, produceRequest('t', batchOf(['a'.repeat(300)]))],
    ['partitionExists', 3, produceRequest('t', batchOf(['a']), { partition: 7 })],
    ['partitionExists', 3, produceRequest('t', batchOf(['a']).fill(7, 22, 23), { partition: 7 })],
    ['acks', 21, produceRequest('t', batchOf(['a']), { acks: 2 })],
    [
      'transactionalId',
      53,
      produceRequest(
        't',
        batchOf(['a'], { producerId: 1, producerEpoch: 0, baseSequence: 0, isTransactional: true }),
      ),
    ],
  ])('end with the failed check %s for error %i', async (check, errorCode, request) => {
    const world = await ReplayWorld.start(TOPIC);
    await send(world, request);
    const write = findLatest(world);
    expect(write).toMatchObject({
      errorCode,
      returnedErrorCode: errorCode,
      clientId: 'test',
      currentEpoch: null,
    });
    expect(write?.checks.filter(({ outcome }) => outcome === 'failed')).toMatchObject([{ check }]);
    expect(write?.checks.at(-1)?.check).toBe(check);
  });

  it.each([
    [1, VERSIONS.kafkajs, 'coordinatorVerify'],
    [2, VERSIONS.tv2, 'coordinatorAdd'],
  ] as const)(
    'name the check that fenced a TV%i producer, and no CRC check',
    async (transactionVersion, versions, check) => {
      const world = await ReplayWorld.start({ ...TOPIC, transactionVersion });
      const zombie = await WireProducer.ready(world, 'pay', versions);
      const successor = await WireProducer.ready(world, 'pay', versions);
      const common = [
        'transactionalId',
        'partitionExists',
        'batchFormat',
        'topicWritable',
        'acks',
        'singleProducer',
        'epochBeforeVerification',
      ];
      await zombie.produce('t', [{ key: 'k', value: 'v' }]);
      expect(findLatest(world)).toMatchObject({
        errorCode: 47,
        transactionalId: 'pay',
        currentEpoch: 1,
        keys: ['k'],
      });
      expect(findLatest(world)?.checks.map((one) => one.check)).toEqual([...common, check]);

      await successor.add('t');
      await successor.produce('t', ['b']);
      await zombie.produce('t', ['c']);
      expect(findLatest(world)).toMatchObject({ errorCode: 47, currentEpoch: 1, ordinal: 2 });
      expect(findLatest(world)?.checks.map((one) => one.check)).toEqual(common);
    },
  );

  it('show a partition outside the transaction and a sequence gap without blaming the epoch', async () => {
    const world = await ReplayWorld.start(TOPIC);
    const producer = await WireProducer.ready(world, 'pay');
    await producer.produce('t', ['a']);
    expect(findLatest(world)).toMatchObject({ errorCode: 48, currentEpoch: null });
    await producer.add('t');
    await producer.produce('t', ['a']);
    await producer.produce('t', ['b'], 5);
    expect(findLatest(world)?.checks.at(-1)).toMatchObject({
      check: 'sequence',
      outcome: 'failed',
      inputs: { baseSequence: 5, lastSequence: 0 },
    });
  });

  it('report no returned code with acks=0', async () => {
    const world = await ReplayWorld.start(TOPIC);
    await send(world, produceRequest('t', corruptBatch(), { acks: 0 }));
    expect(findLatest(world)).toMatchObject({ errorCode: 2, returnedErrorCode: null });
  });

  it('label an injected error, unless the batch was appended', async () => {
    const world = await ReplayWorld.start(TOPIC);
    world.broker.interceptor.onResponse(Produce.key, () => INJECTED);
    await send(world, produceRequest('t', batchOf(['a'])));
    expect(findLatest(world)).toBeNull();
    world.broker.interceptor.onRequest(Produce.key, () => INJECTED);
    await send(world, produceRequest('t', batchOf(['a'])));
    expect(findLatest(world)).toMatchObject({
      errorCode: 19,
      isInjected: true,
      checks: [{ check: 'faultInjection' }],
    });
  });
});
