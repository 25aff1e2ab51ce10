import type { Clock } from '#core/base/clock.ts';
import type { Random } from '#core/base/random.ts';
import type { ClassicRebalance } from '../classic/classic-rebalance.ts';
import type { GroupTable } from '../group-table.ts';
import type { ConsumerTimers } from './consumer-timers.ts';
import type { MetadataHashes, TopicImage } from './topic-image.ts';
import type { TopicRegexResolver } from './topic-regex-resolver.ts';

/**
 * The allowed directions of online migration between classic and consumer groups.
 * @see Kafka's `ConsumerGroupMigrationPolicy`
 */
export type MigrationPolicy = 'bidirectional' | 'upgrade' | 'downgrade' | 'disabled';

/** The timeouts and intervals of one group. */
export interface ConsumerGroupTimings {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  /** Minimum time between assignor runs. */
  readonly assignmentIntervalMs: number;
}

/** The `group.consumer.*` configs. */
export interface ConsumerGroupConfig {
  readonly maxSize: number;
  /** Assignor names. The first is the default. */
  readonly assignors: readonly string[];
  readonly migrationPolicy: MigrationPolicy;
  /** Interval after which regex subscriptions are resolved again. */
  readonly regexRefreshIntervalMs: number;
  getTimings(groupId: string): ConsumerGroupTimings;
}

/** The state and services of one __consumer_offsets partition, passed to consumer group handlers. */
export interface ConsumerContext {
  readonly clock: Clock;
  readonly random: Random;
  readonly config: ConsumerGroupConfig;
  /** Maximum number of members in a classic group. */
  readonly classicMaxSize: number;
  readonly topics: TopicImage;
  readonly hashes: MetadataHashes;
  readonly groups: GroupTable;
  readonly timers: ConsumerTimers;
  readonly regexes: TopicRegexResolver;
  readonly rebalance: ClassicRebalance;
}
