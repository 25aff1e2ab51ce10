import { beforeEach, describe, expect, test } from 'vitest';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { decodeStored, encodeStored } from '#core/protocol/schema/codec.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import { ClientHarness, trackPromise } from '../../../../../support/client/client-harness.ts';
import type { AnyMessage } from '../../../../../support/client/scripted-broker.ts';
import type { ScriptedGroup } from '../../../../../support/client/scripted-group.ts';
import { scriptGroup } from '../../../../../support/client/scripted-group.ts';

const PACKAGE = 'org.apache.kafka.clients.consumer';
const RANGE = { 'partition.assignment.strategy': `${PACKAGE}.RangeAssignor` };

let harness: ClientHarness;
let group: ScriptedGroup;
let generation: number;
let calls: string[];

beforeEach(() => {
  harness = new ClientHarness({ topics: { t: 4, u: 1 } });
  group = scriptGroup(harness);
  generation = 0;
  calls = [];
  harness.broker.on('JoinGroup', ({ memberId, protocols }) => {
    const rejected = memberId === '';
    if (!rejected) generation++;
    return {
      errorCode: rejected ? errorCode('MEMBER_ID_REQUIRED') : 0,
      generationId: rejected ? -1 : generation,
      protocolName: protocols[0].name,
      leader: 'somebody else',
      memberId: rejected ? 'm' : memberId,
      members: [],
    };
  });
  harness.broker.on('SyncGroup', () => {
    return {
      errorCode: 0,
      assignment: encodeStored(ConsumerProtocolAssignment, 1, {
        assignedPartitions: [{ topic: 't', partitions: [0, 1] }],
      }),
    };
  });
  harness.broker.on('Heartbeat', () => ({ errorCode: 0 }));
  harness.broker.on('LeaveGroup', () => ({ errorCode: 0, members: [] }));
});

function createMember(config: { readonly [key: string]: string }): KafkaConsumer {
  const consumer = harness.consumer({
    'group.id': 'g',
    'auto.offset.reset': 'earliest',
    'enable.auto.commit': 'false',
    ...config,
  });
  const note =
    (label: string) =>
    (partitions: readonly { readonly partition: number }[]): void =>
      void calls.push(`${label} ${partitions.map(({ partition }) => partition)}`);
  consumer.subscribe(['t'], {
    onPartitionsAssigned: note('assigned'),
    onPartitionsRevoked: note('revoked'),
    onPartitionsLost: note('lost'),
  });
  return consumer;
}

async function pollFor(consumer: KafkaConsumer, ms: number): Promise<number> {
  let records = 0;
  const until = harness.clock.monotonicMs() + ms;
  while (harness.clock.monotonicMs() < until) records += (await harness.settle(consumer.poll(100))).length;
  return records;
}

function failNextHeartbeat(
  error: 'REBALANCE_IN_PROGRESS' | 'ILLEGAL_GENERATION' | 'UNKNOWN_MEMBER_ID',
): void {
  harness.broker.next('Heartbeat', () => ({ errorCode: errorCode(error) }));
}

/** Returns the subscription sent in each JoinGroup request. */
const getSubscriptions = (): readonly AnyMessage[] =>
  harness.broker
    .listRequests('JoinGroup')
    .map(({ body }) => decodeStored(ConsumerProtocolSubscription, body.protocols[0].metadata).value);

describe('a classic group member', () => {
  test.each([
    ['group.protocol', 'consumer', 'Set group.protocol=classic'],
    ['partition.assignment.strategy', `${PACKAGE}.StickyAssignor`, 'does not support'],
    ['partition.assignment.strategy', `${PACKAGE}.CooperativeStickyAssignor`, 'does not support'],
  ])('rejects %s=%s', (key, value, message) => {
    expect(() => createMember({ [key]: value })).toThrow(message);
  });

  test('fails to commit while the group rebalances', async () => {
    const consumer = createMember(RANGE);
    await pollFor(consumer, 1000);
    failNextHeartbeat('REBALANCE_IN_PROGRESS');
    harness.broker.next('JoinGroup', () => 'silence');
    await pollFor(consumer, 5000);
    await expect(
      harness.settle(consumer.commitSync([{ topic: 't', partition: 0, offset: 1 }])),
    ).rejects.toMatchObject({
      exception: 'RebalanceInProgressException',
      message: expect.stringContaining('the consumer is undergoing a rebalance'),
    });
  });

  test.each([
    ['ILLEGAL_GENERATION', 'm'],
    ['UNKNOWN_MEMBER_ID', ''],
  ] as const)('loses all partitions after %s and rejoins with member ID "%s"', async (error, memberId) => {
    const consumer = createMember(RANGE);
    await pollFor(consumer, 1000);
    const before = harness.broker.listRequests('JoinGroup').length;
    failNextHeartbeat(error);
    await pollFor(consumer, 5000);
    expect(calls).toEqual(['assigned 0,1', 'lost 0,1', 'assigned 0,1']);
    expect(harness.broker.listRequests('JoinGroup')[before]?.body.memberId).toBe(memberId);
    expect(getSubscriptions()[before]).toMatchObject({ ownedPartitions: [], generationId: -1 });
  });

  test('auto-commits and revokes all partitions before rejoining', async () => {
    const consumer = createMember({ ...RANGE, 'enable.auto.commit': 'true' });
    await pollFor(consumer, 1000);
    failNextHeartbeat('REBALANCE_IN_PROGRESS');
    await pollFor(consumer, 3000);
    expect(calls).toEqual(['assigned 0,1', 'revoked 0,1', 'assigned 0,1']);
    expect(group.committed.get(1)?.offset).toBe(10);
    const order = harness.broker.calls.filter((api) => api === 'OffsetCommit' || api === 'JoinGroup');
    expect(order).toEqual(['JoinGroup', 'JoinGroup', 'OffsetCommit', 'JoinGroup']);
  });

  test('returns no records while the commit before revocation is pending', async () => {
    const consumer = createMember({ ...RANGE, 'enable.auto.commit': 'true', 'max.poll.records': '5' });
    expect(await pollFor(consumer, 100)).toBeLessThan(20);
    harness.broker.next('OffsetCommit', () => 'silence');
    failNextHeartbeat('REBALANCE_IN_PROGRESS');
    await harness.advance(3000);
    expect(await pollFor(consumer, 1000)).toBe(0);
    expect(calls).toEqual(['assigned 0,1']);
  });

  test('offers all its assignors and rebalances eagerly', async () => {
    const both = `${PACKAGE}.RoundRobinAssignor,${PACKAGE}.RangeAssignor`;
    const consumer = createMember({ 'partition.assignment.strategy': both });
    await pollFor(consumer, 1000);
    expect(
      harness.broker.listRequests('JoinGroup')[0]?.body.protocols.map(({ name }: AnyMessage) => name),
    ).toEqual(['roundrobin', 'range']);
    failNextHeartbeat('REBALANCE_IN_PROGRESS');
    await pollFor(consumer, 3000);
    expect(calls).toEqual(['assigned 0,1', 'revoked 0,1', 'assigned 0,1']);
  });

  test('rejoins when its subscription changes', async () => {
    const consumer = createMember(RANGE);
    await pollFor(consumer, 1000);
    consumer.subscribe(['t', 'u']);
    await pollFor(consumer, 1000);
    expect(getSubscriptions().at(-1).topics).toEqual(['t', 'u']);
  });

  test('fails to commit after exceeding max.poll.interval.ms', async () => {
    const consumer = createMember({ ...RANGE, 'max.poll.interval.ms': '10000' });
    await pollFor(consumer, 1000);
    await harness.advance(15_000);
    await expect(harness.settle(consumer.commitSync())).rejects.toMatchObject({
      exception: 'CommitFailedException',
      message: expect.stringContaining('kicked out of the group'),
    });
    expect(harness.broker.listRequests('OffsetCommit')).toHaveLength(0);
  });

  test("completes the rebalance and then throws a listener's error", async () => {
    const consumer = harness.consumer({ 'group.id': 'g', ...RANGE });
    let isFirst = true;
    consumer.subscribe(['t'], {
      onPartitionsAssigned: () => {
        if (isFirst) throw new Error('mine');
      },
    });
    await expect(pollFor(consumer, 1000)).rejects.toMatchObject({
      message: 'User rebalance callback throws an error',
    });
    isFirst = false;
    expect(consumer.assignment()).toHaveLength(2);
    await pollFor(consumer, 1000);
    expect(generation).toBe(1);
  });

  test('waits for a running listener before rejoining', async () => {
    const consumer = harness.consumer({ 'group.id': 'g', ...RANGE });
    let finish: () => void = () => undefined;
    consumer.subscribe(['t'], {
      onPartitionsRevoked: () => {
        calls.push('revoked');
        return new Promise<void>((resolve) => {
          finish = resolve;
        });
      },
    });
    await pollFor(consumer, 1000);
    failNextHeartbeat('REBALANCE_IN_PROGRESS');
    await harness.advance(3000);
    const next = trackPromise(consumer.poll(1000));
    await harness.advance(500);
    expect([calls, generation]).toEqual([['revoked'], 1]);
    finish();
    await harness.advance(2000);
    expect(next.error).toBeUndefined();
    expect([calls, generation]).toEqual([['revoked'], 2]);
  });
});
