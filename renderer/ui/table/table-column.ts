import type { Snippet } from 'svelte';

/** One column of a table. */
export interface TableColumn<T> {
  readonly id: string;
  readonly title: string;
  /** Returns the cell's plain text. */
  readonly text: (row: T) => string;
  /** Custom content rendered instead of `text`. */
  readonly cell?: Snippet<[T]> | undefined;
  readonly isNumeric?: boolean;
  readonly isMono?: boolean;
  readonly isDim?: boolean;
  /** Whether the column fills the remaining width in a fixed layout. */
  readonly isWide?: boolean;
  /** CSS width. */
  readonly width?: string;
}
