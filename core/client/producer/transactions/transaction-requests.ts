/**
 * Transactional requests and their response handlers. See `txn-error-actions.ts` for error handling.
 * @see The request handlers in Kafka's `TransactionManager`
 */
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { errorName } from '#core/protocol/errors.ts';
import { FindCoordinator } from '#core/protocol/messages/10-find-coordinator.ts';
import { InitProducerId } from '#core/protocol/messages/22-init-producer-id.ts';
import { AddPartitionsToTxn } from '#core/protocol/messages/24-add-partitions-to-txn.ts';
import { EndTxn } from '#core/protocol/messages/26-end-txn.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import { groupByTopic } from '../../group-by-topic.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import type { CoordinatorType, TransactionalRequest, TransactionControl } from './transactional-request.ts';
import {
  applyError,
  createTransactionalRequest,
  PRIORITY,
  toCoordinatorKey,
} from './transactional-request.ts';
import { getTxnErrorAction } from './txn-error-actions.ts';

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
