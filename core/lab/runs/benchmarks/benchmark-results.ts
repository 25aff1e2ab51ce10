/**
 * Benchmark results. Each median comes with its range and individual runs. Times are in milliseconds and
 * sizes in bytes.
 */

import type { ClientMajorVersion, SummaryStats } from '#core/lab-api/views/scenario-views.ts';

/** The metrics of one run of one variant. */
export type RunMetrics = {
  readonly acknowledged: number;
  readonly failed: number;
  readonly elapsedMs: number;
  readonly recordsPerSecond: number;
  /** Throughput of keys and values, in 10^6 bytes per second. */
  readonly megabytesPerSecond: number;
  /** Median latency from `send()` to the acknowledgement. */
  readonly p50Ms: number;
  readonly p90Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  /** User and system CPU time of the producer process, across all threads. */
  readonly cpuMs: number;
  /** Number of Produce requests. */
  readonly requests: number;
  /** Number of batches that the broker appended. */
  readonly batches: number;
  readonly recordsPerBatch: number;
  /** Total size of the batches in the log. */
  readonly bytesOnDisk: number;
  /** Key and value bytes divided by `bytesOnDisk`. */
  readonly ratio: number;
  /** Record counts, indexed by partition. */
  readonly recordsByPartition: readonly number[];
};

/** A metric that is summarised across runs. */
export type MetricName = Exclude<keyof RunMetrics, 'recordsByPartition'>;

/** One producer configuration in an experiment, with all its runs. */
export type BenchmarkVariantView = {
  readonly id: string;
  /** The producer settings that distinguish this variant. */
  readonly config: { readonly [key: string]: string };
  readonly profile: ClientMajorVersion;
  /** The exact client release, or null for the profile's latest. */
  readonly release: string | null;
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

/** A comparison of partitioners on the same keyless records (claims C05 and C07). */
export type PartitionersResult = {
  readonly partitions: number;
  /** Number of advertised brokers, all served by the lab's single broker. */
  readonly brokers: number;
  /** The compared partitioners: `roundRobin`, `sticky` (Kafka 2.4 to 3.2) and `builtIn` (since 3.3). */
  readonly contenders: readonly BenchmarkVariantView[];
};

/** A comparison of partitioners while one broker responds slowly (claim C08). */
export type SlowBrokerResult = {
  readonly delayMs: number;
  readonly brokers: number;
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
/** The results for all combinations of `batch.size` and `linger.ms`. */
export type BatchingResult = { readonly cells: readonly BatchingCell[] };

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
/** The results of all codecs on an uncompressed block of `blockBytes` bytes. */
export type CodecsResult = { readonly blockBytes: number; readonly codecs: readonly CodecRow[] };
