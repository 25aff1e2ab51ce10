import type { BatchView } from '#core/inspect/views/log-views.ts';
import { LiveView } from '../../../app/connection/live-view.svelte.ts';
import { getLoadedRange } from './batch-slices.ts';
import type { LogPagesOptions } from './log-pages.ts';

const INITIAL_RECORDS = 500;
const PAGE_RECORDS = 1500;
const RECORDS_MAX = 5000;
/** The number of already loaded records to keep when the newest are evicted to make room for older ones. */
const OVERLAP_RECORDS = 120;
const REFRESH_INTERVAL_MS = 200;

type FilteredLogOptions = Pick<LogPagesOptions, 'read' | 'range'>;

/** Loads the records that a filter searches: the newest in a partition, then older pages on demand. */
export class FilteredLog {
  /** Newest first. */
  readonly batches: LiveView<readonly BatchView[]>;
  readonly #options: FilteredLogOptions;
  #recordsMax = $state(INITIAL_RECORDS);
  /** The offset to read backwards from. Null follows the log end. */
  #readFrom: number | null = $state(null);

  constructor(options: FilteredLogOptions) {
    this.#options = options;
    this.batches = new LiveView<readonly BatchView[]>([], () => this.#readBatches(), REFRESH_INTERVAL_MS);
  }

  /** True when older records exist than those read. */
  readonly hasOlder = $derived.by(() => {
    const oldest = this.batches.value.at(-1);
    return oldest !== undefined && getLoadedRange(oldest).from > this.#options.range().start;
  });

  get isAtEnd(): boolean {
    return this.#readFrom === null;
  }

  clear(): void {
    this.#recordsMax = INITIAL_RECORDS;
    this.#readFrom = null;
    this.batches.clear();
  }

  /** Loads older records. Evicts the newest ones if the total would exceed `RECORDS_MAX`. */
  async readOlder(): Promise<void> {
    const limit = this.#recordsMax + PAGE_RECORDS;
    if (limit > RECORDS_MAX) {
      const oldest = this.batches.value.at(-1);
      if (oldest !== undefined) this.#readFrom = getLoadedRange(oldest).from + OVERLAP_RECORDS;
      this.#recordsMax = INITIAL_RECORDS;
    } else this.#recordsMax = limit;
    await this.batches.reload();
  }

  /** Follows the log end again. */
  async readNewest(): Promise<void> {
    this.#readFrom = null;
    this.#recordsMax = INITIAL_RECORDS;
    await this.batches.reload();
  }

  #readBatches(): Promise<readonly BatchView[]> {
    const fromOffset = this.#readFrom ?? this.#options.range().end;
    return this.#options.read({ fromOffset, direction: 'down', recordsMax: this.#recordsMax });
  }
}
