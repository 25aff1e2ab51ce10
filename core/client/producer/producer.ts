/** A key, value or header value. Strings are encoded as UTF-8. */
export type RecordData = Uint8Array | string | null;

/** A record to send. */
export interface ProducerRecord {
  readonly topic: string;
  /** Chosen by the partitioner if omitted. */
  readonly partition?: number | undefined;
  /** Milliseconds since the Unix epoch. Defaults to the current time. */
  readonly timestamp?: number | undefined;
  readonly key?: RecordData | undefined;
  readonly value?: RecordData | undefined;
  readonly headers?: readonly { readonly key: string; readonly value: RecordData }[] | undefined;
}

/** The metadata of an acknowledged record. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  /**
   * -1 if the broker returned no offset: with `acks=0`, or for a duplicate batch whose metadata is no longer cached.
   */
  readonly offset: number;
  /** The broker's timestamp if the topic uses LogAppendTime, otherwise the record's timestamp. */
  readonly timestamp: number;
  /** −1 for a null key. */
  readonly serializedKeySize: number;
  /** −1 for a null value. */
  readonly serializedValueSize: number;
}

/**
 * Receives the result of a send. On success `exception` is null; on failure the offset is -1. Callbacks for one
 * partition run in record order, and their exceptions are not propagated.
 * @see Kafka's `Callback`
 */
export type Callback = (metadata: RecordMetadata, exception: Error | null) => void;

/** A producer ID and epoch. Both are -1 until assigned. */
export interface ProducerIdAndEpoch {
  readonly producerId: number;
  readonly epoch: number;
}
