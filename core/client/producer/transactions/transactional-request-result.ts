/**
 * The result of a transactional operation. It can be awaited several times, so a call that is retried after a timeout
 * waits for the original operation.
 * @see Kafka's `TransactionalRequestResult`
 */
import type { Clock } from '#core/base/clock.ts';
import { createKafkaError } from '../../client-error.ts';

export class TransactionalRequestResult {
  readonly #operation: string;
  #status: 'pending' | 'done' | 'failed' = 'pending';
  #error: Error | undefined;
  #isAcknowledged = false;
  #waiters: (() => void)[] = [];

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

  done(): void {
    if (this.#status === 'pending') this.#status = 'done';
    this.#wake();
  }

  fail(error: Error): void {
    this.#status = 'failed';
    this.#error = error;
    this.#wake();
  }

  /** Waits for the result. Rejects with the operation's error, or with TimeoutException after `timeoutMs`. */
  async await(clock: Clock, timeoutMs: number, timeoutHint: string): Promise<void> {
    if (!this.isCompleted) await this.#waitForCompletion(clock, timeoutMs);
    if (!this.isCompleted) {
      const message = `Timeout expired after ${timeoutMs}ms while awaiting ${this.#operation}. ${timeoutHint}`;
      throw createKafkaError('REQUEST_TIMED_OUT', message);
    }
    this.#isAcknowledged = true;
    if (this.#error !== undefined) throw this.#error;
  }

  #waitForCompletion(clock: Clock, timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const cancel = clock.schedule(timeoutMs, resolve);
      this.#waiters.push(() => {
        cancel();
        resolve();
      });
    });
  }

  #wake(): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const waiter of waiters) waiter();
  }
}
