import { mergeSlices } from './batch-slices.ts';
import { type LoadedRange, LogPages, type LogPagesOptions } from './log-pages.ts';
import { buildLogRows, type LogRow } from './log-rows.ts';
import {
  detectEdges,
  findRowByOffset,
  fromScrollbar,
  getEdgePosition,
  getRenderedRows,
  getVisibleOffsets,
  movePosition,
  revealOffset,
  type ScrollLayout,
  type ScrollPosition,
  toScrollbar,
  toScrollTop,
} from './scroll-geometry.ts';

export interface LogScrollOptions extends Omit<LogPagesOptions, 'onChange'> {
  /** Returns the last stable offset if it is below the log end, otherwise null. */
  readonly lastStableOffset: () => number | null;
}

export type EdgeSide = 'top' | 'bottom';

/** Virtual scroll state of the log table: the loaded rows, the position, and whether it follows the log end. */
export class LogScroll {
  /** Row height in pixels. */
  rowHeight = $state(28);
  viewHeight = $state(0);
  /** False until the first read of the current log finishes. */
  isLoaded = $state(false);
  /** Null follows the log end. */
  #position: ScrollPosition | null = $state.raw(null);
  #loaded: LoadedRange | null = $state.raw(null);
  /** The log end offset when the table stopped following it. */
  #lastFollowedEnd = $state(0);
  readonly #options: LogScrollOptions;
  readonly #pages: LogPages;

  constructor(options: LogScrollOptions) {
    this.#options = options;
    this.#pages = new LogPages({ ...options, onChange: (loaded) => this.#setLoaded(loaded) });
  }

  readonly range = $derived.by(() => this.#options.range());

  /** The loaded batches, newest first. A large batch contains only its loaded slice. */
  readonly batches = $derived.by(() => mergeSlices(this.#loaded?.batches ?? []).toReversed());

  readonly rows: readonly LogRow[] = $derived.by(() => {
    const { unit, isNewestFirst, lastStableOffset } = this.#options;
    if (this.#loaded === null) return [];
    return buildLogRows(this.#loaded, {
      unit: unit(),
      range: this.range,
      isNewestFirst: isNewestFirst(),
      lastStableOffset: lastStableOffset(),
    });
  });

  readonly #layout: ScrollLayout = $derived.by(() => {
    const { rows: spans, range, rowHeight, viewHeight } = this;
    const isNewestFirst = this.#options.isNewestFirst();
    const loaded = this.#loaded;
    const isAtEnd = loaded !== null && loaded.to >= range.end - 1;
    const isAtStart = loaded !== null && loaded.from <= range.start;
    const [isAtFirst, isAtLast] = isNewestFirst ? [isAtEnd, isAtStart] : [isAtStart, isAtEnd];
    return { spans, isNewestFirst, range, isAtFirst, isAtLast, rowHeight, viewHeight };
  });

  /** The edge at which new rows appear. */
  get tail(): EdgeSide {
    return this.#options.isNewestFirst() ? 'top' : 'bottom';
  }

  readonly position: ScrollPosition = $derived.by(
    () => this.#position ?? getEdgePosition(this.#layout, this.tail),
  );
  readonly rendered = $derived.by(() => getRenderedRows(this.#layout, this.position));
  readonly scrollbar = $derived.by(() => toScrollbar(this.#layout, this.position));

  /** Whether every row of the log is loaded. */
  get isFullyLoaded(): boolean {
    return this.#layout.isAtFirst && this.#layout.isAtLast;
  }

  get isFollowing(): boolean {
    return this.#position === null;
  }

  /** Number of offsets appended since the table stopped following the log end. */
  get newCount(): number {
    return this.#position === null ? 0 : Math.max(0, this.range.end - this.#lastFollowedEnd);
  }

  /** Returns the index of the row that covers an offset, or -1 if it is not loaded. */
  findRowIndex(offset: number): number {
    return findRowByOffset(this.#layout, offset);
  }

  /** Clears the rows and follows the log end. Resolves when the end has loaded. */
  async restart(): Promise<void> {
    this.#position = null;
    this.isLoaded = false;
    await this.#pages.restart();
    this.isLoaded = true;
  }

  /** Reloads at the same position after the unit or order changes. */
  async reloadInPlace(): Promise<void> {
    await this.#pages.restart(this.#getViewport());
  }

  /** Reloads the visible rows after the log changes. */
  refresh(): Promise<void> {
    return this.#pages.refresh();
  }

  /** See `LogPages.prepare`. */
  prepare(...args: Parameters<LogPages['prepare']>): Promise<() => void> {
    return this.#pages.prepare(...args);
  }

  moveBy(px: number): void {
    void this.#goTo(movePosition(this.#layout, this.position, px));
  }

  moveToScrollbar(topPx: number): void {
    void this.#goTo(fromScrollbar(this.#layout, topPx, this.scrollbar.heightPx));
  }

  moveToEdge(side: EdgeSide): Promise<void> {
    return this.#goTo(getEdgePosition(this.#layout, side), side);
  }

  /** Centres an offset unless it is already visible. Resolves when it has loaded. */
  async reveal(offset: number): Promise<void> {
    const { start, end } = this.range;
    const clamped = Math.max(start, Math.min(end - 1, offset));
    const position = revealOffset(this.#layout, this.position, clamped);
    if (position !== this.position) await this.#goTo(position);
    // The loaded rows may show that the offset is too close to an edge to be centred.
    this.#clampPosition();
  }

  /** Scrolls the minimum distance that makes a loaded row fully visible. */
  scrollRowIntoView(index: number): void {
    const { rowHeight, viewHeight } = this;
    const y = index * rowHeight - toScrollTop(this.#layout, this.position);
    if (y < 0) this.moveBy(y);
    else if (y + rowHeight > viewHeight) this.moveBy(y + rowHeight - viewHeight);
  }

  follow(): void {
    void this.moveToEdge(this.tail);
  }

  /** Corrects the position after the viewport height changes. */
  handleResize(): void {
    this.#clampPosition();
  }

  #goTo(position: ScrollPosition, side?: EdgeSide): Promise<void> {
    const edge = detectEdges(this.#layout, position);
    const isAtTail = side === this.tail || (this.tail === 'top' ? edge.isTop : edge.isBottom);
    if (this.#position === null) this.#lastFollowedEnd = this.range.end;
    this.#position = isAtTail ? null : position;
    return this.#pages.setViewport(this.#getViewport());
  }

  #getViewport(): Parameters<LogPages['setViewport']>[0] {
    const { low, high } = getVisibleOffsets(this.#layout, this.position);
    const anchorOffset = this.#options.isNewestFirst() ? high : low;
    return { low, high, anchorOffset, isAtTail: this.#position === null };
  }

  #setLoaded(loaded: LoadedRange | null): void {
    this.#loaded = loaded;
    if (loaded !== null) this.#clampPosition();
  }

  /** Clamps the position to the table's known edges and loads any rows that this exposes. */
  #clampPosition(): void {
    const position = this.#position;
    if (position === null) return;
    const clamped = movePosition(this.#layout, position, 0);
    if (clamped.offset === position.offset && clamped.shiftPx === position.shiftPx) return;
    void this.#goTo(clamped);
  }
}
