/** The views of the replica diagram. A null value is unknown from the recorded events. */
import type { RecordPreview } from '#core/events/sent-batch.ts';
import type { BrokerState } from './lab-views.ts';
import type { BrokerRole, LogCell, Truncation } from './sequence-views.ts';

/** The controller's state of a partition. */
export type Leadership = {
  /** −1 if the partition has no leader. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** The eligible leader replicas (KIP-966). */
  readonly elr?: readonly number[] | undefined;
};

/**
 * A record, a marker, or a whole batch if it has too many records to show. Its offset and leader epoch
 * identify it.
 */
export type ReplicaCell = Pick<LogCell, 'baseOffset' | 'offset' | 'lastOffset'> & {
  readonly leaderEpoch: number;
  readonly record: RecordPreview | null;
  readonly marker: '' | 'COMMIT' | 'ABORT';
  /** The frame number of the Produce request that wrote it. Absent for a marker, or if it is unknown. */
  readonly produceFrame: number | undefined;
  readonly isOnLeader: boolean;
  /** True if it was acknowledged to its producer, and the current leader does not have it. */
  readonly isLost: boolean;
};

/** A cell in the log of one replica. */
export type StoredCell = ReplicaCell & {
  /** The position at which this replica stored or truncated it. */
  readonly seq: number;
  /** The transaction status according to this replica's markers. */
  readonly status: LogCell['status'];
  /** `replicated` if the leader has it and a high watermark has passed it. */
  readonly replication: 'replicated' | 'unreplicated' | 'truncated' | 'unknown';
};

/** The broker's response to the Produce request that wrote or retried a cell. */
export type AckView = ReplicaCell & {
  /** The number of earlier responses for this offset that are not listed. */
  readonly earlierCount?: number;
  /** The position of the response, or of the request while it has none. */
  readonly seq: number;
  readonly frame: number;
  readonly nodeId: number;
  readonly status: 'waiting' | 'acknowledged' | 'deduplicated' | 'failed' | 'noResponse';
  readonly errorCode: number;
};

/** A broker and its replica of the partition. */
export type ReplicaView = {
  readonly nodeId: number;
  readonly state: BrokerState | null;
  /** Its coordinator roles for the transactions and groups of the diagram's clients. */
  readonly coordinatorRoles: readonly Exclude<BrokerRole, 'leader'>[];
  readonly logEndOffset: number | null;
  /** The cells in the diagram's columns, including truncated ones. */
  readonly cells: readonly StoredCell[];
};

/** The acknowledged records that the current leader does not have. */
export type LossView = {
  readonly first: ReplicaCell;
  readonly recordCount: number;
  /** The broker that acknowledged the first one. */
  readonly nodeId: number;
  /** True if no replica has the first one any more. */
  readonly isTruncated: boolean;
};

/** The replica diagram: one partition's ACKs, replicas and fetched records on a common offset axis. */
export type ReplicaDiagramView = {
  readonly topic: string;
  readonly partition: number;
  readonly leadership: Leadership;
  /** The high watermark of the leader, or of the last one if there is none. */
  readonly highWatermark: number | null;
  /** In ascending order. A gap represents the omitted offsets up to the next column. */
  readonly columns: readonly { readonly offset: number; readonly isGap: boolean }[];
  readonly brokers: readonly ReplicaView[];
  readonly acks: readonly AckView[];
  /** The distinct `acks` settings of the Produce requests, in order of first use; −1 means all. */
  readonly requiredAcks: readonly number[];
  readonly acknowledgedCount: number;
  /** The latest Produce request, if the broker rejected it without appending. */
  readonly rejection: { readonly frame: number; readonly errorCode: number } | null;
  /**
   * The records in Fetch responses to consumers, without those that a consumer skips: markers and, with
   * read_committed, aborted records.
   */
  readonly fetched: readonly ReplicaCell[];
  /** Null if no consumer has fetched from the partition. */
  readonly fetchedCount: number | null;
  readonly loss: LossView | null;
  /**
   * False if the partition is older than the recorded events, so that cells and counts cover only its end.
   */
  readonly isComplete: boolean;
  /** Includes those after the drawn position, because the inspector reads the final log. */
  readonly truncations: readonly Truncation[];
};
