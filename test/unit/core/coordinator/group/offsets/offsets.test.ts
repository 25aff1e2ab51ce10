import { beforeEach, describe, expect, test } from 'vitest';
import type { CommitRequest } from '#core/coordinator/group/group-requests.ts';
import { GroupHarness } from '../../../../../support/coordinator/group-harness.ts';

let harness: GroupHarness;

beforeEach(async () => {
  harness = await GroupHarness.start();
});

const TOPIC_PARTITION = { topic: 't', partition: 0 };
const NO_MEMBER = { generationId: -1, memberId: '', groupInstanceId: null };

function commit(offset: number, overrides: Partial<CommitRequest> = {}): string | undefined {
  return harness.groups.commitOffsets({
    groupId: 'g',
    ...NO_MEMBER,
    supportsMemberEpochs: false,
    retentionMs: -1,
    offsets: [{ ...TOPIC_PARTITION, offset, leaderEpoch: -1, metadata: '' }],
    ...overrides,
  })[0]?.error;
}

function commitInTransaction(offset: number, producerId = 1000): string | undefined {
  return harness.groups.commitTransactionalOffsets({
    groupId: 'g',
    ...NO_MEMBER,
    producerId,
    producerEpoch: 0,
    offsets: [{ ...TOPIC_PARTITION, offset, leaderEpoch: -1, metadata: '' }],
  })[0]?.error;
}

function end(isCommit: boolean, producerId = 1000): string {
  const marker = { partition: 0, producerId, producerEpoch: 0, coordinatorEpoch: 0, transactionVersion: 1 };
  const error = harness.groups.completeTransaction({ ...marker, isCommit });
  return error instanceof Promise ? 'waiting for replication' : error;
}

function fetchCommitted(requireStable = false) {
  const { offset, error } = harness.fetch([TOPIC_PARTITION], requireStable).offsets[0] ?? {};
  return { offset, error };
}

describe('non-transactional offset commits', () => {
  test('returns the committed offset after a restart', async () => {
    expect(fetchCommitted()).toEqual({ offset: -1, error: 'NONE' });
    expect(commit(7)).toBe('NONE');
    await harness.restart();
    expect(fetchCommitted()).toEqual({ offset: 7, error: 'NONE' });
    expect(harness.groups.describe('g').group?.state).toBe('Empty');
  });

  test('does not validate offsets against the log', () => {
    expect(commit(-5)).toBe('NONE');
    expect(fetchCommitted().offset).toBe(-5);
  });

  test.each([
    ['a generation of a group that does not exist', { generationId: 3, memberId: 'm' }, 'ILLEGAL_GENERATION'],
    [
      'the same under the newer name',
      { generationId: 3, memberId: 'm', supportsMemberEpochs: true },
      'GROUP_ID_NOT_FOUND',
    ],
  ])('rejects %s', (_, overrides, error) => {
    expect(commit(1, overrides)).toBe(error);
  });

  test('rejects only the partition with oversized metadata', () => {
    const offsets = [
      { ...TOPIC_PARTITION, offset: 1, leaderEpoch: -1, metadata: 'm'.repeat(4097) },
      { topic: 't', partition: 1, offset: 2, leaderEpoch: -1, metadata: '' },
    ];
    const results = harness.groups.commitOffsets({
      groupId: 'g',
      ...NO_MEMBER,
      supportsMemberEpochs: false,
      retentionMs: -1,
      offsets,
    });
    expect(results.map(({ error }) => error)).toEqual(['OFFSET_METADATA_TOO_LARGE', 'NONE']);
    expect(harness.fetch(null, false).offsets).toMatchObject([{ partition: 1, offset: 2 }]);
  });

  test('accepts commits to an active group only from members of the current generation', async () => {
    const memberId = await harness.createStableMember();
    expect(commit(1)).toBe('UNKNOWN_MEMBER_ID');
    expect(commit(1, { memberId, generationId: 2 })).toBe('ILLEGAL_GENERATION');
    expect(commit(1, { memberId: 'other', generationId: 1 })).toBe('UNKNOWN_MEMBER_ID');
    expect(commit(1, { memberId, generationId: 1, groupInstanceId: 'i' })).toBe('UNKNOWN_MEMBER_ID');
    expect(commit(3, { memberId, generationId: 1 })).toBe('NONE');
  });

  test('rejects commits while the group is waiting for its assignment', async () => {
    const joining = harness.join();
    await harness.clock.advance(0);
    const { memberId } = await joining;
    expect(commit(1, { memberId, generationId: 1 })).toBe('REBALANCE_IN_PROGRESS');
  });
});

describe('transactional offset commits', () => {
  test('are invisible, and reported as unstable, until the COMMIT marker', () => {
    commit(1);
    expect(commitInTransaction(5)).toBe('NONE');
    expect(fetchCommitted()).toEqual({ offset: 1, error: 'NONE' });
    expect(fetchCommitted(true)).toEqual({ offset: -1, error: 'UNSTABLE_OFFSET_COMMIT' });
    expect(end(true)).toBe('NONE');
    expect(fetchCommitted(true)).toEqual({ offset: 5, error: 'NONE' });
  });

  test('are discarded by an ABORT marker', () => {
    commitInTransaction(5);
    end(false);
    expect(fetchCommitted(true)).toEqual({ offset: -1, error: 'NONE' });
  });

  test('do not overwrite a later non-transactional commit', () => {
    commitInTransaction(5);
    commit(9);
    end(true);
    expect(fetchCommitted().offset).toBe(9);
  });

  test.each([true, false])(
    'complete correctly if the coordinator restarts before the marker (commit: %s)',
    async (isCommit) => {
      commitInTransaction(5);
      await harness.restart();
      expect(fetchCommitted(true).error).toBe('UNSTABLE_OFFSET_COMMIT');
      end(isCommit);
      await harness.restart();
      expect(fetchCommitted(true)).toEqual({ offset: isCommit ? 5 : -1, error: 'NONE' });
    },
  );
});

describe('offsets in a consumer group', () => {
  const commitAs = (memberId: string, epoch: number, partition = 0): string | undefined =>
    commit(1, {
      memberId,
      generationId: epoch,
      supportsMemberEpochs: true,
      offsets: [{ topic: 't', partition, offset: 1, leaderEpoch: -1, metadata: '' }],
    });

  beforeEach(() => {
    harness.joinConsumerGroup('a');
  });

  test('requires a known member and its epoch to commit', () => {
    expect(commitAs('a', 2)).toBe('NONE');
    expect(commitAs('a', 1)).toBe('STALE_MEMBER_EPOCH');
    expect(commitAs('a', 3)).toBe('STALE_MEMBER_EPOCH');
    expect(commitAs('a', -1)).toBe('STALE_MEMBER_EPOCH');
    expect(commitAs('x', 2)).toBe('UNKNOWN_MEMBER_ID');
    expect(commit(1, { supportsMemberEpochs: true })).toBe('UNKNOWN_MEMBER_ID');
  });

  test('accepts an older epoch for partitions that the member has owned since that epoch', async () => {
    await harness.clock.advance(1000);
    harness.joinConsumerGroup('b');
    harness.heartbeat('a', 2);
    expect(harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0) }).epoch).toBe(3);
    expect(commitAs('a', 2, 0)).toBe('NONE');
    expect(commitAs('a', 2, 1)).toBe('STALE_MEMBER_EPOCH');
    expect(commitAs('a', 1, 0)).toBe('STALE_MEMBER_EPOCH');
  });

  test('rejects request versions without member epochs', () => {
    expect(commit(1, { memberId: 'a', generationId: 2 })).toBe('UNSUPPORTED_VERSION');
  });

  test('returns ILLEGAL_GENERATION for a stale epoch in a transactional commit', () => {
    const inTransaction = (memberId: string, generationId: number): string | undefined =>
      harness.groups.commitTransactionalOffsets({
        groupId: 'g',
        generationId,
        memberId,
        groupInstanceId: null,
        producerId: 1000,
        producerEpoch: 0,
        offsets: [{ ...TOPIC_PARTITION, offset: 1, leaderEpoch: -1, metadata: '' }],
      })[0]?.error;
    expect(inTransaction('a', 2)).toBe('NONE');
    expect(inTransaction('a', 1)).toBe('ILLEGAL_GENERATION');
    expect(inTransaction('x', 2)).toBe('UNKNOWN_MEMBER_ID');
    expect(inTransaction('', -1)).toBe('NONE');
  });

  test('accepts a commit without a member ID when the group is empty', () => {
    harness.heartbeat('a', -1);
    expect(commit(4)).toBe('NONE');
    expect(commitAs('a', 3)).toBe('UNKNOWN_MEMBER_ID');
  });

  test.each([
    ['the member at its epoch', 'a', 2, 'NONE'],
    ['the member at another epoch', 'a', 1, 'STALE_MEMBER_EPOCH'],
    ['a stranger', 'x', 2, 'UNKNOWN_MEMBER_ID'],
    ['no member ID or epoch', null, -1, 'NONE'],
    ['an epoch without a member ID', null, 2, 'UNKNOWN_SERVER_ERROR'],
  ] as const)('validates an OffsetFetch from %s (member ID %s)', (_, memberId, memberEpoch, error) => {
    const request = {
      groupId: 'g',
      memberId,
      memberEpoch,
      partitions: [TOPIC_PARTITION],
      requireStable: false,
    };
    expect(harness.groups.fetchOffsets(request).error).toBe(error);
  });
});

describe('deleting offsets', () => {
  const remove = (...topics: string[]) =>
    harness.groups.deleteOffsets(
      'g',
      topics.map((topic) => ({ topic, partition: 0 })),
    );

  test('is rejected for subscribed topics and succeeds for the others', async () => {
    harness.joinConsumerGroup('a');
    const offsets = ['t', 'u'].map((topic) => ({
      topic,
      partition: 0,
      offset: 1,
      leaderEpoch: -1,
      metadata: '',
    }));
    commit(1, { memberId: 'a', generationId: 2, supportsMemberEpochs: true, offsets });
    expect(remove('t', 'u')).toEqual({ error: 'NONE', errors: ['GROUP_SUBSCRIBED_TO_TOPIC', 'NONE'] });
    await harness.restart();
    expect(harness.fetch(null).offsets.map(({ topic }) => topic)).toEqual(['t']);
    harness.heartbeat('a', -1);
    expect(remove('t')).toEqual({ error: 'NONE', errors: ['NONE'] });
  });

  test('is rejected for an unknown group and for a non-empty group of another protocol type', async () => {
    expect(remove('t').error).toBe('GROUP_ID_NOT_FOUND');
    const joining = harness.join({ protocolType: 'connect' });
    await harness.clock.advance(0);
    await joining;
    expect(remove('t').error).toBe('NON_EMPTY_GROUP');
  });

  test('also removes pending transactional offsets', () => {
    commitInTransaction(5);
    expect(remove('t')).toEqual({ error: 'NONE', errors: ['NONE'] });
    end(true);
    expect(fetchCommitted()).toEqual({ offset: -1, error: 'NONE' });
  });
});

test("does not create a group if the commit's append fails", () => {
  harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
  expect(commit(1)).toBe('COORDINATOR_NOT_AVAILABLE');
  expect(harness.groups.list().groups).toEqual([]);
});

describe('deleting a topic', () => {
  function deleteTopic(): void {
    const { id } = harness.topics.byName('t') ?? { id: '' };
    harness.topics.remove('t');
    harness.groups.onTopicDeleted('t', id);
  }

  test('removes its offsets from a shard that loads later', async () => {
    commit(7);
    commitInTransaction(8);
    harness.groups.onResignation(0);
    deleteTopic();
    await harness.groups.onElection(0, 2);
    expect(fetchCommitted(true)).toEqual({ offset: -1, error: 'NONE' });
  });

  test('keeps the offsets of a new topic with the same name when a shard loads', async () => {
    deleteTopic();
    harness.topics.put('t', 2);
    commitInTransaction(8);
    end(true);
    await harness.groups.onElection(0, 1);
    expect(fetchCommitted().offset).toBe(8);
  });

  test('retries the tombstones while the partition is below its minimum ISR', async () => {
    commit(7);
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    deleteTopic();
    expect(fetchCommitted().offset).toBe(7);
    await harness.clock.advance(500);
    expect(fetchCommitted().offset).toBe(-1);
  });

  test('removes committed offsets only if the topic ID matches', async () => {
    commit(7);
    const { id } = harness.topics.byName('t') ?? { id: '' };
    harness.topics.remove('t');
    harness.groups.onTopicDeleted('t', 'AAAAAAAAAAAAAAAAAAAACQ');
    expect(fetchCommitted().offset).toBe(7);
    harness.groups.onTopicDeleted('t', id);
    await harness.restart();
    expect(fetchCommitted().offset).toBe(-1);
  });
});

describe('deleting a group', () => {
  test('removes its offsets durably', async () => {
    commit(7);
    expect(harness.groups.delete('g')).toBe('NONE');
    await harness.restart();
    expect(fetchCommitted().offset).toBe(-1);
    expect(harness.groups.describe('g').group).toBeUndefined();
    expect(harness.groups.delete('g')).toBe('GROUP_ID_NOT_FOUND');
  });

  test('is rejected while it has members', async () => {
    await harness.createStableMember();
    expect(harness.groups.delete('g')).toBe('NON_EMPTY_GROUP');
  });
});
