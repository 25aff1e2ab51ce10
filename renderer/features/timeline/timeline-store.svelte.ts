import type { FrameView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import type { MomentView } from '#core/lab-api/views/moment-views.ts';
import type { LabSession } from '../../app/connection/lab-session.svelte.ts';
import { LiveView, loadViews } from '../../app/connection/live-view.svelte.ts';
import type { SourceStore } from '../sources/source-store.svelte.ts';
import { evictItems } from './evict-items.ts';

/** Maximum items per response. After a full page, another is requested. */
const PAGE_SIZE = 5000;
/** Maximum items retained in the renderer. */
const ITEMS_MAX = 20_000;
const MOMENTS_MAX = 10_000;
const REFRESH_INTERVAL_MS = 80;
const BUSY_REFRESH_INTERVAL_MS = 1000;
/** The longest wait for the diagram, whose lanes can take long on a remote cluster. */
const DIAGRAM_WAIT_MS_MAX = 1000;

/** The items of one source, with the cursor from which the next ones are read. */
interface Loaded {
  readonly source: string | undefined;
  readonly seq: number;
  readonly items: readonly TimelineItem[];
  readonly moments: readonly MomentView[];
}

const NOTHING: Omit<Loaded, 'source'> = { seq: 0, items: [], moments: [] };

/** Holds the timeline's items and moments, oldest first, and loads new ones incrementally. */
export class TimelineStore {
  readonly #session: LabSession;
  readonly #source: SourceStore;
  readonly view: LiveView<Loaded | null> = new LiveView<Loaded | null>(
    null,
    () => this.#load(),
    REFRESH_INTERVAL_MS,
    BUSY_REFRESH_INTERVAL_MS,
  );
  /** The last load, from which the next one continues even if the view has discarded it. A load that precedes `reload` has another object. */
  #cache: { loaded?: Loaded } = {};

  readonly #diagram: LiveView<unknown>;

  /** @param diagram Loads first when both appear, because the items of a used lab take megabytes. */
  constructor(session: LabSession, source: SourceStore, diagram: LiveView<unknown>) {
    this.#diagram = diagram;
    this.#source = source;
    this.#session = session;
  }

  /** The items of the selected source; none until they have loaded. */
  readonly items: readonly TimelineItem[] = $derived.by(() => (this.#loaded ?? NOTHING).items);
  readonly moments: readonly MomentView[] = $derived.by(() => (this.#loaded ?? NOTHING).moments);

  get isLoaded(): boolean {
    return this.#loaded !== null;
  }

  get #loaded(): Loaded | null {
    const { value } = this.view;
    return value?.source === this.#source.id ? value : null;
  }

  /** Returns a completed request by its number, if the timeline still has it. */
  findFrame(number: number): FrameView | undefined {
    const found = this.items.findLast((item) => item.kind === 'frame' && item.frame.frame === number);
    return found?.kind === 'frame' ? found.frame : undefined;
  }

  /** The position up to which moments may have been evicted, or 0 if none was. */
  get evictedUntilSeq(): number {
    return this.moments.at(-MOMENTS_MAX)?.seq ?? 0;
  }

  /** Returns the matching requests up to the cursor, oldest first. */
  findFrames(matches: (frame: FrameView) => boolean): readonly FrameView[] {
    const { at = Infinity } = this.#source.ref;
    return this.items
      .filter((item) => item.kind === 'frame')
      .filter(({ seq, frame }) => seq <= at && matches(frame))
      .map(({ frame }) => frame);
  }

  /** Reloads all items. */
  async reload(): Promise<void> {
    this.#cache = {};
    await this.view.reload();
  }

  async #load(): Promise<Loaded> {
    if (this.#diagram.isShown && this.#diagram.known === null)
      await Promise.race([
        loadViews(this.#diagram),
        new Promise((resolve) => setTimeout(resolve, DIAGRAM_WAIT_MS_MAX)),
      ]);
    const source = this.#source.id;
    const cache = this.#cache;
    const earlier = cache.loaded ?? NOTHING;
    let { seq, items } = earlier;
    for (let hasMore = true; hasMore;) {
      const page = await this.#session.call('timeline.read', { source, sinceSeq: seq });
      if (page.value.length > 0) items = evictItems(items.concat(page.value), ITEMS_MAX);
      hasMore = page.value.length >= PAGE_SIZE;
      seq = page.seq;
    }
    const { value: changed } = await this.#session.call('story.moments', { source, sinceSeq: earlier.seq });
    const kept = earlier.moments.filter(({ startSeq }) => startSeq < (changed[0]?.startSeq ?? Infinity));
    cache.loaded = { source, seq, items, moments: kept.concat(changed).slice(-MOMENTS_MAX) };
    return cache.loaded;
  }
}
