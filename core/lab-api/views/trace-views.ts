/**
 * View types for a transaction trace: a graph with five columns, time running downwards and edges from cause to effect.
 * A node is one event, or several identical events merged.
 */
import type { FileKind, RecordStatus } from '#core/inspect/views/log-views.ts';
import type { TraceMessageId } from './trace-messages.ts';

/** The subject of a trace: a record, or one transaction of a transactional ID. */
export type TraceTarget =
  | { readonly kind: 'record'; readonly topic: string; readonly partition: number; readonly offset: number }
  | {
      readonly kind: 'transaction';
      readonly transactionalId: string;
      readonly producerId: number;
      /** Producer epoch of the transaction's data batches. */
      readonly epoch: number;
    };

/** A column of the trace graph. */
export type TraceColumn = 'process' | 'requests' | 'coordinator' | 'partition' | 'consumer';

/** The phase of a transaction: obtaining an epoch, writing, or ending. */
export type TracePhase = 'start' | 'write' | 'end';

/** A translatable message. `key` omits the translation prefix. */
export type TraceMessage = {
  readonly key: TraceMessageId;
  readonly params: { readonly [name: string]: string | number };
};

/** The location of the bytes that a node was derived from. */
export type TraceBytesRef =
  | { readonly kind: 'frame'; readonly frame: number; readonly side: 'request' | 'response' }
  | {
      readonly kind: 'file';
      readonly topic: string;
      readonly partition: number;
      readonly segment: number;
      readonly file: Extract<FileKind, 'log' | 'txnindex' | 'snapshot'>;
      readonly position: number;
      readonly size: number;
      /** First offset of the batch, when the file is a `.log`; null otherwise. */
      readonly baseOffset: number | null;
    };

/** An event in the trace graph, or several identical events merged. */
export type TraceNode = {
  readonly id: string;
  readonly column: TraceColumn;
  readonly phase: TracePhase;
  /** Null if no timestamp is available. The node is then ordered after its causes. */
  readonly atMs: number | null;
  /** Time of the last event, if the node merges `count` identical events. */
  readonly lastAtMs: number | null;
  readonly count: number;
  readonly description: TraceMessage;
  readonly tone: 'normal' | 'signal' | 'good' | 'rejected';
  /** IDs of the nodes that caused this one. They precede it in `nodes`. */
  readonly causes: readonly string[];
  readonly bytes: readonly TraceBytesRef[];
  /** The lab process involved, if any. */
  readonly process: string | null;
  readonly topicPartition: { readonly topic: string; readonly partition: number } | null;
};

/** The trace of one transaction. `outcome` is `plain` for a non-transactional record. */
export type TransactionTraceView = {
  readonly target: TraceTarget;
  readonly transactionalId: string | null;
  /** −1 for a non-transactional record. */
  readonly producerId: number;
  /** Producer epoch of the data batches. */
  readonly epoch: number;
  readonly outcome: 'committed' | 'aborted' | 'open' | 'plain';
  /** The target record, or null if the target is a transaction. */
  readonly record: {
    readonly topic: string;
    readonly partition: number;
    readonly offset: number;
    readonly verdict: RecordStatus;
    readonly key: string | null;
    readonly value: string | null;
  } | null;
  /** ID of the node that contains the target record, or null if the target is a transaction. */
  readonly origin: string | null;
  /** The columns, each with the reason why data is missing from it, or null if it is complete. */
  readonly columns: readonly {
    readonly column: TraceColumn;
    readonly reason: TraceMessage | null;
  }[];
  /** Sorted by time, with ties in causal order. */
  readonly nodes: readonly TraceNode[];
};
