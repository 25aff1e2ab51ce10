import { describe, expect, test } from 'vitest';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { ClientHarness, trackPromise } from '../../../../support/client/client-harness.ts';
import type { AnyMessage } from '../../../../support/client/scripted-broker.ts';
import { scriptGroup } from '../../../../support/client/scripted-group.ts';

const T0 = { topic: 't', partition: 0 };

function createConsumer(
  harness: ClientHarness,
  clientVersion: string,
  config: { readonly [key: string]: string } = {},
): KafkaConsumer {
  return new KafkaConsumer({
    platform: harness.platform,
    clientVersion,
    config: {
      'bootstrap.servers': '127.0.0.1:9092',
      'group.id': 'g',
      'enable.auto.commit': 'false',
      ...config,
    },
  });
}

/** Creates a harness whose log contains only a marker, at offset 0. */
function createHarnessWithMarker(): ClientHarness {
  const harness = new ClientHarness({ topics: { t: 1 } });
  scriptGroup(harness);
  const records = buildMarkerBatch({
    producerId: 9,
    producerEpoch: 0,
    type: 'ABORT',
    coordinatorEpoch: 0,
    timestamp: 1,
  });
  harness.broker.on('Fetch', ({ topics }) => {
    const response = {
      sessionId: 0,
      responses: topics.map(({ topic, topicId, partitions }: AnyMessage) => ({
        topic,
        topicId,
        partitions: partitions.map(({ partition, fetchOffset }: AnyMessage) => ({
          partitionIndex: partition,
          errorCode: 0,
          highWatermark: 1,
          lastStableOffset: 1,
          abortedTransactions: null,
          records: fetchOffset === 0 ? records : Buffer.alloc(0),
        })),
      })),
    };
    const isAtStart = topics.some(({ partitions }: AnyMessage) => partitions[0].fetchOffset === 0);
    return isAtStart
      ? response
      : new Promise((resolve) => void harness.clock.schedule(500, () => resolve(response)));
  });
  return harness;
}

describe('a consumer emulating a client version', () => {
  test.each([
    ['2.x', 10000, ['range']],
    ['3.x', 45000, ['range']],
    ['4.x', 45000, ['range']],
  ])('joins with the defaults of %s', async (version, sessionTimeoutMs, assignors) => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    scriptGroup(harness);
    harness.broker.on('JoinGroup', () => ({
      errorCode: errorCode('GROUP_AUTHORIZATION_FAILED'),
      protocolName: '',
      leader: '',
      memberId: '',
      members: [],
    }));
    const consumer = createConsumer(harness, version);
    consumer.subscribe(['t']);
    await expect(harness.settle(consumer.poll(1000))).rejects.toMatchObject({
      exception: 'GroupAuthorizationException',
    });
    const [join] = harness.broker.listRequests('JoinGroup');
    expect(join?.body.sessionTimeoutMs).toBe(sessionTimeoutMs);
    expect(join?.body.protocols.map(({ name }: AnyMessage) => name)).toEqual(assignors);
  });

  test.each([
    ['2.8', 5000],
    ['3.1', 100],
    ['4.3', 100],
  ])('%s returns from a marker-only poll after about %i ms', async (version, returnsAfterMs) => {
    const harness = createHarnessWithMarker();
    const consumer = createConsumer(harness, version);
    consumer.assign([T0]);
    consumer.seek(T0, 0);
    const polled = trackPromise(consumer.poll(5000));
    await harness.advance(returnsAfterMs - 50);
    if (returnsAfterMs > 1000) expect(polled.value).toBeUndefined();
    await harness.advance(200);
    expect(polled.value).toEqual([]);
    expect(await harness.settle(consumer.position(T0))).toBe(1);
  });

  test('rejects auto.offset.reset=by_duration before 4.0', () => {
    const harness = new ClientHarness({ topics: { t: 1 } });
    const config = { 'auto.offset.reset': 'by_duration:PT1H' };
    expect(() => createConsumer(harness, '3.9', config)).toThrow(/auto\.offset\.reset/);
    expect(() => createConsumer(harness, '4.0', config)).not.toThrow();
  });
});
