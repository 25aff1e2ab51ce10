/** Previews and full contents of records. */
import type { Message } from '#core/base/message.ts';
import type { RemovalCause } from '#core/base/removal-cause.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';

export type RecordView = {
  readonly offset: number;
  readonly timestampMs: number;
  /** A preview, as text or as hex with a `0x` prefix. Display it with `formatContent`. */
  readonly key: string | null;
  readonly value: string | null;
  /** True if its cut previews equal those of a neighbour only if the whole contents do. */
  readonly isCompared?: boolean | undefined;
  /** A decoded summary, for records of internal topics. */
  readonly stored?: StoredRecordSummary | undefined;
  readonly keySize: number;
  readonly valueSize: number;
  /** The first 16 headers, with previews of their values. */
  readonly headers: readonly (readonly [string, string | null])[];
  /** The number of further headers, if any. */
  readonly omittedHeaders?: number;
  readonly sequence: number;
  /** Set at an earlier position if one of these has since removed it. Its sizes are then −1, as is its time unless its batch has no other record. */
  readonly removedBy?: readonly RemovalCause[] | undefined;
};

/** A record of an earlier position whose time is unknown, because it has since been removed. */
export type UntimedRecord = { readonly offset: number; readonly removedBy: readonly RemovalCause[] };

/** A key, value or header value, possibly truncated. */
export type ContentView = {
  /** `hex` (two digits per byte) if the bytes are not valid UTF-8, begin with zero or read as an integer. */
  readonly form: 'text' | 'hex';
  readonly text: string;
  readonly sizeBytes: number;
  readonly shownBytes: number;
  readonly decoded?: DecodedPayload | undefined;
};

/** A key or value in a recognised binary format. */
export type DecodedPayload = {
  /** The schema ID, or Kafka's name for the record type. */
  readonly label: string;
  /** Null if only the label is known. */
  readonly json: string | null;
};

/** A record that contains the text of a search. */
export type SearchMatch = Readonly<TopicPartition> &
  Pick<RecordView, 'offset' | 'key' | 'value'> & {
    readonly verdict: 'plain' | 'open' | 'committed' | 'aborted';
    readonly field: 'key' | 'value' | 'header';
    /** The text around the match. */
    readonly excerpt: string;
  };

/** The result of a text search, in partition and offset order. */
export type SearchView = {
  readonly matches: readonly SearchMatch[];
  /** True if there are more matches. */
  readonly isTruncated: boolean;
  /** The partitions that could not be searched completely. */
  readonly failures: readonly (Readonly<TopicPartition> & { readonly reason: Message })[];
  /** The notes on the copies that `inspect --search` read. See `PartitionCopy`. */
  readonly notes?: readonly Message[];
};

/** The contents of a record. `key` or `value` is null only if it is null in the stored record. */
export type RecordContentsView = {
  readonly offset: number;
  readonly key: ContentView | null;
  readonly value: ContentView | null;
  readonly headers: readonly { readonly key: string; readonly value: ContentView | null }[];
  /** The time from which compaction can remove the tombstones of the record's batch, if a compaction has set one. */
  readonly deleteHorizonMs?: number | undefined;
  /** The decoded contents, for records of internal topics. */
  readonly stored?: StoredContents | undefined;
};

/** ID of a message that summarises an internal topic record. The renderer translates it under `stored.…`. */
export type StoredMessageId =
  | 'key.transaction'
  | 'key.offset'
  | 'key.group'
  | 'key.groupRecord'
  | 'key.memberRecord'
  | 'key.pattern'
  | 'key.unknownType'
  | 'key.unreadable'
  | 'value.transaction'
  | 'value.offset'
  | 'value.offsetMetadata'
  | 'value.group'
  | 'value.emptyGroup'
  | 'value.fields'
  | 'value.tombstone'
  | 'value.unknownVersion'
  | 'value.unreadable';

/** The full translation key of a record summary. */
export type StoredMessageKey = `stored.${StoredMessageId}`;

/** A translatable summary of a key or value. */
export type StoredMessage = {
  readonly key: StoredMessageKey;
  readonly params: { readonly [name: string]: string | number };
};

/** Summaries of a record's key and value. `value` is null if the key does not identify the value's schema. */
export type StoredRecordSummary = { readonly key: StoredMessage; readonly value: StoredMessage | null };

/** A record of an internal topic, decoded. */
export type StoredContents = {
  readonly summary: StoredRecordSummary;
  /** Indented JSON that keeps 64-bit integers exact. Null if the data is null or cannot be decoded. */
  readonly key: string | null;
  readonly value: string | null;
};

/** One record of __transaction_state, decoded. */
export type TransactionRecordView = {
  readonly partition: number;
  readonly offset: number;
  readonly timestampMs: number;
  readonly transactionalId: string;
  readonly version: number;
  /** Null for a tombstone. */
  readonly value: {
    readonly state: string;
    readonly producerId: number;
    readonly previousProducerId: number;
    readonly nextProducerId: number;
    readonly producerEpoch: number;
    readonly timeoutMs: number;
    readonly partitions: readonly string[];
    readonly lastUpdateMs: number;
    readonly startedAtMs: number;
    readonly clientTransactionVersion: number;
  } | null;
};
