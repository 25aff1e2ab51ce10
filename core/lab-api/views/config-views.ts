/**
 * View types for the config doctor and the key tester. Java client messages are passed on verbatim; other findings are
 * codes with parameters, which the renderer translates.
 */

/** A major version of the Java client, represented by its latest release: 2.8.2, 3.9.1 or 4.3.1. */
export type ClientProfile = '2.x' | '3.x' | '4.x';

/** A client type whose configuration the doctor can check. */
export type ExaminedClientName = 'producer' | 'consumer';

/** A setting's default in one client version. */
export type SettingDefault = {
  /** Whether the setting exists in that version. */
  readonly exists: boolean;
  /** Null if the setting has no default or does not exist. */
  readonly value: string | null;
};

export type SettingView = {
  readonly key: string;
  /** The setting's `ConfigDef.Type`. */
  readonly type: 'boolean' | 'string' | 'int' | 'short' | 'long' | 'double' | 'list' | 'class' | 'password';
  /** The effective value, or null if there is none. Passwords are masked. */
  readonly value: string | null;
  /** `changed`: the client overrides the configured value or the default. */
  readonly source: 'default' | 'given' | 'changed';
  /** The configured value before any override, or null if not set. */
  readonly given: string | null;
  /** The 1-based line that sets it. */
  readonly line: number | null;
  readonly defaults: { readonly [P in ClientProfile]: SettingDefault };
  /** Whether the lab's client implements the setting. Otherwise it is only validated. */
  readonly isUsedHere: boolean;
};

/** A key that the client warns about and ignores. */
export type UnknownSettingView = {
  readonly key: string;
  readonly value: string;
  readonly line: number;
  /**
   * Why the key is unknown.
   *
   * - `later`, `earlier`: it exists in another client version.
   * - `producer`, `consumer`, `admin`, `broker`: it belongs to that component.
   * - `custom`: it is not a Kafka setting, but a serializer or interceptor may read it.
   */
  readonly reason: 'later' | 'earlier' | 'producer' | 'consumer' | 'admin' | 'broker' | 'custom';
  /** The closest valid name, if the key looks like a typo. */
  readonly nearest: string | null;
};

/** Whether idempotence is enabled, and why. */
export type IdempotenceView = {
  readonly isOn: boolean;
  readonly reason:
    | 'given'
    | 'default'
    /** Disabled by default, as in 2.x. */
    | 'default-off'
    | 'given-off'
    /** Enabled implicitly by `transactional.id` (2.x only). */
    | 'transactional-id'
    /** Silently disabled by the settings in `because`. */
    | 'disabled';
  /** The settings that enabled or disabled idempotence. */
  readonly because: readonly string[];
};

/** A configuration error that prevents the client from starting. */
export type ConfigErrorView = {
  /** Class of the exception that the Java constructor throws. */
  readonly exception: string;
  /** The exact exception message. */
  readonly sentence: string;
  /** The wrapped exception, if any. */
  readonly cause: { readonly exception: string; readonly sentence: string } | null;
  /** The exception that `cause` wraps, if any. */
  readonly root?: { readonly exception: string; readonly sentence: string };
  /** The offending setting, if the error concerns just one. */
  readonly key: string | null;
  readonly line: number | null;
};

/** A message that the Java client logs about an overridden or questionable setting. */
export type ConfigNoteView = {
  readonly level: 'info' | 'warn';
  readonly sentence: string;
  readonly keys: readonly string[];
};

/** A notable effect of a configuration that the Java client does not report. Names in braces are keys of `params`. */
export type ConfigFindingCode =
  /** Without idempotence, retries with several in-flight requests can reorder records. {inFlight} */
  | 'order-at-risk'
  /** Without idempotence, a retry after a lost ACK duplicates the batch. {retries} */
  | 'duplicates-possible'
  /** With acks=0, writes are not acknowledged and offsets are reported as −1. */
  | 'acks-none'
  /** With acks=1, unreplicated records are lost if the leader fails. */
  | 'acks-leader-only'
  /** Idempotence is enabled by default, but other settings disable it. {because} */
  | 'idempotence-lost-silently'
  /** `retries` is set above 0, but delivery.timeout.ms usually expires first. {retries} {deliveryTimeoutMs} */
  | 'retries-bounded-by-timeout'
  /** {batchSize} {maxRequestSize} */
  | 'batch-over-request-size'
  /** {batchSize} {bufferMemory} */
  | 'buffer-under-batch-size'
  /** batch.size=0 sends each record in its own batch. */
  | 'batching-off'
  /** The timeout exceeds the broker's default transaction.max.timeout.ms of 900000. {timeoutMs} */
  | 'transaction-timeout-over-broker-max'
  /** transaction.timeout.ms has no effect without transactional.id. */
  | 'transaction-timeout-unused'
  /** Without group.id, a consumer needs manual assignment and cannot commit offsets. */
  | 'no-group'
  /** enable.auto.commit is in effect. {intervalMs} */
  | 'auto-commit'
  /** With auto.offset.reset=latest, a group without committed offsets skips existing records. */
  | 'begins-at-end'
  /** With group.protocol=consumer, the broker controls timeouts and assignors. */
  | 'coordinator-decides'
  /** isolation.level=read_uncommitted: aborted records are read. */
  | 'reads-uncommitted'
  /** A class that does not ship with Kafka must be on the class path. {class} {sentence} */
  | 'class-not-of-kafka'
  /** No key.serializer or value.serializer: they must be passed to the constructor. {key} {sentence} */
  | 'serializer-not-given'
  /** Only the syntax of TLS and SASL settings is checked, not keys, logins or brokers. {protocol} */
  | 'security-unchecked'
  /** Host names are not resolved. If none resolves, the Java client fails with {sentence}. {hosts} */
  | 'hosts-unchecked'
  /** Without sasl.jaas.config, the Java client needs a JAAS file from a system property, or fails with {sentence}. */
  | 'jaas-elsewhere'
  /** sasl.jaas.config is well-formed, but its login module and credentials are not tested. {module} */
  | 'jaas-untried'
  /** The file starts with a byte order mark, which Java reads as part of the first key. {key} */
  | 'byte-order-mark'
  /** The key is set on several lines; the last one wins. {lines} {line} */
  | 'given-twice'
  /** The value has trailing spaces, which the properties format keeps and the client trims. */
  | 'spaces-at-end';

export type ConfigFindingView = {
  readonly code: ConfigFindingCode;
  readonly severity: 'notice' | 'warning';
  readonly keys: readonly string[];
  readonly line: number | null;
  readonly params: { readonly [name: string]: string };
};

/** The result for the same configuration in another client version. */
export type VersionComparisonView = {
  readonly profile: ClientProfile;
  readonly startupError: ConfigErrorView | null;
  readonly idempotence: IdempotenceView | null;
  /** Effective settings that differ between the selected version (`here`) and this one (`there`). */
  readonly differs: readonly {
    readonly key: string;
    readonly here: string | null;
    readonly there: string | null;
  }[];
};

export type ConfigExaminationView = {
  readonly profile: ClientProfile;
  /** The emulated Java client release. */
  readonly release: string;
  /** Null if the configuration is valid. */
  readonly startupError: ConfigErrorView | null;
  /** Null if the configuration is invalid. */
  readonly idempotence: IdempotenceView | null;
  /** All settings of this version, sorted by name. If the configuration is invalid, no overrides are applied. */
  readonly settings: readonly SettingView[];
  /** Keys that the client ignores with a warning, in file order. */
  readonly unknown: readonly UnknownSettingView[];
  readonly notes: readonly ConfigNoteView[];
  readonly findings: readonly ConfigFindingView[];
  /** Results for the other two major versions, oldest first. */
  readonly elsewhere: readonly VersionComparisonView[];
};

/** A record key. `hex` takes two digits per byte and allows spaces. */
export type KeyInput =
  | { readonly kind: 'text'; readonly value: string }
  | { readonly kind: 'hex'; readonly value: string }
  | { readonly kind: 'null' };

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

export type PartitionedKeyView = {
  readonly key: KeyInput;
  /** Bytes of the key as hex; null for a null key. */
  readonly hex: string | null;
  /** One entry per client, in the order of `hashes`. */
  readonly places: readonly KeyPartitionView[];
};

export type KeyHashView = {
  readonly hash: KeyHashName;
  /** Number of keys that map to a fixed partition. `moved` counts those that map to another with `partitionsAfter`. */
  readonly decided: number;
  readonly moved: number;
  /** Number of keys that map to the same partition as in the Java client. */
  readonly likeJava: number;
};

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
};
