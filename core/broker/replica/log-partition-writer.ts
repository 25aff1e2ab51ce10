import { assert } from '#core/base/assert.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type {
  CoordinatorAppendOptions,
  CoordinatorAppendResult,
  CoordinatorLog,
} from '#core/coordinator/runtime/coordinator-log.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { ACKS_ALL, type ReplicaManager } from './replica-manager.ts';

/** Gives the coordinators read and write access to the local partitions of the internal topics. */
export class LogPartitionWriter implements CoordinatorLog {
  readonly #replicas: ReplicaManager;

  constructor(replicas: ReplicaManager) {
    this.#replicas = replicas;
  }

  append(
    topicPartition: TopicPartition,
    batch: Buffer,
    options: CoordinatorAppendOptions = {},
  ): CoordinatorAppendResult {
    const result = this.#replicas.append(topicPartition, batch, {
      origin: 'coordinator',
      requiredAcks: ACKS_ALL,
      ...options,
    });
    // Coordinators write uncompressed batches, which are appended synchronously.
    assert(!(result instanceof Promise), 'a coordinator batch must be appended synchronously');
    return result;
  }

  *readAll(topicPartition: TopicPartition): Iterable<RecordBatch> {
    const log = this.#replicas.leaderLog(topicPartition);
    if (log !== undefined) yield* log.batchesFrom(log.logStartOffset);
  }

  coordinatorEpoch(topicPartition: TopicPartition): number | undefined {
    return this.#replicas.leaderLog(topicPartition)?.leaderEpoch;
  }
}
