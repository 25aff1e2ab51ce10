import { beforeEach, describe, expect, test } from 'vitest';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { errorCode } from '#core/protocol/errors.ts';
import { ClientHarness } from '../../../../../support/client/client-harness.ts';
import type { AnyMessage } from '../../../../../support/client/scripted-broker.ts';
import type { ScriptedGroup } from '../../../../../support/client/scripted-group.ts';
import { scriptGroup } from '../../../../../support/client/scripted-group.ts';

const T0 = { topic: 't', partition: 0 };
const GROUP = { 'group.id': 'g', 'enable.auto.commit': 'false', 'auto.offset.reset': 'earliest' };

let harness: ClientHarness;
let group: ScriptedGroup;
/** Scripted OffsetForLeaderEpoch result. */
let end: { readonly errorCode?: number; readonly leaderEpoch: number; readonly endOffset: number };
let currentEpoch: number;

beforeEach(() => {
  harness = new ClientHarness({ topics: { t: 1 } });
  group = scriptGroup(harness);
  currentEpoch = 0;
  end = { leaderEpoch: 0, endOffset: 10 };
  harness.broker.on('OffsetForLeaderEpoch', ({ topics }) => ({
    topics: topics.map(({ topic }: AnyMessage) => ({
      topic,
      partitions: [{ partition: 0, errorCode: end.errorCode ?? 0, ...end }],
    })),
  }));
  harness.broker.on('Metadata', (request, version) => {
    const response = harness.broker.runDefaultHandler('Metadata', request, version);
    for (const topic of response.topics)
      for (const partition of topic.partitions) partition.leaderEpoch = currentEpoch;
    return response;
  });
});

async function read(consumer: KafkaConsumer, ms: number): Promise<number[]> {
  const offsets: number[] = [];
  const until = harness.clock.monotonicMs() + ms;
  while (harness.clock.monotonicMs() < until)
    for (const { offset } of await harness.settle(consumer.poll(100))) offsets.push(offset);
  return offsets;
}

const getEpochRequests = (): readonly AnyMessage[] =>
  harness.broker.listRequests('OffsetForLeaderEpoch').map(({ body }) => body.topics[0].partitions[0]);

/** Creates a consumer, reads to the log end and then bumps the leader epoch. */
async function consumeThenChangeLeader(
  config: { readonly [key: string]: string } = {},
): Promise<KafkaConsumer> {
  const consumer = harness.consumer({ ...GROUP, 'metadata.max.age.ms': '1000', ...config });
  consumer.assign([T0]);
  if (config['auto.offset.reset'] === 'none') consumer.seek(T0, 0);
  expect(await read(consumer, 500)).toHaveLength(10);
  expect(getEpochRequests()).toEqual([]);
  currentEpoch = 5;
  return consumer;
}

describe('consumer position validation', () => {
  test('runs after a leader change and keeps the position if the log was not truncated', async () => {
    const consumer = await consumeThenChangeLeader();
    await read(consumer, 2000);
    expect(getEpochRequests()).toEqual([{ partition: 0, leaderEpoch: 0, currentLeaderEpoch: 5 }]);
    expect(harness.broker.listRequests('OffsetForLeaderEpoch')[0]?.body.replicaId).toBe(-1);
    expect(await harness.settle(consumer.position(T0))).toBe(10);
  });

  test('rewinds to the truncation point', async () => {
    const consumer = await consumeThenChangeLeader();
    end = { leaderEpoch: 0, endOffset: 6 };
    expect(await read(consumer, 3000)).toEqual([6, 7, 8, 9]);
  });

  test('resets the position if the leader epoch is unknown', async () => {
    const consumer = await consumeThenChangeLeader();
    end = { leaderEpoch: -1, endOffset: -1 };
    expect(await read(consumer, 3000)).toHaveLength(10);
  });

  test('throws LogTruncationException without a reset policy, and recovers after a seek', async () => {
    const consumer = await consumeThenChangeLeader({ 'auto.offset.reset': 'none' });
    end = { leaderEpoch: 0, endOffset: 6 };
    await expect(read(consumer, 3000)).rejects.toMatchObject({
      exception: 'LogTruncationException',
      message: 'Truncated partitions detected with divergent offsets {t-0=6}',
    });
    consumer.seek(T0, 6);
    expect(await read(consumer, 1000)).toEqual([6, 7, 8, 9]);
  });

  test('retries after FENCED_LEADER_EPOCH', async () => {
    const consumer = await consumeThenChangeLeader();
    end = { errorCode: errorCode('FENCED_LEADER_EPOCH'), leaderEpoch: -1, endOffset: -1 };
    await read(consumer, 1500);
    end = { leaderEpoch: 0, endOffset: 8 };
    expect(await read(consumer, 3000)).toEqual([8, 9]);
  });

  test('applies to an offset committed with a leader epoch', async () => {
    group.committed.set(0, { offset: 4, leaderEpoch: 0 });
    end = { leaderEpoch: 0, endOffset: 3 };
    const consumer = harness.consumer(GROUP);
    consumer.assign([T0]);
    expect(await read(consumer, 1000)).toEqual([3, 4, 5, 6, 7, 8, 9]);
  });

  test("is skipped if the broker's OffsetForLeaderEpoch version is too old", async () => {
    harness = new ClientHarness({ topics: { t: 1 }, maxVersions: { OffsetForLeaderEpoch: 2 } });
    group = scriptGroup(harness);
    group.committed.set(0, { offset: 4, leaderEpoch: 0 });
    const consumer = harness.consumer(GROUP);
    consumer.assign([T0]);
    expect(await read(consumer, 1000)).toHaveLength(6);
  });
});
