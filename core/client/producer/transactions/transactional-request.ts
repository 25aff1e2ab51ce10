import { unreachable } from '#core/base/assert.ts';
import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import { ERRORS, type ErrorName } from '#core/protocol/errors.ts';
import type { KafkaError } from '#core/protocol/kafka-error.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError, createKafkaError } from '../../client-error.ts';
import type { Node } from '../../network/cluster.ts';
import type { ClientRequest } from '../../network/network-client.ts';
import { Signal } from '../../signal.ts';
import type { ProducerIdAndEpoch } from '../producer.ts';

/** The kind of coordinator that a request is sent to. */
export type CoordinatorType = 'transaction' | 'group';

/** Request priorities; lower values are sent first. Only an epoch bump is sent after EndTxn. */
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
      control.fatalError(request, new ClientError('KafkaException', message));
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

/**
 * The result of a transactional operation. It can be awaited several times, so a call that is retried after a timeout
 * waits for the original operation.
 * @see Kafka's `TransactionalRequestResult`
 */
export class TransactionalRequestResult {
  readonly #operation: string;
  #status: 'pending' | 'done' | 'failed' = 'pending';
  #error: Error | undefined;
  #isAcknowledged = false;
  #hasTimedOut = false;
  readonly #completed = new Signal();

  /** @param operation The name used in timeout messages. */
  constructor(operation: string) {
    this.#operation = operation;
  }

  get isCompleted(): boolean {
    return this.#status !== 'pending';
  }
  /** True once `await` has delivered the result to a caller. */
  get isAcknowledged(): boolean {
    return this.#isAcknowledged;
  }
  /** True from a timeout of `await` until a later call delivers the result. */
  get awaitsRetry(): boolean {
    return this.#hasTimedOut && !this.#isAcknowledged;
  }

  done(): void {
    if (this.#status === 'pending') this.#status = 'done';
    this.#completed.notify();
  }

  fail(error: Error): void {
    this.#status = 'failed';
    this.#error = error;
    this.#completed.notify();
  }

  /** Waits for the result. Rejects with the operation's error, or with TimeoutException after `timeoutMs`. */
  async await(clock: Clock, timeoutMs: number, timeoutHint: string): Promise<void> {
    if (!this.isCompleted) await this.#completed.wait(clock, timeoutMs);
    if (!this.isCompleted) {
      this.#hasTimedOut = true;
      const message = `Timeout expired after ${timeoutMs}ms while awaiting ${this.#operation}. ${timeoutHint}`;
      throw createKafkaError('REQUEST_TIMED_OUT', message);
    }
    this.#isAcknowledged = true;
    if (this.#error !== undefined) throw this.#error;
  }
}

/**
 * The producer's reaction to an error in a transactional response.
 * @see The request handlers in Kafka's `TransactionManager`
 */
type TxnErrorAction =
  /** Retry after the backoff. */
  | 'retry'
  /** Rediscover the coordinator, then retry. */
  | 'lookup'
  /** The transaction must be aborted. */
  | 'abortable'
  /** The transaction must be aborted and the epoch bumped. Fatal if the coordinator cannot bump epochs. */
  | 'abortableWithBump'
  /** Abortable, reported as CommitFailedException: the consumer's group metadata is stale. */
  | 'commitFailed'
  /** A partition-level error. The transaction becomes abortable once the whole response is processed. */
  | 'partition'
  /** Fatal, reported as ProducerFencedException. */
  | 'fenced'
  /** The producer must be closed. */
  | 'fatal'
  /** Fatal: the error is not expected for this API. */
  | 'unexpected';

const FENCED_ERRORS = { INVALID_PRODUCER_EPOCH: 'fenced', PRODUCER_FENCED: 'fenced' } as const;
const COORDINATOR_ERRORS = { NOT_COORDINATOR: 'lookup', COORDINATOR_NOT_AVAILABLE: 'lookup' } as const;
const FATAL_ERRORS = {
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'fatal',
  INVALID_TXN_STATE: 'fatal',
  INVALID_PRODUCER_ID_MAPPING: 'fatal',
} as const;
const ABORTABLE_ERRORS = {
  UNKNOWN_PRODUCER_ID: 'abortableWithBump',
  TRANSACTION_ABORTABLE: 'abortable',
} as const;

const TXN_ERROR_ACTIONS = {
  FindCoordinator: {
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'fatal',
    GROUP_AUTHORIZATION_FAILED: 'abortable',
    TRANSACTION_ABORTABLE: 'abortable',
  },
  InitProducerId: {
    ...COORDINATOR_ERRORS,
    ...FENCED_ERRORS,
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'abortable',
    CLUSTER_AUTHORIZATION_FAILED: 'abortable',
    TRANSACTION_ABORTABLE: 'abortable',
  },
  AddPartitionsToTxn: {
    ...COORDINATOR_ERRORS,
    ...FENCED_ERRORS,
    ...FATAL_ERRORS,
    ...ABORTABLE_ERRORS,
    TOPIC_AUTHORIZATION_FAILED: 'partition',
    OPERATION_NOT_ATTEMPTED: 'partition',
  },
  AddOffsetsToTxn: {
    ...COORDINATOR_ERRORS,
    ...FENCED_ERRORS,
    ...FATAL_ERRORS,
    ...ABORTABLE_ERRORS,
    GROUP_AUTHORIZATION_FAILED: 'abortable',
  },
  TxnOffsetCommit: {
    ...COORDINATOR_ERRORS,
    ...FENCED_ERRORS,
    REQUEST_TIMED_OUT: 'lookup',
    GROUP_AUTHORIZATION_FAILED: 'abortable',
    FENCED_INSTANCE_ID: 'abortable',
    TRANSACTION_ABORTABLE: 'abortable',
    UNKNOWN_MEMBER_ID: 'commitFailed',
    ILLEGAL_GENERATION: 'commitFailed',
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'fatal',
    UNSUPPORTED_FOR_MESSAGE_FORMAT: 'fatal',
  },
  EndTxn: {
    ...COORDINATOR_ERRORS,
    ...FENCED_ERRORS,
    ...FATAL_ERRORS,
    ...ABORTABLE_ERRORS,
  },
} as const satisfies { readonly [api: string]: { readonly [E in ErrorName]?: TxnErrorAction } };

type TransactionalApi = keyof typeof TXN_ERROR_ACTIONS;

/**
 * Returns the action for an error other than NONE. Unlisted errors are retried if retriable; otherwise they are
 * partition-level for AddPartitionsToTxn and fatal for other APIs.
 */
export function getTxnErrorAction(api: TransactionalApi, error: ErrorName): TxnErrorAction {
  const actions: { readonly [E in ErrorName]?: TxnErrorAction } = TXN_ERROR_ACTIONS[api];
  const action = actions[error];
  if (action !== undefined) return action;
  if (ERRORS[error].retriable) return 'retry';
  return api === 'AddPartitionsToTxn' ? 'partition' : 'unexpected';
}

/** Errors from Produce or `send()` that are fatal to the producer. */
export const FATAL_PRODUCE_ERRORS: ReadonlySet<ErrorName> = new Set([
  'CLUSTER_AUTHORIZATION_FAILED',
  'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  'PRODUCER_FENCED',
  'UNSUPPORTED_VERSION',
  'INVALID_PRODUCER_ID_MAPPING',
]);
