import { assert } from '#core/base/assert.ts';
import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { GroupCoordinator } from '#core/coordinator/group/group-coordinator.ts';
import type { MarkerLog, TransactionMarkers } from '#core/coordinator/transaction/marker-sender.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { buildMarkerBatch } from '#core/protocol/records/control-record.ts';
import type { MetadataCache } from '../metadata/metadata-cache.ts';
import { ACKS_ALL, type ReplicaManager } from '../replica/replica-manager.ts';

export interface MarkerWriterOptions {
  readonly metadata: MetadataCache;
  readonly replicas: ReplicaManager;
  readonly groups: GroupCoordinator;
}

/**
 * Appends a transaction marker to each partition of a transaction. Markers for `__consumer_offsets` go through the
 * group coordinator, which commits or discards the pending offsets in the same step.
 * @see Kafka's `KafkaApis.handleWriteTxnMarkersRequest`
 */
export class MarkerWriter implements MarkerLog {
  readonly #clock: Clock;
  readonly #options: MarkerWriterOptions;

  constructor(clock: Clock, options: MarkerWriterOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Writes the markers and returns the errors, indexed by marker and then by partition. */
  writeMarkers(markers: readonly TransactionMarkers[]): ErrorName[][] {
    return markers.map((marker) =>
      marker.partitions.map((topicPartition) => this.#write(marker, topicPartition)),
    );
  }

  exists(topicPartition: TopicPartition): boolean {
    return this.#options.metadata.partition(topicPartition) !== undefined;
  }

  #write(marker: TransactionMarkers, topicPartition: TopicPartition): ErrorName {
    const { replicas } = this.#options;
    if (!this.exists(topicPartition)) return 'UNKNOWN_TOPIC_OR_PARTITION';
    if (topicPartition.topic === CONSUMER_OFFSETS)
      return this.#writeToGroupCoordinator(marker, topicPartition.partition);
    const { producerId, producerEpoch, coordinatorEpoch, transactionVersion } = marker;
    const batch = buildMarkerBatch({
      producerId,
      producerEpoch,
      type: marker.commit ? 'COMMIT' : 'ABORT',
      coordinatorEpoch,
      timestamp: this.#clock.nowMs(),
    });
    const result = replicas.append(topicPartition, batch, {
      origin: 'coordinator',
      requiredAcks: ACKS_ALL,
      transactionVersion,
    });
    assert(!(result instanceof Promise), 'a marker must be appended synchronously');
    return result.error;
  }

  #writeToGroupCoordinator(marker: TransactionMarkers, partition: number): ErrorName {
    const { producerId, producerEpoch, coordinatorEpoch, transactionVersion, commit } = marker;
    const error = this.#options.groups.completeTransaction({
      partition,
      producerId,
      producerEpoch,
      coordinatorEpoch,
      isCommit: commit,
      transactionVersion,
    });
    switch (error) {
      case 'COORDINATOR_NOT_AVAILABLE':
      case 'COORDINATOR_LOAD_IN_PROGRESS':
      case 'NOT_COORDINATOR':
        // Return an error that makes `MarkerSender` retry the write.
        return 'NOT_LEADER_OR_FOLLOWER';
      default:
        return error;
    }
  }
}
