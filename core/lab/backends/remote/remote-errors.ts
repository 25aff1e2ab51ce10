import { joinFirst } from '#core/base/join-first.ts';
import {
  comparePartitions,
  parsePartitionName,
  partitionName,
  type TopicPartition,
} from '#core/base/topic-partition.ts';
import { ConnectionError } from '#core/client/connection-error.ts';
import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/texts/lab-messages.ts';
import type { LabFailure } from '#core/lab-api/views/lab-views.ts';
import { sortUserTopicsFirst } from '#core/protocol/internal-topics.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { describeFailure } from '../../cluster/describe-failure.ts';

const NAMED_PARTITIONS_MAX = 5;

/** Creates the error for a partition that the cluster does not have. */
export function createNoPartitionError(partition: TopicPartition): LabError {
  return labError(
    'NO_SUCH_PARTITION',
    labMessage('lab.noPartition', { partition: partitionName(partition) }),
    'hint.selectAnother',
  );
}

/** Converts a Kafka error to a `LabError` that names the partition. Returns other errors unchanged. */
export function toReadError(error: unknown, partition: TopicPartition): unknown {
  if (!(error instanceof KafkaError)) return error;
  if (error.error === 'UNKNOWN_TOPIC_OR_PARTITION') return createNoPartitionError(partition);
  if (error.error === 'TOPIC_AUTHORIZATION_FAILED')
    return labError(
      'NOT_AUTHORIZED',
      labMessage('lab.readDenied', { topic: partition.topic }),
      'hint.grantRead',
    );
  const { code, exception, localizable } = describeFailure(error);
  const message = labMessage('lab.readFailed', {
    partition: partitionName(partition),
    reason: localizable.message,
  });
  // The usual advice for a timeout is about writes.
  const hint = error.error === 'REQUEST_TIMED_OUT' ? labMessage('hint.checkBrokers') : localizable.hint;
  return new LabError(createLabFailure({ code, exception, message, hint }));
}

/** Describes a partial outage. LEADER_NOT_AVAILABLE names no broker, so its message names the offline partitions instead. */
export function describeOutage(error: KafkaError, offlinePartitions: readonly string[]): LabFailure {
  const failure = describeFailure(error);
  if (error.error !== 'LEADER_NOT_AVAILABLE' || offlinePartitions.length === 0) return failure;
  const sorted = offlinePartitions.flatMap((name) => parsePartitionName(name) ?? []).sort(comparePartitions);
  const partitions = joinFirst(sortUserTopicsFirst(sorted).map(partitionName), NAMED_PARTITIONS_MAX);
  const message = labMessage('lab.partitionsOffline', { count: sorted.length, partitions });
  return createLabFailure({ ...failure, message, hint: failure.localizable.hint });
}

/**
 * Returns true for a connection, leader or storage failure. Missing permissions and APIs affect only one feature, and the next
 * poll resolves a leader change.
 */
export function isOutage(error: KafkaError): boolean {
  return (
    error instanceof ConnectionError ||
    ['NETWORK_EXCEPTION', 'REQUEST_TIMED_OUT', 'LEADER_NOT_AVAILABLE', 'KAFKA_STORAGE_ERROR'].includes(
      error.error,
    )
  );
}
