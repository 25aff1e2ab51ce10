import type { Snippet } from 'svelte';

/** One column of a table. */
export interface TableColumn<T> {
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

/** Returns a column of monospaced text. */
export function createMonoColumn<T>(
  title: string,
  text: (row: T) => string,
  options?: Partial<TableColumn<T>>,
): TableColumn<T> {
  return { title, text, isMono: true, ...options };
}

/** Returns a monospaced, right-aligned column. */
export function createNumberColumn<T>(
  title: string,
  read: (row: T) => number | string,
  options?: Partial<TableColumn<T>>,
): TableColumn<T> {
  return createMonoColumn(title, (row) => String(read(row)), { isNumeric: true, ...options });
}
