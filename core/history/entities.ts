/**
 * The entities that a write passes through: a request carries attempts of batches, an attempt can write a copy, and a copy can belong
 * to a transaction. They refer to each other, so they are declared together; the functions that read them have a file each.
 */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import type { Seq, Stamp } from './timeline.ts';

/** A fault that was injected into a request or its response. */
export interface Fault extends Stamp, Pick<EventPayload<'fault.applied'>, 'action' | 'phase' | 'isStep'> {
  /** The end of a hold. */
  release?: Stamp & Pick<EventPayload<'fault.released'>, 'outcome'>;
}

/** A lab producer's report about a request. It can arrive before or after the broker's events. */
export interface CallerReport {
  request?: Request;
  /** The period in flight, as positions among the producer's own events. */
  sentSeq?: Seq;
  endedSeq?: Seq;
  /** True if the request carried a batch for the second or a later time. */
  isRetry?: boolean;
  /** Set if the connection closed before a response arrived. */
  failure?: { readonly seq: Seq; readonly isTimeout: boolean };
}

/** The summary of a completed request and its response. */
export type Completion = EventPayload<'frame.exchanged'>;

/** A request as the broker saw it. Its stamp is that of its arrival. */
export interface Request extends Stamp {
  /** The broker's number for the request, which also identifies its captured bytes. */
  readonly frame: number;
  /** Undefined if there is one broker. */
  readonly nodeId: number | undefined;
  readonly clientId: string | null;
  /** The lab process or external client that sent it; null for the lab's and the brokers' own clients. */
  readonly processId: string | null;
  readonly api: string;
  /** Null for an API that is recorded only on completion, such as Fetch. */
  readonly arrival: EventPayload<'frame.received'> | null;
  /** True if the caller had given up on the connection before the broker read the request from it. */
  readonly isLate: boolean;
  readonly faults: Fault[];
  /** The batches of a Produce request. */
  readonly attempts: Attempt[];
  report?: CallerReport | undefined;
  /** True if it made the coordinator decide a transaction. */
  hasDecided?: boolean;
  completed?: { readonly seq: Seq; readonly data: Completion };
  /** Set if the broker was killed or stopped while it had the request. */
  interrupted?: Pick<Stamp, 'seq'>;
  /** Set once it is known that no response has reached or will reach the caller. */
  abandoned?: Pick<Stamp, 'seq'>;
}

/**
 * Why an attempt is taken to repeat an earlier one. Only `sameContent` is uncertain.
 * - `reported`: the producer said so, although no broker has read the earlier attempt.
 * - `protocol`: it has the same PID, epoch, sequence numbers and records.
 * - `sameBytes`: it has the CRC of a batch whose producer received no ACK.
 * - `sameContent`: it has, or begins with, the records of a batch that may not have been acknowledged.
 */
export type Evidence = 'reported' | 'protocol' | 'sameBytes' | 'sameContent';

/** `gap`: a client's requests were only counted. `recovery`: log recovery found more records than had been recorded. */
export type UnrecordedReason = 'gap' | 'recovery';

/** One batch of a producer. */
export interface Batch {
  /**
   * In the order in which brokers read them, which for a delayed request is not the order of sending. A later attempt can have further
   * records at its end, because librdkafka without idempotence builds a new batch for each retry.
   */
  readonly attempts: Attempt[];
  /** Set if it probably repeats a stored batch that its producer first sent to another partition. */
  readonly earlierCopy?: Copy | undefined;
  /** Set if it had no ACK when copies without events may have been written. */
  unrecorded?: Pick<Stamp, 'seq'> & { readonly reason: UnrecordedReason };
}

/** One transmission of a batch. */
export interface Attempt {
  readonly request: Request;
  readonly sent: SentBatch;
  readonly batch: Batch;
  /** Null for the first attempt that a broker read, unless that repeats a batch of another partition. */
  readonly evidence: Evidence | null;
  /** The offset that the leader gave it, by writing a copy or recognising an earlier one. */
  baseOffset?: number;
  /** The copy that it wrote. */
  copy?: Copy;
  /** The earlier copy whose offset the leader returned instead of writing another. */
  original?: Copy | undefined;
  /** True if `original` has other records, and no copy of its producer has one of its own: the client used the sequence numbers twice. */
  hasReusedSequence?: boolean;
}

/** The transaction status of a batch according to the markers that follow it, or the type of a marker. */
export type CopyStatus = 'plain' | 'open' | 'committed' | 'aborted' | 'marker-commit' | 'marker-abort';

/** A data batch or marker that a leader appended. The replicas that have it share this object. */
export interface Copy extends Stamp {
  readonly partition: CopyPartition;
  readonly append: EventPayload<'log.appended'>;
  /** The number of the Produce, TxnOffsetCommit or WriteTxnMarkers request that wrote it. The last two set it on completion. */
  frame: number | undefined;
  /** Undefined if a coordinator wrote it, or its request was not recorded. */
  readonly attempt: Attempt | undefined;
  /** Undefined outside a transaction, and if the coordinator has no open transaction for its PID. */
  readonly transaction: Transaction | undefined;
  /** Why a marker was written. Null for data, and if the decision was not recorded. */
  readonly markerCause: MarkerCause | null;
  readonly placements: Placement[];
  /** The first Fetch response with this copy to each consumer and isolation level, for the first few of them. */
  readonly reads: {
    readonly seq: Seq;
    readonly clientId: string | null;
    readonly processId: string | null;
    readonly isReadCommitted: boolean;
  }[];
}

/** The period in which one replica had a copy. Retention and compaction do not end it. */
export interface Placement {
  readonly copy: Copy;
  /** The `Replica`, which is only compared. */
  readonly replica: object;
  readonly seq: Seq;
  /** True if compaction had removed the copy from the leader before this replica could fetch it. */
  readonly isCompacted?: boolean;
  removedSeq?: Seq;
}

/** The partition to which a copy was appended. */
export interface CopyPartition extends TopicPartition {
  readonly copies: readonly Copy[];
  isOnLeader(copy: Copy, at: Seq): boolean;
  getStatus(copy: Copy, at: Seq): CopyStatus;
}

/** Why a transaction ended: its producer's request, a new instance, its timeout, or an administrator. */
export type MarkerCause = 'commit' | 'abort' | 'fence' | 'timeout' | 'admin';

/** One transaction. Its stamp is that of its change to Ongoing. */
export interface Transaction extends Stamp {
  readonly transactionalId: string;
  readonly producerId: number;
  /** The epoch of its records. Its markers can have a higher one. */
  readonly epoch: number;
  /** The process that began it, if known. */
  readonly processId: string | null;
  /** The position at which its epoch began. This identifies the instance, because a late request can begin it after a restart. */
  readonly epochSeq: Seq;
  /** Its data batches and markers in all partitions, in order of appending. */
  readonly copies: Copy[];
  /** Removed if it is lost with its coordinator. */
  decision?: Decision;
  /** The change that follows the last marker. */
  completed?: Pick<Stamp, 'seq'>;
}

/** The change of a transaction to PrepareCommit or PrepareAbort. */
export interface Decision {
  readonly seq: Seq;
  readonly isCommit: boolean;
  /** The epoch of its markers. */
  readonly epoch: number;
  /** Null if the coordinator only loaded that state. */
  readonly cause: MarkerCause | null;
  /** The EndTxn or InitProducerId request that caused it, if any was recorded. */
  readonly request: Request | undefined;
  /** The position at which the high watermark passed its record. Until then, a failover of the coordinator can undo it. */
  replicated?: Pick<Stamp, 'seq'>;
}
