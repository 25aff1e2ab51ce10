import { requireNonNull } from '#core/base/assert.ts';
import type { LogSegment } from './log-segment.ts';

/**
 * The segments of a log, ordered by base offset. A loaded log has at least one, and the last is active.
 * @see Kafka's `LogSegments`
 */
export class LogSegments {
  readonly #segments: LogSegment[] = [];

  get count(): number {
    return this.#segments.length;
  }

  get first(): LogSegment {
    return requireNonNull(this.#segments[0], 'first segment');
  }

  get active(): LogSegment {
    return requireNonNull(this.#segments[this.#segments.length - 1], 'active segment');
  }

  /** Total size of the `.log` files. */
  get sizeBytes(): number {
    let size = 0;
    for (const segment of this.#segments) size += segment.size;
    return size;
  }

  /** Returns a copy, so that segments can be removed during iteration. */
  all(): LogSegment[] {
    return [...this.#segments];
  }

  baseOffsets(): Set<number> {
    return new Set(this.#segments.map((segment) => segment.baseOffset));
  }

  /** Adds a segment. Its base offset must be unique. */
  add(segment: LogSegment): void {
    this.#segments.splice(this.#floorIndex(segment.baseOffset) + 1, 0, segment);
  }

  remove(segment: LogSegment): void {
    const index = this.#segments.indexOf(segment);
    if (index >= 0) this.#segments.splice(index, 1);
  }

  /** Returns the segment that follows `segment`, if any. */
  after(segment: LogSegment): LogSegment | undefined {
    return this.#segments[this.#floorIndex(segment.baseOffset) + 1];
  }

  /** Returns the segments starting with the one that contains `offset`, or all if it is below the first. */
  from(offset: number): LogSegment[] {
    return this.#segments.slice(Math.max(0, this.#floorIndex(offset)));
  }

  /**
   * Returns the segments that overlap the offsets `from` (inclusive) to `end` (exclusive).
   * @see Kafka's `LogSegments.values`
   */
  between(from: number, end: number): LogSegment[] {
    return from >= end ? [] : this.from(from).filter((segment) => segment.baseOffset < end);
  }

  /** Returns the inactive segments starting with the one that contains `from`. */
  inactiveFrom(from: number): LogSegment[] {
    return this.between(from, this.active.baseOffset);
  }

  #floorIndex(offset: number): number {
    // Fast path: most lookups are for the active segment.
    const last = this.#segments.length - 1;
    if (last < 0 || offset >= (this.#segments[last] as LogSegment).baseOffset) return last;
    let low = 0;
    let high = last;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#segments[middle] as LogSegment).baseOffset <= offset) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
