/**
 * The requests that add a consumer group's offsets to a transaction.
 * @see Kafka's `TransactionManager.AddOffsetsToTxnHandler`, `TransactionManager.TxnOffsetCommitHandler`
 */
import { partitionName } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import { errorName } from '#core/protocol/errors.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import { AddOffsetsToTxn } from '#core/protocol/messages/25-add-offsets-to-txn.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { createKafkaError } from '../../client-error.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../../offsets.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import type { TransactionalRequest, TransactionControl } from './transactional-request.ts';
import {
  applyError,
  createTransactionalRequest,
  PRIORITY,
  toCoordinatorKey,
} from './transactional-request.ts';
import type { TransactionalRequestResult } from './transactional-request-result.ts';
import { getTxnErrorAction } from './txn-error-actions.ts';

/** The offsets to commit and the consumer's group identity. */
interface TxnOffsets {
  readonly offsets: readonly PartitionOffset[];
  readonly group: ConsumerGroupMetadata;
}

/**
 * Creates an AddOffsetsToTxn request, which adds the group's `__consumer_offsets` partition. On success it enqueues
 * TxnOffsetCommit.
 */
export function createAddOffsetsRequest(
  control: TransactionControl,
  producer: ProducerIdAndEpoch,
  { offsets, group }: TxnOffsets,
): TransactionalRequest {
  const transactionalId = control.transactionalId as string;
  return createTransactionalRequest<typeof AddOffsetsToTxn>({
    api: 'AddOffsetsToTxn',
    priority: PRIORITY.add,
    coordinator: toCoordinatorKey(transactionalId),
    request: {
      api: AddOffsetsToTxn,
      body: {
        transactionalId,
        producerId: producer.producerId,
        producerEpoch: producer.epoch,
        groupId: group.groupId,
      },
    },
    handle(body, request) {
      const error = errorName(body.errorCode);
      if (error === 'GROUP_AUTHORIZATION_FAILED') {
        applyError(control, request, error, createGroupAuthorizationError(group.groupId));
        return;
      }
      if (error !== 'NONE') {
        applyError(control, request, error);
        return;
      }
      const commit = { offsets, group, isV2: false, result: request.result };
      control.onOffsetsAdded(createTxnOffsetCommitRequest(control, producer, commit));
    },
  });
}

/** Creates a TxnOffsetCommit request. Under TV1, `commit.result` is shared with the preceding AddOffsetsToTxn. */
export function createTxnOffsetCommitRequest(
  control: TransactionControl,
  producer: ProducerIdAndEpoch,
  commit: TxnOffsets & { readonly isV2: boolean; readonly result?: TransactionalRequestResult },
): TransactionalRequest {
  const transactionalId = control.transactionalId as string;
  const { group } = commit;
  const pending = new Map(commit.offsets.map((offset) => [partitionName(offset), offset]));
  return createTransactionalRequest<typeof TxnOffsetCommit>({
    api: 'TxnOffsetCommit',
    priority: PRIORITY.add,
    coordinator: { type: 'group', key: group.groupId },
    result: commit.result,
    request: {
      api: TxnOffsetCommit,
      versions: commit.isV2 ? undefined : { max: 4 },
      body: (version) => ({
        transactionalId,
        groupId: group.groupId,
        producerId: producer.producerId,
        producerEpoch: producer.epoch,
        ...(version >= 3 && {
          generationId: group.generationId,
          memberId: group.memberId,
          groupInstanceId: group.groupInstanceId,
        }),
        topics: groupByTopic([...pending.values()]).map(({ topic, items }) => ({
          name: topic,
          partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
            partitionIndex: partition,
            committedOffset: offset,
            committedLeaderEpoch: leaderEpoch ?? -1,
            committedMetadata: metadata ?? '',
          })),
        })),
      }),
    },
    handle: (body, request) =>
      handleOffsetCommit(control, request, { body, pending, groupId: group.groupId }),
  });
}

function handleOffsetCommit(
  control: TransactionControl,
  request: TransactionalRequest,
  response: {
    readonly body: ResponseData<typeof TxnOffsetCommit>;
    readonly pending: Map<string, PartitionOffset>;
    readonly groupId: string;
  },
): void {
  let retriableError: ErrorName | undefined;
  for (const { name: topic, partitions } of response.body.topics) {
    for (const { partitionIndex: partition, errorCode } of partitions) {
      const error = errorName(errorCode);
      const action = error === 'NONE' ? 'done' : getTxnErrorAction('TxnOffsetCommit', error);
      if (action === 'done') response.pending.delete(partitionName({ topic, partition }));
      else if (action === 'lookup') retriableError = error;
      else if (action === 'retry') retriableError ??= error;
      else {
        const isUnauthorized = error === 'GROUP_AUTHORIZATION_FAILED';
        applyError(
          control,
          request,
          error,
          isUnauthorized ? createGroupAuthorizationError(response.groupId) : undefined,
        );
        return;
      }
    }
  }
  if (response.pending.size === 0) request.result.done();
  else applyError(control, request, retriableError ?? 'UNKNOWN_SERVER_ERROR');
}

function createGroupAuthorizationError(groupId: string): KafkaError {
  return createKafkaError('GROUP_AUTHORIZATION_FAILED', `Not authorized to access group: ${groupId}`);
}
