import { errorName } from '#core/protocol/errors.ts';
import { KafkaError } from '#core/protocol/kafka-error.ts';
import { createKafkaError } from '../client-error.ts';

/** The result for one item of a batched request. Items fail independently. */
export type AdminResult<T> = T | KafkaError;

/** A response, or a part of one, that has an error code. */
export interface ErrorFields {
  readonly errorCode: number;
  readonly errorMessage?: string | null;
}

/** Returns a part of a response, or its error. */
export function toResult<T extends ErrorFields>(response: T): AdminResult<T> {
  const error = errorName(response.errorCode);
  return error === 'NONE' ? response : createKafkaError(error, response.errorMessage || null);
}

/** Returns the value of a result. @throws {KafkaError} If it is an error. */
export function unwrap<T>(result: AdminResult<T>): T {
  if (result instanceof KafkaError) throw result;
  return result;
}

/** @throws {KafkaError} Unless the error code is NONE. */
export function throwIfError(response: ErrorFields): void {
  unwrap(toResult(response));
}

/** Converts a rejection with a Kafka error to a result. Other errors propagate. */
export function settle<T>(operation: Promise<T>): Promise<AdminResult<T>> {
  return operation.catch((error: unknown) => {
    if (error instanceof KafkaError) return error;
    throw error;
  });
}
