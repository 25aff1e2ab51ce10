import { beforeEach, describe, expect, test } from 'vitest';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { buildBatch } from '#core/protocol/records/batch-builder.ts';
import { encodeStored } from '#core/protocol/schema/codec.ts';
import { ConsumerProtocolAssignment } from '#core/protocol/stored/consumer-protocol.ts';
import { ClientHarness, trackPromise } from '../../../../support/client/client-harness.ts';
import type { AnyMessage } from '../../../../support/client/scripted-broker.ts';

const GROUP = { 'group.id': 'g', 'auto.offset.reset': 'earliest', 'enable.auto.commit': 'false' };
const T0 = { topic: 't', partition: 0 };

function createBatch(baseOffset: number, count: number): Buffer {
  const records = Array.from({ length: count }, (_, i) => ({
    timestamp: 1,
    key: null,
    value: Buffer.from(`${baseOffset + i}`),
  }));
  return buildBatch({ records, baseOffset, partitionLeaderEpoch: 0 });
}

/** Scripts a broker with a single-member group that is assigned all of topic t. Each partition has ten records. */
class ConsumerHarness {
  readonly world = new ClientHarness({ topics: { t: 2 } });
  generation = 0;
  memberId = 'm-1';
  heartbeat: ErrorName = 'NONE';
  committed = new Map<number, number>();
  readonly fetches: AnyMessage[] = [];

  constructor() {
    const { broker, clock } = this.world;
    broker.on('JoinGroup', ({ memberId }) => {
      if (memberId === '')
        return {
          errorCode: errorCode('MEMBER_ID_REQUIRED'),
          protocolName: null,
          leader: '',
          memberId: this.memberId,
          members: [],
        };
      this.generation++;
      this.heartbeat = 'NONE';
      return {
        errorCode: 0,
        generationId: this.generation,
        protocolName: 'range',
        leader: 'somebody else',
        memberId,
        members: [],
      };
    });
    broker.on('SyncGroup', () => ({
      errorCode: 0,
      assignment: encodeStored(ConsumerProtocolAssignment, 1, {
        assignedPartitions: [{ topic: 't', partitions: [0, 1] }],
      }),
    }));
    broker.on('Heartbeat', () => ({ errorCode: errorCode(this.heartbeat) }));
    broker.on('LeaveGroup', () => ({ errorCode: 0, members: [] }));
    broker.on('OffsetCommit', ({ topics }) => ({
      topics: topics.map(({ name, partitions }: AnyMessage) => ({
        name,
        partitions: partitions.map(({ partitionIndex, committedOffset }: AnyMessage) => {
          this.committed.set(partitionIndex, committedOffset);
          return { partitionIndex, errorCode: 0 };
        }),
      })),
    }));
    broker.on('OffsetFetch', ({ groups }) => ({
      groups: groups.map(({ groupId, topics }: AnyMessage) => ({
        groupId,
        errorCode: 0,
        topics: topics.map(({ name, partitionIndexes }: AnyMessage) => ({
          name,
          partitions: partitionIndexes.map((partitionIndex: number) => ({
            partitionIndex,
            committedOffset: this.committed.get(partitionIndex) ?? -1,
            metadata: '',
            errorCode: 0,
          })),
        })),
      })),
    }));
    broker.on('ListOffsets', ({ topics }) => ({
      topics: topics.map(({ name, partitions }: AnyMessage) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }: AnyMessage) => ({
          partitionIndex,
          errorCode: 0,
          offset: timestamp === -2 ? 0 : 10,
        })),
      })),
    }));
    broker.on('Fetch', (request) => {
      this.fetches.push(request);
      const partitions = request.topics.flatMap(({ partitions: requested }: AnyMessage) => requested);
      const hasData = partitions.some(({ fetchOffset }: AnyMessage) => fetchOffset < 10);
      const response = {
        sessionId: 0,
        responses: request.topics.map(({ topic, topicId }: AnyMessage) => ({
          topic,
          topicId,
          partitions: partitions.map(({ partition, fetchOffset }: AnyMessage) => ({
            partitionIndex: partition,
            errorCode: 0,
            highWatermark: 10,
            lastStableOffset: 10,
            abortedTransactions: null,
            records: fetchOffset < 10 ? createBatch(0, 10) : Buffer.alloc(0),
          })),
        })),
      };
      return hasData ? response : new Promise((resolve) => void clock.schedule(500, () => resolve(response)));
    });
  }

  consumer(config: { [key: string]: string } = {}): KafkaConsumer {
    return this.world.consumer({ ...GROUP, ...config });
  }

  /** Polls for `ms` of simulated time and returns the offsets received. */
  async poll(consumer: KafkaConsumer, ms: number): Promise<number[]> {
    const offsets: number[] = [];
    const until = this.world.clock.monotonicMs() + ms;
    while (this.world.clock.monotonicMs() < until) {
      for (const { offset } of await this.world.settle(consumer.poll(100))) offsets.push(offset);
    }
    return offsets;
  }
}

let scripted: ConsumerHarness;
let harness: ClientHarness;
beforeEach(() => {
  scripted = new ConsumerHarness();
  harness = scripted.world;
});

describe('a consumer in a classic group', () => {
  test('joins with the assigned member ID, receives partitions, consumes and commits', async () => {
    const consumer = scripted.consumer();
    const assigned: number[] = [];
    consumer.subscribe(['t'], {
      onPartitionsAssigned: (partitions) => void assigned.push(partitions.length),
    });
    expect(await scripted.poll(consumer, 1000)).toHaveLength(20);
    expect(harness.broker.listRequests('JoinGroup').map(({ body }) => body.memberId)).toEqual(['', 'm-1']);
    expect(assigned).toEqual([2]);
    expect(consumer.groupMetadata()).toEqual({
      groupId: 'g',
      generationId: 1,
      memberId: 'm-1',
      groupInstanceId: null,
    });
    await harness.settle(consumer.commitSync());
    expect([...scripted.committed]).toEqual([
      [0, 10],
      [1, 10],
    ]);
    expect(harness.broker.listRequests('OffsetFetch')[0]?.body.requireStable).toBe(true);
  });

  test('begins at the committed offset, in the middle of a batch', async () => {
    scripted.committed.set(0, 7);
    scripted.committed.set(1, 10);
    const consumer = scripted.consumer();
    consumer.subscribe(['t']);
    expect(await scripted.poll(consumer, 500)).toEqual([7, 8, 9]);
  });

  test('sends a heartbeat every heartbeat.interval.ms and rejoins on REBALANCE_IN_PROGRESS', async () => {
    const consumer = scripted.consumer();
    const calls: string[] = [];
    consumer.subscribe(['t'], {
      onPartitionsAssigned: () => void calls.push('assigned'),
      onPartitionsRevoked: () => void calls.push('revoked'),
      onPartitionsLost: () => void calls.push('lost'),
    });
    await scripted.poll(consumer, 10_000);
    expect(harness.broker.listRequests('Heartbeat')).toHaveLength(3);
    scripted.heartbeat = 'REBALANCE_IN_PROGRESS';
    await scripted.poll(consumer, 4000);
    expect(calls).toEqual(['assigned', 'revoked', 'assigned']);
    expect(consumer.groupMetadata().generationId).toBe(2);
  });

  test.each(['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION'] as const)(
    'reports its partitions as lost after %s',
    async (error) => {
      const consumer = scripted.consumer();
      const calls: string[] = [];
      consumer.subscribe(['t'], {
        onPartitionsRevoked: () => void calls.push('revoked'),
        onPartitionsLost: () => void calls.push('lost'),
      });
      await scripted.poll(consumer, 1000);
      scripted.heartbeat = error;
      await scripted.poll(consumer, 4000);
      expect(calls).toEqual(['lost']);
      expect(consumer.assignment()).toHaveLength(2);
    },
  );

  test('keeps its stale group metadata after it is expelled, so that its transaction is fenced', async () => {
    const consumer = scripted.consumer();
    consumer.subscribe(['t']);
    await scripted.poll(consumer, 1000);
    scripted.heartbeat = 'UNKNOWN_MEMBER_ID';
    await harness.advance(4000);
    expect(consumer.groupMetadata()).toMatchObject({ generationId: 1, memberId: 'm-1' });
  });

  test('throws CommitFailedException when committing with a stale generation', async () => {
    const consumer = scripted.consumer();
    consumer.subscribe(['t']);
    await scripted.poll(consumer, 1000);
    harness.broker.next('OffsetCommit', () => ({
      topics: [
        { name: 't', partitions: [{ partitionIndex: 0, errorCode: errorCode('ILLEGAL_GENERATION') }] },
      ],
    }));
    await expect(harness.settle(consumer.commitSync())).rejects.toMatchObject({
      exception: 'CommitFailedException',
    });
  });

  test('leaves the group after max.poll.interval.ms without a poll', async () => {
    const consumer = scripted.consumer({ 'max.poll.interval.ms': '10000' });
    consumer.subscribe(['t']);
    await scripted.poll(consumer, 1000);
    await harness.advance(14_000);
    expect(harness.broker.listRequests('LeaveGroup')[0]?.body.members).toMatchObject([
      { memberId: 'm-1', reason: 'consumer poll timeout has expired.' },
    ]);
    await scripted.poll(consumer, 1000);
    expect(consumer.groupMetadata().generationId).toBe(2);
  });

  test('finds the coordinator again when it has moved', async () => {
    const consumer = scripted.consumer();
    consumer.subscribe(['t']);
    await scripted.poll(consumer, 1000);
    const before = harness.broker.listRequests('FindCoordinator').length;
    harness.broker.next('OffsetCommit', () => ({
      topics: [{ name: 't', partitions: [{ partitionIndex: 0, errorCode: errorCode('NOT_COORDINATOR') }] }],
    }));
    await harness.settle(consumer.commitSync());
    expect(harness.broker.listRequests('FindCoordinator')).toHaveLength(before + 1);
  });

  test('retries OffsetFetch on UNSTABLE_OFFSET_COMMIT', async () => {
    harness.broker.next('OffsetFetch', () => ({
      groups: [
        {
          groupId: 'g',
          errorCode: 0,
          topics: [
            {
              name: 't',
              partitions: [
                {
                  partitionIndex: 0,
                  committedOffset: -1,
                  metadata: '',
                  errorCode: errorCode('UNSTABLE_OFFSET_COMMIT'),
                },
              ],
            },
          ],
        },
      ],
    }));
    const consumer = scripted.consumer();
    consumer.subscribe(['t']);
    expect(await scripted.poll(consumer, 1500)).toHaveLength(20);
    expect(harness.broker.listRequests('OffsetFetch')).toHaveLength(2);
  });

  test('auto-commits periodically and on close', async () => {
    const consumer = scripted.consumer({ 'enable.auto.commit': 'true' });
    consumer.subscribe(['t']);
    await scripted.poll(consumer, 4000);
    expect(harness.broker.listRequests('OffsetCommit')).toHaveLength(0);
    await scripted.poll(consumer, 2000);
    expect(harness.broker.listRequests('OffsetCommit')).toHaveLength(1);
    await harness.settle(consumer.close());
    expect(harness.broker.listRequests('OffsetCommit')).toHaveLength(2);
    expect(harness.broker.listRequests('LeaveGroup')).toHaveLength(1);
    await harness.advance(1000);
    expect(harness.clock.pendingCount).toBe(0);
  });

  test('throws FencedInstanceIdException if its instance ID is in use', async () => {
    const consumer = scripted.consumer({ 'group.instance.id': 'i' });
    harness.broker.on('JoinGroup', () => ({
      errorCode: errorCode('FENCED_INSTANCE_ID'),
      protocolName: null,
      leader: '',
      memberId: '',
      members: [],
    }));
    consumer.subscribe(['t']);
    await expect(harness.settle(consumer.poll(1000))).rejects.toMatchObject({
      exception: 'FencedInstanceIdException',
    });
  });
});

describe('a consumer with manually assigned partitions', () => {
  test('returns at most max.poll.records per poll', async () => {
    const consumer = scripted.consumer({ 'max.poll.records': '4' });
    consumer.assign([T0]);
    const polls: number[] = [];
    for (let i = 0; i < 3; i++) polls.push((await harness.settle(consumer.poll(1000))).length);
    expect(polls).toEqual([4, 4, 2]);
    expect(await harness.settle(consumer.position(T0))).toBe(10);
  });

  test('discards buffered records after a seek', async () => {
    const consumer = scripted.consumer({ 'max.poll.records': '2' });
    consumer.assign([T0]);
    await harness.settle(consumer.poll(1000));
    consumer.seek(T0, 8);
    expect((await harness.settle(consumer.poll(1000))).map(({ offset }) => offset)).toEqual([8, 9]);
  });

  test('returns no records from a paused partition', async () => {
    const consumer = scripted.consumer();
    consumer.assign([T0]);
    consumer.pause([T0]);
    expect(await scripted.poll(consumer, 500)).toEqual([]);
    consumer.resume([T0]);
    expect(await scripted.poll(consumer, 500)).toHaveLength(10);
  });

  test('throws NoOffsetForPartitionException without a committed offset or reset policy', async () => {
    const consumer = scripted.consumer({ 'auto.offset.reset': 'none' });
    consumer.assign([T0]);
    await expect(harness.settle(consumer.poll(1000))).rejects.toMatchObject({
      exception: 'NoOffsetForPartitionException',
    });
  });

  test('resets its position on OFFSET_OUT_OF_RANGE', async () => {
    harness.broker.next('Fetch', ({ topics }) => ({
      sessionId: 0,
      responses: topics.map(({ topic, topicId }: AnyMessage) => ({
        topic,
        topicId,
        partitions: [
          {
            partitionIndex: 0,
            errorCode: errorCode('OFFSET_OUT_OF_RANGE'),
            highWatermark: -1,
            records: null,
            abortedTransactions: null,
          },
        ],
      })),
    }));
    const consumer = scripted.consumer();
    consumer.assign([T0]);
    consumer.seek(T0, 99);
    expect(await scripted.poll(consumer, 1000)).toHaveLength(10);
  });

  test('sends its isolation level in Fetch and ListOffsets', async () => {
    const consumer = scripted.consumer({ 'isolation.level': 'read_committed' });
    consumer.assign([T0]);
    await scripted.poll(consumer, 200);
    expect(scripted.fetches[0]).toMatchObject({ isolationLevel: 1, minBytes: 1, maxWaitMs: 500 });
    expect(harness.broker.listRequests('Fetch')[0]?.version).toBe(18);
    expect(harness.broker.listRequests('ListOffsets')[0]?.body.isolationLevel).toBe(1);
  });

  test('rejects calls in an invalid state and concurrent calls', async () => {
    const consumer = scripted.consumer();
    await expect(consumer.poll(10)).rejects.toMatchObject({ exception: 'IllegalStateException' });
    consumer.assign([T0]);
    expect(() => consumer.subscribe(['t'])).toThrow(/mutually exclusive/);
    expect(() => consumer.seek({ topic: 't', partition: 5 }, 1)).toThrow(
      'No current assignment for partition t-5',
    );
    const first = trackPromise(consumer.poll(100));
    await expect(consumer.poll(100)).rejects.toThrow(/not safe for multi-threaded access/);
    await harness.advance(500);
    expect(first.value).toBeDefined();
    expect(() => harness.consumer().subscribe(['t'])).toThrow(/you must provide a valid group\.id/);
  });
});
