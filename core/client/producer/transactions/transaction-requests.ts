/**
 * Transactional requests and their response handlers. See `TXN_ERROR_ACTIONS` for error handling.
 * @see The request handlers in Kafka's `TransactionManager`
 */

import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { type ErrorName, errorName } from '#core/protocol/errors.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { AddOffsetsToTxn } from '#core/protocol/messages/25-add-offsets-to-txn.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import { TxnOffsetCommit } from '#core/protocol/messages/28-txn-offset-commit.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { ConsumerGroupMetadata, PartitionOffset } from '../../offsets.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import {
  applyError,
  type CoordinatorType,
  createTransactionalRequest,
  getTxnErrorAction,
  PRIORITY,
  type TransactionalRequest,
  type TransactionalRequestResult,
  type TransactionControl,
  toCoordinatorKey,
} from './transactional-request.ts';

/** Backoff when a transaction's first AddPartitionsToTxn fails with CONCURRENT_TRANSACTIONS. */
const ADD_PARTITIONS_BACKOFF_MS = 20;
/** Java's `Integer.MAX_VALUE`. The timeout is unused without a transactional ID. */
const NO_TIMEOUT_MS = 2147483647;

/** Creates a FindCoordinator request for a transactional ID or group ID. */
export function createFindCoordinatorRequest(
  control: TransactionControl,
  type: CoordinatorType,
  key: string,
): TransactionalRequest {
  const keyType = type === 'transaction' ? 1 : 0;
  return createTransactionalRequest<typeof FindCoordinator>({
    api: 'FindCoordinator',
    priority: PRIORITY.findCoordinator,
    coordinator: null,
    request: {
      api: FindCoordinator,
      body: (version) => (version >= 4 ? { keyType, coordinatorKeys: [key] } : { keyType, key }),
    },
    handle(body, request) {
      const coordinator = body.coordinators[0] ?? body;
      const error = errorName(coordinator.errorCode);
      if (error !== 'NONE') {
        applyError(control, request, error);
        return;
      }
      const { nodeId, host, port } = coordinator;
      control.onCoordinatorFound(type, { id: nodeId, host, port });
      request.result.done();
    },
  });
}

/**
 * Creates an InitProducerId request.
 * @param producerToBump The current ID and epoch for an epoch bump, or `undefined` to initialise.
 */
export function createInitProducerIdRequest(
  control: TransactionControl,
  transactionTimeoutMs: number,
  producerToBump: ProducerIdAndEpoch | undefined,
): TransactionalRequest {
  const { transactionalId } = control;
  return createTransactionalRequest<typeof InitProducerId>({
    api: 'InitProducerId',
    priority: producerToBump === undefined ? PRIORITY.initProducerId : PRIORITY.epochBump,
    coordinator: toCoordinatorKey(transactionalId),
    request: {
      api: InitProducerId,
      body: {
        transactionalId,
        transactionTimeoutMs: transactionalId === null ? NO_TIMEOUT_MS : transactionTimeoutMs,
        producerId: producerToBump?.producerId ?? -1,
        producerEpoch: producerToBump?.epoch ?? -1,
      },
    },
    handle(body, request) {
      const error = errorName(body.errorCode);
      if (error !== 'NONE') {
        applyError(control, request, error);
        return;
      }
      control.onInitialized(
        { producerId: body.producerId, epoch: body.producerEpoch },
        producerToBump !== undefined,
      );
      request.result.done();
    },
  });
}

/** Creates an AddPartitionsToTxn request (transaction protocol V1 only). */
export function createAddPartitionsRequest(
  control: TransactionControl,
  producer: ProducerIdAndEpoch,
  partitions: readonly TopicPartition[],
): TransactionalRequest {
  const transactionalId = control.transactionalId as string;
  return createTransactionalRequest<typeof AddPartitionsToTxn>({
    api: 'AddPartitionsToTxn',
    priority: PRIORITY.add,
    coordinator: toCoordinatorKey(transactionalId),
    request: {
      api: AddPartitionsToTxn,
      body: {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: producer.producerId,
        v3AndBelowProducerEpoch: producer.epoch,
        v3AndBelowTopics: groupByTopic(partitions).map(({ topic, items }) => ({
          name: topic,
          partitions: items.map(({ partition }) => partition),
        })),
      },
    },
    handle(body, request) {
      request.backoffMs = undefined;
      handleAddPartitionsResponse(control, request, partitions, body);
    },
  });
}

function handleAddPartitionsResponse(
  control: TransactionControl,
  request: TransactionalRequest,
  partitions: readonly TopicPartition[],
  body: ResponseData<typeof AddPartitionsToTxn>,
): void {
  const partitionErrors: string[] = [];
  const unauthorizedTopics = new Set<string>();
  for (const { name: topic, resultsByPartition } of body.resultsByTopicV3AndBelow) {
    for (const { partitionIndex: partition, partitionErrorCode } of resultsByPartition) {
      const error = errorName(partitionErrorCode);
      if (error === 'NONE') continue;
      if (getTxnErrorAction('AddPartitionsToTxn', error) !== 'partition') {
        const isPreviousTxnCompleting =
          error === 'CONCURRENT_TRANSACTIONS' && !control.hasPartitionsInTransaction();
        if (isPreviousTxnCompleting) request.backoffMs = ADD_PARTITIONS_BACKOFF_MS;
        applyError(control, request, error);
        return;
      }
      if (error === 'TOPIC_AUTHORIZATION_FAILED') unauthorizedTopics.add(topic);
      partitionErrors.push(`${partitionName({ topic, partition })}=${error}`);
    }
  }
  control.onAddPartitionsResponse(partitions, partitionErrors.length === 0);
  if (unauthorizedTopics.size > 0) {
    const names = [...unauthorizedTopics].join(', ');
    control.abortableError(
      request,
      createKafkaError('TOPIC_AUTHORIZATION_FAILED', `Not authorized to access topics: [${names}]`),
    );
  } else if (partitionErrors.length > 0) {
    const message = `Could not add partitions to transaction due to errors: {${partitionErrors.join(', ')}}`;
    control.abortableError(request, new ClientError('KafkaException', message));
  } else {
    request.result.done();
  }
}

/** Creates an EndTxn request that commits or aborts the transaction. */
export function createEndTxnRequest(
  control: TransactionControl,
  producer: ProducerIdAndEpoch,
  { isCommit, isV2 }: { readonly isCommit: boolean; readonly isV2: boolean },
): TransactionalRequest {
  const transactionalId = control.transactionalId as string;
  const { producerId, epoch } = producer;
  return createTransactionalRequest<typeof EndTxn>({
    api: 'EndTxn',
    priority: PRIORITY.endTxn,
    coordinator: toCoordinatorKey(transactionalId),
    request: {
      api: EndTxn,
      versions: isV2 ? undefined : { max: 4 },
      body: { transactionalId, producerId, producerEpoch: epoch, committed: isCommit },
    },
    handle(body, request) {
      const error = errorName(body.errorCode);
      if (error === 'NONE') {
        const next = { producerId: body.producerId, epoch: body.producerEpoch };
        control.onTransactionEnded(next.producerId === -1 ? undefined : next);
        request.result.done();
      } else if (error === 'TRANSACTION_ABORTABLE' && !isCommit) {
        // An abortable error during an abort would loop forever, so treat it as fatal.
        const failure = new ClientError('KafkaException', 'Failed to abort transaction', {
          cause: createKafkaError(error),
        });
        control.fatalError(request, failure);
      } else {
        applyError(control, request, error);
      }
    },
  });
}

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
