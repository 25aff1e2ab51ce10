import { unreachable } from '#core/base/assert.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import type { Node } from '../../network/cluster.ts';
import type { ClientRequest } from '../../network/network-client.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';
import { TransactionalRequestResult } from './transactional-request-result.ts';
import type { TransactionalApi } from './txn-error-actions.ts';
import { getTxnErrorAction } from './txn-error-actions.ts';

/** The kind of coordinator that a request is sent to. */
export type CoordinatorType = 'transaction' | 'group';

/** Lower values are sent first. EndTxn is last, except for the epoch bump that may follow it. */
export const PRIORITY = { findCoordinator: 0, initProducerId: 1, add: 2, endTxn: 3, epochBump: 4 } as const;

/**
 * A queued transactional request with its response handler. A null `coordinator` means any broker.
 * @see Kafka's `TransactionManager.TxnRequestHandler`
 */
export interface TransactionalRequest {
  readonly api: TransactionalApi;
  readonly priority: number;
  readonly coordinator: { readonly type: CoordinatorType; readonly key: string } | null;
  readonly result: TransactionalRequestResult;
  /** True if the retry backoff applies before sending. */
  isRetry: boolean;
  /** Defaults to `retry.backoff.ms`. */
  backoffMs: number | undefined;
  readonly request: ClientRequest<unknown>;
  handle(body: unknown): void;
}

/** The `TransactionManager` operations available to response handlers. */
export interface TransactionControl {
  readonly transactionalId: string | null;
  reenqueue(request: TransactionalRequest): void;
  lookupCoordinator(request: TransactionalRequest): void;
  fatalError(request: TransactionalRequest, error: Error): void;
  abortableError(request: TransactionalRequest, error: Error): void;
  abortableErrorWithBump(request: TransactionalRequest, error: Error): void;
  onCoordinatorFound(type: CoordinatorType, node: Node): void;
  onInitialized(producer: ProducerIdAndEpoch, isEpochBump: boolean): void;
  hasPartitionsInTransaction(): boolean;
  onAddPartitionsResponse(partitions: readonly TopicPartition[], isAdded: boolean): void;
  onOffsetsAdded(next: TransactionalRequest): void;
  /** @param producer The ID and epoch for the next transaction, if EndTxn returned them. */
  onTransactionEnded(producer: ProducerIdAndEpoch | undefined): void;
}

type TransactionalRequestInit<A> = Pick<TransactionalRequest, 'api' | 'priority' | 'coordinator'> & {
  readonly request: ClientRequest<A>;
  readonly result?: TransactionalRequestResult | undefined;
  handle(body: ResponseData<A>, request: TransactionalRequest): void;
};

/** Wraps a typed request and handler as a `TransactionalRequest` that can be queued. */
export function createTransactionalRequest<A>({
  api,
  priority,
  coordinator,
  request,
  result,
  handle,
}: TransactionalRequestInit<A>): TransactionalRequest {
  const built: TransactionalRequest = {
    api,
    priority,
    coordinator,
    result: result ?? new TransactionalRequestResult(api),
    isRetry: false,
    backoffMs: undefined,
    request: request as ClientRequest<unknown>,
    handle: (body) => handle(body as ResponseData<A>, built),
  };
  return built;
}

/** Applies the `TxnErrorAction` for a response error. The caller handles NONE and partition-level errors. */
export function applyError(
  control: TransactionControl,
  request: TransactionalRequest,
  error: ErrorName,
  failure: KafkaError = createKafkaError(error),
): void {
  const action = getTxnErrorAction(request.api, error);
  switch (action) {
    case 'retry':
      control.reenqueue(request);
      break;
    case 'lookup':
      control.lookupCoordinator(request);
      control.reenqueue(request);
      break;
    case 'abortable':
      control.abortableError(request, failure);
      break;
    case 'abortableWithBump':
      control.abortableErrorWithBump(request, failure);
      break;
    case 'commitFailed': {
      const message = `Transaction offset Commit failed due to consumer group metadata mismatch: ${failure.message}`;
      control.abortableError(request, new ClientError('CommitFailedException', message));
      break;
    }
    case 'fenced':
      control.fatalError(request, createKafkaError('PRODUCER_FENCED'));
      break;
    case 'fatal':
      control.fatalError(request, failure);
      break;
    case 'partition':
    case 'unexpected': {
      const message = `Unexpected error in ${request.api}Response; ${failure.message}`;
      control.fatalError(request, new ClientError('KafkaException', message, { cause: failure }));
      break;
    }
    default:
      unreachable(action);
  }
}

/** Returns the coordinator type and key for a transactional ID, or null (any broker) if there is no ID. */
export function toCoordinatorKey(transactionalId: string | null): TransactionalRequest['coordinator'] {
  return transactionalId === null ? null : { type: 'transaction', key: transactionalId };
}
