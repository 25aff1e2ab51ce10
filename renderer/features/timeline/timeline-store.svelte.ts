import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
import { evictItems } from './evict-items.ts';

/** Maximum items per response. After a full page, another is requested. */
const PAGE_SIZE = 5000;
/** Maximum items retained in the renderer. */
const ITEMS_MAX = 20_000;
const REFRESH_INTERVAL_MS = 80;
const BUSY_INTERVAL_MS = 1000;

/** Holds the timeline items, oldest first, and loads new ones incrementally. */
export class TimelineStore {
  readonly #session: LabSession;
<<<<<<< main
  readonly #source: SourceStore;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isReading = false;
  #isStale = false;
=======
  readonly #view: LiveView<readonly TimelineItem[]> = new LiveView(
    [],
    () => this.#load(),
    REFRESH_INTERVAL_MS,
    BUSY_INTERVAL_MS,
  );
  /** Sequence number of the newest event loaded. */
  #seq = 0;
  #isResetDue = false;
>>>>>>> mine

  constructor(session: LabSession, source: SourceStore) {
    this.#source = source;
    this.#session = session;
  }

  get items(): readonly TimelineItem[] {
    return this.#view.value;
  }

  /** Returns a completed request by its number, if the timeline still has it. */
  findFrame(number: number): FrameView | undefined {
    const found = this.items.findLast((item) => item.kind === 'frame' && item.frame.frame === number);
    return found?.kind === 'frame' ? found.frame : undefined;
  }

  /** Returns the last `count` matching requests up to `untilMs`, oldest first. */
  findLastFrames(
    count: number,
    untilMs: number,
    matches: (frame: FrameView) => boolean,
  ): readonly FrameView[] {
    const frames: FrameView[] = [];
    for (let i = this.items.length - 1; i >= 0 && frames.length < count; i--) {
      const item = this.items[i];
      if (item?.kind === 'frame' && item.atMs <= untilMs && matches(item.frame)) frames.unshift(item.frame);
    }
    return frames;
  }

  invalidate(): void {
<<<<<<< main
    if (!this.#source.isLive) return;
    this.#isStale = true;
    if (this.#timer !== undefined || this.#isReading) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void this.#loadNewItems();
    }, REFRESH_INTERVAL_MS);
=======
    this.#view.invalidate();
>>>>>>> mine
  }

  /** Reloads all items and returns the newest event's sequence number. */
  async reload(): Promise<number> {
<<<<<<< main
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.seq = 0;
    this.items = [];
    await this.#loadNewItems();
    return this.seq;
  }

  async #loadNewItems(): Promise<void> {
    if (this.#isReading) return;
    this.#isReading = true;
    this.#isStale = false;
    try {
      let hasMore = true;
      while (hasMore) {
        const { items } = this;
        const response = await this.#session.call('timeline.read', {
          ...this.#source.ref,
          sinceSeq: this.seq,
        });
        // `reload` was called in the meantime.
        if (items !== this.items) continue;
        hasMore = response.value.length >= PAGE_SIZE;
        // After a full page, continue from its last item.
        this.seq = hasMore ? (response.value.at(-1)?.seq ?? response.seq) : response.seq;
        if (response.value.length > 0) this.items = [...this.items, ...response.value].slice(-ITEMS_MAX);
      }
      refreshFailures.delete(this);
    } catch (error) {
      refreshFailures.set(this, { error, retry: () => this.#loadNewItems() });
    } finally {
      this.#isReading = false;
=======
    this.#isResetDue = true;
    await this.#view.reload();
    return this.#seq;
  }

  async #load(): Promise<readonly TimelineItem[]> {
    if (this.#isResetDue) this.#seq = 0;
    this.#isResetDue = false;
    let items = this.#seq === 0 ? [] : this.items;
    let sinceSeq = this.#seq;
    for (let hasMore = true; hasMore; ) {
      const { seq, value } = await this.#session.call('timeline.read', { sinceSeq });
      if (value.length > 0) items = evictItems(items.concat(value), ITEMS_MAX);
      hasMore = value.length >= PAGE_SIZE;
      sinceSeq = seq;
>>>>>>> mine
    }
    this.#seq = sinceSeq;
    return items;
  }
}
