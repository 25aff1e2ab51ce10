import type { Clock } from '#core/base/clock.ts';
import { andThen, awaitAll, type MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import type { CoordinatorLog } from '#core/coordinator/runtime/coordinator-log.ts';
import type { TransactionMarkers } from '#core/coordinator/transaction/marker-sender.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';

export interface MarkerWriterOptions {
  readonly metadata: MetadataCache;
  readonly log: CoordinatorLog;
  readonly groups: GroupCoordinator;
  /** Maximum time that a marker waits for replication. */
  readonly timeoutMs: number;
}

/**
 * Appends transaction markers to the partitions that this broker leads, as with acks=all. Markers for
 * `__consumer_offsets` go through the group coordinator, which commits or discards the pending offsets in the same step.
 * @see Kafka's `KafkaApis.handleWriteTxnMarkersRequest`
 */
export class MarkerWriter {
  readonly #clock: Clock;
  readonly #options: MarkerWriterOptions;

  constructor(clock: Clock, options: MarkerWriterOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Writes the markers and waits for their replication. Returns one error per partition. */
  write(markers: TransactionMarkers): MaybePromise<ErrorName[]> {
    const { producerId, producerEpoch, coordinatorEpoch, partitions } = markers;
    const batch = buildMarkerBatch({
      producerId,
      producerEpoch,
      type: markers.commit ? 'COMMIT' : 'ABORT',
      coordinatorEpoch,
      timestamp: this.#clock.nowMs(),
    });
    return awaitAll(partitions.map((topicPartition) => this.#write(markers, topicPartition, batch)));
  }

  #write(marker: TransactionMarkers, topicPartition: TopicPartition, batch: Buffer): MaybePromise<ErrorName> {
    const { metadata, log, timeoutMs } = this.#options;
    if (metadata.partition(topicPartition) === undefined) return 'UNKNOWN_TOPIC_OR_PARTITION';
    if (topicPartition.topic === CONSUMER_OFFSETS)
      return this.#writeToGroupCoordinator(marker, topicPartition.partition);
    const { transactionVersion } = marker;
    // Copied because the log writes its offset and leader epoch into the batch.
    const { error, lastOffset } = log.append(topicPartition, Buffer.from(batch), { transactionVersion });
    return error === 'NONE' ? log.awaitHighWatermark(topicPartition, lastOffset + 1, timeoutMs) : error;
  }

  #writeToGroupCoordinator(marker: TransactionMarkers, partition: number): MaybePromise<ErrorName> {
    const { producerId, producerEpoch, coordinatorEpoch, transactionVersion, commit } = marker;
    const result = this.#options.groups.completeTransaction({
      partition,
      producerId,
      producerEpoch,
      coordinatorEpoch,
      isCommit: commit,
      transactionVersion,
    });
    return andThen(result, (error) => {
      switch (error) {
        case 'COORDINATOR_NOT_AVAILABLE':
        case 'COORDINATOR_LOAD_IN_PROGRESS':
        case 'NOT_COORDINATOR':
          // Return an error that makes `MarkerSender` retry the write.
          return 'NOT_LEADER_OR_FOLLOWER';
        default:
          return error;
      }
    });
  }
}
