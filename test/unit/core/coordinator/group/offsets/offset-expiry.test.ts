import { beforeEach, describe, expect, test } from 'vitest';
import type { CommitRequest } from '#core/coordinator/group/group-requests.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import { ConsumerProtocolSubscription } from '#core/protocol/stored/consumer-protocol.ts';
import { GroupHarness } from '../../../../../support/coordinator/group-harness.ts';

const RETENTION_MS = 60_000;
const CHECK_MS = 10_000;

let harness: GroupHarness;

beforeEach(async () => {
  harness = await GroupHarness.start({
    offsetsRetentionMs: RETENTION_MS,
    offsetsRetentionCheckIntervalMs: CHECK_MS,
  });
});

function commit(topic: string, overrides: Partial<CommitRequest> = {}): string | undefined {
  return harness.groups.commitOffsets({
    groupId: 'g',
    generationId: -1,
    memberId: '',
    groupInstanceId: null,
    supportsMemberEpochs: true,
    retentionMs: -1,
    offsets: [{ topic, partition: 0, offset: 7, leaderEpoch: -1, metadata: '' }],
    ...overrides,
  })[0]?.error;
}

/** Returns the topics for which the group has a committed offset. */
function listCommittedTopics(): string[] {
  return harness.fetch(null).offsets.map(({ topic }) => topic);
}

function listGroups(): string[] {
  return harness.groups.list().groups.map(({ groupId, type, state }) => `${groupId} ${type} ${state}`);
}

/** Creates a stable classic group with one member subscribed to `t`. Returns the member ID. */
async function joinSubscriber(): Promise<string> {
  const metadata = encodeStored(ConsumerProtocolSubscription, 0, { topics: ['t'] });
  const joining = harness.join({ protocols: [{ name: 'range', metadata }], sessionTimeoutMs: 1_800_000 });
  await harness.clock.advance(0);
  const { memberId } = await joining;
  await harness.sync(memberId, 1);
  return memberId;
}

describe('offsets of a group that never had members', () => {
  test('expire by commit time, and the group is deleted with the last one', async () => {
    commit('t');
    await harness.clock.advance(30_000);
    commit('u');
    await harness.clock.advance(30_000);
    expect(listCommittedTopics()).toEqual(['u']);
    await harness.clock.advance(30_000);
    expect(listCommittedTopics()).toEqual([]);
    expect(listGroups()).toEqual([]);
    expect(harness.records().at(-1)).toEqual({ kind: 'group', group: 'g', value: null });
  });

  test('stay expired after a restart', async () => {
    commit('t');
    await harness.clock.advance(RETENTION_MS);
    await harness.restart();
    expect(listCommittedTopics()).toEqual([]);
    expect(listGroups()).toEqual([]);
  });

  test('use the retention time of their commit request, if set', async () => {
    commit('t', { retentionMs: 5000 });
    commit('u', { retentionMs: 200_000 });
    await harness.clock.advance(CHECK_MS);
    expect(listCommittedTopics()).toEqual(['u']);
    await harness.clock.advance(RETENTION_MS);
    expect(listCommittedTopics()).toEqual(['u']);
  });

  test('do not expire while a transactional commit is pending', async () => {
    commit('t');
    harness.groups.commitTransactionalOffsets({
      groupId: 'g',
      generationId: -1,
      memberId: '',
      groupInstanceId: null,
      producerId: 1000,
      producerEpoch: 0,
      offsets: [{ topic: 't', partition: 0, offset: 8, leaderEpoch: -1, metadata: '' }],
    });
    await harness.clock.advance(2 * RETENTION_MS);
    expect(listCommittedTopics()).toEqual(['t']);
    expect(listGroups()).toEqual(['g classic Empty']);
    await harness.groups.completeTransaction({
      partition: 0,
      producerId: 1000,
      producerEpoch: 0,
      coordinatorEpoch: 0,
      transactionVersion: 1,
      isCommit: false,
    });
    await harness.clock.advance(CHECK_MS);
    expect(listGroups()).toEqual([]);
  });

  test('expire at the next check if the tombstone append fails', async () => {
    commit('t');
    await harness.clock.advance(RETENTION_MS - 1);
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    await harness.clock.advance(1);
    expect(listCommittedTopics()).toEqual(['t']);
    await harness.clock.advance(CHECK_MS);
    expect(listCommittedTopics()).toEqual([]);
  });
});

describe('offsets of a classic group', () => {
  test('expire only for unsubscribed topics while the group has members', async () => {
    const memberId = await joinSubscriber();
    const identity = { generationId: 1, memberId };
    commit('t', identity);
    commit('other', identity);
    await harness.clock.advance(2 * RETENTION_MS);
    expect(listCommittedTopics()).toEqual(['t']);
  });

  test('expire one retention period after the group becomes empty', async () => {
    const memberId = await joinSubscriber();
    commit('t', { generationId: 1, memberId });
    await harness.clock.advance(2 * RETENTION_MS);
    harness.groups.leave('g', [{ memberId, groupInstanceId: null }]);
    await harness.clock.advance(RETENTION_MS - CHECK_MS);
    expect(listCommittedTopics()).toEqual(['t']);
    await harness.clock.advance(CHECK_MS);
    expect(listCommittedTopics()).toEqual([]);
    expect(listGroups()).toEqual([]);
  });

  test('do not expire if the subscriptions cannot be parsed', async () => {
    const memberId = await harness.createStableMember();
    commit('other', { generationId: 1, memberId });
    for (let i = 0; i < 20; i++) {
      await harness.clock.advance(9000);
      harness.groups.heartbeat('g', { memberId, generationId: 1, groupInstanceId: null });
    }
    expect(listCommittedTopics()).toEqual(['other']);
  });
});

describe('offsets of a consumer group', () => {
  test('expire only for unsubscribed topics while the group has members', async () => {
    harness.joinConsumerGroup('a');
    commit('t', { generationId: 2, memberId: 'a' });
    commit('other', { generationId: 2, memberId: 'a' });
    for (let i = 0; i < 4; i++) {
      await harness.clock.advance(30_000);
      harness.heartbeat('a', 2);
    }
    expect(listCommittedTopics()).toEqual(['t']);
  });

  test('expire by commit time in an empty group, which is then deleted', async () => {
    harness.joinConsumerGroup('a');
    commit('t', { generationId: 2, memberId: 'a' });
    harness.heartbeat('a', -1);
    await harness.clock.advance(RETENTION_MS);
    expect(listCommittedTopics()).toEqual([]);
    expect(listGroups()).toEqual([]);
    expect(harness.records().at(-1)).toEqual({ kind: 'groupEpoch', group: 'g', value: null });
    await harness.restart();
    expect(listGroups()).toEqual([]);
  });
});

test('deletes empty groups without offsets at the next expiry check', async () => {
  harness.joinConsumerGroup('a');
  harness.heartbeat('a', -1);
  const memberId = await (async () => {
    const joining = harness.join({ groupId: 'h' });
    await harness.clock.advance(0);
    return (await joining).memberId;
  })();
  harness.groups.leave('h', [{ memberId, groupInstanceId: null }]);
  expect(listGroups()).toEqual(['g consumer Empty', 'h classic Empty']);
  await harness.clock.advance(CHECK_MS);
  expect(listGroups()).toEqual([]);
});
