import { describe, expect, test } from 'vitest';
import { SeededRandom } from '#core/base/seeded-random.ts';
import { getProducerBehavior, parseClientRelease } from '#core/client/client-release.ts';
import type { TopicInfo } from '#core/client/network/cluster.ts';
import {
  type Cluster,
  type Partitioner,
  partitionForKey,
} from '#core/client/producer/partitioning/partitioner.ts';
import {
  createPartitioner,
  RoundRobinPartitioner,
  UniformStickyPartitioner,
} from '#core/client/producer/partitioning/partitioner-classes.ts';
import { ClientHarness, type HarnessProducerOptions } from '../../../../../support/client/client-harness.ts';
import { createTopicInfo } from '../../../../../support/client/topic-info.ts';

const PACKAGE = 'org.apache.kafka.clients.producer.';

function createCluster(topic: TopicInfo): Cluster {
  return { topic: (name) => (name === topic.name ? topic : undefined) };
}

function choosePartitions(partitioner: Partitioner, count: number, topic: TopicInfo): number[] {
  return Array.from({ length: count }, () => partitioner.partition('t', null, null, createCluster(topic)));
}

function createForVersion(className: string | null, version: string): Partitioner | undefined {
  return createPartitioner(className, getProducerBehavior(parseClientRelease(version)), new SeededRandom(5));
}

describe('RoundRobinPartitioner', () => {
  test('cycles through the partitions', () => {
    expect(choosePartitions(new RoundRobinPartitioner(), 5, createTopicInfo(3))).toEqual([0, 1, 2, 0, 1]);
  });

  test('skips leaderless partitions unless all are leaderless', () => {
    expect(choosePartitions(new RoundRobinPartitioner(), 4, createTopicInfo(3, [1]))).toEqual([0, 2, 0, 2]);
    expect(choosePartitions(new RoundRobinPartitioner(), 3, createTopicInfo(3, [0, 1, 2]))).toEqual([
      0, 1, 2,
    ]);
  });

  test('wraps to 0 after Integer.MAX_VALUE', () => {
    const partitioner = new RoundRobinPartitioner(() => 0x7fffffff);
    expect(choosePartitions(partitioner, 3, createTopicInfo(4))).toEqual([3, 0, 1]);
  });
});

describe('UniformStickyPartitioner', () => {
  test('switches partition only when a batch of the current partition closes', () => {
    const sticky = new UniformStickyPartitioner(new SeededRandom(1));
    const cluster = createCluster(createTopicInfo(3));
    const [first = -1, ...more] = choosePartitions(sticky, 20, createTopicInfo(3));
    expect(new Set(more)).toEqual(new Set([first]));
    sticky.onNewBatch('t', cluster, (first + 1) % 3);
    expect(choosePartitions(sticky, 1, createTopicInfo(3))).toEqual([first]);
    for (let i = 0, before = first; i < 20; i++) {
      sticky.onNewBatch('t', cluster, before);
      const [after = -1] = choosePartitions(sticky, 1, createTopicInfo(3));
      expect(after).not.toBe(before);
      before = after;
    }
  });

  test('stays on the only partition that has a leader', () => {
    const sticky = new UniformStickyPartitioner(new SeededRandom(1));
    expect(choosePartitions(sticky, 1, createTopicInfo(3, [0, 2]))).toEqual([1]);
    sticky.onNewBatch('t', createCluster(createTopicInfo(3, [0, 2])), 1);
    expect(choosePartitions(sticky, 1, createTopicInfo(3, [0, 2]))).toEqual([1]);
  });
});

describe('partitioner.class', () => {
  test('resolves only in releases that include the class', () => {
    const listSupportingVersions = (className: string): string[] =>
      ['2.3', '2.4', '3.2', '3.9', '4.0'].filter((version) => {
        try {
          return createForVersion(PACKAGE + className, version) !== undefined;
        } catch {
          return false;
        }
      });
    expect(listSupportingVersions('RoundRobinPartitioner')).toEqual(['2.4', '3.2', '3.9', '4.0']);
    expect(listSupportingVersions('UniformStickyPartitioner')).toEqual(['2.4', '3.2', '3.9']);
    expect(listSupportingVersions('internals.DefaultPartitioner')).toEqual(['2.3', '2.4', '3.2', '3.9']);
    expect(() => createForVersion(`${PACKAGE}internals.DefaultPartitioner`, '4.x')).toThrow(
      `Invalid value ${PACKAGE}internals.DefaultPartitioner for configuration partitioner.class: ` +
        `Class ${PACKAGE}internals.DefaultPartitioner could not be found.`,
    );
  });

  test('defaults to DefaultPartitioner before 3.3', () => {
    expect(
      ['2.0', '2.3', '2.4', '2.x', '3.2'].map((version) => createForVersion(null, version) === undefined),
    ).toEqual(Array(5).fill(false));
    expect(['3.3', '3.x', '4.x'].map((version) => createForVersion(null, version))).toEqual(
      Array(3).fill(undefined),
    );
  });

  test('DefaultPartitioner hashes keys identically in every release', () => {
    const key = Buffer.from('order-1001');
    for (const version of ['2.3', '2.8', '3.9']) {
      const partitioner = createForVersion(`${PACKAGE}internals.DefaultPartitioner`, version);
      const partition = partitioner?.partition('t', key, null, createCluster(createTopicInfo(10)));
      expect(partition).toBe(partitionForKey(key, 10));
    }
  });
});

/** Sends keyless records and returns the record count of each batch, by partition. */
async function sendKeyless(options: Partial<HarnessProducerOptions>, count: number, partitions: number) {
  const harness = new ClientHarness({ topics: { t: partitions } });
  const producer = harness.producer({ 'linger.ms': '1000', ...options.config }, options);
  await harness.settle(producer.partitionsFor('t'));
  for (let i = 0; i < count; i++) void producer.send({ topic: 't', value: Buffer.alloc(100) });
  await harness.settle(producer.flush());
  return Array.from({ length: partitions }, (_, partition) =>
    (harness.broker.logs.get(`t-${partition}`) ?? []).map(({ recordCount }) => recordCount),
  );
}

describe('records without a key', () => {
  test('are distributed round robin up to 2.3', async () => {
    const batches = await sendKeyless({ clientVersion: '2.3' }, 5, 3);
    expect(batches.map(([size]) => size).sort()).toEqual([1, 2, 2]);
  });

  test('stick to one partition until its batch is closed from 2.4 to 3.2', async () => {
    for (const clientVersion of ['2.4', '2.x', '3.2']) {
      const batches = await sendKeyless({ clientVersion, config: { 'batch.size': '1000' } }, 80, 3);
      expect(batches.flat()).toEqual(Array(10).fill(8));
    }
  });

  test('skip every other partition with RoundRobinPartitioner from 2.4 to 3.9', async () => {
    const config = { 'partitioner.class': `${PACKAGE}RoundRobinPartitioner`, 'batch.size': '0' };
    const used = async (clientVersion: string): Promise<number[]> =>
      (await sendKeyless({ clientVersion, config }, 12, 4)).map((batches) => batches.length);
    for (const version of ['2.4', '2.8', '3.2', '3.9']) expect(await used(version)).toEqual([0, 6, 0, 6]);
    expect(await used('4.0')).toEqual([3, 3, 3, 3]);
  });
});

test('an explicit partition bypasses partitioner.class', async () => {
  const harness = new ClientHarness({ topics: { t: 3 } });
  const producer = harness.producer({ 'partitioner.class': 'RoundRobinPartitioner' });
  expect((await harness.send(producer, { topic: 't', partition: 2, value: 'v' })).partition).toBe(2);
  expect((await harness.send(producer, { topic: 't', value: 'v' })).partition).toBe(0);
});
