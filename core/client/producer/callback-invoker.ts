import type { ClientObserver } from '../client-observer.ts';
import type { CallbackFailedNotice } from '../producer-notices.ts';
import type { Callback, ProducerRecord, RecordMetadata } from './producer.ts';

/** Intercepts records and their acknowledgements. Exceptions are not propagated. */
export interface ProducerInterceptor {
  /** Returns the record to send. Called before serialisation and partitioning. */
  onSend?(record: ProducerRecord): ProducerRecord;
  /**
   * Called before the record's callback, or after it if `send()` itself rejects the record. On failure the offset is
   * -1, as is the partition if none was chosen.
   */
  onAcknowledgement?(
    metadata: RecordMetadata,
    exception: Error | null,
    headers: NonNullable<ProducerRecord['headers']>,
  ): void;
  /** Called when the producer closes. */
  close?(): void;
}

/** Creates the metadata for a failed record, with -1 for the offset, timestamp and sizes. */
export function createFailureMetadata(topic: string, partition: number): RecordMetadata {
  return { topic, partition, offset: -1, timestamp: -1, serializedKeySize: -1, serializedValueSize: -1 };
}

/**
 * Invokes application callbacks and interceptors, and catches their exceptions.
 *
 * Inside a batch callback, `flush()` rejects and `close()` does not wait. This matches Java, where both would deadlock
 * the sender thread.
 * @see Kafka's `ProducerBatch.completeFutureAndFireCallbacks`, `ProducerInterceptors`
 */
export class CallbackInvoker {
  readonly #interceptors: readonly ProducerInterceptor[];
  readonly #observer: ClientObserver;
  #isRunning = false;

  constructor(interceptors: readonly ProducerInterceptor[], observer: ClientObserver) {
    this.#interceptors = interceptors;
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

  /** Wraps a record's callback so that the interceptors run first. */
  withInterceptors(callback: Callback, headers: ProducerRecord['headers']): Callback {
    if (this.#interceptors.length === 0) return callback;
    return (metadata, exception) => {
      this.onAcknowledgement(metadata, exception, headers);
      callback(metadata, exception);
    };
  }

  /** Invokes a callback and reports any exception to the observer. */
  invoke(callback: Callback, metadata: RecordMetadata, exception: Error | null): void {
    try {
      callback(metadata, exception);
    } catch (error) {
      this.#reportFailure('callback', error);
    }
  }

  /** Passes a record through the interceptors in order, skipping any that throw. */
  onSend(record: ProducerRecord): ProducerRecord {
    let current = record;
    for (const interceptor of this.#interceptors) {
      this.#runGuarded('onSend', () => {
        current = interceptor.onSend?.(current) ?? current;
      });
    }
    return current;
  }

  onAcknowledgement(
    metadata: RecordMetadata,
    exception: Error | null,
    headers: ProducerRecord['headers'] = [],
  ): void {
    for (const interceptor of this.#interceptors) {
      this.#runGuarded('onAcknowledgement', () =>
        interceptor.onAcknowledgement?.(metadata, exception, headers),
      );
    }
  }

  close(): void {
    for (const interceptor of this.#interceptors) this.#runGuarded('close', () => interceptor.close?.());
  }

  #runGuarded(hook: CallbackFailedNotice['where'], task: () => void): void {
    try {
      task();
    } catch (error) {
      this.#reportFailure(hook, error);
    }
  }

  /** Reports an application exception without stopping the sender. */
  #reportFailure(hook: CallbackFailedNotice['where'], error: unknown): void {
    this.#observer.onCallbackFailed?.({ where: hook, error });
  }
}
