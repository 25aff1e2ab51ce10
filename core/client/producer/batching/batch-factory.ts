import type { Clock } from '#core/base/clock.ts';
import type { BatchCloseReason } from '#core/events/batching.ts';
import type { ErrorName } from '#core/protocol/errors.ts';
import type { ClientObserver, ProducerBatchId } from '../../client-observer.ts';
import type { PartitionQueue } from './partition-queue.ts';
import { ProducerBatch } from './producer-batch.ts';

export interface BatchFactoryOptions {
  readonly codec: number;
  readonly level: number | undefined;
  readonly observer: ClientObserver;
}

/** Returns the fields that identify a batch in observer notices. */
export function toBatchId({ topic, partition, number }: ProducerBatch): ProducerBatchId {
  return { topic, partition, batch: number };
}

/** Creates, closes and seals batches, notifies the observer and tracks each topic's compression ratio. */
export class BatchFactory {
  readonly #clock: Clock;
  readonly #options: BatchFactoryOptions;
  readonly ratioEstimator = new CompressionRatioEstimator();
  #count = 0;

  constructor(clock: Clock, options: BatchFactoryOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /**
   * Creates an empty batch for a partition.
   * @param splitFrom The oversized batch being split, if any.
   */
  create(
    queue: PartitionQueue,
    size: { readonly writeLimit: number; readonly reservedBytes: number },
    splitFrom?: ProducerBatch,
  ): ProducerBatch {
    const { codec, level, observer } = this.#options;
    const batch = new ProducerBatch({
      topic: queue.topic,
      partition: queue.partition,
      key: queue.key,
      number: ++this.#count,
      createdMs: this.#clock.monotonicMs(),
      codec,
      level,
      compressionRatio: this.ratioEstimator.estimate(queue.topic),
      isSplit: splitFrom !== undefined,
      ...size,
    });
    observer.onBatchCreated?.({
      ...toBatchId(batch),
      reservedBytes: size.reservedBytes,
      splitFrom: splitFrom?.number,
    });
    return batch;
  }

  /** Notifies the observer that a batch succeeded or failed permanently. */
  notifyCompleted(batch: ProducerBatch, error: ErrorName, baseOffset: number, exception?: Error): void {
    this.#options.observer.onBatchCompleted?.({
      ...toBatchId(batch),
      error,
      exception,
      baseOffset,
      recordCount: batch.recordCount,
      attempts: batch.sendCount,
    });
  }

  /** Closes a batch for appends. Reports `full` instead of `reason` if it reached its size limit. */
  close(batch: ProducerBatch, reason: BatchCloseReason): void {
    const { observer } = this.#options;
    const { hasReachedLimit } = batch;
    if (!batch.closeForAppends() || observer.onBatchClosed === undefined) return;
    observer.onBatchClosed({
      ...toBatchId(batch),
      reason: hasReachedLimit ? 'full' : reason,
      recordCount: batch.recordCount,
      uncompressedBytes: batch.uncompressedSize,
      estimatedBytes: batch.size,
      waitedMs: this.#clock.monotonicMs() - batch.createdMs,
    });
  }

  /** Finalises the batch's bytes. Returns false while compression runs in the thread pool, then calls `onSealed`. */
  seal(batch: ProducerBatch, onSealed: () => void): boolean {
    if (batch.isSealed) return true;
    const observe = (): void => this.ratioEstimator.update(batch.topic, batch.compressionRatio);
    const isSealed = batch.seal(() => {
      observe();
      onSealed();
    });
    if (isSealed) observe();
    return isSealed;
  }

  /** Resets the topic's compression ratio estimate after a batch was too large. */
  resetCompressionEstimate(batch: Pick<ProducerBatch, 'topic' | 'compressionRatio'>): void {
    this.ratioEstimator.reset(batch.topic, batch.compressionRatio);
  }
}

/** 32-bit floats, as in Java. A rounding difference can change how many records fit in a batch. */
const IMPROVING_STEP = Math.fround(0.005);
const DETERIORATING_STEP = Math.fround(0.05);

/**
 * Estimates each topic's compression ratio. The estimate rises quickly when compression worsens and falls slowly when
 * it improves.
 * @see Kafka's `CompressionRatioEstimator`
 */
export class CompressionRatioEstimator {
  readonly #ratios = new Map<string, number>();

  /** Returns the estimated ratio of compressed to uncompressed size, initially 1. */
  estimate(topic: string): number {
    return this.#ratios.get(topic) ?? 1;
  }

  update(topic: string, ratio: number): void {
    const expected = this.estimate(topic);
    const observed = Math.fround(ratio);
    const stepped = observed > expected ? expected + DETERIORATING_STEP : expected - IMPROVING_STEP;
    this.#ratios.set(topic, Math.max(Math.fround(stepped), observed));
  }

  /** Resets the estimate to at least 1 after a batch was too large. */
  reset(topic: string, ratio: number): void {
    this.set(topic, Math.max(1, ratio));
  }

  set(topic: string, ratio: number): void {
    this.#ratios.set(topic, Math.fround(ratio));
  }
}
