import type { ConsumerConfig } from '#core/config/client/consumer-config.ts';
import { readConsumerConfig } from '#core/config/client/read-client-config.ts';
import { ConfigException } from '#core/config/definition/config-exception.ts';
import type { RawConfig } from '#core/config/definition/raw-config.ts';
import type { ClientObserver } from '../client-observer.ts';
import type { ClientPlatform } from '../client-platform.ts';
import { nextClientNumber } from '../client-platform.ts';
import { type ClientCore, createClientCore } from '../network/client-core.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../offsets.ts';
import { Signal } from '../signal.ts';
import { FetchCollector } from './fetch/fetch-collector.ts';
import { Fetcher } from './fetch/fetcher.ts';
import { OffsetFetcher } from './fetch/offset-fetcher.ts';
import { PositionInitializer, parseOffsetReset } from './fetch/position-initializer.ts';
import { PositionsValidator } from './fetch/positions-validator.ts';
import { ClassicMembership } from './group/classic-membership.ts';
import { AutoCommitter, CommitManager } from './group/commit-manager.ts';
import { GroupCoordinatorClient } from './group/group-coordinator-client.ts';
import { OwnedPartitions } from './group/owned-partitions.ts';
import { SubscriptionState } from './subscription-state.ts';

/** Maximum in-flight requests per connection. */
const MAX_IN_FLIGHT_REQUESTS = 100;

export interface KafkaConsumerOptions {
  readonly platform: ClientPlatform;
  /** Consumer properties as strings. `bootstrap.servers` is required. */
  readonly config: RawConfig;
  readonly observer?: ClientObserver | undefined;
}

/** The components that exist only when `group.id` is set. */
export interface GroupComponents {
  readonly commits: CommitManager;
  readonly membership: ClassicMembership;
  readonly autoCommit: AutoCommitter | undefined;
}

export interface ConsumerComponents {
  readonly config: ConsumerConfig;
  readonly core: ClientCore;
  readonly subscription: SubscriptionState;
  readonly group: GroupComponents | undefined;
  readonly offsetFetcher: OffsetFetcher;
  readonly positions: PositionInitializer;
  readonly validator: PositionsValidator;
  readonly fetcher: Fetcher;
  readonly collector: FetchCollector;
  /** Unblocks a waiting `poll()`. */
  readonly progress: Signal;
  /** Topics whose metadata is needed for `partitionsFor` or an offset lookup. */
  readonly requestedTopics: Set<string>;
}

/** Dependencies shared by all consumer components. */
interface ConsumerContext {
  readonly platform: ClientPlatform;
  readonly config: ConsumerConfig;
  readonly core: ClientCore;
  readonly subscription: SubscriptionState;
  readonly progress: Signal;
}

/**
 * Creates and connects the internal components of a consumer.
 * @throws {ConfigException} If the configuration is invalid.
 */
export function createConsumerComponents(options: KafkaConsumerOptions): ConsumerComponents {
  const { platform, config: rawConfig, observer = {} } = options;
  const config = readConsumerConfig(rawConfig);
  if (config['group.protocol'].toUpperCase() !== 'CLASSIC') {
    throw ConfigException.invalidValue(
      'group.protocol',
      config['group.protocol'],
      "Fencepost's consumer supports only the classic group protocol. Set group.protocol=classic.",
    );
  }
  const subscription = new SubscriptionState();
  const requestedTopics = new Set<string>();
  const core = createClientCore(platform, config, {
    clientId: resolveClientId(platform, config),
    maxInFlightRequests: MAX_IN_FLIGHT_REQUESTS,
    observer,
    allowAutoTopicCreation: config['allow.auto.create.topics'],
    metadataTopics: () => {
      const subscribed = subscription.metadataTopics;
      const groupTopics = components.group?.membership.groupTopics ?? [];
      return [...new Set([...subscribed, ...groupTopics, ...requestedTopics])];
    },
  });
  const progress = new Signal();
  const context: ConsumerContext = { platform, config, core, subscription, progress };
  const group =
    config['group.id'] === null
      ? undefined
      : createGroupComponents(context, config['group.id'], () => components.fetcher);
  const components: ConsumerComponents = {
    config,
    core,
    subscription,
    group,
    ...createFetchComponents(context, group),
    progress,
    requestedTopics,
  };
  core.metadata.updated.subscribe(() => progress.notify());
  core.client.changed.subscribe(() => progress.notify());
  return components;
}

type FetchComponents = Pick<
  ConsumerComponents,
  'offsetFetcher' | 'positions' | 'validator' | 'fetcher' | 'collector'
>;

function createFetchComponents(
  context: ConsumerContext,
  group: GroupComponents | undefined,
): FetchComponents {
  const { platform, config, core, subscription, progress } = context;
  const { client, metadata, backoff } = core;
  const { clock } = platform;
  const resetStrategy = parseOffsetReset(config['auto.offset.reset']);
  const onProgress = (): void => progress.notify();
  const isReadCommitted = config['isolation.level'] === 'read_committed';
  const offsetFetcher = new OffsetFetcher({ client, metadata, backoff, isReadCommitted });
  const positions = new PositionInitializer(clock, {
    subscription,
    offsetFetcher,
    commits: group?.commits,
    resetStrategy,
    apiTimeoutMs: config['default.api.timeout.ms'],
    onProgress,
  });
  const validator = new PositionsValidator(clock, {
    client,
    metadata,
    subscription,
    backoff,
    reset: config['auto.offset.reset'] === 'none' ? undefined : (state) => positions.handleOutOfRange(state),
    onProgress,
  });
  const fetcher = new Fetcher(clock, { client, metadata, subscription, backoff, onProgress }, config);
  const collector = new FetchCollector(
    clock,
    {
      fetcher,
      subscription,
      metadata,
      retryBackoffMs: config['retry.backoff.ms'],
      reset: (state) => positions.handleOutOfRange(state),
    },
    config['max.poll.records'],
  );
  return { offsetFetcher, positions, validator, fetcher, collector };
}

function createGroupComponents(
  context: ConsumerContext,
  groupId: string,
  fetcher: () => Fetcher,
): GroupComponents {
  const { platform, config, core, subscription, progress } = context;
  const { clock } = platform;
  const { client, metadata, backoff } = core;
  const coordinator = new GroupCoordinatorClient(groupId, client, metadata, backoff);
  const commits = new CommitManager({
    coordinator,
    backoff,
    group: () => getGroupMetadata(subscription, membership),
    commitBlocker: () => (subscription.isGroupManaged ? membership.commitBlocker : undefined),
    onRejected: (error) => membership.onCommitRejected(error),
  });
  const autoCommit = config['enable.auto.commit']
    ? new AutoCommitter(clock, commits, () => getConsumedOffsets(subscription), config)
    : undefined;
  const owned = new OwnedPartitions({
    subscription,
    commit: async (deadline) => autoCommit?.commitNow(deadline),
    onChange: () => {
      fetcher().dropUnassigned();
      metadata.requestUpdate(true);
    },
    onAssigned: () => autoCommit?.resetTimer(),
  });
  const membership: ClassicMembership = new ClassicMembership(
    clock,
    {
      coordinator,
      metadata,
      subscription,
      owned,
      backoff,
      isAutoCommit: autoCommit !== undefined,
      onProgress: () => progress.notify(),
    },
    config,
  );
  return { commits, membership, autoCommit };
}

/**
 * Returns the group metadata for offset commits. With manual assignment, the generation is -1 and the member ID is
 * empty.
 */
function getGroupMetadata(
  subscription: SubscriptionState,
  membership: ClassicMembership,
): ConsumerGroupMetadata {
  if (subscription.isGroupManaged) return membership.metadata;
  return { ...membership.metadata, generationId: -1, memberId: '' };
}

/** Returns the current positions as offsets to commit. Omits partitions without a position. */
export function getConsumedOffsets(subscription: SubscriptionState): readonly PartitionOffset[] {
  return subscription.partitions.flatMap(({ topic, partition, position, leaderEpoch }) =>
    position === undefined
      ? []
      : { topic, partition, offset: position, leaderEpoch: leaderEpoch < 0 ? undefined : leaderEpoch },
  );
}

function resolveClientId(platform: ClientPlatform, config: ConsumerConfig): string {
  if (config['client.id'] !== '') return config['client.id'];
  const { 'group.id': groupId, 'group.instance.id': instanceId } = config;
  return `consumer-${groupId ?? 'null'}-${instanceId ?? nextClientNumber(platform, 'consumer')}`;
}
