/** The views of the sequence diagram. */

import type { EventPayload } from '#core/events/events.ts';
import type { ProduceCheck } from '#core/events/produce-checks.ts';
import type { RecordPreview, SentBatch } from '#core/events/sent-batch.ts';
import type { FencingView } from './client-views.ts';

/** A role of a broker. Each has its own lifeline, even if one broker performs them all. */
export type BrokerRole = 'leader' | 'transactionCoordinator' | 'groupCoordinator';
/** A broker role, or an index into `SequenceView.clients`. */
export type Lifeline = BrokerRole | number;

/** An inclusive range of event sequence numbers. */
export type EventRange = { readonly fromSeq: number; readonly toSeq: number };

/**
 * The delivery status of a request or response. A message that fault injection holds is `held`. If the user releases
 * it, the diagram shows it a second time as `released`. If the user drops it, its status changes to `lost`.
 * In a challenge, a request is `waiting` until the learner moves.
 */
export type MessageDelivery = 'delivered' | 'delayed' | 'lost' | 'held' | 'released' | 'waiting';

/** The loss of a partition's offsets, from `missingFromOffset` upwards, at the event with the sequence number `seq`. */
export type Truncation = {
  readonly seq: number;
  readonly topic: string;
  readonly partition: number;
  readonly missingFromOffset: number;
};

/**
 * The evidence that a batch was sent before. `certain`: it has the same CRC, or the same PID, epoch, sequence numbers and
 * records. `likely`: only its keys and values match an unacknowledged batch, as when a client encodes the records again.
 */
export type ResendConfidence = 'certain' | 'likely';

/** A period in which a client exceeded the recording rate, so that its Produce and Fetch requests were only counted. */
export type GapView = {
  readonly id: number;
  readonly clientId: string | null;
  /** Epoch ms. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly requestCount: number;
};

/** A row of a partition leader's producer state. `lastSequence` is −1 if nothing was written in this epoch. */
export type ProducerStateRow = {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
};

type Arrow = { readonly from: Lifeline; readonly to: Lifeline };
type ClientMessage = Arrow & {
  readonly frame: number;
  readonly api: string;
  readonly delivery: MessageDelivery;
};
type PartitionNote = { readonly topic: string; readonly partition: number };
/** The number of inputs that an item stands for, and the IDs of the first few. */
type InputIds = { readonly ids: readonly string[]; readonly count: number };
type LeaderNote = PartitionNote & {
  readonly frame: number;
  /**
   * The partition's producer state after the batch was handled, listing the batch's own producer first. Empty for a batch
   * without a PID.
   */
  readonly producers: readonly ProducerStateRow[];
  readonly omittedProducers: number;
};

type ItemFields = {
  request: ClientMessage & {
    /** The broker that received it, if there are several. */
    readonly nodeId?: number | undefined;
    /** Null for a polling request, such as Fetch. */
    readonly details: EventPayload<'frame.received'> | null;
    readonly resend: ResendConfidence | null;
  };
  response: ClientMessage &
    Pick<EventPayload<'frame.exchanged'>, 'assigned' | 'fetchedBytes' | 'coordinatorId'> & {
      /** Null if unknown, because the response was not sent. */
      readonly errorCode: number | null;
      readonly isInjected: boolean;
      /** The base offsets that a Produce response acknowledges. */
      readonly offsets: readonly number[];
      /** The first record of the matching request. Set only if other requests were in flight at the same time. */
      readonly inReplyTo?: RecordPreview | undefined;
    };
  verification: Arrow & {
    readonly transactionalId: string;
    readonly partitions: readonly string[];
    readonly isVerifyOnly: boolean;
  };
  verified: Arrow & { readonly transactionalId: string; readonly errorCode: number };
  marker: Arrow &
    PartitionNote & {
      readonly marker: 'COMMIT' | 'ABORT';
      readonly offset: number;
      readonly producerEpoch: number;
    };
  markerRejected: Arrow & PartitionNote & { readonly transactionalId: string; readonly errorCode: number };
  appended: LeaderNote & {
    readonly baseOffset: number;
    readonly lastOffset: number;
    readonly duplicate: ResendConfidence | null;
  };
  deduplicated: LeaderNote & {
    readonly baseOffset: number;
    readonly baseSequence: number;
    readonly lastSequence: number | null;
    /** True if the batch with this sequence number has other records. */
    readonly hasReusedSequence: boolean;
  };
  rejected: LeaderNote & {
    readonly check: ProduceCheck['check'] | null;
    /** A lower sequence number that the leader saw while verifying the transaction, and requires first (KIP-890). */
    readonly earliestSequence?: number;
  };
  state: { readonly change: EventPayload<'txn.stateChanged'>; readonly fencing: FencingView | undefined };
  offsetCommitted: PartitionNote & {
    readonly frame: number;
    readonly offset: number;
    readonly isPending: boolean;
  };
  process: {
    readonly client: number;
    readonly change: 'began' | 'paused' | 'resumed' | 'killed' | 'exited' | 'restarted' | 'failed';
    /** The PID and epoch that a process had when it exited or was killed. */
    readonly lastProducerIdAndEpoch?: EventPayload<'frame.exchanged'>['assigned'];
  };
  noResponse: {
    readonly client: number;
    readonly frame: number;
    readonly api: string;
    readonly waitedMs: number;
    readonly isTimeout: boolean;
  };
  /** A batch that was sent while an earlier one was in flight. A broker reads it only after that one. */
  pipelined: { readonly client: number; readonly record: RecordPreview };
  sendFailed: { readonly client: number; readonly exception: string };
  /** What a fault search's `--send` command did with an instance, outside Kafka. */
  submitted: InputIds & { readonly client: number; readonly outcome: 'sent' | 'accepted' | 'failed' };
  /** Rows that its `--read` command printed for the first time. It is unknown which instance stored them, and exactly when. */
  rowsRead: InputIds & {
    /** Whether these inputs already had a row. */
    readonly isRepeated: boolean;
  };
  /** A fault of its database proxy. */
  database: EventPayload<'database.changed'>;
  /** A wait that the lab skipped. */
  timeSkipped: { readonly durationMs: number };
  broker: {
    readonly change: 'stopped' | 'crashed' | 'started' | 'paused' | 'resumed';
    /** Set if there are several brokers. */
    readonly nodeId?: number;
  };
  leaderChanged: PartitionNote & {
    readonly role: Exclude<BrokerRole, 'groupCoordinator'>;
    /** −1 if the partition has no leader. */
    readonly leader: number;
    readonly leaderEpoch: number;
    /** The new leader's log end offset, if it lacks records that the previous leader had appended. */
    readonly missingFromOffset: number | undefined;
  };
  /** The in-sync replicas changed under the same leader. */
  isrChanged: PartitionNote & { readonly isr: readonly number[]; readonly previousIsr: readonly number[] };
  /** A client's requests were only counted, because it exceeded the recording rate. */
  gap: { readonly gap: GapView };
  fold: {
    /** The number of requests that this item collapses, by API. */
    readonly counts: { readonly [api: string]: number };
    /** The event range to expand in order to show the latest of the collapsed items. */
    readonly range: EventRange;
  };
};

/** A message or a note, with the sequence number and time of its event. One event yields at most one item of each kind. */
export type SequenceItem<Kind extends keyof ItemFields = keyof ItemFields> = {
  [K in Kind]: { readonly kind: K; readonly seq: number; readonly atMs: number } & ItemFields[K];
}[Kind];

/** A record, a marker, or a whole batch if it has too many records to show. */
export type LogCell = {
  /** The base offset of its batch. */
  readonly baseOffset: number;
  readonly offset: number;
  readonly lastOffset: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The frame number of the batch's Produce request. Undefined if a coordinator wrote the batch. */
  readonly produceFrame: number | undefined;
  /** The first record, if it has a preview. */
  readonly record: RecordPreview | null;
  readonly status: 'plain' | 'open' | 'committed' | 'aborted' | 'marker-commit' | 'marker-abort';
  readonly duplicate: ResendConfidence | null;
  /** For a duplicate, the record that its first record repeats. */
  readonly original?: RecordPosition | undefined;
};

/** The position of a record in its topic. */
export type RecordPosition = { readonly partition: number; readonly offset: number };

/** The first `count` records of a batch, which the log already had. */
export type DuplicateView = {
  readonly confidence: ResendConfidence;
  readonly count: number;
  /** The first of the earlier records. Absent if only the contents were compared. */
  readonly original?: RecordPosition;
};

/** Returns the record that a batch's record repeats, or undefined if it repeats none. @param index Its index in the batch. */
export function findOriginal(
  duplicate: DuplicateView | null | undefined,
  index: number,
): RecordPosition | undefined {
  const { original, count = 0 } = duplicate ?? {};
  return original && index < count ? { ...original, offset: original.offset + index } : undefined;
}

/** The result of a partition's latest lost, rejected or resent batch. `sequenceReused` is a loss despite an ACK, and outlasts the others. */
export type DeliveryOutcome =
  | { readonly kind: 'lost' | 'rejected'; readonly batch: SentBatch }
  | { readonly kind: 'sequenceReused'; readonly record: RecordPreview | undefined; readonly count: number }
  | { readonly kind: 'retried' | 'reordered' | 'deduplicated'; readonly offset: number }
  | {
      readonly kind: 'duplicated' | 'likelyDuplicated';
      readonly offset: number;
      readonly originalOffset: number;
      /** Such as `orders-0`. A `likelyDuplicated` batch can repeat one of another partition. */
      readonly originalPartition: string;
      readonly copies: number;
      /** The number of duplicate records from `offset` on. */
      readonly count: number;
    };

/** The latest records and markers of a partition, from all producers, including those that the diagram omits. */
export type PartitionLogTail = PartitionNote & {
  readonly cells: readonly LogCell[];
  /** The number of offsets in the log before the first cell. */
  readonly earlierCount: number;
  /** The offsets after the last cell, if their batches were not recorded. */
  readonly unrecorded: { readonly offset: number; readonly lastOffset: number } | null;
  readonly outcome: DeliveryOutcome | null;
};

/** A client that has a lifeline. */
export type SequenceClient = {
  readonly clientId: string;
  /** The ID of its lab process, or null if it has none. */
  readonly processId: string | null;
  /** The name that the user gave its lab process. */
  readonly ownName?: string;
  /** `instance` is a challenge's program, whatever it has done so far. */
  readonly role: 'producer' | 'consumer' | 'processor' | 'client' | 'instance';
  /** The latest PID that it sent or received: −1 if it produces without one, null if unknown. */
  readonly producerId: number | null;
};

/**
 * The sequence diagram: the requests and responses between the selected clients and the broker, and the resulting state
 * changes.
 */
export type SequenceView = {
  readonly clients: readonly SequenceClient[];
  readonly omittedClients: number;
  /** The broker's lifelines, each with the partitions, transactional IDs or groups that it serves. */
  readonly roles: readonly {
    readonly role: BrokerRole;
    readonly subjects: readonly string[];
    /** The brokers that are known to have the role after the last item. Empty if there is only one broker. */
    readonly nodeIds: readonly number[];
  }[];
  /** The origin of the displayed times. */
  readonly startedAtMs: number;
  /** Oldest first. */
  readonly items: readonly SequenceItem[];
  /** False if earlier events were evicted. */
  readonly isComplete: boolean;
  /** Includes those after the drawn position, because the inspector reads the final log. */
  readonly truncations: readonly Truncation[];
  /** The frames that can be released or dropped. */
  readonly heldFrames: readonly number[];
  readonly openTransaction: { readonly startedAtMs: number; readonly timeoutMs: number } | null;
  readonly logs: readonly PartitionLogTail[];
  readonly omittedLogs: number;
  /** The number of recorded items before those in `items`. */
  readonly omittedItems: number;
};
