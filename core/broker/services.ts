import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Random } from '#core/base/random.ts';
import type { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import type { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { FetchSessionCache } from './replica/fetch-session.ts';
import type { Purgatory } from './replica/purgatory.ts';
import type { ReplicaManager } from './replica/replica-manager.ts';
import type { BrokerSettings } from './settings/broker-settings.ts';
import type { FinalizedFeatures } from './settings/finalized-features.ts';
import type { GroupSettings } from './settings/group-settings.ts';
import type { TopicCatalog } from './topics/topic-catalog.ts';
import type { TopicCreation } from './topics/topic-creation.ts';
import type { MarkerWriter } from './transactions/marker-writer.ts';
import type { TransactionVerification } from './transactions/transaction-verification.ts';

/** The advertised address of this broker. */
export interface NodeAddress {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
}

/** The advertised version range of an API. */
export interface ApiVersionRange {
  readonly apiKey: number;
  readonly minVersion: number;
  readonly maxVersion: number;
}

/** The components of a running broker that are available to handlers. */
export interface BrokerServices {
  readonly clock: Clock;
  readonly bus: EventBus;
  readonly random: Random;
  readonly disk: Disk;
  readonly settings: BrokerSettings;
  readonly groupSettings: GroupSettings;
  readonly features: FinalizedFeatures;
  readonly clusterId: string;
  readonly node: NodeAddress;
  readonly logs: LogManager;
  readonly topics: TopicCatalog;
  readonly topicCreation: TopicCreation;
  readonly replicas: ReplicaManager;
  readonly purgatory: Purgatory;
  readonly fetchSessions: FetchSessionCache;
  readonly transactions: TransactionCoordinator;
  readonly groups: GroupCoordinator;
  readonly verification: TransactionVerification;
  readonly markers: MarkerWriter;
  /** The version ranges returned by ApiVersions. */
  readonly apiKeys: readonly ApiVersionRange[];
}
