const FIRST_BUCKET_MS = 0.01;
const GROWTH = 1.01;
/** Covers durations up to about three hours. */
const BUCKETS = 2_100;
const LOG_GROWTH = Math.log(GROWTH);

/** Latency percentiles in milliseconds; all 0 if nothing was recorded. */
export type LatencySummary = {
  readonly p50: number;
  readonly p90: number;
  readonly p99: number;
  readonly max: number;
};

/** A fixed-size histogram with exponential buckets. Quantiles are accurate to about 1 %; the maximum is exact. */
export class LatencyHistogram {
  readonly #counts = new Uint32Array(BUCKETS);
  #total = 0;
  #maxMs = 0;

  record(ms: number): void {
    const bucket = ms <= FIRST_BUCKET_MS ? 0 : Math.ceil(Math.log(ms / FIRST_BUCKET_MS) / LOG_GROWTH);
    const index = Math.min(bucket, BUCKETS - 1);
    this.#counts[index] = (this.#counts[index] as number) + 1;
    this.#total++;
    this.#maxMs = Math.max(this.#maxMs, ms);
  }

  /** Returns the latency in milliseconds at a quantile between 0 and 1. */
  quantile(quantile: number): number {
    const rank = quantile * this.#total;
    let seen = 0;
    for (let bucket = 0; bucket < BUCKETS; bucket++) {
      seen += this.#counts[bucket] as number;
      if (seen >= rank && seen > 0) return Math.min(FIRST_BUCKET_MS * GROWTH ** bucket, this.#maxMs);
    }
    return this.#maxMs;
  }

  summary(): LatencySummary {
    const [p50, p90, p99, max] = [this.quantile(0.5), this.quantile(0.9), this.quantile(0.99), this.#maxMs];
    return {
      p50: roundToMicros(p50),
      p90: roundToMicros(p90),
      p99: roundToMicros(p99),
      max: roundToMicros(max),
    };
  }
}

function roundToMicros(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}
