import { assert } from '#core/base/assert.ts';
import type { MaybePromise } from '#core/base/maybe-promise.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type {
  CoordinatorAppendOptions,
  CoordinatorAppendResult,
  CoordinatorLog,
} from '#core/coordinator/runtime/coordinator-log.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { ACKS_ALL, type ReplicaManager } from './replica-manager.ts';

/**
 * Reads and writes the partitions that this broker leads, for the coordinators' records and markers. Appends
 * use acks=all.
 */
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

  awaitHighWatermark(
    topicPartition: TopicPartition,
    endOffset: number,
    timeoutMs: number,
  ): MaybePromise<ErrorName> {
    return this.#replicas.awaitReplication(topicPartition, endOffset, timeoutMs);
  }
}
