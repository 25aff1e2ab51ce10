import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { KafkaAdmin } from '#core/client/admin/kafka-admin.ts';
import { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import { startTemporaryBroker } from '../../../../support/broker/temporary-broker.ts';

let harness: Awaited<ReturnType<typeof startTemporaryBroker>>;
let open: { close(timeoutMs?: number): Promise<void> }[];

beforeEach(async () => {
  open = [];
  harness = await startTemporaryBroker({
    'group.initial.rebalance.delay.ms': '0',
    'offsets.topic.num.partitions': '1',
  });
});
afterEach(async () => {
  await Promise.all(open.map((client) => client.close(2000)));
  await harness.stop();
});

function createMember(): KafkaConsumer {
  const consumer = new KafkaConsumer({
    platform: harness.platform,
    config: {
      'bootstrap.servers': harness.bootstrap,
      'group.id': 'g',
      'auto.offset.reset': 'earliest',
      'heartbeat.interval.ms': '50',
    },
  });
  open.push(consumer);
  return consumer;
}

/** Polls all members until the condition holds and returns the values received. */
async function pollUntil(
  members: readonly KafkaConsumer[],
  condition: (values: readonly string[]) => boolean,
) {
  const values: string[] = [];
  for (let attempt = 0; attempt < 400 && !condition(values); attempt++) {
    for (const records of await Promise.all(members.map((each) => each.poll(25))))
      for (const { value } of records) values.push(String(value));
  }
  expect(condition(values)).toBe(true);
  return values;
}

describe('a group with the default assignors on the built-in broker', () => {
  test('rebalances as members join and leave without losing or repeating records', async () => {
    const admin = new KafkaAdmin({
      platform: harness.platform,
      config: { 'bootstrap.servers': harness.bootstrap },
    });
    open.push(admin);
    await admin.createTopics([{ name: 't', partitions: 4, replicationFactor: 1 }]);
    const p = harness.producer();
    open.push(p);
    const write = async (from: number): Promise<void> => {
      for (let i = from; i < from + 20; i++) void p.send({ topic: 't', partition: i % 4, value: `${i}` });
      await p.flush();
    };
    const [a, b] = [createMember(), createMember()];
    a.subscribe(['t']);
    await write(0);
    const first = await pollUntil([a], (values) => values.length === 20);
    b.subscribe(['t']);
    await pollUntil([a, b], () => a.assignment().length === 2 && b.assignment().length === 2);
    await write(20);
    const second = await pollUntil([a, b], (values) => values.length === 20);
    await a.close();
    await pollUntil([b], () => b.assignment().length === 4);
    await write(40);
    const third = await pollUntil([b], (values) => values.length === 20);
    expect(new Set([...first, ...second, ...third]).size).toBe(60);
  });
});
