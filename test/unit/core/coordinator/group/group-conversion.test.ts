import { describe, expect, test } from 'vitest';
import {
  readEmbeddedAssignment,
  writeEmbeddedAssignment,
} from '#core/coordinator/group/embedded-protocol.ts';
import type { JoinRequest } from '#core/coordinator/group/group-requests.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import { ConsumerProtocolSubscription } from '#core/protocol/stored/consumer-protocol.ts';
import { createConsumerGroupConfig, GroupHarness } from '../../../../support/coordinator/group-harness.ts';

const SUBSCRIPTION = encodeStored(ConsumerProtocolSubscription, 1, { topics: ['t'] });
const RANGE: Partial<JoinRequest> = { protocols: [{ name: 'range', metadata: SUBSCRIPTION }] };

/** Creates a classic group whose only member owns all of `t`. Returns the member ID. */
async function createClassicGroup(
  harness: GroupHarness,
  overrides: Partial<JoinRequest> = {},
): Promise<string> {
  const joining = harness.join({ ...RANGE, ...overrides });
  await harness.clock.advance(0);
  const { memberId, generationId } = await joining;
  const all = writeEmbeddedAssignment(SUBSCRIPTION, [{ topic: 't', partitions: [0, 1] }]);
  await harness.groups.sync({
    groupId: 'g',
    generationId,
    memberId,
    groupInstanceId: overrides.groupInstanceId ?? null,
    protocolType: null,
    protocolName: null,
    assignments: [{ memberId, assignment: all }],
  });
  return memberId;
}

async function syncAssignment(
  harness: GroupHarness,
  memberId: string,
  generationId: number,
): Promise<string> {
  const { error, assignment } = await harness.sync(memberId, generationId);
  const read = readEmbeddedAssignment(assignment)?.assignedPartitions ?? [];
  return `${error} ${read.map(({ topic, partitions }) => `${topic}[${[...partitions].sort()}]`).join(' ')}`;
}

function sendClassicHeartbeat(harness: GroupHarness, memberId: string, generationId: number): string {
  return harness.groups.heartbeat('g', { memberId, generationId, groupInstanceId: null });
}

describe('a classic group', () => {
  test('upgrades online when a consumer-protocol member joins', async () => {
    const harness = await GroupHarness.start();
    const classic = await createClassicGroup(harness);
    expect(harness.joinConsumerGroup('b')).toMatchObject({ error: 'NONE', epoch: 2, has: '' });
    expect(harness.groups.describe('g')).toMatchObject({ isConsumerGroup: true });
    expect(harness.consumerGroup()).toMatchObject({ state: 'Reconciling', groupEpoch: 2 });

    expect(sendClassicHeartbeat(harness, classic, 1)).toBe('REBALANCE_IN_PROGRESS');
    const rejoined = await harness.join({ ...RANGE, memberId: classic });
    expect(rejoined).toMatchObject({ error: 'NONE', generationId: 2, protocolName: 'range', members: [] });
    expect(await syncAssignment(harness, classic, 2)).toBe('NONE t[0]');
    expect(harness.heartbeat('b', 2)).toMatchObject({ has: 't[1]' });
    expect(harness.consumerGroup()?.state).toBe('Stable');
  });

  test('is restored by a downgrade when the last consumer-protocol member leaves', async () => {
    const harness = await GroupHarness.start();
    const classic = await createClassicGroup(harness);
    harness.joinConsumerGroup('b');
    await harness.join({ ...RANGE, memberId: classic });
    await harness.sync(classic, 2);
    expect(harness.heartbeat('b', -1).error).toBe('NONE');
    expect(harness.consumerGroup()).toBeUndefined();
    expect(harness.groups.describe('g').group).toMatchObject({ state: 'PreparingRebalance' });
    expect(sendClassicHeartbeat(harness, classic, 2)).toBe('REBALANCE_IN_PROGRESS');
    const joining = harness.join({ ...RANGE, memberId: classic });
    await harness.clock.advance(0);
    expect(await joining).toMatchObject({ error: 'NONE', generationId: 3, leader: classic });
  });

  test('survives a restart after an upgrade and after a downgrade', async () => {
    const harness = await GroupHarness.start();
    const classic = await createClassicGroup(harness);
    harness.joinConsumerGroup('b');
    const before = harness.consumerGroup();
    await harness.restart();
    expect(harness.consumerGroup()).toEqual(before);
    harness.heartbeat('b', -1);
    await harness.restart();
    expect(harness.groups.describe('g').group).toMatchObject({
      state: 'Stable',
      members: [{ memberId: classic }],
    });
  });

  test('is replaced by a consumer group if empty', async () => {
    const harness = await GroupHarness.start();
    const classic = await createClassicGroup(harness);
    harness.groups.leave('g', [{ memberId: classic, groupInstanceId: null }]);
    expect(harness.joinConsumerGroup('b')).toMatchObject({ error: 'NONE', epoch: 2, has: 't[0,1]' });
    expect(harness.groups.describe('g')).toMatchObject({ group: undefined, isConsumerGroup: true });
  });

  test.each([
    [
      'with no topic subscriptions',
      { protocolType: 'connect' },
      'the group does not use the consumer embedded protocol',
    ],
    [
      'with malformed member metadata',
      { protocols: [{ name: 'range', metadata: Buffer.from('m') }] },
      'the embedded consumer protocol is malformed',
    ],
  ])('%s is not upgraded', async (_, overrides, reason) => {
    const harness = await GroupHarness.start();
    await createClassicGroup(harness, overrides);
    expect(harness.joinConsumerGroup('b')).toMatchObject({
      error: 'GROUP_ID_NOT_FOUND',
      message: `Cannot upgrade classic group g to consumer group because ${reason}.`,
    });
    expect(harness.groups.describe('g').group?.state).toBe('Stable');
  });
});

test('pending classic joins get REBALANCE_IN_PROGRESS even if the upgrade fails', async () => {
  const harness = await GroupHarness.start();
  await createClassicGroup(harness, { protocols: [{ name: 'range', metadata: Buffer.from('m') }] });
  const waiting = harness.join({ protocols: [{ name: 'range', metadata: SUBSCRIPTION }] });
  expect(harness.joinConsumerGroup('b').error).toBe('GROUP_ID_NOT_FOUND');
  expect(await waiting).toMatchObject({ error: 'REBALANCE_IN_PROGRESS' });
  expect(harness.groups.describe('g').group).toMatchObject({ state: 'PreparingRebalance' });
});

describe('the migration policy', () => {
  test.each([
    ['disabled', 'online upgrade is disabled'],
    ['downgrade', 'online upgrade is disabled'],
  ] as const)('"%s" prevents an upgrade', async (migrationPolicy, reason) => {
    const harness = await GroupHarness.start({ consumer: createConsumerGroupConfig({ migrationPolicy }) });
    await createClassicGroup(harness);
    expect(harness.joinConsumerGroup('b').message).toBe(
      `Cannot upgrade classic group g to consumer group because ${reason}.`,
    );
  });

  test('"upgrade" prevents a downgrade', async () => {
    const harness = await GroupHarness.start({
      consumer: createConsumerGroupConfig({ migrationPolicy: 'upgrade' }),
    });
    await createClassicGroup(harness);
    harness.joinConsumerGroup('b');
    harness.heartbeat('b', -1);
    expect(harness.consumerGroup()?.members).toHaveLength(1);
  });
});

describe('members of the classic protocol in a consumer group', () => {
  async function createMixedGroup(): Promise<{ world: GroupHarness; classic: string }> {
    const harness = await GroupHarness.start();
    harness.joinConsumerGroup('a');
    await harness.clock.advance(1000);
    const { memberId, generationId, error } = await harness.join(RANGE);
    expect({ generationId, error }).toEqual({ generationId: 3, error: 'NONE' });
    return { world: harness, classic: memberId };
  }

  test('receive partitions after other members revoke them', async () => {
    const { world: harness, classic } = await createMixedGroup();
    expect(await syncAssignment(harness, classic, 3)).toBe('NONE ');
    expect(harness.heartbeat('a', 2)).toMatchObject({ has: 't[0]' });
    harness.heartbeat('a', 2, { topicPartitions: harness.ownedPartitions(0) });
    expect(sendClassicHeartbeat(harness, classic, 3)).toBe('REBALANCE_IN_PROGRESS');
    expect(await harness.join({ ...RANGE, memberId: classic })).toMatchObject({ generationId: 3 });
    expect(await syncAssignment(harness, classic, 3)).toBe('NONE t[1]');
  });

  test('are removed when their session times out', async () => {
    const { world: harness, classic } = await createMixedGroup();
    await harness.clock.advance(10_000);
    expect(sendClassicHeartbeat(harness, classic, 3)).toBe('UNKNOWN_MEMBER_ID');
    expect(harness.consumerGroup()?.members.map(({ memberId }) => memberId)).toEqual(['a']);
  });

  test.each([
    ['NOT_ENOUGH_REPLICAS', 'COORDINATOR_NOT_AVAILABLE'],
    ['KAFKA_STORAGE_ERROR', 'NOT_COORDINATOR'],
  ] as const)('stays in the group if the append for LeaveGroup fails with %s', async (cause, error) => {
    const { world: harness, classic } = await createMixedGroup();
    harness.log.injectedErrors.push(cause);
    expect(harness.groups.leave('g', [{ memberId: classic, groupInstanceId: null }])).toEqual({
      error,
      members: [],
    });
    expect(harness.consumerGroup()?.members).toHaveLength(2);
  });

  test('can leave with LeaveGroup', async () => {
    const { world: harness, classic } = await createMixedGroup();
    const left = harness.groups.leave('g', [
      { memberId: classic, groupInstanceId: null },
      { memberId: 'nobody', groupInstanceId: null },
    ]);
    expect(left.members.map(({ error }) => error)).toEqual(['NONE', 'UNKNOWN_MEMBER_ID']);
    expect(harness.consumerGroup()?.members).toHaveLength(1);
  });

  test.each([
    ['another protocol type', { protocolType: 'connect' }, 'INCONSISTENT_GROUP_PROTOCOL'],
    [
      'a protocol that another member does not support',
      { protocols: [{ name: 'sticky', metadata: SUBSCRIPTION }] },
      'INCONSISTENT_GROUP_PROTOCOL',
    ],
    ['no member id where one is needed', { requiresKnownMemberId: true }, 'MEMBER_ID_REQUIRED'],
  ])('are rejected with %s', async (_, overrides, error) => {
    const { world: harness } = await createMixedGroup();
    expect((await harness.join({ ...RANGE, ...overrides })).error).toBe(error);
  });

  test('downgrade the group by replacing its last static consumer-protocol member', async () => {
    const harness = await GroupHarness.start();
    harness.joinConsumerGroup('a', { instanceId: 'i' });
    const joined = await harness.join({ ...RANGE, groupInstanceId: 'i' });
    expect(joined).toMatchObject({ error: 'NONE', generationId: 2 });
    expect(harness.groups.describe('g').group).toMatchObject({
      state: 'Stable',
      members: [{ memberId: joined.memberId, groupInstanceId: 'i' }],
    });
    await harness.restart();
    expect(harness.groups.describe('g').group?.members).toHaveLength(1);
  });
});
