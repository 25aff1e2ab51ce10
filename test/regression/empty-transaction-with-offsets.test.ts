/**
 * A transaction may commit consumer offsets without producing records.
 *
 * @see KAFKA-18401; librdkafka's test 0103, `do_test_empty_txn`
 */
import { describe, expect, test } from 'vitest';
import { errorName } from '#core/protocol/errors.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';
import { CLIENT_VERSIONS, WireProducer } from '../support/protocol/wire-producer.ts';

/** Returns the group's committed offset for t-0 and the partition error. */
async function fetchCommittedOffset(
  harness: ReplayHarness,
  requireStable: boolean,
): Promise<[number, string]> {
  const client = await harness.connect();
  const groups = [{ groupId: 'g', topics: [{ name: 't', partitionIndexes: [0] }] }];
  const response = await harness.settle(client.request(OffsetFetch, 8, { groups, requireStable }));
  const partition = response.groups[0]?.topics[0]?.partitions[0];
  return [partition?.committedOffset ?? Number.NaN, errorName(partition?.errorCode ?? -1)];
}

async function startWithPendingOffset(name: keyof typeof CLIENT_VERSIONS) {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await WireProducer.openAndInit(harness, 'x', CLIENT_VERSIONS[name]);
  await producer.findGroupCoordinator('g');
  if (name !== 'tv2') expect(await producer.addOffsets('g')).toBe('NONE');
  expect(await producer.commitOffset('g', 't', 7)).toBe('NONE');
  return { world: harness, producer };
}

describe.each(['librdkafka', 'platformatic', 'tv2'] as const)(
  'an offsets-only transaction with %s request versions',
  (name) => {
    test('makes a stable OffsetFetch return UNSTABLE_OFFSET_COMMIT until it commits', async () => {
      const { world: harness, producer } = await startWithPendingOffset(name);
      expect(await fetchCommittedOffset(harness, true)).toEqual([-1, 'UNSTABLE_OFFSET_COMMIT']);
      expect(await fetchCommittedOffset(harness, false)).toEqual([-1, 'NONE']);
      expect(await producer.end(true)).toBe('NONE');
      await harness.advance(1);
      expect(await fetchCommittedOffset(harness, true)).toEqual([7, 'NONE']);
    });

    test('leaves the committed offset unchanged when it aborts', async () => {
      const { world: harness, producer } = await startWithPendingOffset(name);
      await producer.end(true);
      await harness.advance(1);
      if (name !== 'tv2') await producer.addOffsets('g');
      await producer.commitOffset('g', 't', 9);
      expect(await fetchCommittedOffset(harness, true)).toEqual([-1, 'UNSTABLE_OFFSET_COMMIT']);
      expect(await fetchCommittedOffset(harness, false)).toEqual([7, 'NONE']);
      expect(await producer.end(false)).toBe('NONE');
      await harness.advance(1);
      expect(await fetchCommittedOffset(harness, true)).toEqual([7, 'NONE']);
    });
  },
);

test('the producer commits offsets in a transaction without records', async () => {
  const harness = await ReplayHarness.start({ topics: ['t'] });
  const producer = await harness.startTransactionalProducer('x');
  producer.beginTransaction();
  const consumer = harness.consumer({ 'group.id': 'g' });
  const offsets = [{ topic: 't', partition: 0, offset: 3 }];
  await harness.settle(producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata()));
  await harness.settle(producer.commitTransaction());
  const [found] = await harness.settle(consumer.committed([{ topic: 't', partition: 0 }]));
  expect(found?.offset).toBe(3);
});
