import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';

/**
 * The markers to write for one transaction.
 * @see Kafka's `WriteTxnMarkersRequest.TxnMarkerEntry`
 */
export interface TransactionMarkers {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly commit: boolean;
  readonly coordinatorEpoch: number;
  /** From version 2, the leader requires an epoch greater than the producer's current one. */
  readonly transactionVersion: number;
  readonly partitions: readonly TopicPartition[];
}

/**
 * The destination of transaction markers, implemented by the broker. Kafka sends WriteTxnMarkers to the partition
 * leaders; on a single node the writes are local.
 */
export interface MarkerLog {
  /** Writes one control batch per partition. Returns the errors indexed by marker, then by partition. */
  writeMarkers(markers: readonly TransactionMarkers[]): readonly (readonly ErrorName[])[];
  /** Returns false if the partition was deleted and no longer needs a marker. */
  exists(partition: TopicPartition): boolean;
}
