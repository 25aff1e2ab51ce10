import type { ClientObserver } from '../client-observer.ts';
import type { Callback, RecordMetadata } from './producer.ts';

/** Creates the metadata for a failed record, with -1 for the offset, timestamp and sizes. */
export function createFailureMetadata(topic: string, partition: number): RecordMetadata {
  return { topic, partition, offset: -1, timestamp: -1, serializedKeySize: -1, serializedValueSize: -1 };
}

/**
 * Invokes application callbacks and catches their exceptions.
 *
 * Inside a batch callback, `flush()` rejects and `close()` does not wait. This matches Java, where both would deadlock
 * the sender thread.
 * @see Kafka's `ProducerBatch.completeFutureAndFireCallbacks`
 */
export class CallbackInvoker {
  readonly #observer: ClientObserver;
  #isRunning = false;

  constructor(observer: ClientObserver) {
    this.#observer = observer;
  }

  /** True while a batch's callbacks are running. */
  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Runs the callbacks of a batch. */
  runBatchCallbacks(task: () => void): void {
    const wasRunning = this.#isRunning;
    this.#isRunning = true;
    try {
      task();
    } finally {
      this.#isRunning = wasRunning;
    }
  }

  /** Invokes a callback and reports any exception to the observer. */
  invoke(callback: Callback, metadata: RecordMetadata, exception: Error | null): void {
    try {
      callback(metadata, exception);
    } catch (error) {
      this.#observer.onCallbackFailed?.(error);
    }
  }
}
