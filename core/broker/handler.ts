/** Types for API handlers, which map a decoded request to a response. */

import type { Clock } from '#core/base/clock.ts';
import type { Disk } from '#core/base/disk.ts';
import type { Random } from '#core/base/random.ts';
import type { Endpoint } from '#core/config/broker/listeners.ts';
import type { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import type { TransactionCoordinator } from '#core/coordinator/transaction/transaction-coordinator.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import type { LogManager } from '#core/log/log-manager.ts';
import type { RecordBudget } from '#core/log/record-budget.ts';
import type { ApiDefinition, EncodableResponse, RequestData } from '#core/protocol/schema/api.ts';
import type { MemoryPool } from './memory/memory-pool.ts';
import type { ControllerChannel } from './metadata/controller-channel.ts';
import type { MetadataCache } from './metadata/metadata-cache.ts';
import type { FetchSessionCache } from './replica/fetch-session.ts';
import type { HostedPartitions } from './replica/hosted-partitions.ts';
import type { ProduceTrace } from './replica/produce-trace.ts';
import type { Purgatory } from './replica/purgatory.ts';
import type { ReplicaManager } from './replica/replica-manager.ts';
import type { BrokerSettings } from './settings/broker-settings.ts';
import type { FinalizedFeatures } from './settings/finalized-features.ts';
import type { GroupSettings } from './settings/group-settings.ts';
import type { TopicCreation } from './topics/topic-creation.ts';
import type { MarkerWriter } from './transactions/marker-writer.ts';
import type { TransactionVerification } from './transactions/transaction-verification.ts';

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
  readonly nodeId: number;
  readonly logs: LogManager;
  readonly channel: ControllerChannel;
  readonly metadata: MetadataCache;
  readonly partitions: HostedPartitions;
  readonly topicCreation: TopicCreation;
  readonly replicas: ReplicaManager;
  readonly memory: MemoryPool;
  readonly purgatory: Purgatory;
  readonly fetchSessions: FetchSessionCache;
  readonly transactions: TransactionCoordinator;
  readonly groups: GroupCoordinator;
  readonly verification: TransactionVerification;
  readonly markers: MarkerWriter;
  /** The version ranges returned by ApiVersions. */
  readonly apiKeys: readonly ApiVersionRange[];
}

/** Request metadata and broker services passed to a handler. */
export interface RequestContext {
  /** The number of the request, as in `frame.exchanged`. */
  readonly frame: number;
  readonly version: number;
  readonly clientId: string | null;
  /** The connection ID. */
  readonly connection: number;
  /** The client address in the format of group descriptions, such as `/127.0.0.1`. */
  readonly clientHost: string;
  /** This broker's address for the listener that received the request. */
  readonly advertised: Endpoint;
  readonly services: BrokerServices;
  readonly budget: RecordBudget;
  /** Present for a Produce request while the event bus has subscribers. */
  readonly produceTrace?: ProduceTrace;
  /** Registers a listener that is called once when the connection closes. Returns a function that removes it. */
  onDisconnect(listener: () => void): () => void;
  /** Reports what the request waits for. See `Connection.markWaiting`. */
  markWaiting(state: 'delayed' | 'parked'): void;
}

/**
 * Handler results that send no response.
 * - `noResponse`: continue with the next request, as for acks=0.
 * - `close`: close the connection, as for acks=0 with an error.
 * - `stall`: stall the connection, as Kafka does when a request crashes its handler.
 */
export type NoResponseAction = 'noResponse' | 'close' | 'stall';

export type HandlerResult<A> = EncodableResponse<A> | NoResponseAction;

/**
 * Handles the requests of one API. Expected failures are returned as error codes. An exception indicates a bug and
 * becomes UNKNOWN_SERVER_ERROR.
 */
export type ApiHandler<A> = (
  request: RequestData<A>,
  context: RequestContext,
) => HandlerResult<A> | Promise<HandlerResult<A>>;

type Message = { readonly [field: string]: unknown };
type ErasedHandler = (
  request: Message,
  context: RequestContext,
) => Message | NoResponseAction | Promise<Message | NoResponseAction>;

/** A supported API and its handler. */
export interface ServedApi {
  readonly api: ApiDefinition;
  /** The supported version range, inclusive. */
  readonly versions: readonly [min: number, max: number];
  /** The minimum version listed in ApiVersions. Only Produce advertises a lower version than it supports. */
  readonly advertisedMin: number;
  /** False if the API is handled but not listed in ApiVersions. */
  readonly isAdvertised: boolean;
  readonly handle: ErasedHandler;
}

/** Binds a handler to its API. The version range is that of the message schema unless `options` narrows it. */
export function defineHandler<A extends ApiDefinition>(
  api: A,
  handle: ApiHandler<A>,
  options: { readonly max?: number; readonly advertisedMin?: number; readonly isAdvertised?: boolean } = {},
): ServedApi {
  const [min, max] = api.versions;
  return {
    api,
    versions: [min, options.max ?? max],
    advertisedMin: options.advertisedMin ?? min,
    isAdvertised: options.isAdvertised ?? true,
    handle: handle as unknown as ErasedHandler,
  };
}
