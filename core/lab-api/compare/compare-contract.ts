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
/** The number of times that each value is measured. */
export const COMPARE_ROUNDS = 5;
/** The value that leaves a setting unset. */
export const DEFAULT_VALUE = 'default';

/** The settings that the course teaches, with the values to start from. Any other producer setting can be varied too. */
export const OFFERED_SETTINGS = {
  'compression.type': ['none', 'gzip', 'snappy', 'lz4', 'zstd'],
  'linger.ms': ['0', '5', '20', '100'],
  'batch.size': ['1024', '16384', '131072'],
  'partitioner.class': [DEFAULT_VALUE, 'RoundRobinPartitioner'],
  acks: ['0', '1', 'all'],
  'enable.idempotence': ['true', 'false'],
} as const satisfies { readonly [setting: string]: readonly string[] };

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

/** The measurements of one value. Each has the median and the range of the rounds. */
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
  /** The most records that failed or did not reach the log in one round. */
  readonly failed: number;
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
