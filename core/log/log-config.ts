/**
 * The topic and broker configs that the log layer uses.
 * @see Kafka's `LogConfig`, `ProducerStateManagerConfig`
 */
import type { BROKER_CONFIG } from '#core/config/broker/broker-config.ts';
import type { TOPIC_CONFIG } from '#core/config/broker/topic-config.ts';
import type { ConfigValues } from '#core/config/definition/config-def.ts';

/** Topic-level log configs. */
export type LogConfig = Pick<
  ConfigValues<typeof TOPIC_CONFIG>,
  | 'segment.bytes'
  | 'segment.ms'
  | 'segment.jitter.ms'
  | 'segment.index.bytes'
  | 'index.interval.bytes'
  | 'retention.ms'
  | 'retention.bytes'
  | 'max.message.bytes'
  | 'message.timestamp.type'
  | 'message.timestamp.before.max.ms'
  | 'message.timestamp.after.max.ms'
  | 'compression.type'
  | 'compression.gzip.level'
  | 'compression.zstd.level'
  | 'cleanup.policy'
  | 'file.delete.delay.ms'
  | 'min.cleanable.dirty.ratio'
  | 'min.compaction.lag.ms'
  | 'max.compaction.lag.ms'
  | 'delete.retention.ms'
>;

/** Broker-level log configs that can be updated dynamically. */
export type DynamicLogConfig = Pick<
  ConfigValues<typeof BROKER_CONFIG>,
  'producer.id.expiration.ms' | 'transaction.partition.verification.enable' | 'log.cleaner.backoff.ms'
>;

/** Broker-level log configs. */
export type LogManagerConfig = Pick<
  ConfigValues<typeof BROKER_CONFIG>,
  | 'node.id'
  | 'log.retention.check.interval.ms'
  | 'log.flush.offset.checkpoint.interval.ms'
  | 'log.flush.start.offset.checkpoint.interval.ms'
  | 'replica.high.watermark.checkpoint.interval.ms'
  | 'producer.id.expiration.check.interval.ms'
  | 'log.cleaner.enable'
> &
  DynamicLogConfig;

/** The current values of the dynamic broker configs, shared by all logs and updated in place. */
export interface LogSettings {
  producerIdExpirationMs: number;
  isVerificationEnabled: boolean;
  cleanerBackoffMs: number;
}
