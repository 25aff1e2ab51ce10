/**
 * Checks that each record is consumed once while members join, leave or crash, for each rebalance strategy.
 */
import type { RebalanceListener } from '#core/client/consumer/consumer.ts';
import type { KafkaConsumer } from '#core/client/consumer/kafka-consumer.ts';
import type { Checks, CompatHarness } from './compat-harness.ts';
import { assertEqual } from './compat-harness.ts';
import { buildMemberCommand, spawnMember } from './member-processes.ts';

const PARTITIONS = 6;
const PACKAGE = 'org.apache.kafka.clients.consumer';

/** Consumer settings by rebalance strategy. */
const STRATEGIES: { readonly [strategy: string]: { readonly [key: string]: string } } = {
  'classic, range': { 'partition.assignment.strategy': `${PACKAGE}.RangeAssignor` },
  'classic, roundrobin': { 'partition.assignment.strategy': `${PACKAGE}.RoundRobinAssignor` },
};

/** Returns a member's configuration, with short timeouts. */
function createMemberConfig(strategy: string, group: string): { readonly [key: string]: string } {
  return {
    'group.id': group,
    'session.timeout.ms': '6000',
    'heartbeat.interval.ms': '300',
    ...STRATEGIES[strategy],
  };
}

/** Creates a rebalance listener that records its callbacks in order. */
function createRecordingListener(): { readonly calls: string[]; readonly listener: RebalanceListener } {
  const calls: string[] = [];
  const note =
    (event: string) =>
    (partitions: readonly unknown[]): void => {
      if (partitions.length > 0) calls.push(`${event} ${partitions.length}`);
    };
  const listener = {
    onPartitionsAssigned: note('assigned'),
    onPartitionsRevoked: note('revoked'),
    onPartitionsLost: note('lost'),
  };
  return { calls, listener };
}

/** Polls consumers and collects the values in arrival order. */
class ValueCollector {
  readonly values: string[] = [];

  async poll(...members: readonly KafkaConsumer[]): Promise<void> {
    await Promise.all(
      members.map(async (member) => {
        for (const { value } of await member.poll(100)) this.values.push(String(value));
        await member.commitSync().catch(() => undefined);
      }),
    );
  }
}

const sizes = (...members: readonly KafkaConsumer[]): string =>
  members.map((member) => member.assignment().length).join(' + ');

async function write(harness: CompatHarness, topic: string, from: number, count: number): Promise<void> {
  const p = harness.producer();
  for (let i = from; i < from + count; i++) void p.send({ topic, partition: i % PARTITIONS, value: `${i}` });
  await p.flush();
}

function createRebalanceCheck(strategy: string): Checks[string] {
  return async (harness) => {
    const topic = await harness.newTopic(PARTITIONS);
    const group = harness.uniqueName('g');
    const collector = new ValueCollector();
    const a = harness.consumer(createMemberConfig(strategy, group));
    const b = harness.consumer(createMemberConfig(strategy, group));
    const { calls, listener } = createRecordingListener();
    a.subscribe([topic], listener);
    await write(harness, topic, 0, 60);
    await harness.waitUntil(async () => {
      await collector.poll(a);
      return a.assignment().length === PARTITIONS && collector.values.length === 60;
    }, 30000);
    b.subscribe([topic]);
    await harness.waitUntil(async () => {
      await collector.poll(a, b);
      return sizes(a, b) === '3 + 3';
    }, 30000);
    assertEqual(calls, ['assigned 6', 'revoked 6', 'assigned 3'], 'callbacks');
    await write(harness, topic, 60, 60);
    await harness.waitUntil(async () => {
      await collector.poll(a, b);
      return collector.values.length >= 120;
    }, 30000);
    // One member leaves, and the other takes over its partitions.
    await b.close();
    await harness.waitUntil(async () => {
      await collector.poll(a);
      return a.assignment().length === PARTITIONS;
    }, 30000);
    await write(harness, topic, 120, 60);
    await harness.waitUntil(async () => {
      await collector.poll(a);
      return collector.values.length >= 180;
    }, 30000);
    await a.close();
    // A new member resumes from the committed offsets.
    const c = harness.consumer(createMemberConfig(strategy, group));
    c.subscribe([topic]);
    await write(harness, topic, 180, 6);
    await harness.waitUntil(async () => {
      await collector.poll(c);
      return collector.values.length >= 186;
    }, 30000);
    const expected = Array.from({ length: 186 }, (_, i) => `${i}`);
    assertEqual(
      collector.values.toSorted((x, y) => Number(x) - Number(y)),
      expected,
      'each record once',
    );
    const committedOffsets = await c.committed(
      Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition })),
    );
    assertEqual(
      committedOffsets.map((committed) => committed?.offset),
      Array.from({ length: PARTITIONS }, () => 31),
      'committed offsets',
    );
    return `${calls.join(', ')}`;
  };
}

/** Creates a check that kills one of two members and expects the other to resume from its committed offsets. */
function createCrashCheck(strategy: string): Checks[string] {
  return async (harness) => {
    const topic = await harness.newTopic(PARTITIONS);
    const group = harness.uniqueName('g');
    const collector = new ValueCollector();
    const a = harness.consumer(createMemberConfig(strategy, group));
    const b = spawnMember(
      buildMemberCommand({ ...harness.consumerConfig, ...createMemberConfig(strategy, group) }, topic),
    );
    try {
      a.subscribe([topic]);
      await harness.waitUntil(async () => {
        await collector.poll(a);
        return a.assignment().length === 3 && b.assigned() === 'ready 3';
      }, 30000);
      await write(harness, topic, 0, 60);
      await harness.waitUntil(async () => {
        await collector.poll(a);
        return collector.values.length + b.values().length >= 60;
      }, 30000);
      assertEqual(b.values().length, 30, 'the other half');
    } finally {
      b.kill();
    }
    await write(harness, topic, 60, 60);
    const diedMs = harness.clock.monotonicMs();
    await harness.waitUntil(async () => {
      await collector.poll(a);
      return a.assignment().length === PARTITIONS;
    }, 90000);
    const noticedMs = Math.round(harness.clock.monotonicMs() - diedMs);
    await harness.waitUntil(async () => {
      await collector.poll(a);
      return collector.values.length + b.values().length >= 120;
    }, 30000);
    const all = [...collector.values, ...b.values()].sort((x, y) => Number(x) - Number(y));
    assertEqual(
      all,
      Array.from({ length: 120 }, (_, i) => `${i}`),
      'each record once',
    );
    return `taken over after ${noticedMs} ms`;
  };
}

export const GROUP_CHECKS: Checks = {
  ...Object.fromEntries(
    Object.keys(STRATEGIES).map((strategy) => [
      `two members, one is killed: ${strategy}`,
      createCrashCheck(strategy),
    ]),
  ),

  ...Object.fromEntries(
    Object.keys(STRATEGIES).map((strategy) => [
      `two members, one leaves, one returns: ${strategy}`,
      createRebalanceCheck(strategy),
    ]),
  ),
};
