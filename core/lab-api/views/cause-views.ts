/** View types for the reasons that a step's picture gives for its result, so that it can be read without its headline. */
import type { RecordPreview } from '#core/events/sent-batch.ts';
import type { SystemNode } from './protocol-views.ts';

/** An EndTxn request that its retry overtook. */
export type LateEndCause = {
  readonly kind: 'lateEnd';
  /** `applied`: it ended a later transaction. `rejected`: it arrived during one, with an older epoch. */
  readonly outcome: 'waiting' | 'applied' | 'rejected';
  /** The protocol that the producer used, which can be older than the cluster's `transaction.version`. */
  readonly version: number;
  /** The position of its `SystemMessage`. */
  readonly seq: number;
  readonly marker: 'COMMIT' | 'ABORT';
  /** `sent` is the request's epoch, and `current` is the epoch that the coordinator compares it with. */
  readonly sent: number;
  readonly current: number;
  /** The first keys of the transaction that it was sent for and of the latest one. Null if they are unknown. */
  readonly intendedKey: string | null;
  readonly latestKey: string | null;
};

/** A recorded fact that explains a result, and the node that it is drawn in. */
export type Cause = { readonly node: SystemNode } & (
  | LateEndCause
  /** A producer's latest batch lost its ACK. The PID and the sequence number are null without idempotence. */
  | {
      readonly kind: 'lostAck';
      readonly producerId: number | null;
      readonly sequence: number | null;
      readonly isResent: boolean;
    }
  /** A request with acks=0 was lost. */
  | { readonly kind: 'unnoticedLoss' }
  /** The leader's producer state after a lost ACK. `repeated` is the retry's sequence number, once the leader has deduplicated the retry. */
  | {
      readonly kind: 'producerState';
      readonly producerId: number;
      readonly lastSequence: number;
      readonly repeated: number | null;
    }
  | { readonly kind: 'noProducerState'; readonly isDuplicated: boolean }
  /** The leader acknowledged records without storing them, because others had their sequence numbers. `record` is the first. */
  | {
      readonly kind: 'sequenceReused';
      readonly processId: string | null;
      readonly record: RecordPreview | undefined;
      readonly count: number;
    }
  /** The log ends with a tombstone. */
  | { readonly kind: 'tombstone'; readonly key: string }
  /** The number of records that the latest cleaning round removed because their key had a later one. */
  | { readonly kind: 'compacted'; readonly count: number }
);
