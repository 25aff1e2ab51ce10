import { beforeEach, describe, expect, test } from 'vitest';
import type { RebalanceListener } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { ClientHarness, trackPromise } from '../../../../../support/client/client-harness.ts';
import type { AnyMessage } from '../../../../../support/client/scripted-broker.ts';
import { toTopicId } from '../../../../../support/client/scripted-broker.ts';
import type { ScriptedGroup } from '../../../../../support/client/scripted-group.ts';
import { scriptGroup } from '../../../../../support/client/scripted-group.ts';

const GROUP = {
  'group.id': 'g',
  'group.protocol': 'consumer',
  'auto.offset.reset': 'earliest',
  'enable.auto.commit': 'false',
};
const INTERVAL_MS = 1000;

let harness: ClientHarness;
let group: ScriptedGroup;
/** Scripted coordinator state: the member epoch and the assignment not yet sent. */
let epoch: number;
let pending: readonly number[] | undefined;

function toAssignment(partitions: readonly number[]): AnyMessage {
  return {
    topicPartitions:
      partitions.length === 0 ? [] : [{ topicId: toTopicId('t'), partitions: [...partitions] }],
  };
}

beforeEach(() => {
  harness = new ClientHarness({ topics: { t: 4 } });
  group = scriptGroup(harness);
  epoch = 0;
  pending = [0, 1];
  harness.broker.on('ConsumerGroupHeartbeat', ({ memberId, memberEpoch }) => {
    if (memberEpoch < 0)
      return { errorCode: 0, memberId, memberEpoch, heartbeatIntervalMs: 0, assignment: null };
    if (memberEpoch === 0) epoch++;
    const assignment = pending === undefined ? null : toAssignment(pending);
    pending = undefined;
    return { errorCode: 0, memberId, memberEpoch: epoch, heartbeatIntervalMs: INTERVAL_MS, assignment };
  });
});

/** Bumps the member epoch and queues a new target assignment. */
function reassign(partitions: readonly number[]): void {
  epoch++;
  pending = partitions;
}

const getHeartbeats = (): readonly AnyMessage[] =>
  harness.broker.listRequests('ConsumerGroupHeartbeat').map(({ body }) => body);

function failNextHeartbeat(error: ErrorName): void {
  harness.broker.next('ConsumerGroupHeartbeat', () => ({
    errorCode: errorCode(error),
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
    assignment: null,
  }));
}

function createRecordingListener(): { readonly calls: string[]; readonly listener: RebalanceListener } {
  const calls: string[] = [];
  const note =
    (label: string) =>
    (partitions: readonly { readonly partition: number }[]): void =>
      void calls.push(`${label} ${partitions.map(({ partition }) => partition)}`);
  return {
    calls,
    listener: {
      onPartitionsAssigned: note('assigned'),
      onPartitionsRevoked: note('revoked'),
      onPartitionsLost: note('lost'),
    },
  };
}

async function pollFor(consumer: KafkaConsumer, ms: number): Promise<number> {
  let records = 0;
  const until = harness.clock.monotonicMs() + ms;
  while (harness.clock.monotonicMs() < until) records += (await harness.settle(consumer.poll(100))).length;
  return records;
}

async function joinGroup(config: { readonly [key: string]: string } = {}) {
  const consumer = harness.consumer({ ...GROUP, ...config });
  const { calls, listener } = createRecordingListener();
  consumer.subscribe(['t'], listener);
  await pollFor(consumer, 500);
  return { consumer, calls };
}

describe('a member under the consumer protocol', () => {
  test('joins with epoch 0, sends unchanged fields only once and acknowledges its assignment', async () => {
    const { consumer, calls } = await joinGroup({ 'group.remote.assignor': 'uniform', 'client.rack': 'r' });
    const [join, ack] = getHeartbeats();
    expect(join).toMatchObject({
      groupId: 'g',
      memberEpoch: 0,
      instanceId: null,
      rackId: 'r',
      rebalanceTimeoutMs: 300000,
      subscribedTopicNames: ['t'],
      serverAssignor: 'uniform',
      topicPartitions: [],
    });
    expect(join.memberId).toMatch(/^[A-Za-z0-9_-]{22}$/);
    expect(ack).toMatchObject({
      memberId: join.memberId,
      memberEpoch: 1,
      rackId: null,
      rebalanceTimeoutMs: -1,
      subscribedTopicNames: null,
      serverAssignor: null,
      topicPartitions: [{ topicId: toTopicId('t'), partitions: [0, 1] }],
    });
    expect(calls).toEqual(['assigned 0,1']);
    expect(consumer.groupMetadata()).toEqual({
      groupId: 'g',
      generationId: 1,
      memberId: join.memberId,
      groupInstanceId: null,
    });
    await pollFor(consumer, 5 * INTERVAL_MS);
    expect(getHeartbeats().at(-1)).toMatchObject({ memberEpoch: 1, topicPartitions: null });
    expect(getHeartbeats().length).toBeLessThan(9);
  });

  test('revokes partitions before adding new ones and retains the rest', async () => {
    const { consumer, calls } = await joinGroup();
    const before = harness.broker.listRequests('OffsetFetch').length;
    reassign([1, 2]);
    await pollFor(consumer, 2 * INTERVAL_MS);
    expect(calls).toEqual(['assigned 0,1', 'revoked 0', 'assigned 2']);
    expect(new Set(consumer.assignment().map(({ partition }) => partition))).toEqual(new Set([1, 2]));
    expect(consumer.groupMetadata().generationId).toBe(2);
    const acks = getHeartbeats().filter(({ topicPartitions }) => topicPartitions?.length > 0);
    expect(acks.at(-1).topicPartitions).toEqual([{ topicId: toTopicId('t'), partitions: [1, 2] }]);
    // The committed offset is fetched only for the new partition.
    expect(harness.broker.listRequests('OffsetFetch').length).toBe(before + 1);
    expect(
      harness.broker.listRequests('OffsetFetch').at(-1)?.body.groups[0].topics[0].partitionIndexes,
    ).toEqual([2]);
  });

  test('auto-commits before revoking partitions', async () => {
    const { consumer, calls } = await joinGroup({ 'enable.auto.commit': 'true' });
    reassign([1]);
    await pollFor(consumer, 2 * INTERVAL_MS);
    expect(calls).toEqual(['assigned 0,1', 'revoked 0', 'assigned ']);
    expect(group.committed.get(0)?.offset).toBe(10);
    const [commit] = harness.broker.listRequests('OffsetCommit');
    expect(commit?.body).toMatchObject({
      generationIdOrMemberEpoch: 2,
      memberId: getHeartbeats()[0].memberId,
    });
  });

  test.each(['FENCED_MEMBER_EPOCH', 'UNKNOWN_MEMBER_ID'] as const)(
    'loses its partitions after %s and rejoins with the same member ID',
    async (error) => {
      const { consumer, calls } = await joinGroup();
      failNextHeartbeat(error);
      pending = [3];
      await pollFor(consumer, 3 * INTERVAL_MS);
      expect(calls).toEqual(['assigned 0,1', 'lost 0,1', 'assigned 3']);
      const joins = getHeartbeats().filter(({ memberEpoch }) => memberEpoch === 0);
      expect(joins).toHaveLength(2);
      expect(joins[1].memberId).toBe(joins[0].memberId);
      expect(joins[1].topicPartitions).toEqual([]);
    },
  );

  test.each([
    ['a dynamic member', {}, -1],
    ['a static member', { 'group.instance.id': 'i' }, -2],
  ])('sends the leave epoch of %s on close', async (_who, config, leaveEpoch) => {
    const { consumer, calls } = await joinGroup(config);
    await harness.settle(consumer.close());
    expect(calls).toEqual(['assigned 0,1', 'revoked 0,1']);
    expect(getHeartbeats().at(-1)).toMatchObject({ memberEpoch: leaveEpoch, topicPartitions: null });
    await harness.advance(1000);
    expect(harness.clock.pendingCount).toBe(0);
  });

  test('leaves after max.poll.interval.ms and rejoins on the next poll', async () => {
    const { consumer, calls } = await joinGroup({ 'max.poll.interval.ms': '10000' });
    await harness.advance(15_000);
    expect(getHeartbeats().at(-1)).toMatchObject({ memberEpoch: -1 });
    const silent = getHeartbeats().length;
    await harness.advance(15_000);
    expect(getHeartbeats()).toHaveLength(silent);
    expect(calls).toEqual(['assigned 0,1']);
    pending = [0];
    await pollFor(consumer, 500);
    expect(calls).toEqual(['assigned 0,1', 'lost 0,1', 'assigned 0']);
  });

  test.each([
    ['UNSUPPORTED_ASSIGNOR', 'UnsupportedAssignorException'],
    ['UNRELEASED_INSTANCE_ID', 'UnreleasedInstanceIdException'],
    ['GROUP_MAX_SIZE_REACHED', 'GroupMaxSizeReachedException'],
    ['INVALID_REQUEST', 'InvalidRequestException'],
  ] as const)('treats %s as fatal and stops sending heartbeats', async (error, exception) => {
    failNextHeartbeat(error);
    const consumer = harness.consumer(GROUP);
    consumer.subscribe(['t']);
    const outcome = trackPromise(consumer.poll(5000));
    await harness.advance(5000);
    expect(outcome.error).toMatchObject({ exception });
    const sent = getHeartbeats().length;
    await pollFor(consumer, 5000);
    expect(getHeartbeats()).toHaveLength(sent);
  });

  test('retries while the coordinator is loading and rediscovers it after NOT_COORDINATOR', async () => {
    failNextHeartbeat('COORDINATOR_LOAD_IN_PROGRESS');
    const { consumer } = await joinGroup();
    expect(consumer.assignment()).toHaveLength(2);
    const before = harness.broker.listRequests('FindCoordinator').length;
    failNextHeartbeat('NOT_COORDINATOR');
    await pollFor(consumer, 2 * INTERVAL_MS);
    expect(harness.broker.listRequests('FindCoordinator')).toHaveLength(before + 1);
    // The coordinator may have missed the failed heartbeat, so all fields are sent again.
    expect(
      getHeartbeats().some(
        ({ memberEpoch, subscribedTopicNames }) => memberEpoch === 1 && subscribedTopicNames?.length === 1,
      ),
    ).toBe(true);
  });

  test('throws if the cluster does not support the protocol', async () => {
    harness = new ClientHarness({ topics: { t: 1 }, maxVersions: { ConsumerGroupHeartbeat: -1 } });
    scriptGroup(harness);
    const consumer = harness.consumer(GROUP);
    consumer.subscribe(['t']);
    await expect(harness.settle(consumer.poll(5000))).rejects.toThrow(
      'The cluster does not support the new CONSUMER group protocol. Set group.protocol=classic',
    );
  });

  test('sends a regex subscription to the coordinator and accepts the matching topics', async () => {
    const consumer = harness.consumer(GROUP);
    consumer.subscribe({ re2: 't.*' });
    await pollFor(consumer, 500);
    expect(getHeartbeats()[0]).toMatchObject({ subscribedTopicNames: [], subscribedTopicRegex: 't.*' });
    expect(consumer.assignment()).toHaveLength(2);
    await harness.settle(consumer.unsubscribe());
    pending = [1];
    consumer.subscribe(['t']);
    await pollFor(consumer, 500);
    expect(getHeartbeats().at(-2)).toMatchObject({ subscribedTopicNames: ['t'], subscribedTopicRegex: null });
  });

  test("throws a listener's error and continues on the next poll", async () => {
    const consumer = harness.consumer(GROUP);
    let fails = true;
    consumer.subscribe(['t'], {
      onPartitionsAssigned: () => {
        if (fails) throw new Error('mine');
      },
    });
    await expect(pollFor(consumer, 500)).rejects.toMatchObject({
      exception: 'KafkaException',
      message: 'User rebalance callback throws an error',
      cause: new Error('mine'),
    });
    fails = false;
    expect(await pollFor(consumer, 1000)).toBe(20);
    expect(getHeartbeats().some(({ topicPartitions }) => topicPartitions?.length === 1)).toBe(true);
  });

  test('throws CommitFailedException when committing with a stale epoch', async () => {
    const { consumer } = await joinGroup();
    harness.broker.next('OffsetCommit', () => ({
      topics: [
        { name: 't', partitions: [{ partitionIndex: 0, errorCode: errorCode('STALE_MEMBER_EPOCH') }] },
      ],
    }));
    await expect(harness.settle(consumer.commitSync())).rejects.toMatchObject({
      exception: 'CommitFailedException',
    });
    expect(consumer.assignment()).toHaveLength(2);
  });
});
