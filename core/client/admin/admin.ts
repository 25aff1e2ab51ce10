import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { TopicInfo } from '../network/cluster.ts';

/** A topic to create. */
export interface NewTopic {
  readonly name: string;
  /** -1 uses the broker default. */
  readonly partitions?: number | undefined;
  /** -1 uses the broker default. */
  readonly replicationFactor?: number | undefined;
  readonly configs?: { readonly [key: string]: string } | undefined;
}

/** One entry in the result of `listTransactions`. */
export interface TransactionListing {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly state: string;
}

/** The coordinator's state for a transactional ID. */
export interface TransactionDescription {
  readonly coordinatorId: number;
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly transactionTimeoutMs: number;
  /** -1 if no transaction is open. */
  readonly transactionStartTimeMs: number;
  readonly partitions: readonly TopicPartition[];
}

/** The partition leader's state for a producer. */
export interface ProducerState {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  /** −1 when no coordinator has written a marker. */
  readonly coordinatorEpoch: number;
  /** -1 if no transaction is open. */
  readonly currentTransactionStartOffset: number;
}

/** Filters for `listTransactions`. An omitted field matches every transaction. */
export interface TransactionFilter {
  readonly states?: readonly string[] | undefined;
  readonly producerIds?: readonly number[] | undefined;
  /** Matches transactions that have been open for longer than this. */
  readonly durationMs?: number | undefined;
  readonly transactionalIdPattern?: string | undefined;
}

/**
 * The admin client API.
 * @see Kafka's `Admin`
 */
export interface Admin {
  /** Creates the topics. Rejects with the first error in the response; other topics may still have been created. */
  createTopics(topics: readonly NewTopic[]): Promise<void>;
  deleteTopics(names: readonly string[]): Promise<void>;
  /** Returns the sorted topic names. Internal topics are included only with `listInternal`. */
  listTopics(options?: { readonly listInternal?: boolean }): Promise<readonly string[]>;
  describeTopics(names: readonly string[]): Promise<readonly TopicInfo[]>;
  listTransactions(filter?: TransactionFilter): Promise<readonly TransactionListing[]>;
  describeTransactions(transactionalIds: readonly string[]): Promise<readonly TransactionDescription[]>;
  describeProducers(partitions: readonly TopicPartition[]): Promise<readonly (readonly ProducerState[])[]>;
  close(): Promise<void>;
}
