import type { ErrorName } from '#core/protocol/errors.ts';
import { ERROR_TEXTS } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';

/**
 * Describes a Java client exception that has no protocol error code. Exceptions with a code are in `ERRORS`.
 *
 * `isApiException` matters to `send()`: an `ApiException` fails the record's promise and moves an open transaction to
 * an error state. Any other exception is left to the caller and changes no state.
 * @see Kafka's `org.apache.kafka.common.errors`
 */
interface ClientExceptionInfo {
  /** The closest error code. Java maps exceptions without a code to UNKNOWN_SERVER_ERROR. */
  readonly error: ErrorName;
  readonly retriable: boolean;
  readonly isApiException: boolean;
  readonly description: string;
}

/** Client-side exceptions, keyed by Java class name. */
const CLIENT_EXCEPTIONS = {
  KafkaException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: false,
    description: 'The client operation failed.',
  },
  AuthenticationException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: true,
    description: 'The request was abandoned because the client is not authorised.',
  },
  BufferExhaustedException: {
    error: 'REQUEST_TIMED_OUT',
    retriable: true,
    isApiException: true,
    description:
      'buffer.memory is exhausted and no space was freed within max.block.ms. Send more slowly or raise buffer.memory.',
  },
  CommitFailedException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: false,
    description:
      'The offsets were not committed because the group reassigned the partitions to another member.',
  },
  IllegalArgumentException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: false,
    description: 'The client was called with an invalid argument.',
  },
  LogTruncationException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: true,
    description: 'The log was truncated below the consumer position after a leader change.',
  },
  NoOffsetForPartitionException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: true,
    description: 'The group has no committed offset for the partition, and auto.offset.reset is none.',
  },
  TransactionAbortedException: {
    error: 'UNKNOWN_SERVER_ERROR',
    retriable: false,
    isApiException: true,
    description: 'The record was not sent because its transaction was aborted.',
  },
} as const satisfies { readonly [exception: string]: ClientExceptionInfo };

/** The name of an exception that exists only in the client. */
export type ClientException = keyof typeof CLIENT_EXCEPTIONS;

/** A client-side exception. Errors with a protocol error code use `KafkaError` directly. */
export class ClientError extends KafkaError {
  readonly #exception: ClientException;

  constructor(exception: ClientException, message?: string, options?: ErrorOptions) {
    super(CLIENT_EXCEPTIONS[exception].error, message ?? CLIENT_EXCEPTIONS[exception].description, options);
    this.#exception = exception;
  }

  override get exception(): ClientException {
    return this.#exception;
  }
  override get retriable(): boolean {
    return CLIENT_EXCEPTIONS[this.#exception].retriable;
  }
}

/** Creates the error for an error code. `message` defaults to the code's description. */
export function createKafkaError(error: ErrorName, message?: string | null): KafkaError {
  return new KafkaError(error, message ?? ERROR_TEXTS[error].description);
}

/** Returns true if the error counts as an `ApiException`: all errors with a code, and some client-side exceptions. */
export function isApiException(error: unknown): error is KafkaError {
  if (error instanceof ClientError) return CLIENT_EXCEPTIONS[error.exception].isApiException;
  return error instanceof KafkaError;
}
