/**
 * The producer's reaction to an error in a transactional response.
 * @see The request handlers in Kafka's `TransactionManager`
 */
import type { ErrorName } from '#core/protocol/errors.ts';
import { ERRORS } from '#core/protocol/errors.ts';

export type TxnErrorAction =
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

const FENCED = { INVALID_PRODUCER_EPOCH: 'fenced', PRODUCER_FENCED: 'fenced' } as const;
const LOOKUP = { NOT_COORDINATOR: 'lookup', COORDINATOR_NOT_AVAILABLE: 'lookup' } as const;
const FATAL = {
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'fatal',
  INVALID_TXN_STATE: 'fatal',
  INVALID_PRODUCER_ID_MAPPING: 'fatal',
} as const;
const RECOVERABLE = { UNKNOWN_PRODUCER_ID: 'abortableWithBump', TRANSACTION_ABORTABLE: 'abortable' } as const;

export const TXN_ERROR_ACTIONS = {
  FindCoordinator: {
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'fatal',
    GROUP_AUTHORIZATION_FAILED: 'abortable',
    TRANSACTION_ABORTABLE: 'abortable',
  },
  InitProducerId: {
    ...LOOKUP,
    ...FENCED,
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED: 'abortable',
    CLUSTER_AUTHORIZATION_FAILED: 'abortable',
    TRANSACTION_ABORTABLE: 'abortable',
  },
  AddPartitionsToTxn: {
    ...LOOKUP,
    ...FENCED,
    ...FATAL,
    ...RECOVERABLE,
    TOPIC_AUTHORIZATION_FAILED: 'partition',
    OPERATION_NOT_ATTEMPTED: 'partition',
  },
  AddOffsetsToTxn: {
    ...LOOKUP,
    ...FENCED,
    ...FATAL,
    ...RECOVERABLE,
    GROUP_AUTHORIZATION_FAILED: 'abortable',
  },
  TxnOffsetCommit: {
    ...LOOKUP,
    ...FENCED,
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
    ...LOOKUP,
    ...FENCED,
    ...FATAL,
    ...RECOVERABLE,
  },
} as const satisfies { readonly [api: string]: { readonly [E in ErrorName]?: TxnErrorAction } };

export type TransactionalApi = keyof typeof TXN_ERROR_ACTIONS;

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
