import type { ResendConfidence } from './sequence-views.ts';

/** A place in a log. `partition` is a name such as `orders-0`. */
type LogPosition = { readonly partition: string; readonly offset: number };
/** `count` is a number of records. */
type Records = LogPosition & { readonly count: number };

/** What became of a client's latest write or transaction. */
export type WriteOutcome =
  /** Sent with acks=0. `cause` is the request's loss or rejection, or the removal of a copy that a leader had appended. */
  | {
      readonly name: 'recordsLost';
      readonly count: number;
      readonly cause: 'network' | 'rejected' | 'removed';
    }
  | (Records & { readonly name: 'lostInFailover' | 'ackLost' | 'storedLate' | 'stored' | 'retried' })
  | (LogPosition & { readonly name: 'duplicated'; readonly evidence: ResendConfidence })
  | (LogPosition & { readonly name: 'deduplicated'; readonly sequence: number })
  /** The position is that of the marker. */
  | (LogPosition & { readonly name: 'committed' | 'aborted'; readonly cause: string })
  /** A processor's output is committed, is in an open transaction, or was written again without one. */
  | {
      readonly name: 'processed' | 'reprocessing' | 'outputDuplicated';
      /** The input topic. */
      readonly topic: string;
      /** The number of Fetch responses that delivered the same input record. */
      readonly readCount: number;
    }
  | { readonly name: 'rejected' | 'lateRejected'; readonly errorCode: number }
  | { readonly name: 'sendFailed'; readonly error: string }
  /** `overtaken` and `late…` concern an EndTxn request that was held until after its retry. */
  | { readonly name: 'requestLost' | 'overtaken' | 'lateApplied' | 'lateIgnored' };
