/** A lab producer's record accumulator, as the producer reported it. */

import type { BatchCloseReason } from '#core/events/batching.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { CallerReport } from './entities.ts';
import type { ProcessInstance } from './entry.ts';
import type { Stamp, Timeline } from './timeline.ts';

/** The stage of a producer batch. */
export type ProducerBatchState =
  | 'open'
  | 'closed'
  | 'inFlight'
  | 'retrying'
  | 'acknowledged'
  /** Completed without an offset, as with acks=0. */
  | 'unconfirmed'
  | 'failed'
  | 'split'
  /** The process ended before the batch was sent. */
  | 'lost'
  /** The process ended after the batch was sent and before it completed. */
  | 'abandoned';

/** A producer batch at one position. */
export type BatchProgress = {
  readonly state: ProducerBatchState;
  readonly recordCount: number;
  /** The size that counts towards batch.size, which is an estimate with compression. */
  readonly filledBytes: number;
  /** The size before compression. Unknown until the batch closes, and in snapshots of version 0.6.0 or earlier. */
  readonly uncompressedBytes?: number | undefined;
  /** The size on the wire. Null until sent. */
  readonly sentBytes: number | null;
  readonly closed: { readonly reason: BatchCloseReason; readonly waitedMs: number } | null;
  /** The Java exception that failed the batch or caused the pending retry. */
  readonly exception: string | null;
  /** Null until acknowledged. */
  readonly baseOffset: number | null;
};

/** A batch in an accumulator. Its `atMs` is the time of its creation. */
export interface ProducerBatch extends Stamp {
  /** The batch number within this producer, starting at 1. */
  readonly number: number;
  readonly topic: string;
  readonly partition: number;
  readonly progress: Timeline<BatchProgress>;
  /** Its first few records. Empty for a batch created by a split. */
  readonly records: AppendedRecord[];
}

/** A record that was appended to a batch. */
export interface AppendedRecord extends Stamp {
  readonly record: EventPayload<'producer.recordAppended'>;
  readonly batch: ProducerBatch;
}

/** One transmission of a batch. Those of one request share its correlation ID. */
export interface BatchSend extends Stamp {
  readonly sent: EventPayload<'producer.batchSent'>;
  readonly batch: ProducerBatch;
  readonly report: CallerReport | undefined;
}

/** The accumulator of one OS process. */
export interface Accumulator {
  readonly instance: ProcessInstance;
  /** Its settings and totals. */
  readonly totals: Timeline<EventPayload<'producer.accumulatorChanged'>>;
  /** The latest `send()`, if it is blocked on buffer memory or has timed out. */
  readonly blockedSend: Timeline<{ readonly sinceMs: number; readonly hasFailed: boolean } | null>;
  /** The lab's time minus the producer's monotonic time. It is recomputed for each batch, because the lab's clock can skip. */
  readonly clockOffsetMs: Timeline<number>;
  readonly batches: ProducerBatch[];
  readonly records: AppendedRecord[];
  readonly sends: BatchSend[];
  /** The end of the process. */
  ended?: Stamp;
}

/** Returns true if a batch still holds buffer memory. */
export function isIncomplete({ state }: Pick<BatchProgress, 'state'>): boolean {
  return state === 'open' || state === 'closed' || state === 'inFlight' || state === 'retrying';
}
