import { createHistogram } from 'node:perf_hooks';

const MICROS_PER_MS = 1000;

/** Latency percentiles in milliseconds; all 0 if nothing was recorded. */
export type LatencySummary = {
  readonly p50: number;
  readonly p99: number;
};

/** An HDR histogram of latencies, with microsecond resolution and three significant digits. */
export class LatencyHistogram {
  readonly #micros = createHistogram();

  record(ms: number): void {
    // The histogram accepts only positive integers.
    this.#micros.record(Math.max(1, Math.round(ms * MICROS_PER_MS)));
  }

  summary(): LatencySummary {
    const toMs = (percentile: number): number => this.#micros.percentile(percentile) / MICROS_PER_MS;
    return { p50: toMs(50), p99: toMs(99) };
  }
}
