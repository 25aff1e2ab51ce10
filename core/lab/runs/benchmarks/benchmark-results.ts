/**
 * Benchmark results. Each median comes with its range and individual runs. Times are in milliseconds and
 * sizes in bytes.
 */

import type { SummaryStats } from '#core/lab-api/views/scenario-views.ts';

/** The metrics of one run of one variant. */
export type RunMetrics = {
  readonly acknowledged: number;
  readonly failed: number;
  /** The names of the failed records' exceptions. */
  readonly errors: readonly string[];
  /** The records and batches in the log. */
  readonly stored: number;
  readonly batches: number;
  readonly recordsPerSecond: number;
  /** Median latency from `send()` to the acknowledgement. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** User and system CPU time of the producer process, across all threads. */
  readonly cpuMs: number;
  /** Number of Produce requests. */
  readonly requests: number;
  readonly recordsPerBatch: number;
  /** Total size of the batches in the log. */
  readonly bytesOnDisk: number;
  /** Key and value bytes divided by `bytesOnDisk`. */
  readonly ratio: number;
  /** The size of the batches before compression, divided by `bytesOnDisk`. */
  readonly compressionRatio: number;
  /** Record counts, indexed by partition. */
  readonly recordsByPartition: readonly number[];
};

/** A metric that is summarised across runs. */
export type MetricName = Exclude<keyof RunMetrics, 'recordsByPartition' | 'errors'>;

/** One producer configuration in a benchmark, with all its runs. */
export type BenchmarkVariantView = {
  readonly id: string;
  /** The producer settings that distinguish this variant. */
  readonly config: { readonly [key: string]: string };
  readonly runs: readonly RunMetrics[];
  readonly summary: { readonly [F in MetricName]: SummaryStats };
};

/** The cost of each `acks` setting (claim C19). */
export type AcksResult = {
  /** Unthrottled runs. */
  readonly throughput: readonly BenchmarkVariantView[];
  /** Runs at a fixed rate that every variant can sustain. */
  readonly latency: readonly BenchmarkVariantView[];
};

/** Paired runs with and without idempotence (claim C25). */
export type IdempotenceResult = {
  readonly idempotent: BenchmarkVariantView;
  /** The variant with `enable.idempotence=false`. */
  readonly plain: BenchmarkVariantView;
  /** Throughput lost to idempotence per pair of runs, in percent. Negative if the idempotent run was faster. */
  readonly costPercent: SummaryStats;
  /** The throughput cost of each pair of runs, in percent. `costPercent` summarises these values. */
  readonly pairs: readonly number[];
};

/** A comparison of partitioners while one broker responds slowly (claim C08). */
export type SlowBrokerResult = {
  readonly contenders: readonly BenchmarkVariantView[];
  /** Share of the records, 0 to 1, that went to the slow broker. */
  readonly slowShare: { readonly [id: string]: SummaryStats };
};

/** The result for one combination of `batch.size` and `linger.ms` (claim C15). */
export type BatchingCell = {
  readonly batchSize: number;
  readonly lingerMs: number;
  /** Unthrottled runs. */
  readonly throughput: BenchmarkVariantView;
  /** Runs at a fixed rate. */
  readonly latency: BenchmarkVariantView;
};

/** The result for one compression codec (claim C16). */
export type CodecRow = {
  readonly codec: string;
  /** Uncompressed block size divided by compressed size. */
  readonly ratio: number;
  /** Microseconds to compress and to decompress one block. */
  readonly compressMicros: SummaryStats;
  readonly decompressMicros: SummaryStats;
  /** Fixed-rate runs of a producer that uses the codec. */
  readonly producer: BenchmarkVariantView;
};
