/**
 * The partitioners available through `partitioner.class`, including older defaults. By default, keys are hashed and
 * records without a key are partitioned as follows:
 * - Up to 2.3: round-robin (`DefaultPartitioner`).
 * - 2.4 to 3.2: sticky until the batch closes (`DefaultPartitioner`, KIP-480).
 * - From 3.3: `BuiltInPartitioner`, in the accumulator (KIP-794).
 *
 * Producers from 2.4 to 3.9.1 call `partition` twice for a record that needs a new batch, which makes
 * `RoundRobinPartitioner` skip every other partition (KAFKA-9965).
 * @see Kafka's `RoundRobinPartitioner`, `DefaultPartitioner`, `UniformStickyPartitioner`, `StickyPartitionCache`
 */

import type { Random } from '#core/base/random.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { PartitionRule } from '#core/events/batching.ts';
import type { ProducerBehavior } from '../../client-release.ts';
import type { PartitionInfo, TopicInfo } from '../../network/cluster.ts';
import { type Cluster, type Partitioner, partitionForKey } from './partitioner.ts';

const INT_MAX = 0x7fffffff;

/** Cycles through the available partitions, one per call. Ignores keys. */
export class RoundRobinPartitioner implements Partitioner {
  readonly #counters = new Map<string, number>();
  readonly #initialCounter: () => number;

  /** @param initialCounter Returns the starting counter for a topic. */
  constructor(initialCounter: () => number = () => 0) {
    this.#initialCounter = initialCounter;
  }

  getRule(): PartitionRule {
    return 'roundRobin';
  }

  partition(topic: string, _key: Uint8Array | null, _value: Uint8Array | null, cluster: Cluster): number {
    const counter = this.#counters.get(topic) ?? this.#initialCounter();
    this.#counters.set(topic, (counter + 1) & INT_MAX);
    const candidates = getCandidatePartitions(cluster.topic(topic));
    return candidates[counter % candidates.length]?.partition ?? 0;
  }
}

/** Uses one partition per topic until a new batch is needed, then picks another at random. Ignores keys. */
export class UniformStickyPartitioner implements Partitioner {
  readonly #random: Random;
  readonly #current = new Map<string, number>();

  constructor(random: Random) {
    this.#random = random;
  }

  getRule(): PartitionRule {
    return 'stickyBatch';
  }

  partition(topic: string, _key: Uint8Array | null, _value: Uint8Array | null, cluster: Cluster): number {
    return this.#current.get(topic) ?? this.#switchPartition(topic, cluster);
  }

  /** Switches to another partition only if the new batch is for the current sticky partition. */
  onNewBatch(topic: string, cluster: Cluster, previousPartition: number): void {
    const current = this.#current.get(topic);
    if (current === undefined || current === previousPartition) this.#switchPartition(topic, cluster);
  }

  #switchPartition(topic: string, cluster: Cluster): number {
    const previous = this.#current.get(topic);
    const info = cluster.topic(topic);
    const candidates = getCandidatePartitions(info);
    const hasOthers = (info?.available.length ?? 0) > 1;
    const others = hasOthers ? candidates.filter(({ partition }) => partition !== previous) : candidates;
    const next = others[this.#random.nextInt(Math.max(1, others.length))]?.partition ?? 0;
    this.#current.set(topic, next);
    return next;
  }
}

/** Partitions by key hash, and delegates records without a key to another partitioner. */
export class DefaultPartitioner implements Partitioner {
  readonly #keyless: Partitioner;

  constructor(keyless: Partitioner) {
    this.#keyless = keyless;
  }

  getRule(key: Uint8Array | null): PartitionRule {
    return key === null ? this.#keyless.getRule(key) : 'keyHash';
  }

  partition(topic: string, key: Uint8Array | null, value: Uint8Array | null, cluster: Cluster): number {
    if (key === null) return this.#keyless.partition(topic, key, value, cluster);
    return partitionForKey(key, cluster.topic(topic)?.partitions.length ?? 1);
  }

  onNewBatch(topic: string, cluster: Cluster, previousPartition: number): void {
    this.#keyless.onNewBatch?.(topic, cluster, previousPartition);
  }
}

/** Returns the partitions that have a leader, or all partitions if none does. */
function getCandidatePartitions(topic: TopicInfo | undefined): readonly PartitionInfo[] {
  if (topic === undefined) return [];
  return topic.available.length > 0 ? topic.available : topic.partitions;
}

const PACKAGE = 'org.apache.kafka.clients.producer.';

/**
 * Creates the partitioner for a `partitioner.class` value, where null means the release's default. Returns `undefined`
 * for built-in partitioning.
 * @throws {ConfigException} If the class does not exist in the emulated release.
 */
export function createPartitioner(
  className: string | null,
  behavior: ProducerBehavior,
  random: Random,
): Partitioner | undefined {
  const isSticky = behavior.release >= 204;
  const defaultPartitioner = (): Partitioner =>
    new DefaultPartitioner(
      isSticky
        ? new UniformStickyPartitioner(random)
        : new RoundRobinPartitioner(() => random.nextInt(INT_MAX)),
    );
  if (className === null) return behavior.hasBuiltInPartitioner ? undefined : defaultPartitioner();
  const name = className.startsWith(PACKAGE) ? className.slice(PACKAGE.length) : className;
  if (name === 'RoundRobinPartitioner' && isSticky) return new RoundRobinPartitioner();
  if (name === 'UniformStickyPartitioner' && isSticky && behavior.release < 400) {
    return new UniformStickyPartitioner(random);
  }
  if (name === 'internals.DefaultPartitioner' && behavior.release < 400) return defaultPartitioner();
  throw ConfigException.invalidValue(
    'partitioner.class',
    className,
    `Class ${className} could not be found.`,
  );
}
