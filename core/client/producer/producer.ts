import type { MetricValues } from '../metrics/metric-values.ts';
import type { PartitionInfo } from '../network/cluster.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../offsets.ts';
import type { TransactionState } from './transactions/transaction-state.ts';

/** A key, value or header value. Strings are encoded as UTF-8. */
export type RecordData = Uint8Array | string | null;

/** A record to send. */
export interface ProducerRecord {
  readonly topic: string;
  /** Chosen by the partitioner if omitted. */
  readonly partition?: number | undefined;
  /** Milliseconds since the Unix epoch. Defaults to the current time. */
  readonly timestamp?: number | undefined;
  readonly key?: RecordData | undefined;
  readonly value?: RecordData | undefined;
  readonly headers?: readonly { readonly key: string; readonly value: RecordData }[] | undefined;
}

/** The metadata of an acknowledged record. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  /**
   * -1 if the broker returned no offset: with `acks=0`, or for a duplicate batch whose metadata is no longer cached.
   */
  readonly offset: number;
  /** The broker's timestamp if the topic uses LogAppendTime, otherwise the record's timestamp. */
  readonly timestamp: number;
  /** −1 for a null key. */
  readonly serializedKeySize: number;
  /** −1 for a null value. */
  readonly serializedValueSize: number;
}

/**
 * Receives the result of a send. On success `exception` is null; on failure the offset is -1. Callbacks for one
 * partition run in record order, and their exceptions are not propagated.
 * @see Kafka's `Callback`
 */
export type Callback = (metadata: RecordMetadata, exception: Error | null) => void;

/** A producer ID and epoch. Both are -1 until assigned. */
export interface ProducerIdAndEpoch {
  readonly producerId: number;
  readonly epoch: number;
}

/**
 * The producer API.
 * @see Kafka's `Producer`
 */
export interface Producer {
  readonly producerIdAndEpoch: ProducerIdAndEpoch;
  readonly transactionState: TransactionState;
  /** True if the producer uses transaction protocol V2 (KIP-890), which bumps the epoch after every transaction. */
  readonly isTransactionV2: boolean;

  /**
   * Obtains a producer ID and epoch. Fences earlier producers with the same `transactional.id` and waits for their
   * transaction to complete.
   */
  initTransactions(): Promise<void>;
  /** Starts a transaction locally. It starts on the coordinator with the first record or offset commit. */
  beginTransaction(): void;
  /**
   * Sends a record and resolves when it is acknowledged. Rejects with the error that Java's future would report.
   * Ignoring the promise does not cause an unhandled rejection.
   */
  send(record: ProducerRecord): Promise<RecordMetadata>;
  /**
   * Sends a record and reports the result to `callback`, avoiding a promise per record. Throws or rejects where Java's
   * `send()` throws.
   * @returns `undefined` if the record was appended or failed with an ApiException. Where Java would block for metadata
   *   or buffer memory, returns a promise; await it to apply backpressure.
   */
  send(record: ProducerRecord, callback: Callback): Promise<void> | undefined;
  /** Adds a consumer group's offsets to the current transaction. */
  sendOffsetsToTransaction(
    offsets: readonly PartitionOffset[],
    groupMetadata: ConsumerGroupMetadata,
  ): Promise<void>;
  commitTransaction(): Promise<void>;
  abortTransaction(): Promise<void>;
  /** Resolves when everything sent before this call is acknowledged or has failed. Rejects when called from a callback. */
  flush(): Promise<void>;
  /** Returns the producer metrics, keyed by the Java client's names. */
  metrics(): MetricValues;
  /** Returns the metrics for one topic. Empty until a batch is sent to it. */
  topicMetrics(topic: string): MetricValues;
  partitionsFor(topic: string): Promise<readonly PartitionInfo[]>;
  /**
   * Waits for pending sends, aborts any open transaction and closes the producer. Sends still pending after `timeoutMs`
   * (unlimited by default) fail. Does not wait if called from a callback.
   */
  close(timeoutMs?: number): Promise<void>;
}
