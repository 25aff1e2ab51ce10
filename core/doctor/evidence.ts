import type { Message } from '#core/base/message.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { StoredTransaction } from '#core/inspect/transactions/transaction-log.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import type { ReplicationView } from '#core/inspect/views/log-views.ts';
import type { ClusterTransaction } from '#core/lab-api/cluster-transaction.ts';
import type { SkippedChecks } from '#core/lab-api/views/diagnosis-views.ts';
import type { LagCounts } from '#core/lab-api/views/group-views.ts';
import type { EpochHistoryEntry } from '#core/lab-api/views/lab-views.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { CommandTarget } from './kafka-commands.ts';

/** The input of the Doctor's rules: plain data read from a log source. Times are in ms since the Unix epoch. */
export interface Evidence {
  /** `cluster` is read live, `changing-files` were written moments ago, and `final-files` are no longer written. */
  readonly origin: 'cluster' | 'changing-files' | 'final-files';
  /** Now in a cluster; the newest timestamp in files, or −1 if there is none. */
  readonly observedAtMs: number;
  /** The cluster to name in commands. */
  readonly target: CommandTarget;
  readonly openTransactions: readonly OpenTransactionEvidence[];
  /** Null if the source has no coordinator state. */
  readonly transactions: readonly ClusterTransaction[] | null;
  /** True if part of the cluster was unreachable, so that `transactions` may be out of date. */
  readonly isStale: boolean;
  /** The recent state records of each transactional ID since it last expired, oldest first. */
  readonly histories: ReadonlyMap<string, readonly StateRecord[]>;
  /** The latest expiry of each transactional ID. The ID may be in use again. */
  readonly expiries: ReadonlyMap<string, Expiry>;
  /** Undefined if the source has no history. */
  readonly requests: RequestHistory | undefined;
  readonly topics: ReadonlySet<string>;
  readonly lags: readonly LagEvidence[];
  readonly deletedOffsets: readonly DeletedOffset[];
  readonly samples: readonly TopicSample[];
  readonly corruptFiles: readonly CorruptFileEvidence[];
  /** The partitions that lack files that Kafka rebuilds. */
  readonly unindexedPartitions: readonly TopicPartition[];
  /** The conflicts between the source's log directories, the assumptions about them, and their skipped folders. */
  readonly copyNotes: readonly Message[];
  readonly degradedPartitions: readonly DegradedPartition[];
  readonly uncreatableTopics: readonly UncreatableTopic[];
  /** The checks whose evidence is incomplete. */
  readonly skipped: readonly SkippedChecks[];
}

/** Returns the transactional IDs that have records, including those that have expired. */
export function listTransactionalIds({ histories, expiries }: Evidence): readonly string[] {
  return [...new Set([...histories.keys(), ...expiries.keys()])];
}

/** Returns an ID's records, including those before its latest expiry, oldest first. */
export function listRecords({ histories, expiries }: Evidence, id: string | null): readonly StateRecord[] {
  return id === null ? [] : [expiries.get(id)?.records ?? [], histories.get(id) ?? []].flat();
}

/** The clients' requests that a source's history recorded. */
export interface RequestHistory {
  /** The requests that failed with an error that clients do not retry, oldest first. */
  readonly rejections: readonly Rejection[];
  readonly redeliveries: readonly Redelivery[];
  /** True if Fetch requests were only counted, or returned records to an unknown instance. */
  readonly hasUnknownReads: boolean;
  /** The PIDs whose WriteTxnMarkers request, or its response, waits for the user. */
  readonly heldMarkers: readonly number[];
  /** False if only the lab's own producers were observed. */
  readonly hasAllClients: boolean;
  /** False if older requests were evicted. */
  readonly isComplete: boolean;
}

/** A producer's request that failed with an error. */
export interface Rejection {
  readonly atMs: number;
  readonly api: string;
  readonly error: ErrorName;
  /** The label of a lab process, or a client.id. */
  readonly client: string | null;
  readonly transactionalId: string | null;
  /** −1 if the request has none, like the epoch. */
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Set for Produce. */
  readonly topic?: string | undefined;
  /** Set for EndTxn. */
  readonly isCommit: boolean | undefined;
  /** True if fault injection returned the error. */
  readonly isInjected: boolean;
  /** The fencing that ended the request's epoch, and the client that caused it. */
  readonly fencing: { readonly cause: 'new-instance' | 'timeout'; readonly by: string | null } | undefined;
  readonly gap: SequenceGap | undefined;
}

/** The sequence numbers between a producer's last record in a partition and its rejected write. */
export interface SequenceGap extends TopicPartition {
  readonly lastSequence: number;
  readonly baseSequence: number;
  /** The number and first offset of the records in the gap that a leader had acknowledged. */
  readonly acknowledged: { readonly count: number; readonly offset: number } | undefined;
  /** True if the producer then wrote records in the gap. */
  readonly isFilled: boolean;
}

/** Offsets that a member of a group received but did not commit, and that the group then received again. `toOffset` is exclusive. */
export interface Redelivery extends TopicPartition {
  readonly fromOffset: number;
  readonly toOffset: number;
  readonly groupId: string;
  readonly client: string;
  readonly otherClient: string;
  /**
   * Why the first member could not commit them.
   * - `left`, `stopped`: it sent LeaveGroup, or ended in another way that a clean shutdown can too.
   * - `rejoined`: it sent LeaveGroup after about its maximum poll interval, and joined again.
   * - `removed`, `crashed`: the coordinator removed it, while it was connected or after it had disconnected.
   * - `rejected`, `rebalanced`: its commit failed with `error`, because it was no longer a member or because of a rebalance.
   */
  readonly ending: 'left' | 'stopped' | 'rejoined' | 'removed' | 'crashed' | 'rejected' | 'rebalanced';
  readonly error?: ErrorName;
  /** True if it committed `fromOffset`, which is the offset of the last record that it received. */
  readonly hasCommittedLast: boolean;
  /** The time of the ending, and how long after the fetch it was. */
  readonly atMs: number;
  readonly heldMs: number;
}

/** A missing internal topic whose replication factor exceeds the number of running brokers. */
export type UncreatableTopic = {
  readonly topic: string;
  /** The name of the broker setting for the replication factor. */
  readonly setting: string;
  readonly replicationFactor: number;
  readonly brokerCount: number;
};

/** A tombstone in `__transaction_state`. */
export interface Expiry {
  readonly partition: number;
  readonly offset: number;
  readonly atMs: number;
  /** The ID's records before it, oldest first. Empty if they were compacted or not read. */
  readonly records: readonly StateRecord[];
}

/** A partition that has no leader, or a replica outside its ISR. */
export interface DegradedPartition extends TopicPartition, ReplicationView {
  /** The topic's `min.insync.replicas`. Undefined if it could not be read. */
  readonly minIsr: number | undefined;
}

/** A transaction that was open in a partition both before and after the coordinators' state was read. */
export interface OpenTransactionEvidence extends TopicPartition, Partial<OpenTransactionRecords> {
  readonly producerId: number;
  readonly epoch: number;
  readonly firstOffset: number;
  /** The LSO if this is the partition's oldest open transaction, otherwise null. */
  readonly lso: number | null;
  readonly logEndOffset: number;
}

/** The properties of an open transaction that require reading the partition's records. */
export interface OpenTransactionRecords {
  /** The timestamp of its first remaining batch, or −1. The producer can set any value. */
  readonly firstTimestampMs: number;
  /** True if records of other producers follow it. Read only from files. */
  readonly blocksOthers: boolean;
  /** In `__consumer_offsets`, the key of its first offset commit. */
  readonly offsetCommit: (TopicPartition & { readonly group: string }) | undefined;
}

/** A record of `__transaction_state`. */
export interface StateRecord extends Omit<StoredTransaction, 'partitions'> {
  readonly partition: number;
  readonly offset: number;
  /** The topics of the transaction's partitions. */
  readonly topics: readonly string[];
  /** The reason why the record's epoch began, if the lab observed it. Logs do not store this. */
  readonly epochCause: EpochHistoryEntry['cause'] | undefined;
}

/** The composition of a group's lag in one partition. */
export interface LagEvidence extends TopicPartition {
  readonly groupId: string;
  readonly committedOffset: number;
  readonly lag: number;
  readonly counts: LagCounts;
}

/** A group's committed offset that is below its partition's log start offset. */
export interface DeletedOffset extends TopicPartition {
  readonly groupId: string;
  readonly committedOffset: number;
  readonly logStartOffset: number;
  readonly highWatermark: number;
}

/** The distribution of a topic's offsets, and recent records of its largest partition. */
export interface TopicSample extends TopicPartition {
  /** The number of retained offsets of each partition, largest first. */
  readonly offsetCounts: readonly number[];
  /** The number of records whose keys were read. */
  readonly keysRead: number;
  /** The most frequent key and its first offset. Undefined if no key is repeated. */
  readonly topKey: { readonly text: string; readonly count: number; readonly offset: number } | undefined;
}

/** The first corruption of a partition, or that of a file outside any partition. */
export interface CorruptFileEvidence extends Pick<CorruptionView, 'file' | 'kind' | 'position'> {
  readonly location: TopicPartition | undefined;
  readonly path: string;
  readonly expected: Message | null;
  readonly found: Message;
  /** The number of the partition's other corrupt files of the same kind: segments, or auxiliary files. */
  readonly otherCount?: number;
}
