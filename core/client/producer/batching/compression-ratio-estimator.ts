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
    this.#ratios.set(topic, Math.max(1, Math.fround(ratio)));
  }
}
