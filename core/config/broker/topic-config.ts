import type { ConfigValues } from '../definition/config-def.ts';
import { defineConfig } from '../definition/config-def.ts';
import { BROKER_COMPRESSION_TYPES } from './broker-config.ts';

const LONG_MAX = '9223372036854775807';

/**
 * The topic configuration, with Kafka 4.3 defaults and limits.
 * @see Kafka's `TopicConfig`, `LogConfig`
 */
export const TOPIC_CONFIG = defineConfig({
  'cleanup.policy': {
    type: 'list',
    default: 'delete',
    list: 'distinct',
    oneOf: ['compact', 'delete'],
    about: 'Retention policy: delete by age and size, compact by key, or both.',
  },
  'compression.gzip.level': {
    type: 'int',
    default: '-1',
    min: -1,
    max: 9,
    about: 'Compression level for gzip when compression.type is gzip.',
  },
  'compression.lz4.level': {
    type: 'int',
    default: '9',
    min: 1,
    max: 17,
    about: 'Compression level for lz4 when compression.type is lz4.',
  },
  'compression.type': {
    type: 'string',
    default: 'producer',
    oneOf: BROKER_COMPRESSION_TYPES,
    about: "Compression codec of stored batches; 'producer' retains the codec that the producer used.",
  },
  'compression.zstd.level': {
    type: 'int',
    default: '3',
    min: -131072,
    max: 22,
    about: 'Compression level for zstd when compression.type is zstd.',
  },
  'delete.retention.ms': {
    type: 'long',
    default: '86400000',
    min: 0,
    about: 'How long tombstones and transaction markers of a compacted topic stay readable.',
  },
  'file.delete.delay.ms': {
    type: 'long',
    default: '60000',
    min: 0,
    about: 'How long a deleted segment file stays on disk.',
  },
  'flush.messages': {
    type: 'long',
    default: LONG_MAX,
    min: 1,
    about: 'Number of records between fsync calls.',
  },
  'flush.ms': {
    type: 'long',
    default: LONG_MAX,
    min: 0,
    about: 'Time between fsync calls.',
  },
  'follower.replication.throttled.replicas': {
    type: 'list',
    default: '',
    about: 'Replicas throttled on the follower side; has no effect on a single node.',
  },
  'index.interval.bytes': {
    type: 'int',
    default: '4096',
    min: 0,
    about: 'Bytes of batches between two entries of the offset index.',
  },
  'leader.replication.throttled.replicas': {
    type: 'list',
    default: '',
    about: 'Replicas throttled on the leader side; has no effect on a single node.',
  },
  'local.retention.bytes': {
    type: 'long',
    default: '-2',
    min: -2,
    about: 'Local size limit under tiered storage, which this broker does not have.',
  },
  'local.retention.ms': {
    type: 'long',
    default: '-2',
    min: -2,
    about: 'Local age limit under tiered storage, which this broker does not have.',
  },
  'max.compaction.lag.ms': {
    type: 'long',
    default: LONG_MAX,
    min: 1,
    about:
      'Age at which a record in a closed segment is due for compaction. It also limits segment.ms, but without a write the active segment stays uncompacted.',
  },
  'max.message.bytes': {
    type: 'int',
    default: '1048588',
    min: 0,
    about: 'Maximum size of a record batch in bytes, after compression.',
  },
  'message.timestamp.after.max.ms': {
    type: 'long',
    default: '3600000',
    min: 0,
    about: "How far a record's timestamp may be ahead of the broker's clock.",
  },
  'message.timestamp.before.max.ms': {
    type: 'long',
    default: LONG_MAX,
    min: 0,
    about: "How far a record's timestamp may be behind the broker's clock.",
  },
  'message.timestamp.type': {
    type: 'string',
    default: 'CreateTime',
    oneOf: ['CreateTime', 'LogAppendTime'],
    about: 'Whether record timestamps are the create time or the log append time.',
  },
  'min.cleanable.dirty.ratio': {
    type: 'double',
    default: '0.5',
    min: 0,
    max: 1,
    hasIntegerLimits: true,
    about: 'Minimum ratio of uncompacted bytes that makes a log eligible for compaction.',
  },
  'min.compaction.lag.ms': {
    type: 'long',
    default: '0',
    min: 0,
    about: 'Minimum time a record stays uncompacted.',
  },
  'min.insync.replicas': {
    type: 'int',
    default: '1',
    min: 1,
    about: 'Minimum number of in-sync replicas for a write with acks=all; capped by the replica count.',
  },
  preallocate: {
    type: 'boolean',
    default: 'false',
    about: 'Whether a new segment file is created at its full size.',
  },
  'remote.log.copy.disable': {
    type: 'boolean',
    default: 'false',
    about: 'Stops copying to tiered storage, which this broker does not have.',
  },
  'remote.log.delete.on.disable': {
    type: 'boolean',
    default: 'false',
    about: 'Deletes tiered data when tiering is switched off; this broker has none.',
  },
  'remote.storage.enable': {
    type: 'boolean',
    default: 'false',
    about: 'Tiered storage, which this broker does not have.',
  },
  'retention.bytes': {
    type: 'long',
    default: '-1',
    about: 'Size of a partition above which its oldest segments are deleted; −1 is no limit.',
  },
  'retention.ms': {
    type: 'long',
    default: '604800000',
    min: -1,
    about: 'Age after which segments are deleted; −1 is no limit.',
  },
  'segment.bytes': {
    type: 'int',
    default: '1073741824',
    min: 1048576,
    about: 'Size at which a new segment is rolled.',
  },
  'segment.index.bytes': {
    type: 'int',
    default: '10485760',
    min: 4,
    about: 'Maximum size of an index file.',
  },
  'segment.jitter.ms': {
    type: 'long',
    default: '0',
    min: 0,
    about: 'Random time subtracted from segment.ms, so that segments do not all roll at once.',
  },
  'segment.ms': {
    type: 'long',
    default: '604800000',
    min: 1,
    about: 'Age of the active segment after which the next write rolls it. Age is checked only at a write.',
  },
  'unclean.leader.election.enable': {
    type: 'boolean',
    default: 'false',
    about: 'Whether a replica that is not in sync may lead; has no effect on a single node.',
  },
});

/** The parsed values of `TOPIC_CONFIG`. */
export type TopicConfig = ConfigValues<typeof TOPIC_CONFIG>;

/** A topic's unparsed configuration overrides, without defaults. */
export type TopicOverrides = { readonly [key: string]: string };

/**
 * The broker settings that each topic setting falls back to, in order of precedence. `factor` converts to the topic
 * setting's unit.
 * @see Kafka's `ServerTopicConfigSynonyms`
 */
export const TOPIC_SYNONYMS: {
  readonly [key: string]: readonly { readonly key: string; readonly factor: number }[];
} = {
  'cleanup.policy': [{ key: 'log.cleanup.policy', factor: 1 }],
  'compression.gzip.level': [{ key: 'compression.gzip.level', factor: 1 }],
  'compression.lz4.level': [{ key: 'compression.lz4.level', factor: 1 }],
  'compression.type': [{ key: 'compression.type', factor: 1 }],
  'compression.zstd.level': [{ key: 'compression.zstd.level', factor: 1 }],
  'delete.retention.ms': [{ key: 'log.cleaner.delete.retention.ms', factor: 1 }],
  'file.delete.delay.ms': [{ key: 'log.segment.delete.delay.ms', factor: 1 }],
  'flush.messages': [{ key: 'log.flush.interval.messages', factor: 1 }],
  'flush.ms': [
    { key: 'log.flush.interval.ms', factor: 1 },
    { key: 'log.flush.scheduler.interval.ms', factor: 1 },
  ],
  'index.interval.bytes': [{ key: 'log.index.interval.bytes', factor: 1 }],
  'local.retention.bytes': [{ key: 'log.local.retention.bytes', factor: 1 }],
  'local.retention.ms': [{ key: 'log.local.retention.ms', factor: 1 }],
  'max.compaction.lag.ms': [{ key: 'log.cleaner.max.compaction.lag.ms', factor: 1 }],
  'max.message.bytes': [{ key: 'message.max.bytes', factor: 1 }],
  'message.timestamp.after.max.ms': [{ key: 'log.message.timestamp.after.max.ms', factor: 1 }],
  'message.timestamp.before.max.ms': [{ key: 'log.message.timestamp.before.max.ms', factor: 1 }],
  'message.timestamp.type': [{ key: 'log.message.timestamp.type', factor: 1 }],
  'min.cleanable.dirty.ratio': [{ key: 'log.cleaner.min.cleanable.ratio', factor: 1 }],
  'min.compaction.lag.ms': [{ key: 'log.cleaner.min.compaction.lag.ms', factor: 1 }],
  'min.insync.replicas': [{ key: 'min.insync.replicas', factor: 1 }],
  preallocate: [{ key: 'log.preallocate', factor: 1 }],
  'retention.bytes': [{ key: 'log.retention.bytes', factor: 1 }],
  'retention.ms': [
    { key: 'log.retention.ms', factor: 1 },
    { key: 'log.retention.minutes', factor: 60_000 },
    { key: 'log.retention.hours', factor: 3_600_000 },
  ],
  'segment.bytes': [{ key: 'log.segment.bytes', factor: 1 }],
  'segment.index.bytes': [{ key: 'log.index.size.max.bytes', factor: 1 }],
  'segment.jitter.ms': [
    { key: 'log.roll.jitter.ms', factor: 1 },
    { key: 'log.roll.jitter.hours', factor: 3_600_000 },
  ],
  'segment.ms': [
    { key: 'log.roll.ms', factor: 1 },
    { key: 'log.roll.hours', factor: 3_600_000 },
  ],
  'unclean.leader.election.enable': [{ key: 'unclean.leader.election.enable', factor: 1 }],
};
