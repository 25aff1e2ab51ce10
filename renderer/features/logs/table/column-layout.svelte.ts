/** Chooses the columns of the log table that have room, their widths and their labels. Widths are in monospace characters. */
import { COLUMNS, type FitLabel, fitText, Labels } from '../../../drawings/labels/labels.ts';
import { measureText } from '../../../drawings/marks/text-width.ts';
import { formatDateTime, isDate } from '../../../i18n/format-units.ts';
import type { TableColumn } from '../../../ui/table/table-column.ts';
import { type DataRow, getRowTimestamp, isDataRow, type LogRow } from '../paging/log-rows.ts';

/** A column of the log table. */
export interface LogColumn extends TableColumn<DataRow> {
  /** The width down to which its texts may be shortened. By default they stay whole. A custom cell has exactly this width. */
  readonly minWidth?: number;
  /** The kind of its labels. Without one, a text only loses its end. */
  readonly labelKind?: 'content' | 'name' | undefined;
  /** Whether it appears only if room remains after the other columns are whole. */
  readonly isOptional?: boolean;
  /** Returns a text for an empty cell, which is shown only if it fits. */
  readonly note?: (row: DataRow) => string;
}

const PADDING = 2;
const SCROLLBAR = 2.1;
const NOTE_WIDTH = 19;
/** The header uses a smaller font. */
const HEADER_STYLE = { size: COLUMNS.size * 0.95, font: 'ui' } as const;
/** The share of the free width that a key gets if the value is too long as well. */
const NARROW_SHARE = 0.28;
/** The labels' words are final once they have been chosen from this many rows. */
const SAMPLE_ROWS = 200;

const sum = (widths: Iterable<number>) => [...widths].reduce((total, width) => total + width + PADDING, 0);

/** The layout of one list of rows. So that scrolling does not make it flicker, it never forgets a row that it has measured. */
export class ColumnLayout {
  /** Whether the rows so far are of more than one local day. */
  hasDates = $state(false);
  #day: string | undefined;
  /** The width of the longest text, by the column's title. */
  #needs: Readonly<Record<string, number>> = $state.raw({});
  #labels: Readonly<Record<string, FitLabel>> = $state.raw({});
  #sampleSize = 0;

  /** Chooses the labels' words from the first rows that were loaded. */
  sample(columns: readonly LogColumn[], loaded: readonly LogRow[], isNewestFirst: boolean): void {
    if (this.#sampleSize >= SAMPLE_ROWS) return;
    const all = loaded.filter(isDataRow);
    const rows = isNewestFirst ? all.slice(0, SAMPLE_ROWS) : all.slice(-SAMPLE_ROWS);
    this.#sampleSize = rows.length;
    this.#labels = Object.fromEntries(
      columns.flatMap(({ title, text, labelKind }) =>
        labelKind ? [[title, new Labels(rows.map(text).filter(Boolean), labelKind).fit]] : [],
      ),
    );
    this.measure(columns, rows);
  }

  /** Widens the columns for these rows. */
  measure(columns: readonly LogColumn[], rows: readonly DataRow[]): void {
    for (const timestampMs of rows.map(getRowTimestamp).filter(isDate)) {
      const [day] = formatDateTime(timestampMs).split(' ');
      this.#day ??= day;
      this.hasDates ||= day !== this.#day;
    }
    for (const { title, text, cell, minWidth = 0 } of columns) {
      let need = this.#needs[title] ?? (cell ? minWidth : measureText(title, HEADER_STYLE));
      if (!cell) for (const row of rows) need = Math.max(need, measureText(text(row), COLUMNS));
      if (need !== this.#needs[title]) this.#needs = { ...this.#needs, [title]: need };
    }
  }

  /** Returns the columns that a table of `widthPx` shows, with CSS widths and with texts that fit them. */
  arrange(columns: readonly LogColumn[], widthPx: number, characterPx: number): TableColumn<DataRow>[] {
    const widths = this.#divide(columns, widthPx / characterPx - SCROLLBAR);
    return columns.flatMap((column) => {
      const width = widths.get(column);
      if (width === undefined) return [];
      const shorten = this.#labels[column.title] ?? fitText;
      const label = (row: DataRow) => {
        const whole = column.text(row);
        if (whole !== '') return shorten(whole, width, COLUMNS) || '…';
        const note = column.note?.(row) ?? '';
        return measureText(note, COLUMNS) <= width ? note : '';
      };
      const text = column.minWidth === undefined ? column.text : label;
      return { ...column, text, width: `${Math.ceil((width + PADDING) * characterPx)}px` };
    });
  }

  #divide(columns: readonly LogColumn[], room: number): Map<LogColumn, number> {
    const getNeed = ({ title }: LogColumn) => this.#needs[title] ?? 0;
    const getMin = (column: LogColumn) => Math.min(getNeed(column), column.minWidth ?? Infinity);
    const widths = new Map(columns.filter((each) => !each.isOptional).map((each) => [each, getNeed(each)]));
    // Each width is rounded up to a whole pixel.
    const getFree = () => room - sum(widths.values()) - widths.size / 10;
    const wide = columns.find(({ isWide }) => isWide);
    if (wide === undefined) return widths;
    for (const column of columns) {
      const width = widths.get(column);
      if (width === undefined || column === wide) continue;
      const share = (getFree() + width + getNeed(wide)) * NARROW_SHARE;
      widths.set(column, Math.min(width, Math.max(getMin(column), share, width + getFree())));
    }
    for (const column of columns.filter(({ isOptional }) => isOptional)) {
      // A note matters less than a column of labels, but more than the other optional columns.
      const reserved = wide.note && !column.labelKind ? Math.max(0, NOTE_WIDTH - getNeed(wide)) : 0;
      if (getFree() < getMin(column) + PADDING + reserved) break;
      widths.set(column, Math.min(getNeed(column), getFree() - PADDING));
    }
    return widths.set(wide, Math.max(getMin(wide), getNeed(wide) + getFree()));
  }
}
