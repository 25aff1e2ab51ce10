/** One line of a key-value list. */
export interface KeyValueRow {
  readonly key: string;
  readonly label: string;
  /** Null if unknown, in which case `reason` is shown. */
  readonly value: string | null;
  readonly reason?: string | undefined;
  readonly isMono?: boolean;
  readonly isCopied?: boolean;
  /** Renders the value as a link. */
  readonly onOpen?: (() => void) | undefined;
}
