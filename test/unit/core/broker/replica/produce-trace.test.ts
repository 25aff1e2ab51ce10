import { describe, expect, it } from 'vitest';
import { Produce } from '#core/protocol/messages/00-produce.ts';
import { buildProduceRequest, buildValueBatch } from '../../../../support/broker/broker-harness.ts';
import { ReplayHarness } from '../../../../support/broker/replay-harness.ts';
import { replayHistory } from '../../../../support/history/events.ts';
import { CLIENT_VERSIONS, WireProducer } from '../../../../support/protocol/wire-producer.ts';

const TOPIC = {
  topics: ['t'],
  topicConfig: { 'max.message.bytes': '200', 'message.timestamp.type': 'LogAppendTime' },
};
const INJECTED = {
  kind: 'respond',
  response: { responses: [{ name: 't', partitionResponses: [{ index: 0, errorCode: 19, baseOffset: -1 }] }] },
} as const;

/** Returns the latest rejected write as the inspector receives it. */
function findLatest(harness: ReplayHarness) {
  return replayHistory(harness.events).rejections.listLatest().at(-1);
}

async function send(harness: ReplayHarness, request: ReturnType<typeof buildProduceRequest>): Promise<void> {
  const client = await harness.connect();
  client.send(Produce, 9, request);
  await harness.settle(client.next(60_000));
}

const corruptBatch = () => buildValueBatch(['a']).fill(0xff, 61);

describe('the recorded checks of a rejected write', () => {
  it.each([
    ['crc', 2, buildProduceRequest('t', corruptBatch())],
    ['requestFraming', 2, buildProduceRequest('t', Buffer.alloc(80, 0xff))],
    ['batchFormat', 87, buildProduceRequest('t', Buffer.alloc(3))],
    ['batchSize', 10, buildProduceRequest('t', buildValueBatch(['a'.repeat(300)]))],
    ['partitionExists', 3, buildProduceRequest('t', buildValueBatch(['a']), { partition: 7 })],
    [
      'partitionExists',
      3,
      buildProduceRequest('t', buildValueBatch(['a']).fill(7, 22, 23), { partition: 7 }),
    ],
    ['acks', 21, buildProduceRequest('t', buildValueBatch(['a']), { acks: 2 })],
    [
      'transactionalId',
      53,
      buildProduceRequest(
        't',
        buildValueBatch(['a'], { producerId: 1, producerEpoch: 0, baseSequence: 0, isTransactional: true }),
      ),
    ],
  ])('end with the failed check %s for error %i', async (check, errorCode, request) => {
    const harness = await ReplayHarness.start(TOPIC);
    await send(harness, request);
    const write = findLatest(harness);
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
    [1, CLIENT_VERSIONS.kafkajs, 'coordinatorVerify'],
    [2, CLIENT_VERSIONS.tv2, 'coordinatorAdd'],
  ] as const)(
    'name the check that fenced a TV%i producer, and no CRC check',
    async (transactionVersion, versions, check) => {
      const harness = await ReplayHarness.start({ ...TOPIC, transactionVersion });
      const zombie = await WireProducer.openAndInit(harness, 'pay', versions);
      const successor = await WireProducer.openAndInit(harness, 'pay', versions);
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
      expect(findLatest(harness)).toMatchObject({
        errorCode: 47,
        transactionalId: 'pay',
        currentEpoch: 1,
        keys: ['k'],
      });
      expect(findLatest(harness)?.checks.map((entry) => entry.check)).toEqual([...common, check]);

      await successor.add('t');
      await successor.produce('t', ['b']);
      await zombie.produce('t', ['c']);
      expect(findLatest(harness)).toMatchObject({ errorCode: 47, currentEpoch: 1, ordinal: 2 });
      expect(findLatest(harness)?.checks.map((entry) => entry.check)).toEqual(common);
    },
  );

  it('show a partition outside the transaction and a sequence gap without blaming the epoch', async () => {
    const harness = await ReplayHarness.start(TOPIC);
    const producer = await WireProducer.openAndInit(harness, 'pay');
    await producer.produce('t', ['a']);
    expect(findLatest(harness)).toMatchObject({ errorCode: 48, currentEpoch: null });
    await producer.add('t');
    await producer.produce('t', ['a']);
    await producer.produce('t', ['b'], 5);
    expect(findLatest(harness)?.checks.at(-1)).toMatchObject({
      check: 'sequence',
      outcome: 'failed',
      inputs: { baseSequence: 5, lastSequence: 0 },
    });
  });

  it('report no returned code with acks=0', async () => {
    const harness = await ReplayHarness.start(TOPIC);
    await send(harness, buildProduceRequest('t', corruptBatch(), { acks: 0 }));
    expect(findLatest(harness)).toMatchObject({ errorCode: 2, returnedErrorCode: null });
  });

  it('label an injected error, unless the batch was appended', async () => {
    const harness = await ReplayHarness.start(TOPIC);
    harness.broker.interceptor.onResponse(Produce.key, () => INJECTED);
    await send(harness, buildProduceRequest('t', buildValueBatch(['a'])));
    expect(findLatest(harness)).toBeUndefined();
    harness.broker.interceptor.onRequest(Produce.key, () => INJECTED);
    await send(harness, buildProduceRequest('t', buildValueBatch(['a'])));
    expect(findLatest(harness)).toMatchObject({
      errorCode: 19,
      isInjected: true,
      checks: [{ check: 'faultInjection' }],
    });
  });
});
