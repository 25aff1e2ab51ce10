/**
 * Tracks an init, commit or abort whose result the application has not yet received, such as after a timeout. Repeating
 * the call returns the same result; other calls are rejected until then.
 * @see Kafka's `TransactionManager.handleCachedTransactionRequestResult`
 */
import { IllegalStateError } from '#core/protocol/kafka-error.ts';
import type { TransactionState } from './transaction-state.ts';
import type { TransactionalRequestResult } from './transactional-request-result.ts';

export class PendingStateTransition {
  #pending:
    | {
        readonly result: TransactionalRequestResult;
        readonly target: TransactionState;
        readonly operation: string;
      }
    | undefined;

  /**
   * Returns the pending result if it has the same target state, otherwise starts a new operation.
   * @throws {IllegalStateError} If a different operation is pending.
   */
  joinOrBegin(
    call: { readonly target: TransactionState; readonly operation: string },
    begin: () => TransactionalRequestResult,
  ): TransactionalRequestResult {
    this.#clearIfAcknowledged();
    if (this.#pending?.target === call.target) return this.#pending.result;
    this.throwIfPending(call.operation);
    const result = begin();
    this.#pending = { result, ...call };
    return result;
  }

  /** @throws {IllegalStateError} If an operation is pending. */
  throwIfPending(operation: string): void {
    this.#clearIfAcknowledged();
    if (this.#pending === undefined) return;
    throw new IllegalStateError(
      `Cannot attempt operation \`${operation}\` because the previous call to \`${this.#pending.operation}\` timed out and must be retried`,
    );
  }

  /** Fails the pending operation, if any. */
  fail(error: Error): void {
    this.#pending?.result.fail(error);
  }

  #clearIfAcknowledged(): void {
    if (this.#pending?.result.isAcknowledged === true) this.#pending = undefined;
  }
}
