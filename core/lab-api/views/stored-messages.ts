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
  readonly words: StoredRecordSummary;
  /** Indented JSON that keeps 64-bit integers exact. Null if the data is null or cannot be decoded. */
  readonly key: string | null;
  readonly value: string | null;
};
