import type { BatchView } from '#core/inspect/views/log-views.ts';
import { refreshFailures } from '../../../app/connection/refresh-failures.ts';
import { getLoadedRange, splitSlice } from './batch-slices.ts';

/** The range parameters of a `logs.batches` call. */
export interface BatchRangeQuery {
  readonly fromOffset: number;
  readonly direction: 'up' | 'down';
  readonly recordsMax: number;
  /** With `batches`, `recordsMax` counts batches and records are omitted. Defaults to `records`. */
  readonly unit?: 'records' | 'batches';
}

/** Whether each table row is a record or a batch. */
export type PageUnit = 'records' | 'batches';

/** Offsets from `start`, inclusive, to `end`, exclusive. */
export interface LogBounds {
  readonly start: number;
  readonly end: number;
}

/** The visible part of a log. */
export interface LogViewport {
  /** Lowest visible offset. */
  readonly low: number;
  readonly high: number;
  /** The offset to start reading from if nothing visible is loaded. */
  readonly anchorOffset: number;
  /** Whether the viewport follows the log end. */
  readonly isAtTail: boolean;
}

/**
 * The loaded batches that overlap `from` to `to`, inclusive, oldest first. A large batch appears as consecutive slices.
 */
export interface LoadedRange {
  readonly batches: readonly BatchView[];
  readonly from: number;
  readonly to: number;
}

export interface LogPagesOptions {
  /** Reads batches. A failure keeps the loaded rows and is reported in `refreshFailures`. */
  readonly read: (range: BatchRangeQuery) => Promise<readonly BatchView[]>;
  /** Returns the log's current offset range. */
  readonly range: () => LogBounds;
  readonly unit: () => PageUnit;
  readonly isNewestFirst: () => boolean;
  readonly onChange: (range: LoadedRange | null) => void;
}

/** Rows per read. */
const PAGE_ROWS = 300;
/** The next page loads when fewer rows than this remain beyond the viewport. */
const MARGIN_ROWS = 100;
/** Slices are split to this size so that distant rows can be evicted. */
const SLICE_ROWS = 100;
/** Maximum number of rows cached outside the viewport. */
const CACHED_ROWS_MAX = 1200;

interface PageRead {
  readonly kind: 'replace' | 'extend';
  readonly range: BatchRangeQuery;
  /** The log end offset when the read was requested. */
  readonly end: number;
}

const TAIL_VIEWPORT: LogViewport = { low: 0, high: 0, anchorOffset: 0, isAtTail: true };

/**
 * Loads the batches around the viewport in a log of any length. Only one read runs at a time, always for the latest
 * viewport, so ranges that the user scrolls past are not loaded.
 */
export class LogPages {
  readonly #options: LogPagesOptions;
  #loaded: LoadedRange | null = null;
  #viewport: LogViewport = TAIL_VIEWPORT;
  #isStale = false;
  /** Whether the viewport or the log has changed since the last call of `#planRead`. */
  #hasChanged = false;
  /** Incremented on restart to invalidate the read in flight. */
  #generation = 0;
  #reading: Promise<void> | undefined;

  constructor(options: LogPagesOptions) {
    this.#options = options;
  }

  get range(): LoadedRange | null {
    return this.#loaded;
  }

  /** Clears the cache after the log, order or unit changes, and loads a viewport (by default the log end). */
  restart(viewport: LogViewport = TAIL_VIEWPORT): Promise<void> {
    this.#generation++;
    refreshFailures.delete(this);
    this.#isStale = false;
    this.#set(null);
    return this.setViewport(viewport);
  }

  /** Moves the viewport. Resolves when the visible rows and a margin have loaded or failed to load. */
  setViewport(viewport: LogViewport): Promise<void> {
    this.#viewport = viewport;
    return this.#ensureReadLoop();
  }

  /** Reloads the viewport after the log changes. Resolves like `setViewport`. */
  refresh(): Promise<void> {
    this.#isStale = true;
    return this.#ensureReadLoop();
  }

  /** Reads the viewport of the log at another position in its history, and returns the function that shows it. */
  async prepare(bounds: LogBounds, read: LogPagesOptions['read']): Promise<() => void> {
    const task = { ...this.#planViewportRead(bounds), end: bounds.end };
    const batches = bounds.end > bounds.start ? await read(task.range) : null;
    return () => {
      this.#generation++;
      if (batches === null) this.#set(null);
      else this.#cache(toLoadedRange(task, batches, bounds));
      // A page ends at a batch, so it can leave rows of the viewport to load, such as an offset gap at the log start.
      void this.#ensureReadLoop();
    };
  }

  #ensureReadLoop(): Promise<void> {
    this.#hasChanged = true;
    this.#reading ??= this.#readLoop().finally(() => {
      this.#reading = undefined;
      if (this.#hasChanged) void this.#ensureReadLoop();
    });
    return this.#reading;
  }

  async #readLoop(): Promise<void> {
    for (let task = this.#planRead(); task !== null; task = this.#planRead()) {
      const generation = this.#generation;
      const viewport = this.#viewport;
      this.#isStale = false;
      let batches: readonly BatchView[];
      try {
        batches = await this.#options.read(task.range);
        refreshFailures.delete(this);
      } catch (error) {
        if (generation !== this.#generation) continue;
        refreshFailures.set(this, { error, retry: () => this.refresh() });
        return;
      }
      if (generation !== this.#generation) continue;
      const page = toLoadedRange(task, batches, this.#options.range());
      if (task.kind === 'extend' && this.#loaded !== null) this.#cache(mergeRanges(this.#loaded, page));
      else if (this.#overlapsViewport(page)) this.#cache(page);
      else if (viewport === this.#viewport) {
        // A retry would return the same batches unless the log has changed. That retry runs in a new loop, so that
        // callers do not wait indefinitely on a log that grows during every read.
        if (viewport.isAtTail) this.#cache(page);
        this.#hasChanged ||= task.end !== this.#options.range().end;
        return;
      }
    }
  }

  #overlapsViewport({ from, to }: LoadedRange): boolean {
    const { low, high, isAtTail } = this.#clampViewport();
    return isAtTail ? to >= this.#options.range().end - 1 : from <= high && to >= low;
  }

  /** Returns the viewport clamped to a range, by default the log's current one. */
  #clampViewport({ start, end } = this.#options.range()): LogViewport {
    const clamp = (offset: number) => Math.max(start, Math.min(end - 1, offset));
    const { low, high, anchorOffset, isAtTail } = this.#viewport;
    return { low: clamp(low), high: clamp(high), anchorOffset: clamp(anchorOffset), isAtTail };
  }

  #planRead(): PageRead | null {
    this.#hasChanged = false;
    const { start, end } = this.#options.range();
    if (end <= start) {
      refreshFailures.delete(this);
      if (this.#loaded !== null) this.#set(null);
      return null;
    }
    const loaded = this.#loaded;
    if (loaded === null || !this.#overlapsViewport(loaded) || (this.#isStale && this.#viewport.isAtTail))
      return this.#planViewportRead({ start, end });
    if (this.#isStale) {
      const near = this.#trim(loaded, MARGIN_ROWS);
      return this.#createRead('replace', near.from, 'up', Math.max(PAGE_ROWS, this.#countRows(near.batches)));
    }
    return this.#planExtension(loaded);
  }

  #planViewportRead(bounds: LogBounds): PageRead {
    const { anchorOffset, isAtTail } = this.#clampViewport(bounds);
    const direction = isAtTail || this.#options.isNewestFirst() ? 'down' : 'up';
    return this.#createRead('replace', isAtTail ? bounds.end - 1 : anchorOffset, direction, PAGE_ROWS);
  }

  /** Plans a read for the side with fewer rows beyond the viewport. Returns null if both sides have enough. */
  #planExtension(loaded: LoadedRange): PageRead | null {
    const { start, end } = this.#options.range();
    const below = loaded.from <= start ? Infinity : this.#countRowsBelow(loaded);
    const above = loaded.to >= end - 1 ? Infinity : this.#countRowsAbove(loaded);
    if (Math.min(below, above) >= MARGIN_ROWS) return null;
    return below <= above
      ? this.#createRead('extend', loaded.from - 1, 'down', PAGE_ROWS)
      : this.#createRead('extend', loaded.to + 1, 'up', PAGE_ROWS);
  }

  #createRead(
    kind: PageRead['kind'],
    fromOffset: number,
    direction: 'up' | 'down',
    recordsMax: number,
  ): PageRead {
    const unit = this.#options.unit();
    return { kind, range: { fromOffset, direction, recordsMax, unit }, end: this.#options.range().end };
  }

  #cache(loaded: LoadedRange): void {
    this.#set(this.#trim(loaded, CACHED_ROWS_MAX / 2));
  }

  /** Trims a range to at most `marginRows` rows on each side of the viewport. */
  #trim(loaded: LoadedRange, marginRows: number): LoadedRange {
    const { batches } = loaded;
    let first = 0;
    for (let below = this.#countRowsBelow(loaded); below > marginRows; first++)
      below -= this.#countRowsAt(batches, first);
    let end = batches.length;
    for (let above = this.#countRowsAbove(loaded); above > marginRows; end--)
      above -= this.#countRowsAt(batches, end - 1);
    if (first === 0 && end === batches.length) return loaded;
    return {
      batches: batches.slice(first, end),
      from: first === 0 ? loaded.from : getFirstOffset(batches[first], loaded.from),
      to: end === batches.length ? loaded.to : getLastOffset(batches[end - 1], loaded.to),
    };
  }

  #countRowsBelow({ batches }: LoadedRange): number {
    const low = this.#viewport.isAtTail ? this.#estimateTailStart(batches) : this.#viewport.low;
    return this.#countRows(batches.filter((batch) => getLoadedRange(batch).to < low));
  }

  #countRowsAbove({ batches }: LoadedRange): number {
    if (this.#viewport.isAtTail) return 0;
    return this.#countRows(batches.filter((batch) => getLoadedRange(batch).from > this.#viewport.high));
  }

  /** Estimates the lowest visible offset at the log end, assuming `MARGIN_ROWS` rows per screen. */
  #estimateTailStart(batches: readonly BatchView[]): number {
    let rows = 0;
    const lowest = batches.findLast((batch) => {
      rows += this.#countBatchRows(batch);
      return rows >= MARGIN_ROWS;
    });
    return getFirstOffset(lowest, 0);
  }

  #countRows(batches: readonly BatchView[]): number {
    return batches.reduce((sum, batch) => sum + this.#countBatchRows(batch), 0);
  }

  #countRowsAt(batches: readonly BatchView[], index: number): number {
    const batch = batches[index];
    return batch === undefined ? Infinity : this.#countBatchRows(batch);
  }

  #countBatchRows({ recordCount, records, slice }: BatchView): number {
    if (this.#options.unit() === 'batches') return 1;
    return Math.max(1, slice === undefined ? recordCount : records.length);
  }

  #set(loaded: LoadedRange | null): void {
    this.#loaded = loaded;
    this.#options.onChange(loaded);
  }
}

/** Converts a response to the range it covers. An empty response covers the rest of the log in the read direction. */
function toLoadedRange(
  { range: { fromOffset, direction }, end }: PageRead,
  response: readonly BatchView[],
  { start }: LogBounds,
): LoadedRange {
  const oldestFirst = direction === 'down' ? response.toReversed() : response;
  const batches = oldestFirst.flatMap((batch) => splitSlice(batch, SLICE_ROWS));
  const lowest = batches[0];
  const highest = batches.at(-1);
  return direction === 'down'
    ? {
        batches,
        from: getFirstOffset(lowest, Math.min(fromOffset, start)),
        to: Math.max(fromOffset, getLastOffset(highest, fromOffset)),
      }
    : {
        batches,
        from: Math.min(fromOffset, getFirstOffset(lowest, fromOffset)),
        to: getLastOffset(highest, Math.max(fromOffset, end - 1)),
      };
}

function getFirstOffset(batch: BatchView | undefined, fallback: number): number {
  return batch === undefined ? fallback : getLoadedRange(batch).from;
}

function getLastOffset(batch: BatchView | undefined, fallback: number): number {
  return batch === undefined ? fallback : getLoadedRange(batch).to;
}

/** Merges two adjacent ranges. */
function mergeRanges(a: LoadedRange, b: LoadedRange): LoadedRange {
  const [low, high] = a.from <= b.from ? [a, b] : [b, a];
  return {
    batches: [...low.batches, ...high.batches.filter((batch) => getLoadedRange(batch).from > low.to)],
    from: low.from,
    to: Math.max(low.to, high.to),
  };
}
