import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { OffsetCommit } from '#core/protocol/messages/08-offset-commit.ts';
import { OffsetFetch } from '#core/protocol/messages/09-offset-fetch.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { DeleteTopics } from '#core/protocol/messages/20-delete-topics.ts';
import { OffsetDelete } from '#core/protocol/messages/47-offset-delete.ts';
import { ZERO_UUID } from '#core/protocol/uuid.ts';
import type { TestClient } from '../../../../support/broker/broker-harness.ts';
import { BrokerHarness, createTopic } from '../../../../support/broker/broker-harness.ts';

let harness: BrokerHarness;
let client: TestClient;
beforeEach(async () => {
  harness = await BrokerHarness.start();
  client = await harness.connect();
  await client.request(FindCoordinator, 1, { key: 'g', keyType: 0 });
});
afterEach(() => harness.end());

function toCommitPartitions(committedOffset: number) {
  return [{ partitionIndex: 0, committedOffset, committedMetadata: null }];
}

async function commit(topic: string, offset: number): Promise<number | undefined> {
  const { topics } = await client.request(OffsetCommit, 8, {
    groupId: 'g',
    memberId: '',
    topics: [{ name: topic, partitions: toCommitPartitions(offset) }],
  });
  return topics[0]?.partitions[0]?.errorCode;
}

/** Every committed offset of the group, by topic. */
async function fetchCommittedOffsets(): Promise<[string, number | undefined][]> {
  const { groups } = await client.request(OffsetFetch, 8, { groups: [{ groupId: 'g', topics: null }] });
  return (groups[0]?.topics ?? []).map(({ name, partitions }) => [name, partitions[0]?.committedOffset]);
}

describe('committed offsets', () => {
  test('survive a restart', async () => {
    await createTopic(client, 't');
    expect(await commit('t', 7)).toBe(0);
    await harness.restart();
    client = await harness.connect();
    expect(await fetchCommittedOffsets()).toEqual([['t', 7]]);
  });

  test('are deleted with their topic and do not apply to a recreated one', async () => {
    await createTopic(client, 't');
    await createTopic(client, 'u');
    await commit('t', 7);
    await commit('u', 8);
    await client.request(DeleteTopics, 6, { topics: [{ name: 't', topicId: ZERO_UUID }], timeoutMs: 1000 });
    await createTopic(client, 't');
    expect(await fetchCommittedOffsets()).toEqual([['u', 8]]);
  });

  test('are addressed by topic ID in v10', async () => {
    const topicId = await createTopic(client, 't');
    const unknown = '_____________________w';
    const { topics } = await client.request(OffsetCommit, 10, {
      groupId: 'g',
      memberId: '',
      topics: [
        { topicId, partitions: toCommitPartitions(5) },
        { topicId: unknown, partitions: toCommitPartitions(5) },
      ],
    });
    expect(topics.map((topic) => [topic.topicId, topic.partitions[0]?.errorCode])).toEqual([
      [topicId, 0],
      [unknown, 100],
    ]);
    const requested = [topicId, unknown].map((id) => ({ topicId: id, partitionIndexes: [0] }));
    const fetched = await client.request(OffsetFetch, 10, { groups: [{ groupId: 'g', topics: requested }] });
    const found = fetched.groups[0]?.topics.map(({ topicId: id, partitions }) => [
      id,
      partitions[0]?.committedOffset,
      partitions[0]?.errorCode,
    ]);
    expect(found).toEqual([
      [topicId, 5, 0],
      [unknown, -1, 100],
    ]);
  });

  test('can be deleted per partition', async () => {
    await createTopic(client, 't');
    await commit('t', 7);
    const partitions = [{ partitionIndex: 0 }, { partitionIndex: 9 }];
    const deleted = await client.request(OffsetDelete, 0, {
      groupId: 'g',
      topics: [{ name: 't', partitions }],
    });
    expect(deleted.topics[0]?.partitions.map(({ errorCode }) => errorCode)).toEqual([0, 3]);
    expect(await fetchCommittedOffsets()).toEqual([]);
  });

  test('are rejected for unknown partitions', async () => {
    expect(await commit('nowhere', 1)).toBe(3);
  });
});
