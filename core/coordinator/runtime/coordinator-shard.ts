/** The offset, timestamp and producer of a replayed record. */
export interface ReplayContext {
  readonly offset: number;
  /** ms since the Unix epoch. */
  readonly timestampMs: number;
  /** −1 outside a transaction. */
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** A serialised record. A null value is a tombstone. */
export interface EncodedRecord {
  readonly key: Buffer;
  readonly value: Buffer | null;
}

/** The marker of a transaction that wrote to this partition. */
export interface TransactionEnd {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly commit: boolean;
  readonly coordinatorEpoch: number;
}

/**
 * The records to append and the response to return after the append. With no records, nothing is written.
 * @see Kafka's `CoordinatorResult`
 */
export interface CoordinatorResult<R, A> {
  readonly records: readonly R[];
  readonly response: A;
  /** Makes the batch transactional. */
  readonly producer?: { readonly producerId: number; readonly producerEpoch: number };
}

/**
 * The coordinator state of one partition: a state machine driven by decoded records of type `R`.
 *
 *   request:    handler → append records → replay records → wait for the high watermark → respond
 *   election:   read log → replay records → onLoaded
 *
 * Handlers only read state; `replay` changes it and never rejects a record. The log therefore matches the in-memory
 * state at any crash (ADR 0009).
 * @see Kafka's `CoordinatorShard`
 */
export interface CoordinatorShard<R> {
  /**
   * Serialises a record.
   * @throws {RangeError} If the record's version cannot represent its contents.
   */
  encode(record: R): EncodedRecord;
  /**
   * Deserialises a record.
   * @returns Undefined for an unknown record type, which is skipped.
   * @throws {RangeError} If the record is malformed. The partition then fails to load.
   */
  decode(key: Buffer, value: Buffer | null): R | undefined;
  /** Applies a record that is in the log. */
  replay(record: R, context: ReplayContext): void;
  /** Applies a marker that is in the log. Only topics that hold transactional batches need it. */
  replayTransactionEnd?(end: TransactionEnd, offset: number): void;
  /** Called after the log is replayed, before the first request. */
  onLoaded(): void;
  /** Called when the broker loses leadership of the partition or the coordinator stops. */
  onUnloaded(): void;
}
