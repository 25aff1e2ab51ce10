import fs from 'node:fs';
import { expect, test } from 'vitest';
import { loadXxh3 } from '#core/base/xxh3.ts';
import { MetadataHashes, type TopicMetadata } from '#core/coordinator/group/consumer/topic-image.ts';
import { FakeTopicImage } from '../../../../../support/coordinator/fake-topic-image.ts';

const xxh3 = await loadXxh3();

const RECORDED = JSON.parse(
  fs.readFileSync(new URL('../../../../../fixtures/groups/metadata-hashes.json', import.meta.url), 'utf8'),
) as { topics: TopicMetadata[]; hash: string }[];

const sizes = ({ topics }: (typeof RECORDED)[number]): string =>
  topics.map(({ partitionCount }) => partitionCount).join(',');

test.each(RECORDED.map((row) => [sizes(row), row] as const))(
  "matches Kafka's metadata hash for topics with %s partitions",
  (_, { topics, hash }) => {
    const hashes = new MetadataHashes(
      {
        byName: (name) => topics.find((topic) => topic.name === name),
        byId: (id) => topics.find((topic) => topic.id === id),
        all: () => topics,
      },
      xxh3,
    );
    expect(String(hashes.computeGroupHash(topics.map(({ name }) => name)))).toBe(hash);
  },
);

test('ignores unknown topics and topic order', () => {
  const topics = new FakeTopicImage();
  topics.put('u', 3);
  const hashes = new MetadataHashes(topics, xxh3);
  expect(hashes.computeGroupHash(['missing'])).toBe(0n);
  expect(hashes.computeGroupHash(['u', 't', 'missing'])).toBe(hashes.computeGroupHash(['t', 'u']));
  expect(hashes.computeGroupHash(['t'])).not.toBe(hashes.computeGroupHash(['u']));
});

test('changes the hash when the partition count changes', () => {
  const topics = new FakeTopicImage();
  const hashes = new MetadataHashes(topics, xxh3);
  const before = hashes.computeGroupHash(['t']);
  const { id } = topics.put('t', 3);
  expect(hashes.computeGroupHash(['t'])).not.toBe(before);
  topics.put('t', 2);
  expect(hashes.computeGroupHash(['t'])).toBe(before);
  hashes.evict(id);
  expect(hashes.computeGroupHash(['t'])).toBe(before);
});
