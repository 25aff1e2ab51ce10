import { beforeEach, describe, expect, test } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { GroupHarness } from '../../../../../support/coordinator/group-harness.ts';

let harness: GroupHarness;

beforeEach(async () => {
  harness = await GroupHarness.start();
});

/** Returns each member's epoch and assignment, such as `2: t[0,1]`. */
function describeAssignments(): { [memberId: string]: string } {
  const members = harness.consumerGroup()?.members ?? [];
  return Object.fromEntries(
    members.map(({ memberId, memberEpoch, assignment }) => {
      const topics = assignment.map(({ topicName, partitions }) => `${topicName}[${[...partitions].sort()}]`);
      return [memberId, `${memberEpoch}: ${topics.join(' ')}`];
    }),
  );
}

describe('joining a consumer group', () => {
  test('assigns all partitions to the first member at epoch 2', () => {
    expect(harness.joinConsumerGroup('a')).toEqual({
      error: 'NONE',
      message: null,
      memberId: 'a',
      epoch: 2,
      intervalMs: 5000,
      has: 't[0,1]',
    });
    expect(harness.consumerGroup()).toMatchObject({ state: 'Stable', groupEpoch: 2, assignmentEpoch: 2 });
  });

  test('generates an ID for a member without one', () => {
    const { memberId } = harness.joinConsumerGroup('');
    expect(memberId).toMatch(/^[\w-]{22}$/);
    expect(describeAssignments()).toEqual({ [memberId]: '2: t[0,1]' });
  });

  test('assigns a partition to a second member only after the first has revoked it', async () => {
    harness.joinConsumerGroup('a');
    await harness.clock.advance(1000);
    expect(harness.joinConsumerGroup('b')).toMatchObject({ epoch: 3, has: '' });
    expect(harness.consumerGroup()?.state).toBe('Reconciling');
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 2, has: 't[0]' });
    expect(harness.heartbeat('b', 3)).toMatchObject({ epoch: 3, has: null });
    expect(harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0) })).toMatchObject({
      epoch: 3,
      has: null,
    });
    expect(harness.heartbeat('b', 3)).toMatchObject({ epoch: 3, has: 't[1]' });
    expect(harness.consumerGroup()?.state).toBe('Stable');
  });

  test('keeps the assignment when a member rejoins after a lost response', () => {
    harness.joinConsumerGroup('a');
    expect(harness.joinConsumerGroup('a')).toMatchObject({ error: 'NONE', epoch: 2, has: 't[0,1]' });
    expect(harness.consumerGroup()?.groupEpoch).toBe(2);
  });

  test('defers assignment for a member that joins within the assignment interval', async () => {
    harness.joinConsumerGroup('a');
    expect(harness.joinConsumerGroup('b')).toMatchObject({ epoch: 2, has: '' });
    expect(harness.consumerGroup()).toMatchObject({ state: 'Assigning', groupEpoch: 3, assignmentEpoch: 2 });
    await harness.clock.advance(1000);
    expect(harness.heartbeat('a', 2)).toMatchObject({ has: 't[0]' });
    expect(harness.consumerGroup()?.assignmentEpoch).toBe(3);
  });

  test('rejects a new member beyond the group size limit', () => {
    for (const memberId of ['a', 'b', 'c']) harness.joinConsumerGroup(memberId);
    expect(harness.joinConsumerGroup('d')).toMatchObject({
      error: 'GROUP_MAX_SIZE_REACHED',
      message: 'The consumer group has reached its maximum capacity of 3 members.',
    });
    expect(harness.joinConsumerGroup('a').error).toBe('NONE');
  });

  test('changes no state for a rejected request', () => {
    const before = harness.records().length;
    expect(harness.joinConsumerGroup('a', { subscribedTopicRegex: '(' }).error).toBe(
      'INVALID_REGULAR_EXPRESSION',
    );
    expect(harness.consumerGroup()).toBeUndefined();
    expect(harness.records()).toHaveLength(before);
  });
});

describe('member epochs', () => {
  test('writes no records for a heartbeat without changes', () => {
    harness.joinConsumerGroup('a');
    const before = harness.records().length;
    expect(harness.heartbeat('a', 2)).toMatchObject({ epoch: 2, has: null });
    expect(harness.records()).toHaveLength(before);
  });

  test.each([
    ['a greater epoch', 3, 'greater member epoch (3) than the one known by the group coordinator (2)'],
    ['a smaller epoch', 1, 'smaller member epoch (1) than the one known by the group coordinator (2)'],
  ])('fences a heartbeat with %s', (_, epoch, expectedMessage) => {
    harness.joinConsumerGroup('a');
    const { error, message } = harness.heartbeat('a', epoch);
    expect(error).toBe('FENCED_MEMBER_EPOCH');
    expect(message).toContain(expectedMessage);
  });

  test('accepts the previous epoch only if the member reports a subset of its assignment', async () => {
    harness.joinConsumerGroup('a');
    await harness.clock.advance(1000);
    harness.joinConsumerGroup('b');
    harness.heartbeat('a', 2);
    harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0) });
    expect(harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0) })).toMatchObject({
      error: 'NONE',
      epoch: 3,
    });
    expect(harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0, 1) }).error).toBe(
      'FENCED_MEMBER_EPOCH',
    );
    expect(harness.heartbeat('a', 2).error).toBe('FENCED_MEMBER_EPOCH');
  });

  test('rejects an unknown group or member', () => {
    expect(harness.heartbeat('a', 1)).toMatchObject({
      error: 'GROUP_ID_NOT_FOUND',
      message: 'Consumer group g not found.',
    });
    harness.joinConsumerGroup('a');
    expect(harness.heartbeat('x', 2)).toMatchObject({
      error: 'UNKNOWN_MEMBER_ID',
      message: 'Member x is not a member of group g.',
    });
  });
});

describe('leaving a consumer group', () => {
  test("releases the member's partitions immediately", async () => {
    harness.joinConsumerGroup('a');
    harness.joinConsumerGroup('b');
    await harness.clock.advance(1000);
    expect(harness.heartbeat('a', -1)).toMatchObject({ error: 'NONE', epoch: -1, intervalMs: 0 });
    expect(harness.heartbeat('b', 2)).toMatchObject({ has: 't[0,1]' });
    expect(harness.heartbeat('a', 2).error).toBe('UNKNOWN_MEMBER_ID');
  });

  test('keeps the group as Empty after its last member leaves', () => {
    harness.joinConsumerGroup('a');
    harness.heartbeat('a', -1);
    expect(harness.consumerGroup()).toMatchObject({ state: 'Empty', groupEpoch: 3, members: [] });
  });

  test('fences a member whose session times out', async () => {
    harness.joinConsumerGroup('a');
    await harness.clock.advance(44_999);
    expect(harness.heartbeat('a', 2).error).toBe('NONE');
    await harness.clock.advance(45_000);
    expect(harness.consumerGroup()?.state).toBe('Empty');
  });

  test('fences a member that does not revoke partitions within its rebalance timeout', async () => {
    harness.joinConsumerGroup('a', { rebalanceTimeoutMs: 2000 });
    await harness.clock.advance(1000);
    harness.joinConsumerGroup('b');
    harness.heartbeat('a', 2);
    await harness.clock.advance(1999);
    expect(harness.heartbeat('a', 2).error).toBe('NONE');
    await harness.clock.advance(1);
    expect(harness.heartbeat('a', 2).error).toBe('UNKNOWN_MEMBER_ID');
    await harness.clock.advance(1000);
    expect(harness.heartbeat('b', 3)).toMatchObject({ has: 't[0,1]' });
  });

  test('cancels the rebalance timeout once the partitions are revoked', async () => {
    harness.joinConsumerGroup('a', { rebalanceTimeoutMs: 2000 });
    await harness.clock.advance(1000);
    harness.joinConsumerGroup('b');
    harness.heartbeat('a', 2);
    harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0) });
    await harness.clock.advance(3000);
    expect(harness.heartbeat('a', 3).error).toBe('NONE');
  });

  test('retries fencing if the log append fails', async () => {
    harness.joinConsumerGroup('a');
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    await harness.clock.advance(45_000);
    expect(harness.consumerGroup()?.state).toBe('Stable');
    await harness.clock.advance(500);
    expect(harness.consumerGroup()?.state).toBe('Empty');
  });
});

describe('static members', () => {
  const instance = { instanceId: 'i' };

  test('passes the assignment to a new member with the same instance ID, without a rebalance', () => {
    harness.joinConsumerGroup('a', instance);
    expect(harness.heartbeat('a', -2, instance)).toMatchObject({ error: 'NONE', epoch: -2 });
    expect(describeAssignments()).toEqual({ a: '-2: t[0,1]' });
    expect(harness.joinConsumerGroup('b', instance)).toMatchObject({
      error: 'NONE',
      epoch: 2,
      has: 't[0,1]',
    });
    expect(describeAssignments()).toEqual({ b: '2: t[0,1]' });
    expect(harness.consumerGroup()?.groupEpoch).toBe(2);
  });

  test('removes a member that does not return within its session timeout', async () => {
    harness.joinConsumerGroup('a', instance);
    harness.heartbeat('a', -2, instance);
    await harness.clock.advance(45_000);
    expect(harness.consumerGroup()?.state).toBe('Empty');
  });

  test('rejects other members that use an instance ID still in use', () => {
    harness.joinConsumerGroup('a', instance);
    expect(harness.joinConsumerGroup('b', instance)).toMatchObject({
      error: 'UNRELEASED_INSTANCE_ID',
      message:
        'Static member b with instance id i cannot join the group because the instance id is owned by a member.',
    });
    expect(harness.heartbeat('b', 2, instance)).toMatchObject({
      error: 'FENCED_INSTANCE_ID',
      message: 'Static member b with instance id i was fenced by member a.',
    });
    expect(harness.heartbeat('b', -1, instance).error).toBe('FENCED_INSTANCE_ID');
    expect(harness.heartbeat('a', 2, { instanceId: 'x' })).toMatchObject({
      error: 'UNKNOWN_MEMBER_ID',
      message: 'Instance id x is unknown.',
    });
  });

  test('releases the instance ID on a permanent leave', async () => {
    harness.joinConsumerGroup('a', instance);
    expect(harness.heartbeat('a', -1, instance).error).toBe('NONE');
    await harness.clock.advance(1000);
    expect(harness.joinConsumerGroup('b', instance)).toMatchObject({ error: 'NONE', has: 't[0,1]' });
  });
});

test('emits an event with a reason for every group state change', async () => {
  const seen: AnyEvent[] = [];
  harness.bus.subscribe((event) => seen.push(event));
  harness.joinConsumerGroup('a');
  await harness.clock.advance(1000);
  harness.joinConsumerGroup('b');
  harness.heartbeat('a', -1);
  await harness.clock.advance(1000);
  harness.heartbeat('b', 3);
  harness.heartbeat('b', -1);
  const changes = seen.flatMap((event) => (event.type === 'group.stateChanged' ? [event.data] : []));
  expect(changes.map(({ from, to, members }) => `${from} ${to} ${members}`)).toEqual([
    'Dead Stable 1',
    'Stable Reconciling 2',
    'Reconciling Assigning 1',
    'Assigning Stable 1',
    'Stable Empty 0',
  ]);
  expect(changes[0]?.reason).toBe('member a sent a heartbeat');
});
