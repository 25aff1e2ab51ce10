import type { BatchView } from '../views/log-views.ts';

/** Limits the total batch size of a page, to bound memory use. */
const PAGE_BYTES_MAX = 64 * 1024 * 1024;

interface PageBufferOptions {
  /** Page size, in `unit`. */
  readonly sizeMax: number;
  /** If true, keeps the last batches that fit instead of the first. */
  readonly isDown: boolean;
  readonly unit: 'records' | 'batches';
}

/** Returns how much a batch counts towards the page size. A batch without records counts as one row. */
export function countPageRows(
  { recordCount, records, slice }: BatchView,
  unit: 'records' | 'batches',
): number {
  return unit === 'batches' ? 1 : Math.max(1, slice === undefined ? recordCount : records.length);
}

/**
 * Collects one page of batches during a scan: the first that fit when paging forwards, the last when paging backwards.
 */
export class PageBuffer {
  readonly #options: PageBufferOptions;
  #batches: BatchView[] = [];
  #first = 0;
  #size = 0;
  #bytes = 0;

  constructor(options: PageBufferOptions) {
    this.#options = options;
  }

  get batches(): readonly BatchView[] {
    return this.#batches.slice(this.#first);
  }

  /** True if no more batches fit. Always false when paging backwards. */
  get isFull(): boolean {
    return !this.#options.isDown && (this.#size >= this.#options.sizeMax || this.#bytes > PAGE_BYTES_MAX);
  }

  /** Remaining capacity in records or batches, at least 1. */
  get remaining(): number {
    return Math.max(1, this.#options.sizeMax - this.#size);
  }

  add(batch: BatchView): void {
    const { isDown, unit, sizeMax } = this.#options;
    this.#batches.push(batch);
    this.#size += countPageRows(batch, unit);
    this.#bytes += batch.size;
    if (!isDown) return;
    // Evict the oldest batch while the page is full without it or exceeds the byte limit.
    for (;;) {
      const oldest = this.#batches[this.#first];
      if (oldest === undefined || oldest === batch) break;
      const size = this.#size - countPageRows(oldest, unit);
      if (size < sizeMax && this.#bytes <= PAGE_BYTES_MAX) break;
      this.#size = size;
      this.#bytes -= oldest.size;
      this.#first++;
    }
    if (this.#first <= 1024) return;
    this.#batches = this.#batches.slice(this.#first);
    this.#first = 0;
  }
}
