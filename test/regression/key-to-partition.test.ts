/**
 * Clients with different default hash functions send the same key to different partitions.
 *
 * @see tulios/kafkajs#1154, node-rdkafka#817, node-rdkafka#616
 */
import { expect, test } from 'vitest';
import { partitionForKey } from '#core/client/producer/partitioning/partitioner.ts';
import { partitionKeys } from '#core/lab/views/keys/partition-keys.ts';
import { ReplayHarness } from '../support/broker/replay-harness.ts';

test("maps key TT0124 to partition 10 of 15 with Java's hash and to 9 with librdkafka's", async () => {
  const { partitionChoices } = partitionKeys([Buffer.from('TT0124')], 15, null);
  const partitions = Object.fromEntries(
    (partitionChoices[0] ?? []).map(({ hash, partition }) => [hash, partition]),
  );
  expect(partitions).toMatchObject({ java: 10, 'librdkafka-consistent': 9 });
  const harness = await ReplayHarness.start({ topics: ['t'], partitions: 15 });
  const sent = harness.producer().send({ topic: 't', key: 'TT0124', value: 'x' });
  expect((await harness.settle(sent)).partition).toBe(10);
  expect(partitionForKey(Buffer.from('TT0124'), 15)).toBe(10);
});

test.each([
  ['fd7af248-ce5c-46a5-93d7-1c0c9005b99d', 32, 26, undefined],
  ['354afe16-939a-4ea8-8e17-8bb0840b6886', 10, 4, 9],
  ['f562ac3b-2224-4e25-a0ab-56094e10c239', 10, 5, 6],
])(
  "maps key %s with %i partitions to partition %i with Java's hash",
  (key, count, javaPartition, librdkafkaPartition) => {
    const { partitionChoices } = partitionKeys([Buffer.from(key)], count, null);
    const findPartition = (name: string) => partitionChoices[0]?.find(({ hash }) => hash === name)?.partition;
    expect(findPartition('java')).toBe(javaPartition);
    if (librdkafkaPartition !== undefined)
      expect(findPartition('librdkafka-consistent')).toBe(librdkafkaPartition);
  },
);
