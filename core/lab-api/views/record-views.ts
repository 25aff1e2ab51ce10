import type { StoredContents } from './stored-messages.ts';

/** A key, value or header value, possibly truncated. */
export type ContentView = {
  /** `hex` (two digits per byte) if the bytes are not valid UTF-8. */
  readonly form: 'text' | 'hex';
  readonly text: string;
  readonly sizeBytes: number;
  readonly shownBytes: number;
};

/** The contents of a record. A null key or value is null in the record itself. */
export type RecordContentsView = {
  readonly offset: number;
  readonly key: ContentView | null;
  readonly value: ContentView | null;
  readonly headers: readonly { readonly key: string; readonly value: ContentView | null }[];
  /** The decoded contents, for records of internal topics. */
  readonly stored?: StoredContents | undefined;
};
