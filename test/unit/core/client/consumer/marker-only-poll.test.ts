import { expect, test } from 'vitest';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import { ClientHarness, trackPromise } from '../../../../support/client/client-harness.ts';
import type { AnyMessage } from '../../../../support/client/scripted-broker.ts';
import { scriptGroup } from '../../../../support/client/scripted-group.ts';

const T0 = { topic: 't', partition: 0 };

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

test('poll() returns as soon as the position advances past a marker', async () => {
  const harness = createHarnessWithMarker();
  const consumer = harness.consumer();
  consumer.assign([T0]);
  consumer.seek(T0, 0);
  const polled = trackPromise(consumer.poll(5000));
  await harness.advance(250);
  expect(polled.value).toEqual([]);
  expect(await harness.settle(consumer.position(T0))).toBe(1);
});
