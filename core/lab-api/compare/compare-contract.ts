/** The calls that compare several values of one producer setting on the same records. */
import * as v from 'valibot';
import { command, query } from '../call.ts';
import { integerBetween } from '../common-schemas.ts';
import type { SummaryStats } from '../views/scenario-views.ts';

/** Each value has a process of its own. */
export const COMPARE_VALUES_MAX = 8;
/** The most partitions of a comparison's topic. */
export const COMPARE_PARTITIONS_MAX = 100;
/** The highest pace, in records per second. */
export const COMPARE_RATE_MAX = 100_000;
/** A round with less than this is over within a few timer ticks, so it is not timed. */
export const TIMED_MIN = { records: 500, bytes: 512 * 1024, pacedRecords: 20, pacedSeconds: 0.1 };
/** The value that leaves a setting unset. */
export const DEFAULT_VALUE = 'default';

/** The values to start from, and the pace at which their effect can be seen: records per second, or 0 for full speed. */
type Preset = Pick<ComparePlan, 'values' | 'rate'>;

/** The settings that the course teaches. Any other producer setting can be varied too. */
export const COMPARE_PRESETS: ReadonlyMap<string, Preset> = new Map([
  ['compression.type', { values: ['none', 'gzip', 'snappy', 'lz4', 'zstd'], rate: 0 }],
  ['linger.ms', { values: ['0', '5', '20', '100'], rate: 1_000 }],
  ['batch.size', { values: ['1024', '16384', '131072'], rate: 0 }],
  ['partitioner.class', { values: [DEFAULT_VALUE, 'RoundRobinPartitioner'], rate: 1_000 }],
  ['acks', { values: ['0', '1', 'all'], rate: 0 }],
  ['enable.idempotence', { values: ['true', 'false'], rate: 0 }],
]);

const shortText = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(200));

const comparePlan = v.object({
  setting: shortText,
  /** Values may be equal. */
  values: v.pipe(v.array(shortText), v.minLength(1), v.maxLength(COMPARE_VALUES_MAX), v.readonly()),
  partitions: integerBetween(1, COMPARE_PARTITIONS_MAX),
  /** Records per second, or 0 for as fast as possible. */
  rate: integerBetween(0, COMPARE_RATE_MAX),
});
/** The setting to vary, its values, and how the records are sent. */
export type ComparePlan = v.InferOutput<typeof comparePlan>;

/** The measurements of one value. Each has the median of the rounds and, except for `records`, its confidence interval. */
export type CompareRow = {
  readonly value: string;
  /** The records in the log. */
  readonly records: SummaryStats;
  readonly batches: SummaryStats;
  readonly requests: SummaryStats;
  readonly bytesOnDisk: SummaryStats;
  /** Null, like `ratio`, if the records were too few to fill a batch. */
  readonly recordsPerBatch: SummaryStats | null;
  /** The size of the batches before compression, divided by their size on disk. */
  readonly ratio: SummaryStats | null;
  /** A round's median time from `send()` to the acknowledgement. Null, like `recordsPerSecond`, if the records were too few to time. */
  readonly latencyMs: SummaryStats | null;
  readonly recordsPerSecond: SummaryStats | null;
  /** The records in each partition, in the round whose fullest partition is the median. Null unless a partitioner setting is varied. */
  readonly recordsByPartition: readonly number[] | null;
  /** The records in a round's fullest partition. Null whenever `recordsByPartition` is. */
  readonly fullestPartition: SummaryStats | null;
  /** True if all records of a partition fitted in one batch, so that only `flush()` ended it. */
  readonly hasSingleBatches: boolean;
  /** The most records that failed or did not reach the log in one round, including the warm-up. */
  readonly failed: number;
  readonly hasFailedOnlyInWarmUp: boolean;
  /** The names of the exceptions that those records got. */
  readonly errors: readonly string[];
  /** The Java client's log messages about settings that this value overrides. */
  readonly configNotes: readonly string[];
};

/** The records that a comparison sent. */
export type CompareWorkload = {
  readonly kind: 'list' | 'pattern';
  /** The name of the list's file, or null. */
  readonly fileName: string | null;
  /** The records of one round, and the size of their keys, values and headers. */
  readonly records: number;
  readonly bytes: number;
  /** The records of one round that have a key. */
  readonly keyed: number;
  /** The length of the list. A paced round may send only its start. */
  readonly listed: number;
  /** True if records name a topic or a partition, which a comparison ignores. */
  readonly hasDestinations: boolean;
};

/** A finished comparison. `describeComparison` turns it into sentences and a table. */
export type CompareView = {
  readonly plan: ComparePlan;
  /** The producer whose settings and records were used; null on the command line. */
  readonly producer: {
    readonly process: string;
    readonly label: string;
    readonly isTransactional: boolean;
  } | null;
  readonly workload: CompareWorkload;
  /** The number of times that each value was measured, without the warm-up. */
  readonly rounds: number;
  /** The replicas of each partition, which is also the number of brokers. */
  readonly replicas: 1 | 3;
  /** The other settings: those that were given, and the defaults of those that decide the batches. */
  readonly config: { readonly [key: string]: string };
  /** The given settings that the built-in client does not implement. */
  readonly ignoredKeys: readonly string[];
  /** One for each value, in the plan's order. */
  readonly rows: readonly CompareRow[];
};

/** The `compare.*` calls of `labContract`. */
export const compareContract = {
  /**
   * Sends a producer's records with each value, on a temporary cluster. The producer need not be running. It cancels an earlier
   * comparison, and is cancellable itself. Its progress counts runs, not bytes. Fails with CONFIG if a setting is invalid or has no effect.
   */
  'compare.run': command(
    v.object({ process: v.pipe(v.string(), v.minLength(1)), ...comparePlan.entries }),
  ).returns<CompareView>(),
  /** Returns the last comparison that finished since the launch or a reset. */
  'compare.latest': query(v.null_()).returns<CompareView | null>(),
} as const;
