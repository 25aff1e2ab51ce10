/** Views of the sandbox's consumers and processors, and of clients that run outside the lab. */

import type { ExternalClientState, ReceivedRecord } from '#core/events/client-fields.ts';

/** The kind of a client. A processor consumes, transforms and produces. */
export type ClientRole = 'producer' | 'consumer' | 'processor';

/**
 * The state of a client in one word. A `zombie` runs although a newer instance has its transactional ID; it is `fenced` once it has
 * received that as a fatal error. `stopped` is a restored client that has not run yet. Only external clients are `connected` or not.
 * They have `left` if they closed their last connection themselves, and are `disconnected` if a fault or their broker may be the reason.
 */
export type ClientStatus =
  | 'notStarted'
  | 'starting'
  | 'running'
  | 'inTransaction'
  | 'mustAbort'
  | 'paused'
  | 'timedOut'
  | 'zombie'
  | 'fenced'
  | 'failed'
  | 'killed'
  | 'exited'
  | 'stopped'
  | 'connected'
  | 'disconnected'
  | 'left'
  | 'fencedAndLeft';

/** The epoch that a transactional producer holds or last held, compared with the current epoch of its ID. */
export type HeldEpoch = {
  readonly producerId: number;
  readonly epoch: number;
  /** Null if the coordinator's state is unavailable. */
  readonly currentEpoch: number | null;
  /**
   * `replaced`, `timedOut` and `old` are behind the coordinator because of a new instance, only a timeout, or an unrecorded cause.
   * `renewing` has bumped the epoch by its own request and lacks the response, as in every commit under KIP-890.
   */
  readonly standing: 'current' | 'renewing' | 'replaced' | 'timedOut' | 'old' | 'unknown';
  /** The process ID of the new instance, if there is one and it is identified. */
  readonly replacedBy: string | null;
  /** Set until the ABORT markers of that takeover are written. A partition without its marker still accepts the epoch. */
  readonly isAborting?: true;
};

/** The facts on every client's card. */
export type ClientSummary = {
  /** A process ID. Display it with `toProcessLabel`. */
  readonly id: string;
  /** Null for an external client that has neither produced nor consumed. */
  readonly role: ClientRole | null;
  readonly status: ClientStatus;
  /** Null without a transactional ID, and until the producer is initialized. */
  readonly heldEpoch: HeldEpoch | null;
};

/** The settings of a process that reads a topic as a group member. */
export type ConsumerSettings = {
  readonly role: Exclude<ClientRole, 'producer'>;
  /** The input topic. */
  readonly topic: string;
  readonly groupId: string;
  readonly isolation: 'read_committed' | 'read_uncommitted';
  /** `auto` commits after every poll. `manual` waits for the user, so a processor's transaction stays open. */
  readonly commitMode: 'auto' | 'manual';
};

/** A consumer's progress in one partition of its input topic. */
export type PartitionProgress = {
  readonly partition: number;
  readonly isAssigned: boolean;
  /** The next offset to fetch; null unless the partition is assigned. */
  readonly position: number | null;
  /** The group's offset; null before its first commit. */
  readonly committedOffset: number | null;
  /** The high watermark minus `committedOffset`; null before the first commit, and if it would be negative. */
  readonly lag: number | null;
  /** The last stable offset, if it is blocking the consumer. */
  readonly blockingLso: number | null;
};

/**
 * A consumer shown in a lane (partition view). For an external consumer, `role` and `isolation` are null, because only
 * its group's offsets are known.
 */
export type LaneMemberView = PartitionProgress & {
  readonly role: ConsumerSettings['role'] | null;
  /** The process label, or the group ID if no member is assigned. */
  readonly name: string;
  readonly groupId: string;
  readonly isolation: ConsumerSettings['isolation'] | null;
  /** The offsets that the process received. */
  readonly delivered: readonly number[];
};

/** The records that a consumer or processor has read, across its restarts. */
export type ConsumptionView = {
  /** False while the process is joining its group, and after it has ended. */
  readonly hasJoined: boolean;
  /** Empty if the input topic does not exist. */
  readonly partitions: readonly PartitionProgress[];
  /** The sum of the partitions' lags; null if none has one. */
  readonly lag: number | null;
  readonly receivedCount: number;
  /** The latest records, oldest first. `isRedelivered` marks one that this process had received before. */
  readonly records: readonly (ReceivedRecord & { readonly isRedelivered: boolean })[];
};

/** The fencing of a producer's epoch by a new instance or a transaction timeout. `fenced` and `by` are lab process IDs. */
export type FencingView = {
  readonly cause: 'newInstance' | 'timeout';
  readonly fenced: string;
  /** The client that called InitProducerId; null for a timeout or an unidentified client. */
  readonly by: string | null;
};

/** An instance outside the lab, as observed in its requests. The consumer of an application is part of its producer's entry. */
export type ExternalClientView = ExternalClientState & {
  /** Its process ID. */
  readonly id: string;
  readonly clientId: string;
  /** The consumer that this entry includes, if any. */
  readonly consumer: { readonly id: string; readonly clientId: string } | null;
  /** The request that commits its offsets. Null without a group, and until a transactional client has sent one. */
  readonly offsetCommit: { readonly api: string; readonly clientId: string } | null;
  readonly heldEpoch: ClientSummary['heldEpoch'];
  /** The fencing of this client's latest epoch. */
  readonly fencing: FencingView | null;
};
