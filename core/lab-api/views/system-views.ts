/** View types for the system view: the clients, coordinators and topics at one position, and the messages between them. */
import type { Cause } from './cause-views.ts';
import type { ClientSummary, ConsumptionView, ExternalClientView } from './client-views.ts';
import type { BrokerView, EpochHistoryEntry, ProducerSettings, TransactionView } from './lab-views.ts';
import type { Condition } from './moment-views.ts';
import type { ProtocolView, SystemNode } from './protocol-views.ts';

export type { SystemNode };

/** The maximum number of lanes drawn for a topic, unless a step concerns more of the topic's partitions. */
export const TOPIC_LANES_MAX = 4;

/** The reasons of a consumer that are also conditions of the headline. The others are part of a consumer's usual work, or unknown. */
const WAIT_CONDITIONS = ['silentMember', 'surplusMember', 'startedAtEnd', 'missingTopic'] as const;

/** The reason why a consumer receives nothing. */
export type ConsumerWait = Pick<Condition, 'values'> & {
  readonly name:
    | (typeof WAIT_CONDITIONS)[number]
    | ('joining' | 'noPartition' | 'offline' | 'blocked' | 'pendingOffsets' | 'caughtUp' | 'unknown');
  /** The time (epoch ms) at which a timeout ends it. */
  readonly expiresAtMs?: number;
  /** Set if the reason also holds between the records of a busy consumer. It changes whenever the consumer receives some. */
  readonly progress?: number;
};

/** Returns true if a consumer's reason is also a condition of the headline. */
export function isCondition(wait: ConsumerWait | undefined): wait is ConsumerWait & Condition {
  return WAIT_CONDITIONS.some((name) => name === wait?.name);
}

/** A lab process or an external client. */
export type SystemClient = ClientSummary & {
  readonly clientId: string;
  readonly consumer: ExternalClientView['consumer'];
  /** The card that is its group's member: its own, or that of the consumer whose offsets it commits. Null if that is unknown. */
  readonly member: string | null;
  /** True if several external clients may share this card. */
  readonly isShared: boolean;
  readonly transactionalId: string | null;
  readonly groupId: string | null;
  /** Null for a producer, and for an external consumer that has fetched no records or may share its card. */
  readonly isolation: ExternalClientView['isolation'];
  /** The topics that it uses, inputs first. A long list omits some. */
  readonly topics: readonly string[];
  /** A restarted lab process's previous instance, if its epoch is fenced and the transactional ID has had no transaction since the restart. */
  readonly earlier?: ClientSummary | undefined;
  /** Why a running consumer receives no records, or none from some partitions. The texts are `client.wait.<name>`. */
  readonly wait?: ConsumerWait | undefined;
  /** The time (epoch ms) at which its group removes it, while it is a member although its heartbeats have stopped. */
  readonly expiresAtMs?: number | undefined;
  /** Without its pattern or list. Null for an external client. */
  readonly settings: ProducerSettings | null;
  /** Null for a producer, and for an external client, whose application the lab cannot observe. */
  readonly consumption: Pick<ConsumptionView, 'receivedCount' | 'records'> | null;
};

/** Returns the topics that a client writes to. Of an external processor's, only the last is certainly an output. */
export function listClientOutputs({ role, topics }: SystemClient): readonly string[] {
  return role === 'consumer' ? [] : role === 'producer' ? topics : topics.slice(-1);
}

/** An epoch bump. Its cause is `initTransactions` instead of `newInstance` if a producer may have renewed its own epoch (KIP-360). */
export type EpochRise = Pick<EpochHistoryEntry, 'epoch' | 'processId'> & {
  readonly cause: EpochHistoryEntry['cause'] | 'newInstance';
};

/** A transaction coordinator's state for one transactional ID. */
export type SystemTransaction = Pick<
  TransactionView,
  'transactionalId' | 'state' | 'producerId' | 'producerEpoch' | 'startedAtMs' | 'timeoutMs'
> & {
  /** The coordinator's broker; null if it is unknown or there is none. */
  readonly nodeId: number | null;
  /** The latest bump, and those of each takeover that replaced a client. Oldest first. */
  readonly rises: readonly EpochRise[];
};

/** A group coordinator's state for one group. Members are named by the process IDs of their cards. */
export type SystemGroup = {
  readonly groupId: string;
  readonly state: string;
  /** Null if it was not recorded, and for a KIP-848 group, which has none. */
  readonly generation: number | null;
  /** The coordinator's broker; null if it is unknown or there is none. */
  readonly nodeId: number | null;
  readonly members: readonly { readonly processId: string; readonly partitions: readonly string[] }[];
  /** The changes of the latest completed rebalance. Null during a rebalance, and if none was recorded. */
  readonly rebalance: {
    readonly joined: readonly string[];
    readonly left: readonly string[];
    readonly moves: readonly { readonly partition: string; readonly from: string; readonly to: string }[];
  } | null;
};

/**
 * The result of a message at a position.
 * - `sent`: no result is known.
 * - `held`, `delayed`, `lost`: the broker has not handled the request. `responseHeld`, `responseLost`: it has, but the client has no response.
 * - `duplicated`, `deduplicated`: the leader already had the batch, and did or did not append it again.
 * - `discarded`: the leader acknowledged the batch without storing it, because other records had its sequence numbers.
 */
export type MessageOutcome =
  | 'sent'
  | 'delivered'
  | 'rejected'
  | 'held'
  | 'delayed'
  | 'lost'
  | 'responseHeld'
  | 'responseLost'
  | 'duplicated'
  | 'deduplicated'
  | 'discarded';

/** A recorded request, marker or delivery. */
export type SystemMessage = {
  /** The position at which it was sent or, after a hold, released. */
  readonly seq: number;
  readonly atMs: number;
  readonly from: SystemNode;
  readonly to: SystemNode;
  /** The name of an API, or the type of a marker. */
  readonly name: string;
  readonly outcome: MessageOutcome;
  readonly errorCode?: number | undefined;
  /** The number of its records and the key of the first, where they are known. */
  readonly recordCount?: number | undefined;
  readonly key?: string | null | undefined;
  /** The epoch that a transactional producer sent. */
  readonly epoch?: number | undefined;
  /** For a retry, the outcome of the attempt before it. */
  readonly previousOutcome?: MessageOutcome | undefined;
  /** True for an ABORT marker that the latest InitProducerId of its transactional ID caused. */
  readonly isOfTakeover?: boolean;
};

/** A connector between two nodes. */
export type SystemLink = {
  readonly from: SystemNode;
  readonly to: SystemNode;
  /**
   * `write`: a client's batches or, before the first, its configured topic. `request`: its latest message, if that was not a batch.
   * `read`: an assignment, or a Fetch without one. `revoked`: an assignment that the latest rebalance moved.
   */
  readonly kind: 'write' | 'request' | 'marker' | 'read' | 'revoked';
  /** A message that is still held, or else the latest. */
  readonly message: SystemMessage | null;
  /** The recent traffic under load. It is out of date after `untilMs` (epoch ms). */
  readonly rate: {
    readonly perSecond: number;
    readonly unit: 'records' | 'requests';
    readonly untilMs: number;
  } | null;
};

/** The system at one position. The contents of its partitions are `LaneView`s. */
export type SystemView = {
  readonly seq: number;
  /** Empty for a remote cluster, whose brokers the lab does not observe. */
  readonly brokers: readonly Pick<BrokerView, 'nodeId' | 'state'>[];
  /** The lab's processes in start order, then the external clients. */
  readonly clients: readonly SystemClient[];
  /** The number of the lab's earliest processes that `clients` leaves out. */
  readonly omittedClients?: number;
  readonly transactions: readonly SystemTransaction[];
  readonly groups: readonly SystemGroup[];
  readonly topics: readonly { readonly name: string; readonly partitionCount: number }[];
  readonly links: readonly SystemLink[];
  /** The latest messages, in recorded order. Empty under load, when links have rates instead. */
  readonly messages: readonly SystemMessage[];
  /** The time that the lab has skipped for these clients since their last write or, in a lesson, during the step. */
  readonly skippedMs: number;
  /** Set while stepping is on or a message is held. In a lesson, `showsState` decides instead. */
  readonly protocol: ProtocolView | null;
  /** The reasons for the latest results. Not set in a lesson, whose own text explains the results. */
  readonly causes?: readonly Cause[];
};
