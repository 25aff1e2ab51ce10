/** Decoded batches and records, before their transaction status is known. */

import type { Message } from '#core/base/message.ts';

/** A decoded record with its absolute offset and the timestamp that a consumer sees. */
export interface InspectedRecord {
  readonly offset: number;
  /** In ms; −1 when it has none. */
  readonly timestamp: number;
  /** −1 without a producer id, and for control records. */
  readonly sequence: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[];
}

/** A decoded batch or legacy message, with its records. */
export interface InspectedBatch {
  /** Base offset of the segment. */
  readonly segment: number;
  /** Byte position in the `.log`. */
  readonly position: number;
  readonly size: number;
  readonly magic: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
  /** Record count from the header; 0 if compaction emptied the batch. */
  readonly count: number;
  readonly codec: string;
  readonly timestampType: 'CreateTime' | 'LogAppendTime' | 'NoTimestampType';
  readonly maxTimestamp: number;
  readonly leaderEpoch: number;
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
  readonly transactional: boolean;
  readonly control: boolean;
  readonly deleteHorizonMs: number | null;
  readonly records: readonly InspectedRecord[];
}

/** A validated batch whose records are decoded on iteration. */
export interface LazyBatch extends Omit<InspectedBatch, 'records'> {
  records(): Iterable<InspectedRecord>;
}

/** The position at which reading a segment failed, and the reason. */
export interface SegmentReadFailure {
  readonly file: string;
  /** Byte position of the first byte that could not be used. */
  readonly position: number;
  readonly reason: Message;
}
