import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { createLabFailure, LabError, labError } from '#core/lab-api/lab-error.ts';
import { labMessage } from '#core/lab-api/lab-messages.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { describeFailure } from '../../describe-failure.ts';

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
  return new LabError(createLabFailure({ code, exception, message, hint: localizable.hint }));
}
