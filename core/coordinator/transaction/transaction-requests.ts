/** Requests and responses of the transaction coordinator. */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { BrokerConfig } from '#core/config/broker/broker-config.ts';
import type { ErrorName } from '#core/protocol/errors.ts';

/** The settings that the coordinator reads. */
export type TransactionConfig = Pick<
  BrokerConfig,
  | 'request.timeout.ms'
  | 'transaction.max.timeout.ms'
  | 'transaction.abort.timed.out.transaction.cleanup.interval.ms'
  | 'transaction.remove.expired.transaction.cleanup.interval.ms'
  | 'transaction.two.phase.commit.enable'
  | 'transactional.id.expiration.ms'
>;

/** The fields that identify a transactional producer in a request. */
export interface TxnProducerIdentity {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The broker's number of the request, which is reported in the events that it causes. */
  readonly frame?: number | undefined;
}

export interface InitProducerIdRequest extends Pick<TxnProducerIdentity, 'frame'> {
  /** Null for a non-transactional producer. */
  readonly transactionalId: string | null;
  readonly timeoutMs: number;
  /** The client's current producer ID and epoch; both −1 if it has none. */
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly enable2Pc?: boolean;
  readonly keepPreparedTxn?: boolean;
}

export interface AddPartitionsRequest extends TxnProducerIdentity {
  readonly partitions: readonly TopicPartition[];
  /** 0 for AddPartitionsToTxn v0–3 and AddOffsetsToTxn, 2 for everything newer (KIP-890). */
  readonly clientTransactionVersion: number;
  /** The API name to report in a rejection event. Defaults to AddPartitionsToTxn. */
  readonly api?: string;
}

export interface EndTransactionRequest extends TxnProducerIdentity {
  readonly commit: boolean;
  /** 2 for EndTxn v5 and later, 0 for older versions. */
  readonly transactionVersion: number;
}

/** The result of InitProducerId or EndTxn. The producer ID and epoch are −1 on error. */
export interface ProducerIdResult {
  readonly error: ErrorName;
  readonly producerId: number;
  readonly producerEpoch: number;
}
