/**
 * Compares a group coordinator that restarts after every request with one that never restarts. Responses and state must
 * match (INV-10), no partition may have two owners, and every subscribed partition must eventually be assigned.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ConsumerHeartbeatRequest } from '#core/coordinator/group/consumer/consumer-requests.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import { ConsumerProtocolSubscription } from '#core/protocol/stored/consumer-protocol.ts';
import { createConsumerGroupConfig, GroupHarness } from '../support/coordinator/group-harness.ts';

const HOUR_MS = 3_600_000;
/** Long enough never to expire. A restart resets timers, so an expiry would make the coordinators diverge. */
const REBALANCE_TIMEOUT_MS = 1_000_000;
const CONFIG = {
  maxSize: 10,
  // A downgrade to a classic group starts an in-memory rebalance, which does not survive a restart.
  consumer: createConsumerGroupConfig({
    maxSize: 10,
    migrationPolicy: 'upgrade',
    getTimings: () => ({ sessionTimeoutMs: HOUR_MS, heartbeatIntervalMs: 5000, assignmentIntervalMs: 1000 }),
  }),
};
const TOPICS = ['t', 'u', 'v'];
const PARTITIONS = TOPICS.flatMap((topic) => [0, 1].map((partition) => ({ topic, partition })));

/** Errors after which a member revokes all partitions and rejoins. */
const MUST_REJOIN: readonly string[] = ['FENCED_MEMBER_EPOCH', 'UNKNOWN_MEMBER_ID'];

/** One-second rounds. Must cover the 10 s interval between regex resolutions. */
const CONVERGENCE_ROUNDS = 25;

type HeartbeatOverrides = Partial<ConsumerHeartbeatRequest>;
type Command =
  | { readonly do: 'beat'; readonly memberId: string; readonly given: HeartbeatOverrides }
  | { readonly do: 'classic round'; readonly hasNew: boolean; readonly topics: string[] }
  | { readonly do: 'classic beat' | 'classic leave' }
  | { readonly do: 'commit'; readonly who: string; readonly place: number; readonly producerId: number }
  | { readonly do: 'end'; readonly producerId: number; readonly isCommit: boolean }
  | { readonly do: 'delete offset'; readonly place: number }
  | { readonly do: 'delete group' }
  | { readonly do: 'topic'; readonly topic: string; readonly partitions: number }
  | { readonly do: 'wait'; readonly ms: number };

const memberId = fc.constantFrom('a', 'b', 'c');
const topics = fc.subarray(TOPICS, { minLength: 1 });
const place = fc.nat(PARTITIONS.length - 1);
const dynamic: fc.Arbitrary<HeartbeatOverrides> = fc.oneof(
  { weight: 6, arbitrary: fc.constant({}) },
  { weight: 3, arbitrary: topics.map((subscribedTopicNames) => ({ subscribedTopicNames })) },
  {
    weight: 1,
    arbitrary: fc.constantFrom('t|v', '[tu]', '(').map((regex) => ({ subscribedTopicRegex: regex })),
  },
  { weight: 1, arbitrary: fc.constantFrom('range', 'uniform').map((serverAssignor) => ({ serverAssignor })) },
  { weight: 1, arbitrary: fc.constantFrom(-1, 1, 3).map((memberEpoch) => ({ memberEpoch })) },
);
/** Heartbeat fields for static members, which all share one instance ID. */
const staticOverrides = fc
  .constantFrom({}, {}, { memberEpoch: -2 }, { memberEpoch: -1 })
  .map((given): HeartbeatOverrides => ({ instanceId: 'i', ...given }));

const command: fc.Arbitrary<Command> = fc.oneof(
  { weight: 9, arbitrary: fc.record({ do: fc.constant('beat' as const), memberId, given: dynamic }) },
  {
    weight: 3,
    arbitrary: fc.record({
      do: fc.constant('beat' as const),
      memberId: fc.constantFrom('s1', 's2'),
      given: staticOverrides,
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ do: fc.constant('classic round' as const), hasNew: fc.boolean(), topics }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ do: fc.constantFrom('classic beat' as const, 'classic leave' as const) }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      do: fc.constant('commit' as const),
      who: fc.oneof(memberId, fc.constant('')),
      place,
      producerId: fc.constantFrom(-1, -1, 1, 2),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('end' as const),
      producerId: fc.constantFrom(1, 2),
      isCommit: fc.boolean(),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('delete offset' as const), place }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('delete group' as const) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('topic' as const),
      topic: fc.constantFrom(...TOPICS),
      partitions: fc.nat(6),
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({ do: fc.constant('wait' as const), ms: fc.constantFrom(0, 400, 1000) }),
  },
);

interface Client {
  epoch: number;
  /** Last assignment received, such as `t[0,1]`. */
  has: string;
}

/** A coordinator and the client-side state of its members. */
class GroupDriver {
  readonly harness: GroupHarness;
  readonly members = new Map<string, Client>();
  /** Generation of each classic member, by member ID. */
  readonly classic = new Map<string, number>();
  #leader = '';

  constructor(harness: GroupHarness) {
    this.harness = harness;
  }

  run(command: Command): unknown {
    const { harness } = this;
    switch (command.do) {
      case 'beat':
        return this.heartbeat(command.memberId, command.given);
      case 'classic round':
        return this.#classicRound(command);
      case 'classic beat':
      case 'classic leave':
        return this.#classicHeartbeat(command.do === 'classic leave');
      case 'commit':
        return this.#commit(command);
      case 'end':
        return this.#end(command);
      case 'delete offset':
        return harness.groups.deleteOffsets('g', PARTITIONS.slice(command.place, command.place + 1));
      case 'delete group':
        return harness.groups.delete('g');
      case 'topic':
        return this.#changeTopic(command);
      case 'wait':
        return harness.clock.advance(command.ms);
    }
  }

  /** Sends a heartbeat that reports the last received assignment as owned. */
  heartbeat(memberId: string, given: HeartbeatOverrides = {}) {
    const { epoch, has } = this.members.get(memberId) ?? { epoch: 0, has: '' };
    const first = {
      subscribedTopicNames: ['t'],
      rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      topicPartitions: [],
    };
    const fields = epoch === 0 ? first : { topicPartitions: this.#partitions(has) };
    const response = this.harness.heartbeat(memberId, given.memberEpoch ?? epoch, { ...fields, ...given });
    if (MUST_REJOIN.includes(response.error)) this.members.set(memberId, { epoch: 0, has: '' });
    else if (response.error === 'NONE' && response.epoch >= 0)
      this.members.set(memberId, { epoch: response.epoch, has: response.has ?? has });
    else if (response.error === 'NONE' || response.error === 'FENCED_INSTANCE_ID')
      this.members.delete(memberId);
    return response;
  }

  #partitions(text: string) {
    return [...text.matchAll(/([\w-]+)\[([\d,]+)\]/g)].map(([, topic = '', ids = '']) => ({
      topicId: this.harness.topics.byName(topic)?.id ?? topic,
      partitions: ids.split(',').map(Number),
    }));
  }

  /** Runs JoinGroup and SyncGroup for all classic members, optionally adding one. */
  async #classicRound({ hasNew, topics: reads }: Command & { do: 'classic round' }): Promise<unknown> {
    const { harness, classic } = this;
    const metadata = encodeStored(ConsumerProtocolSubscription, 1, { topics: reads });
    // A new member, or the leader, starts the rebalance that all others then join.
    const known = [...classic.keys()].sort((a, b) => Number(b === this.#leader) - Number(a === this.#leader));
    const ids = [...(hasNew || classic.size === 0 ? [''] : []), ...known];
    const joins = ids.map((id) =>
      harness.join({
        memberId: id,
        protocols: [{ name: 'range', metadata }],
        sessionTimeoutMs: 1_800_000,
        rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
      }),
    );
    await harness.clock.advance(0);
    const joined = await Promise.all(joins);
    classic.clear();
    for (const { error, memberId: id, generationId, leader } of joined) {
      if (error !== 'NONE') continue;
      classic.set(id, generationId);
      this.#leader = leader;
    }
    const syncs = [...classic].map(([id, generationId]) => harness.sync(id, generationId));
    await harness.clock.advance(0);
    return [joined, await Promise.all(syncs)];
  }

  #classicHeartbeat(isLeaving: boolean): unknown {
    const { harness, classic } = this;
    const [first] = classic;
    if (first === undefined) return 'nobody';
    const [id, generationId] = first;
    if (!isLeaving)
      return harness.groups.heartbeat('g', { memberId: id, generationId, groupInstanceId: null });
    // Leaving a classic group would leave the other members waiting for a rebalance.
    if (classic.size > 1 && harness.consumerGroup() === undefined) return 'not now';
    classic.delete(id);
    return harness.groups.leave('g', [{ memberId: id, groupInstanceId: null }]);
  }

  #commit({ who, place: index, producerId }: Command & { do: 'commit' }): unknown {
    const offsets = PARTITIONS.slice(index, index + 1).map((where) => ({
      ...where,
      offset: 10 * index + producerId,
      leaderEpoch: -1,
      metadata: '',
    }));
    const generationId = this.members.get(who)?.epoch ?? -1;
    const commit = { groupId: 'g', memberId: who, generationId, groupInstanceId: null, offsets };
    const { groups } = this.harness;
    return producerId < 0
      ? groups.commitOffsets({ ...commit, supportsMemberEpochs: true, retentionMs: -1 })
      : groups.commitTransactionalOffsets({ ...commit, producerId, producerEpoch: 0 });
  }

  #end({ producerId, isCommit }: Command & { do: 'end' }): unknown {
    const marker = { producerId, producerEpoch: 0, coordinatorEpoch: 0, transactionVersion: 1 };
    return this.harness.groups.completeTransaction({ partition: 0, ...marker, isCommit });
  }

  /** Creates the topic, adds partitions, or deletes it if `partitions` is 0. */
  #changeTopic({ topic, partitions }: Command & { do: 'topic' }): void {
    const { topics: all, groups } = this.harness;
    const before = all.byName(topic);
    if (partitions === 0 && before !== undefined) {
      all.remove(topic);
      groups.onTopicDeleted(topic, before.id);
    } else if (partitions > (before?.partitionCount ?? 0)) {
      all.put(topic, partitions);
      groups.onPartitionsAdded(topic, { isNewTopic: before === undefined });
    }
  }

  /** Returns all externally observable group state. */
  captureState(): unknown {
    const { harness } = this;
    return {
      consumer: harness.consumerGroup(),
      classic: harness.groups.describe('g'),
      listed: harness.groups.list(),
      committed: harness.fetch(PARTITIONS),
      stable: harness.fetch(PARTITIONS, true),
      all: harness
        .fetch(null)
        .offsets.map((offset) => JSON.stringify(offset))
        .sort(),
    };
  }
}

/** Asserts that each partition has at most one owner. */
function expectSingleOwners({ harness }: GroupDriver): void {
  const owned = (harness.consumerGroup()?.members ?? []).flatMap(({ assignment }) =>
    assignment.flatMap(({ topicId, partitions }) => partitions.map((partition) => `${topicId}-${partition}`)),
  );
  expect(new Set(owned).size).toBe(owned.length);
}

/** Asserts that the group becomes Stable under regular heartbeats, with every subscribed partition assigned. */
async function expectConvergence(driver: GroupDriver): Promise<void> {
  const { harness, members, classic } = driver;
  const isAway = harness.consumerGroup()?.members.some(({ memberEpoch }) => memberEpoch === -2);
  if (isAway === true) driver.heartbeat('s1', { instanceId: 'i' });
  for (let round = 0; round < CONVERGENCE_ROUNDS; round++) {
    for (const id of members.keys()) driver.heartbeat(id);
    if (classic.size > 0) await driver.run({ do: 'classic round', hasNew: false, topics: ['t'] });
    await harness.clock.advance(1000);
  }
  const group = harness.consumerGroup();
  if (group === undefined || group.members.length === 0) return;
  expect(group.state).toBe('Stable');
  const names = new Set(group.members.flatMap(({ subscribedTopicNames }) => subscribedTopicNames));
  const wanted = [...names].reduce(
    (sum, name) => sum + (harness.topics.byName(name)?.partitionCount ?? 0),
    0,
  );
  const given = group.members.flatMap(({ assignment }) => assignment.flatMap(({ partitions }) => partitions));
  expect(given.length).toBeGreaterThanOrEqual(wanted);
}

const step = fc.record({
  command,
  /** Whether the next log append fails. */
  failsAppend: fc.oneof(
    { weight: 9, arbitrary: fc.constant(false) },
    { weight: 1, arbitrary: fc.constant(true) },
  ),
});

/** Classic rebalances are held in memory and continue even if their record cannot be written. */
const isClassic = ({ do: what }: Command): boolean => what.startsWith('classic');

test('a group coordinator returns the same responses and state with or without restarts', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), async (plan) => {
      const steady = new GroupDriver(await GroupHarness.start(CONFIG));
      const restarting = new GroupDriver(await GroupHarness.start(CONFIG));
      for (const { command: next, failsAppend } of plan) {
        const injectedErrors: ErrorName[] = failsAppend && !isClassic(next) ? ['NOT_ENOUGH_REPLICAS'] : [];
        for (const { harness } of [steady, restarting]) harness.log.injectedErrors.push(...injectedErrors);
        const response = await steady.run(next);
        expect(await restarting.run(next)).toEqual(response);
        for (const { harness } of [steady, restarting]) harness.log.injectedErrors.length = 0;
        // Regex subscriptions are resolved in a separate tick.
        await Promise.all([steady, restarting].map(({ harness }) => harness.clock.advance(0)));
        await restarting.harness.restart();
        expect(restarting.captureState()).toEqual(steady.captureState());
        expectSingleOwners(steady);
      }
      await expectConvergence(steady);
      for (const { harness } of [steady, restarting]) harness.groups.close();
    }),
    { numRuns: 200 },
  );
}, 60_000);
