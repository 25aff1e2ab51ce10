import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { LogChange, LogCleanup } from '#core/events/cleanup-fields.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ProcessState } from '#core/events/process-state.ts';
import type { Attempt, Copy, Decision, Fault, Request, Transaction } from './entities.ts';
import type { Leadership, Partition, ProducerStates } from './partition.ts';
import type { Seq, Stamp } from './timeline.ts';
import type { Epoch, EpochEnding, Fencing } from './transaction.ts';

/** The state of an embedded broker. */
export type BrokerState = EventPayload<'broker.stateChanged'>['state'];

/** A lifecycle change of a broker. */
export type BrokerChange = 'stopped' | 'crashed' | 'started' | 'paused' | 'resumed';

/** A lifecycle change of a lab process. `failed`: a fatal error, such as being fenced, made its client unusable. */
export type ProcessChange = 'restarted' | 'paused' | 'resumed' | 'killed' | 'exited' | 'failed';

/** One OS process of a lab process. Correlation IDs and batch numbers restart with each. Its stamp is that of its start. */
export interface ProcessInstance extends Stamp {
  readonly processId: string;
  readonly clientId: string;
  readonly osPid: number;
}

/** A batch that a broker rejected, and why. */
export type RejectedWrite = Stamp &
  EventPayload<'produce.rejected'> & {
    /** Position among the partition's rejected writes, from 1. */
    readonly ordinal: number;
    /** The partition's last recorded log end offset at the time. */
    readonly logEndOffset: number;
    readonly processId: string | null;
    /** The newer epoch that the failed check compared it with. Null if the rejection had another cause. */
    readonly currentEpoch: number | null;
    /** Whose epoch `currentEpoch` is. */
    readonly checker: 'partition' | 'coordinator';
    /** The fencing that invalidated its epoch, if that was recorded. */
    readonly fencing: Fencing | undefined;
    /** True if fault injection returned the error instead of the broker. */
    readonly isInjected: boolean;
  };

/** A period in which a client's Produce and Fetch requests were only counted, as far as it had lasted at its stamp. */
export interface Gap extends Stamp {
  /** The position of its first summary, which identifies it while it grows. */
  readonly id: Seq;
  readonly clientId: string | null;
  /** The time (epoch ms) of its first request. */
  readonly fromMs: number;
  readonly produceRequests: number;
  readonly fetchRequests: number;
  readonly topics: readonly string[];
}

/** The difference between two consecutive settled states of a group. Members are named by process ID. */
export interface Rebalance {
  readonly seq: Seq;
  readonly joined: readonly string[];
  readonly left: readonly string[];
  /** Those of `left` whose sessions are known to have timed out. */
  readonly expired: readonly string[];
  readonly moves: readonly (TopicPartition & { readonly from: string; readonly to: string })[];
}

type EntryFields = {
  /** A request arrived. For an API that is recorded only on completion, this directly precedes its next entry. */
  requestReceived: { readonly request: Request };
  faultApplied: { readonly request: Request; readonly fault: Fault };
  /** A held request or response was delivered or dropped. */
  faultReleased: { readonly request: Request; readonly fault: Fault };
  steppingChanged: EventPayload<'fault.steppingChanged'>;
  requestCompleted: { readonly request: Request; readonly completion: EventPayload<'frame.exchanged'> };
  /** The caller stopped waiting before the broker had responded. */
  requestAbandoned: { readonly request: Request };
  /** A gap began or grew. What its requests did is unknown, apart from the offsets that they moved. */
  requestsSkipped: { readonly gap: Gap };
  /** A producer's `send()` failed for good, with the name of the Java exception. */
  sendFailed: {
    readonly processId: string;
    readonly clientId: string;
    readonly topic: string | undefined;
    readonly exception: string;
  };
  /** A lab producer with a long linger.ms closed a batch, or appended `record` to it. */
  batchChanged: {
    readonly instance: ProcessInstance;
    readonly record: EventPayload<'producer.recordAppended'> | undefined;
  };
  /** A lab producer on a remote cluster received an ACK, or another response. */
  ackReported: EventPayload<'producer.batchCompleted'> & { readonly recordCount: number };
  responseReported: EventPayload<'process.responseReceived'>;

  appended: { readonly copy: Copy; readonly producers: ProducerStates };
  /** The leader acknowledged a retry with its original offset, and wrote nothing. */
  deduplicated: {
    readonly partition: Partition;
    readonly attempt: Attempt | undefined;
    readonly duplicate: EventPayload<'log.duplicate'>;
    readonly producers: ProducerStates;
  };
  rejected: {
    readonly write: RejectedWrite;
    readonly attempt: Attempt | undefined;
    readonly producers: ProducerStates;
  };
  leadershipChanged: {
    readonly partition: Partition;
    readonly leadership: Leadership;
    readonly previous: Leadership | undefined;
    /** The first recorded offset that the previous leader had and the new one lacks. */
    readonly missingFromOffset: number | undefined;
  };
  /** Copies that a leader had appended left the partition, from an offset upwards. */
  copiesRemoved: { readonly partition: Partition; readonly missingFromOffset: number };
  /** A log of a non-internal topic was compacted, lost segments to retention or was rolled on request. */
  logChanged: { readonly partition: TopicPartition; readonly change: LogChange };
  /** A requested clean-up ended, after the entries of what it changed. */
  cleanupCompleted: { readonly partition: TopicPartition; readonly cleanup: LogCleanup };
  topicDeleted: EventPayload<'topic.deleted'>;
  replicaTruncated: {
    readonly nodeId: number | undefined;
    readonly truncation: EventPayload<'log.truncated'>;
  };

  transactionChanged: {
    readonly change: EventPayload<'txn.stateChanged'>;
    /** The transaction that is open or has just ended, if any. */
    readonly transaction: Transaction | undefined;
    /** The transaction's decision after the change, and one that the change shows to be lost. */
    readonly decision: Decision | undefined;
    readonly lostDecision: Decision | undefined;
    /** The request that caused the change. Undefined if the coordinator acted by itself. */
    readonly request: Request | undefined;
    /** The coordinator's broker. Undefined if there is one broker. */
    readonly nodeId: number | undefined;
  };
  /** The followers have fetched the record of a decision. With one replica, its `transactionChanged` stands for this. */
  decisionReplicated: { readonly transaction: Transaction; readonly decision: Decision };
  /** InitProducerId gave a producer an epoch. */
  epochAssigned: {
    readonly transactionalId: string;
    readonly epoch: Epoch;
    /** Set if a new instance took the ID over. */
    readonly takeover: EpochEnding | undefined;
    /** True if its request first aborted an open transaction. */
    readonly hasAborted: boolean;
  };
  /** A poll of a remote cluster showed that a process's transaction has timed out. */
  timeoutPolled: { readonly processId: string | null; readonly epoch: number };
  /** A partition leader checked with the coordinator before a transaction's first write. */
  verified: { readonly verification: EventPayload<'txn.verified'> };
  coordinatorRejected: {
    readonly rejection: EventPayload<'txn.refused'>;
    readonly request: Request | undefined;
  };
  markerRejected: { readonly rejection: EventPayload<'txn.markerRefused'> };
  offsetCommitted: TopicPartition & {
    readonly offset: number;
    /** True if it takes effect only when its transaction commits. */
    readonly isPending: boolean;
    readonly request: Request | undefined;
  };
  /** A stable group gained or lost a member, or must assign its partitions again. */
  rebalanceBegun: { readonly groupId: string };
  sessionExpired: EventPayload<'group.sessionExpired'>;
  /** A new member is in a rebalance that waits for a silent member. */
  joinDelayed: { readonly groupId: string; readonly processId: string };
  /** A static member took over the assignment of its `group.instance.id` without a rebalance (KIP-345). */
  memberReturned: {
    readonly groupId: string;
    readonly processId: string;
    /** The process ID that had the assignment before. */
    readonly previous: string;
    readonly partitionCount: number;
  };
  groupRebalanced: {
    readonly groupId: string;
    readonly rebalance: Rebalance;
    /** The first member that joined or, if none did, left. */
    readonly processId: string | null;
  };

  /** An external producer or consumer closed its last connection, and neither a fault nor its broker gave it a reason. */
  clientDisconnected: { readonly processId: string };
  /** It returned after that. */
  clientReconnected: { readonly processId: string };
  /** The lab found an external client's OS process, which can put a consumer on its producer's card. */
  osProcessIdentified: { readonly processId: string };

  processChanged: {
    readonly processId: string;
    /** Undefined for a change that is only a phase of starting or closing. */
    readonly change: ProcessChange | undefined;
    readonly state: ProcessState;
    readonly instance: ProcessInstance;
    /** The signal that ended it, if any. */
    readonly signal: string | null;
  };
  /** The lab is about to launch a process, or has removed it. Its earlier state ends here. */
  processReplaced: { readonly processId: string };
  /** The rate is 0 if auto-send was switched off. */
  autoSendChanged: { readonly processId: string; readonly recordsPerSecond: number };
  /** A process called `beginTransaction()`, which sends no request. */
  transactionBegun: { readonly processId: string };
  processPrinted: { readonly processId: string; readonly text: string };
  /** A fault search submitted an input, or saw a stored row, outside Kafka. */
  commandObserved: { readonly observation: EventPayload<'command.observed'> };
  databaseChanged: EventPayload<'database.changed'>;
  timeSkipped: EventPayload<'time.skipped'>;
  brokerChanged: {
    /** Undefined if there is one broker. */
    readonly nodeId: number | undefined;
    /** Undefined when a change that has an entry already is completed. */
    readonly change: BrokerChange | undefined;
    /** Undefined for the start and stop of a single broker, whose state changes have their own entries. */
    readonly state: BrokerState | undefined;
  };
};

/** Something that happened, joined with the entities that it concerns. One event yields at most one entry of each kind. */
export type Entry<Kind extends keyof EntryFields = keyof EntryFields> = {
  [K in Kind]: Stamp & { readonly kind: K } & EntryFields[K];
}[Kind];

/** Appends an entry to a history. */
export type AddEntry = (entry: Entry) => void;
