import { beforeEach, describe, expect, test } from 'vitest';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { GroupHarness } from '../../../../../support/coordinator/group-harness.ts';

let harness: GroupHarness;

beforeEach(async () => {
  harness = await GroupHarness.start();
});

describe('JoinGroup', () => {
  test('the first member of a group becomes its leader in generation 1', async () => {
    const joining = harness.join();
    await harness.clock.advance(0);
    const response = await joining;
    expect(response).toMatchObject({
      error: 'NONE',
      generationId: 1,
      protocolName: 'range',
      leader: response.memberId,
    });
    expect(response.members.map(({ memberId }) => memberId)).toEqual([response.memberId]);
  });

  test('accepts a member that lists a protocol twice', async () => {
    const range = { name: 'range', metadata: Buffer.from('m') };
    const joining = harness.join({ protocols: [range, range] });
    await harness.clock.advance(0);
    expect(await joining).toMatchObject({ error: 'NONE', generationId: 1, protocolName: 'range' });
  });

  test('returns MEMBER_ID_REQUIRED with an ID, then accepts a join with that ID', async () => {
    const first = await harness.join({ requiresKnownMemberId: true });
    expect(first).toMatchObject({ error: 'MEMBER_ID_REQUIRED', generationId: -1 });
    const joining = harness.join({ requiresKnownMemberId: true, memberId: first.memberId });
    await harness.clock.advance(0);
    expect(await joining).toMatchObject({ error: 'NONE', memberId: first.memberId, generationId: 1 });
  });

  test.each([
    ['an empty group id', { groupId: '' }, 'INVALID_GROUP_ID'],
    ['a session below the least', { sessionTimeoutMs: 5999 }, 'INVALID_SESSION_TIMEOUT'],
    ['a session above the greatest', { sessionTimeoutMs: 1_800_001 }, 'INVALID_SESSION_TIMEOUT'],
    ['no protocol', { protocols: [] }, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['no protocol type', { protocolType: '' }, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['a member id of a group that does not exist', { memberId: 'nobody' }, 'UNKNOWN_MEMBER_ID'],
  ])('rejects %s', async (_, request, error) => {
    expect((await harness.join(request)).error).toBe(error);
  });

  test('rejects an incompatible protocol and a member beyond the group size limit', async () => {
    const leader = await harness.createStableMember();
    expect((await harness.join({ protocols: [{ name: 'sticky', metadata: Buffer.alloc(0) }] })).error).toBe(
      'INCONSISTENT_GROUP_PROTOCOL',
    );
    const second = harness.join();
    const rejoin = harness.join({ memberId: leader });
    await Promise.all([second, rejoin]);
    expect((await harness.join()).error).toBe('GROUP_MAX_SIZE_REACHED');
  });

  test('a second member starts a rebalance that ends when the first has rejoined', async () => {
    const leader = await harness.createStableMember();
    const second = harness.join();
    const identity = { memberId: leader, generationId: 1, groupInstanceId: null };
    expect(harness.groups.heartbeat('g', identity)).toBe('REBALANCE_IN_PROGRESS');
    const rejoined = await harness.join({ memberId: leader });
    expect(rejoined).toMatchObject({ error: 'NONE', generationId: 2, leader });
    expect(rejoined.members).toHaveLength(2);
    expect(await second).toMatchObject({ generationId: 2, leader, members: [] });
  });
});

describe('SyncGroup', () => {
  test("holds followers until the leader syncs, then returns each member's assignment", async () => {
    const leader = await harness.createStableMember();
    const second = harness.join();
    await harness.join({ memberId: leader });
    const { memberId: follower } = await second;
    const followed = harness.sync(follower, 2);
    const led = await harness.sync(leader, 2, { [leader]: 'one', [follower]: 'two' });
    expect([led.assignment.toString(), (await followed).assignment.toString()]).toEqual(['one', 'two']);
  });

  test('removes a member that does not sync in time', async () => {
    const joining = harness.join();
    await harness.clock.advance(0);
    const { memberId } = await joining;
    await harness.clock.advance(30_001);
    expect(harness.groups.heartbeat('g', { memberId, generationId: 1, groupInstanceId: null })).toBe(
      'UNKNOWN_MEMBER_ID',
    );
  });

  test('returns an error and rebalances if the assignment cannot be written', async () => {
    const joining = harness.join();
    await harness.clock.advance(0);
    const { memberId } = await joining;
    harness.log.injectedErrors.push('NOT_ENOUGH_REPLICAS');
    expect((await harness.sync(memberId, 1, { [memberId]: 'all' })).error).toBe('COORDINATOR_NOT_AVAILABLE');
    expect(harness.groups.describe('g').group?.state).toBe('PreparingRebalance');
  });
});

describe('Heartbeat and LeaveGroup', () => {
  test('removes a member when its session times out', async () => {
    const events: AnyEvent[] = [];
    harness.bus.subscribe((event) => events.push(event));
    await harness.createStableMember();
    await harness.clock.advance(10_001);
    expect(harness.groups.describe('g').group).toMatchObject({ state: 'Empty', members: [] });
    const last = events.filter((event) => event.type === 'group.stateChanged').at(-1);
    expect(last?.data).toMatchObject({ groupId: 'g', to: 'Empty', generation: 2 });
  });

  test('extends the session on a heartbeat and rejects a wrong generation or member ID', async () => {
    const memberId = await harness.createStableMember();
    for (let i = 0; i < 3; i++) {
      await harness.clock.advance(9000);
      expect(harness.groups.heartbeat('g', { memberId, generationId: 1, groupInstanceId: null })).toBe(
        'NONE',
      );
    }
    expect(harness.groups.heartbeat('g', { memberId, generationId: 2, groupInstanceId: null })).toBe(
      'ILLEGAL_GENERATION',
    );
    expect(harness.groups.heartbeat('g', { memberId: 'x', generationId: 1, groupInstanceId: null })).toBe(
      'UNKNOWN_MEMBER_ID',
    );
  });

  test('empties the group when the last member leaves and rejects a second leave', async () => {
    const memberId = await harness.createStableMember();
    expect(harness.groups.leave('g', [{ memberId, groupInstanceId: null }]).members[0]?.error).toBe('NONE');
    expect(harness.groups.describe('g').group?.state).toBe('Empty');
    expect(harness.groups.leave('g', [{ memberId, groupInstanceId: null }]).members[0]?.error).toBe(
      'UNKNOWN_MEMBER_ID',
    );
  });
});

describe('static members', () => {
  test('replaces a rejoining static member without a rebalance and fences its old member ID', async () => {
    const joining = harness.join({ groupInstanceId: 'i1' });
    await harness.clock.advance(0);
    const { memberId: before } = await joining;
    await harness.groups.sync({
      groupId: 'g',
      generationId: 1,
      memberId: before,
      groupInstanceId: 'i1',
      protocolType: null,
      protocolName: null,
      assignments: [{ memberId: before, assignment: Buffer.from('all') }],
    });
    const again = await harness.join({ groupInstanceId: 'i1' });
    expect(again).toMatchObject({ error: 'NONE', generationId: 1, skipAssignment: true });
    const old = { memberId: before, generationId: 1, groupInstanceId: 'i1' };
    expect(harness.groups.heartbeat('g', old)).toBe('FENCED_INSTANCE_ID');
    expect(harness.groups.heartbeat('g', { ...old, memberId: again.memberId })).toBe('NONE');
  });
});

describe('group coordinator restart', () => {
  test("restores a stable group's members, generation and assignments", async () => {
    const memberId = await harness.createStableMember();
    const before = harness.groups.describe('g');
    await harness.restart();
    expect(harness.groups.describe('g')).toEqual(before);
    expect((await harness.sync(memberId, 1)).assignment.toString()).toBe('all');
  });

  test('fails pending joins with NOT_COORDINATOR', async () => {
    await harness.createStableMember();
    const waiting = harness.join();
    await harness.restart();
    expect((await waiting).error).toBe('NOT_COORDINATOR');
  });

  test('rebalances a group above a lowered size limit and rejects the last member to rejoin', async () => {
    const leader = await harness.createStableMember();
    const second = harness.join();
    await harness.join({ memberId: leader });
    const { memberId: follower } = await second;
    const followed = harness.sync(follower, 2);
    await harness.sync(leader, 2);
    await followed;
    harness.config = { ...harness.config, maxSize: 1 };
    await harness.restart();
    const identity = { memberId: leader, generationId: 2, groupInstanceId: null };
    expect(harness.groups.heartbeat('g', identity)).toBe('REBALANCE_IN_PROGRESS');
    const rejoined = harness.join({ memberId: leader });
    expect((await harness.join({ memberId: follower })).error).toBe('GROUP_MAX_SIZE_REACHED');
    await harness.clock.advance(30_000);
    expect((await rejoined).members).toHaveLength(1);
  });
});

describe('protocol selection', () => {
  const protocols = (...names: string[]) => names.map((name) => ({ name, metadata: Buffer.from(name) }));

  test('chooses the protocol with the most votes among those that all members support', async () => {
    harness.config = { ...harness.config, maxSize: 9 };
    await harness.restart();
    const joins = [
      harness.join({ protocols: protocols('a', 'b', 'c') }),
      harness.join({ protocols: protocols('c', 'b') }),
      harness.join({ protocols: protocols('a', 'c', 'b') }),
    ];
    await harness.clock.advance(0);
    const responses = await Promise.all(joins);
    expect(responses.map(({ protocolName }) => protocolName)).toEqual(['c', 'c', 'c']);
    const leader = responses.find(({ members }) => members.length > 0);
    expect(leader?.members.map(({ metadata }) => metadata.toString())).toEqual(['c', 'c', 'c']);
  });
});
