import type { ErrorName } from './errors.ts';
import { ERRORS } from './errors.ts';

/** An exception with a Kafka error code. Thrown by the client and by nested validation in the broker. */
export class KafkaError extends Error {
  override readonly name = 'KafkaError';
  readonly error: ErrorName;

  constructor(error: ErrorName, message?: string, options?: ErrorOptions) {
    super(message ?? error, options);
    this.error = error;
  }

  get code(): number {
    return ERRORS[this.error].code;
  }

  get retriable(): boolean {
    return ERRORS[this.error].retriable;
  }

  /** Name of the corresponding Java exception class. */
  get exception(): string {
    return ERRORS[this.error].exception;
  }
}

/**
 * Thrown for a call that is invalid in the client's current state, like Java's `IllegalStateException`. The state is
 * unchanged.
 */
export class IllegalStateError extends Error {
  override readonly name = 'IllegalStateError';
  readonly exception = 'IllegalStateException';
}
