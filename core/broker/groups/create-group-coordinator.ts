import type { Xxh3 } from '#core/base/xxh3.ts';
import type { MigrationPolicy } from '#core/coordinator/group/consumer/consumer-context.ts';
import { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import type { BrokerOptions } from '../broker-options.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import type { LogPartitionWriter } from '../replica/log-partition-writer.ts';
import type { BrokerSettings } from '../settings/broker-settings.ts';
import type { GroupSettings } from '../settings/group-settings.ts';

/** Maximum wait of a new member's JoinGroup request. Not configurable in Kafka. */
const NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;
const MS_PER_MINUTE = 60_000;

/** Creates the group coordinator from the broker's config and metadata. */
export function createGroupCoordinator(
  { platform, bus }: BrokerOptions,
  components: {
    readonly settings: BrokerSettings;
    readonly groupSettings: GroupSettings;
    readonly metadata: MetadataCache;
    readonly log: LogPartitionWriter;
    readonly xxh3: Xxh3;
  },
): GroupCoordinator {
  const { settings, groupSettings, metadata, log, xxh3 } = components;
  const config = settings.values;
  return new GroupCoordinator({
    clock: platform.clock,
    random: platform.random,
    bus,
    xxh3,
    config: {
      initialRebalanceDelayMs: config['group.initial.rebalance.delay.ms'],
      minSessionTimeoutMs: config['group.min.session.timeout.ms'],
      maxSessionTimeoutMs: config['group.max.session.timeout.ms'],
      newMemberJoinTimeoutMs: NEW_MEMBER_JOIN_TIMEOUT_MS,
      maxSize: config['group.max.size'],
      offsetMetadataMaxSize: config['offset.metadata.max.bytes'],
      commitTimeoutMs: config['offsets.commit.timeout.ms'],
      offsetsRetentionMs: config['offsets.retention.minutes'] * MS_PER_MINUTE,
      offsetsRetentionCheckIntervalMs: config['offsets.retention.check.interval.ms'],
      consumer: {
        maxSize: config['group.consumer.max.size'],
        assignors: config['group.consumer.assignors'],
        migrationPolicy: config['group.consumer.migration.policy'] as MigrationPolicy,
        regexRefreshIntervalMs: config['group.consumer.regex.refresh.interval.ms'],
        getTimings: (groupId) => groupSettings.getTimings(groupId),
      },
    },
    log,
    partitionCount: () =>
      metadata.topic(CONSUMER_OFFSETS)?.partitionCount ?? config['offsets.topic.num.partitions'],
    hasAllTopics: () => metadata.nodeIds.length > 1,
    topics: {
      byName: (name) => metadata.topic(name),
      byId: (id) => metadata.topicById(id),
      all: () => metadata.topics(),
    },
  });
}
