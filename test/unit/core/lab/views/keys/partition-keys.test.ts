import { expect, test } from 'vitest';
import { estimateMovedFraction, partitionKeys } from '#core/lab/views/keys/partition-keys.ts';

const bytes = (text: string): Uint8Array => Buffer.from(text, 'utf8');
const keys = Array.from({ length: 1000 }, (_, index) => bytes(`order-${index}`));

test.each([
  [3, 5, 0.8],
  [3, 6, 0.5],
  [5, 3, 0.8],
  [4, 4, 0],
  [1, 10, 0.9],
])('changing from %i to %i partitions moves a fraction %d of keys (C03)', (before, after, share) => {
  expect(estimateMovedFraction(before, after)).toBeCloseTo(share, 10);
});

test('about 80 percent of 1,000 keys move from 3 to 5 partitions with every hash', () => {
  for (const { hash, fixedPartitionCount, moved } of partitionKeys(keys, 3, 5).hashSummaries) {
    expect(fixedPartitionCount, hash).toBe(1000);
    expect(moved / fixedPartitionCount, hash).toBeGreaterThan(0.75);
    expect(moved / fixedPartitionCount, hash).toBeLessThan(0.85);
  }
});

test('Java-compatible murmur2 matches Java for every key, while CRC32 and legacy kafkajs rarely do', () => {
  const agreeing = Object.fromEntries(
    partitionKeys(keys, 100, null).hashSummaries.map(({ hash, sameAsJavaCount }) => [hash, sameAsJavaCount]),
  );
  expect(agreeing).toMatchObject({ java: 1000, kafkajs: 1000, 'franz-go': 1000, 'librdkafka-murmur2': 1000 });
  expect(agreeing['librdkafka-consistent']).toBeLessThan(40);
  expect(agreeing['kafkajs-legacy']).toBeLessThan(40);
});

test('a null key has no partition and does not count as moved', () => {
  const { partitionChoices, hashSummaries } = partitionKeys([null], 3, 5);
  expect(partitionChoices[0]?.[0]).toEqual({
    hash: 'java',
    value: null,
    partition: null,
    partitionAfter: null,
  });
  expect(hashSummaries[0]).toEqual({ hash: 'java', fixedPartitionCount: 0, moved: 0, sameAsJavaCount: 1 });
});
