import type { Clock } from '#core/base/clock.ts';
import type { MetricValues } from '../metrics/metric-values.ts';
import { SampledStat } from '../metrics/sampled-stat.ts';
import type { ProducerBatch } from './batching/producer-batch.ts';

const NS_PER_MS = 1e6;

/** Operations whose total duration is reported as `<name>-time-ns-total`. */
export type TimedCall =
  | 'flush'
  | 'txn-init'
  | 'txn-begin'
  | 'txn-send-offsets'
  | 'txn-commit'
  | 'txn-abort'
  | 'metadata-wait';

const TIMED_CALLS: readonly TimedCall[] = [
  'flush',
  'txn-init',
  'txn-begin',
  'txn-send-offsets',
  'txn-commit',
  'txn-abort',
  'metadata-wait',
];

/** Instantaneous values, sampled when the metrics are read. */
export interface ProducerGauges {
  readonly bufferTotalBytes: number;
  readonly bufferAvailableBytes: number;
  /** Number of sends blocked on buffer memory. */
  readonly waitingThreads: number;
  readonly connectionCount: number;
  readonly requestsInFlight: number;
  readonly metadataAgeS: number;
}

class TopicStats {
  readonly records = new SampledStat();
  readonly bytes = new SampledStat();
  readonly compression = new SampledStat();
  readonly retries = new SampledStat();
  readonly errors = new SampledStat();
}

/**
 * Collects producer metrics under the Java client's names, per batch or request. Averages, maxima and rates cover two
 * 30-second samples; averages and maxima are NaN without recent data.
 * @see Kafka's `SenderMetricsRegistry`, `Sender.SenderMetrics`, `BufferPool`, `KafkaProducerMetrics`
 */
export class ProducerMetrics {
  readonly #clock: Clock;
  readonly #batchSize = new SampledStat();
  readonly #queueTime = new SampledStat();
  readonly #compression = new SampledStat();
  readonly #recordSize = new SampledStat();
  readonly #recordsPerRequest = new SampledStat();
  readonly #latency = new SampledStat();
  readonly #throttle = new SampledStat();
  readonly #retries = new SampledStat();
  readonly #errors = new SampledStat();
  readonly #splits = new SampledStat();
  readonly #memoryWait = new SampledStat();
  readonly #exhausted = new SampledStat();
  readonly #callNs = new Map<TimedCall, number>();
  readonly #topics = new Map<string, TopicStats>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records the batches of a Produce request. */
  recordRequest(batches: readonly ProducerBatch[]): void {
    const nowMs = this.#clock.monotonicMs();
    let records = 0;
    for (const batch of batches) {
      const topic = this.#topic(batch.topic);
      topic.records.record(batch.recordCount, nowMs);
      topic.bytes.record(batch.size, nowMs);
      topic.compression.record(batch.compressionRatio, nowMs);
      this.#batchSize.record(batch.size, nowMs);
      this.#queueTime.record(batch.queueTimeMs, nowMs);
      this.#compression.record(batch.compressionRatio, nowMs);
      this.#recordSize.record(batch.maxRecordSize, nowMs);
      records += batch.recordCount;
    }
    this.#recordsPerRequest.record(records, nowMs);
  }

  /** Records the latency and throttle time of a Produce response. */
  recordResponse(latencyMs: number, throttleTimeMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    this.#latency.record(latencyMs, nowMs);
    this.#throttle.record(throttleTimeMs, nowMs);
  }

  recordRetries(topic: string, recordCount: number): void {
    const nowMs = this.#clock.monotonicMs();
    this.#retries.record(recordCount, nowMs);
    this.#topics.get(topic)?.retries.record(recordCount, nowMs);
  }

  /** Counts failed records. `topic` is omitted for records that fail before reaching a batch. */
  recordErrors(recordCount: number, topic?: string): void {
    const nowMs = this.#clock.monotonicMs();
    this.#errors.record(recordCount, nowMs);
    if (topic !== undefined) this.#topics.get(topic)?.errors.record(recordCount, nowMs);
  }

  recordBatchSplit(): void {
    this.#splits.record(1, this.#clock.monotonicMs());
  }

  recordBufferWait(waitedMs: number, isExhausted: boolean): void {
    const nowMs = this.#clock.monotonicMs();
    this.#memoryWait.record(waitedMs, nowMs);
    if (isExhausted) this.#exhausted.record(1, nowMs);
  }

  /** Runs `action` and adds its duration to the operation's total. */
  async measure<T>(call: TimedCall, action: () => Promise<T>): Promise<T> {
    const startMs = this.#clock.monotonicMs();
    try {
      return await action();
    } finally {
      this.recordDuration(call, this.#clock.monotonicMs() - startMs);
    }
  }

  recordDuration(call: TimedCall, ms: number): void {
    this.#callNs.set(call, (this.#callNs.get(call) ?? 0) + ms * NS_PER_MS);
  }

  /** Returns the `producer-metrics` group. */
  values(gauges: ProducerGauges): MetricValues {
    const nowMs = this.#clock.monotonicMs();
    const calls = TIMED_CALLS.map((call) => [`${call}-time-ns-total`, this.#callNs.get(call) ?? 0]);
    return {
      'batch-size-avg': this.#batchSize.average(nowMs),
      'batch-size-max': this.#batchSize.max(nowMs),
      'compression-rate-avg': this.#compression.average(nowMs),
      'record-queue-time-avg': this.#queueTime.average(nowMs),
      'record-queue-time-max': this.#queueTime.max(nowMs),
      'request-latency-avg': this.#latency.average(nowMs),
      'request-latency-max': this.#latency.max(nowMs),
      'produce-throttle-time-avg': this.#throttle.average(nowMs),
      'produce-throttle-time-max': this.#throttle.max(nowMs),
      'record-send-rate': this.#recordsPerRequest.rate(nowMs),
      'record-send-total': this.#recordsPerRequest.total,
      'records-per-request-avg': this.#recordsPerRequest.average(nowMs),
      'record-retry-rate': this.#retries.rate(nowMs),
      'record-retry-total': this.#retries.total,
      'record-error-rate': this.#errors.rate(nowMs),
      'record-error-total': this.#errors.total,
      'record-size-avg': this.#recordSize.average(nowMs),
      'record-size-max': this.#recordSize.max(nowMs),
      'batch-split-rate': this.#splits.rate(nowMs),
      'batch-split-total': this.#splits.total,
      'bufferpool-wait-time-ns-total': this.#memoryWait.total * NS_PER_MS,
      'bufferpool-wait-ratio': this.#memoryWait.rate(nowMs) / 1000,
      'buffer-exhausted-rate': this.#exhausted.rate(nowMs),
      'buffer-exhausted-total': this.#exhausted.total,
      'buffer-total-bytes': gauges.bufferTotalBytes,
      'buffer-available-bytes': gauges.bufferAvailableBytes,
      'waiting-threads': gauges.waitingThreads,
      'connection-count': gauges.connectionCount,
      'requests-in-flight': gauges.requestsInFlight,
      'metadata-age': gauges.metadataAgeS,
      ...Object.fromEntries(calls),
    };
  }

  /** Returns the `producer-topic-metrics` group for a topic. Empty until a batch is sent to it. */
  topicValues(topic: string): MetricValues {
    const stats = this.#topics.get(topic);
    if (stats === undefined) return {};
    const nowMs = this.#clock.monotonicMs();
    return {
      'record-send-rate': stats.records.rate(nowMs),
      'record-send-total': stats.records.total,
      'byte-rate': stats.bytes.rate(nowMs),
      'byte-total': stats.bytes.total,
      'compression-rate': stats.compression.average(nowMs),
      'record-retry-rate': stats.retries.rate(nowMs),
      'record-retry-total': stats.retries.total,
      'record-error-rate': stats.errors.rate(nowMs),
      'record-error-total': stats.errors.total,
    };
  }

  #topic(name: string): TopicStats {
    let stats = this.#topics.get(name);
    if (stats === undefined) {
      stats = new TopicStats();
      this.#topics.set(name, stats);
    }
    return stats;
  }
}
