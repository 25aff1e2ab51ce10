/** View types for the key tester and producer validation. The config doctor returns `ConfigAnalysis`. */
import type { Message } from '#core/base/message.ts';

/** A record key. `hex` takes two digits per byte and allows spaces. */
export type KeyInput =
  | { readonly kind: 'text'; readonly value: string }
  | { readonly kind: 'hex'; readonly value: string }
  | { readonly kind: 'null' };

/** The keys and partition counts that the key tester evaluates. */
export type PartitionKeysInput = {
  readonly keys: readonly KeyInput[];
  readonly partitions: number;
  /** A second partition count to compare with, such as after adding partitions. Null for no comparison. */
  readonly partitionsAfter: number | null;
};

/** A client library's algorithm for mapping keys to partitions. */
export type KeyHashName =
  /** The Java client: murmur2. */
  | 'java'
  /** The default of librdkafka (confluent-kafka, node-rdkafka): CRC32. Empty and null keys go to a random partition. */
  | 'librdkafka-consistent-random'
  /** CRC32. Empty and null keys go to a fixed partition. */
  | 'librdkafka-consistent'
  | 'librdkafka-murmur2-random'
  | 'librdkafka-murmur2'
  | 'librdkafka-fnv1a-random'
  | 'librdkafka-fnv1a'
  /** KafkaJS 2: the same as Java. */
  | 'kafkajs'
  /** kafkajs 1, and 2 with LegacyPartitioner. */
  | 'kafkajs-legacy'
  /** The default of Sarama (Go): FNV-1a, with its own handling of negative hashes. */
  | 'sarama'
  /** The default of franz-go (Go): the same as Java. */
  | 'franz-go';

/** The partition that one client chooses for one key. */
export type KeyPartitionView = {
  readonly hash: KeyHashName;
  /** The 32-bit hash (signed for murmur2), or null if the client does not hash this key. */
  readonly value: number | null;
  /** Null if the key does not determine the partition (random, round robin or sticky). */
  readonly partition: number | null;
  /** The partition with `partitionsAfter` partitions. Null if `partition` or `partitionsAfter` is null. */
  readonly partitionAfter: number | null;
};

/** One key and the partition that each client chooses for it. */
export type PartitionedKeyView = {
  readonly key: KeyInput;
  /** Bytes of the key as hex; null for a null key. */
  readonly hex: string | null;
  /** One entry per client, in the order of `hashes`. */
  readonly partitionChoices: readonly KeyPartitionView[];
};

/** The key counts of one client's algorithm. */
export type KeyHashView = {
  readonly hash: KeyHashName;
  /** Number of keys that map to a fixed partition. `moved` counts those that map to another with `partitionsAfter`. */
  readonly fixedPartitionCount: number;
  readonly moved: number;
  /** Number of keys that map to the same partition as in the Java client. */
  readonly sameAsJavaCount: number;
};

/** The result of the key tester. */
export type KeyPartitionsView = {
  readonly partitions: number;
  readonly partitionsAfter: number | null;
  readonly hashes: readonly KeyHashView[];
  readonly keys: readonly PartitionedKeyView[];
  /**
   * Fraction of all possible keys that move when going from N to M partitions: 1 − min(N, M) / lcm(N, M). Null without
   * `partitionsAfter`.
   */
  readonly movedShare: number | null;
};

/** The result of validating a producer's settings without starting it. Messages are in Kafka's original English. */
export type ProducerValidationView = {
  /** The errors of the client and the broker; empty if the producer can start. */
  readonly errors: readonly string[];
  /** The settings that the client would change without an error, such as disabling idempotence. */
  readonly notes: readonly string[];
  /** The keys that are not settings of the producer, each with a setting that is spelled similarly, if any. */
  readonly ignored: readonly { readonly key: string; readonly nearest: string | null }[];
  /**
   * Warnings about effects on other clients of a remote cluster. If there are any, the producer starts only if
   * `acceptsWarnings` is set.
   */
  readonly warnings: readonly Message[];
};

/** The definition of a Kafka setting. */
export type SettingView = {
  readonly name: string;
  readonly scope: 'producer' | 'consumer' | 'topic' | 'broker';
  /** Apache Kafka's default. Null if there is none, and for a broker, where the built-in one's can differ. */
  readonly default: string | null;
  /** A one-sentence description in English. */
  readonly about: string;
};

/** The names that the glossary derives from the config tables, the message schemas and the coordinators. */
export type ReferenceView = {
  /** Those of producers, consumers, topics and brokers, in that order. */
  readonly settings: readonly SettingView[];
  readonly apis: readonly {
    readonly name: string;
    readonly key: number;
    /** The top-level fields of all versions, here and in `response`. */
    readonly request: readonly string[];
    readonly response: readonly string[];
  }[];
  readonly states: readonly {
    readonly name: string;
    /** A transactional ID, or a group of the classic protocol. */
    readonly owner: 'transaction' | 'group';
    /** The other states that can precede it. */
    readonly previous: readonly string[];
  }[];
};
