const WINDOW_MS = 30_000;
const SAMPLE_COUNT = 2;

interface Sample {
  startMs: number;
  lastEventMs: number;
  count: number;
  sum: number;
  max: number;
}

function createSample(nowMs: number): Sample {
  return { startMs: nowMs, lastEventMs: nowMs, count: 0, sum: 0, max: Number.NEGATIVE_INFINITY };
}

/**
 * Tracks a windowed average, maximum and rate, and a cumulative total. Keeps two 30-second samples, matching the
 * defaults of `metrics.num.samples` and `metrics.sample.window.ms`.
 * @see Kafka's `SampledStat`, `Avg`, `Max`, `Rate`, `CumulativeSum`, `MetricConfig`
 */
export class SampledStat {
  #samples: Sample[] = [];
  #total = 0;

  /** The sum of all recorded values. */
  get total(): number {
    return this.#total;
  }

  record(value: number, nowMs: number): void {
    this.#total += value;
    let current = this.#samples.at(-1);
    if (current === undefined || nowMs - current.startMs >= WINDOW_MS) {
      current = createSample(nowMs);
      this.#samples.push(current);
      if (this.#samples.length > SAMPLE_COUNT) this.#samples.shift();
    }
    current.lastEventMs = nowMs;
    current.count++;
    current.sum += value;
    if (value > current.max) current.max = value;
  }

  /** Returns the average over the unexpired samples, or NaN if there are none. */
  average(nowMs: number): number {
    let sum = 0;
    let count = 0;
    for (const sample of this.#getUnexpiredSamples(nowMs)) {
      sum += sample.sum;
      count += sample.count;
    }
    return count === 0 ? Number.NaN : sum / count;
  }

  max(nowMs: number): number {
    let max = Number.NEGATIVE_INFINITY;
    for (const sample of this.#getUnexpiredSamples(nowMs)) max = Math.max(max, sample.max);
    return max === Number.NEGATIVE_INFINITY ? Number.NaN : max;
  }

  /** Returns the sum per second. An elapsed time shorter than one window is extended by one window. */
  rate(nowMs: number): number {
    const samples = this.#getUnexpiredSamples(nowMs);
    let sum = 0;
    for (const sample of samples) sum += sample.sum;
    let elapsedMs = nowMs - (samples[0]?.startMs ?? nowMs);
    const fullWindows = Math.floor(elapsedMs / WINDOW_MS);
    if (fullWindows < SAMPLE_COUNT - 1) elapsedMs += (SAMPLE_COUNT - 1 - fullWindows) * WINDOW_MS;
    return sum / (elapsedMs / 1000);
  }

  #getUnexpiredSamples(nowMs: number): readonly Sample[] {
    this.#samples = this.#samples.filter(({ lastEventMs }) => nowMs - lastEventMs < SAMPLE_COUNT * WINDOW_MS);
    return this.#samples;
  }
}
