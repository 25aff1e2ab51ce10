/** The parameters and result of a load that a producer process sends. Both are sent over IPC. */
import type { ListRecord } from '#core/lab-api/records/record-list.ts';
import type { LatencySummary } from './latency-histogram.ts';

/** A record that a load sends instead of a generated, keyless one. */
export type LoadRecord = Pick<ListRecord, 'key' | 'value' | 'headers'>;

export type LoadPlan = {
  /** Number of records to send. */
  readonly count?: number;
  /** Time limit. At least one of `count` and `durationMs` must be set; the load stops at whichever is reached first. */
  readonly durationMs?: number;
  /** Size of each record value in bytes. */
  readonly valueSize: number;
  /** `json`: realistically compressible orders. `padded`: the value's size, followed by spaces. */
  readonly valueKind: 'json' | 'padded';
  /** Records per second; 0 means unthrottled. */
  readonly ratePerSecond: number;
  /** Maximum number of unacknowledged records. */
  readonly inFlightMax: number;
  /**
   * If set, sends this many records at once and waits for all acknowledgements before the next burst, ignoring
   * `ratePerSecond`. Batching then depends only on the configuration, not on machine speed.
   */
  readonly burst?: number;
  /** The ratio of compressed to uncompressed size that the producer expects at first. Without it, or with 0, it keeps its estimate. */
  readonly compressionEstimate?: number;
};

/** The measurements of a load. */
export type LoadResult = {
  readonly acknowledged: number;
  readonly failed: number;
  /** Error counts by Java exception name. */
  readonly errors: { readonly [error: string]: number };
  /** From the first send to the last acknowledgement. */
  readonly elapsedMs: number;
  /** User CPU time of all threads in the process. */
  readonly cpuUserMs: number;
  readonly cpuSystemMs: number;
  /** From send() to the acknowledgement of the record. */
  readonly latencyMs: LatencySummary;
  /** Total size of the acknowledged values. */
  readonly bytes: number;
  /** Total size of the acknowledged batches before compression. */
  readonly uncompressedBytes: number;
  /** Number of Produce requests sent. */
  readonly requests: number;
};
