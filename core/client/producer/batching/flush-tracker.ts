import type { ProducerBatch } from './producer-batch.ts';

interface Flush {
  readonly remaining: Set<ProducerBatch>;
  readonly resolve: () => void;
}

/**
 * Tracks the batches that each `flush()` is waiting for. A split batch is replaced by its parts.
 * @see Kafka's `IncompleteBatches`
 */
export class FlushTracker {
  #flushes: Flush[] = [];

  get isActive(): boolean {
    return this.#flushes.length > 0;
  }

  /** Resolves when each of `batches` is complete. */
  begin(batches: Iterable<ProducerBatch>): Promise<void> {
    const remaining = new Set(batches);
    if (remaining.size === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.#flushes.push({ remaining, resolve });
    });
  }

  replace(original: ProducerBatch, parts: readonly ProducerBatch[]): void {
    for (const { remaining } of this.#flushes) {
      if (!remaining.delete(original)) continue;
      for (const part of parts) remaining.add(part);
    }
  }

  markCompleted(batch: ProducerBatch): void {
    if (this.#flushes.length === 0) return;
    for (const { remaining, resolve } of this.#flushes) {
      if (remaining.delete(batch) && remaining.size === 0) resolve();
    }
    this.#flushes = this.#flushes.filter(({ remaining }) => remaining.size > 0);
  }
}
