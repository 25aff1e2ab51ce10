import { untrack } from 'svelte';
import { createSubscriber } from 'svelte/reactivity';
import type { Known, UnknownReason } from '#core/base/known.ts';
import type { SourceRef } from '#core/lab-api/common-schemas.ts';
import type { CursorFollower } from './cursor.svelte.ts';
import { toLabFailure } from './lab-session.svelte.ts';
import { refreshFailures } from './refresh-failures.ts';

const INTERVAL_MIN_MS = 150;
const INTERVAL_MAX_MS = 1000;
/**
 * An adaptive view's reload interval, as a multiple of its last load time. This limits the CPU time that reloads take
 * from the broker.
 */
const IDLE_FACTOR = 25;
/** The number of reloads in quick succession after which a view counts as busy. */
const BURST_LOADS = 20;
const UNKNOWN_REASONS: { readonly [code: string]: UnknownReason } = {
  EVICTED: 'evicted',
  NO_HISTORY: 'notRecorded',
  NOT_AUTHORIZED: 'denied',
};

/** Converts the result of a query to its value, or to the reason why there is none. */
export function toKnown<T>(result: PromiseSettledResult<T>): Known<T> {
  if (result.status === 'fulfilled') return { is: 'current', value: result.value };
  return { is: 'unknown', why: UNKNOWN_REASONS[toLabFailure(result.reason).code] ?? 'failed' };
}

/** The views that are on screen, each with the function that loads it if that is due. */
const shownViews = new Map<object, () => void>();
let hasStarted = false;

/** Lets views load from now on, whenever the window is visible. Call it once the lab is connected. */
export function startLoading(): void {
  hasStarted = true;
  document.addEventListener('visibilitychange', loadDueViews);
  loadDueViews();
}

function loadDueViews(): void {
  for (const loadIfDue of shownViews.values()) loadIfDue();
}

/**
 * A value from the lab that loads only while it is shown, that is, while a template or an effect reads it. Other code must first call
 * `loadViews`.
 *
 * When invalidated, a shown view reloads at most once per `intervalMs`, or per `busyIntervalMs` if that goes on, as in auto mode. In a
 * hidden window it waits. Any other view discards its value, so its next reader finds it loading instead of outdated. Loads never overlap.
 */
export class LiveView<T> {
  intervalMs: number;
  /** Whether the value can change without an invalidation, and is therefore discarded as soon as it is not shown. */
  changesSilently = false;
  /** The number of calls of `reload` and `invalidate` so far. */
  protected requestCount = 0;

  #known: Known<T> | null = $state.raw(null);
  readonly #load: () => Promise<T>;
  readonly #initial: T;
  /** Incremented by `clear`. */
  #generation = 0;
  readonly #busyIntervalMs: number;
  /**
   * Rate limiter: each reload advances this time by `busyIntervalMs`. Reloads slow down once it is `BURST_LOADS`
   * intervals in the future.
   */
  #busyUntilMs = 0;
  #loadedAtMs = 0;
  #isStale = false;
  /**
   * Whether the current value has had a reader. Svelte never unsubscribes a `$derived` that only an event handler has read, but neither
   * does it evaluate it again.
   */
  #wasRead = false;
  /** The number of commands that wait for the value. */
  #holdCount = 0;
  #reading: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #subscribe = createSubscriber(() => {
    shownViews.set(this, () => this.#loadIfDue());
    return () => {
      shownViews.delete(this);
      if (!this.#isNeeded && this.#mayBeOutdated) this.clear();
    };
  });

  constructor(initial: T, load: () => Promise<T>, intervalMs = 80, busyIntervalMs = 400) {
    this.#initial = initial;
    this.#load = load;
    this.intervalMs = intervalMs;
    this.#busyIntervalMs = busyIntervalMs;
  }

  /** Null until a load has ended. */
  get known(): Known<T> | null {
    if ($effect.tracking()) {
      this.#subscribe();
      this.#wasRead = true;
      if (this.#known === null) queueMicrotask(() => this.#loadIfDue());
    }
    return this.#known;
  }

  /** The loaded value, or the initial one if there is none. */
  get value(): T {
    const { known } = this;
    return known === null || known.is === 'unknown' ? this.#initial : known.value;
  }

  get isLoaded(): boolean {
    return (this.known?.is ?? 'unknown') !== 'unknown';
  }

  /** Whether a template or an effect reads the view. It is not reactive. */
  get isShown(): boolean {
    return shownViews.has(this);
  }

  get #isNeeded(): boolean {
    return this.isShown || this.#holdCount > 0;
  }

  get #mayBeOutdated(): boolean {
    return this.#isStale || refreshFailures.has(this) || (this.changesSilently && !this.isShown);
  }

  /** Marks the value as outdated. */
  invalidate(): void {
    this.requestCount++;
    this.#isStale = true;
    if (this.#isNeeded) this.#schedule();
    else this.clear();
  }

  /** Like `invalidate`, but without the delay. For a shown view, it resolves when a load that began after this call is done. */
  async reload(): Promise<void> {
    this.requestCount++;
    while (this.#isNeeded && this.#reading !== undefined) await this.#reading;
    if (this.#isNeeded) await this.#startReading();
    else this.clear();
  }

  /** Brings the value up to date, and keeps it until the returned function is called. Never rejects. Use `loadViews`. */
  async hold(): Promise<() => void> {
    this.#holdCount++;
    if (this.#mayBeOutdated) await this.reload();
    else await this.#reading;
    while (this.#known === null) await (this.#reading ?? this.#startReading());
    return () => this.#holdCount--;
  }

  /** Restores the initial value and abandons a load in progress. A shown view then loads again. */
  clear(): void {
    this.#generation++;
    this.#reading = undefined;
    this.#isStale = false;
    refreshFailures.delete(this);
    // Readers rerun only if the value changes.
    if (untrack(() => this.#known) !== null) this.#set(null);
    else if (this.isShown) queueMicrotask(() => this.#loadIfDue());
  }

  /** Discards the value and any load in progress, and shows the result of another load. */
  replace(result: PromiseSettledResult<T>): void {
    this.clear();
    this.#show(result);
  }

  #schedule(): void {
    if (this.#timer !== undefined || this.#reading !== undefined) return;
    const nowMs = performance.now();
    this.#busyUntilMs = Math.max(this.#busyUntilMs, nowMs) + this.#busyIntervalMs;
    const delayMs = Math.max(this.intervalMs, this.#busyUntilMs - nowMs - BURST_LOADS * this.#busyIntervalMs);
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#loadIfDue();
    }, delayMs);
  }

  #loadIfDue(): void {
    if (this.#reading !== undefined || (this.#known !== null && !this.#isStale)) return;
    if (this.#holdCount > 0) void this.#startReading();
    else if (!this.isShown || !this.#wasRead) this.#set(null);
    else if (hasStarted && document.visibilityState === 'visible') void this.#startReading();
  }

  #startReading(): Promise<void> {
    this.#isStale = false;
    const generation = this.#generation;
    this.#reading = Promise.allSettled([untrack(this.#load)]).then(([result]) => {
      if (generation !== this.#generation) return;
      this.#reading = undefined;
      this.#show(result);
      if (this.#isStale) this.#schedule();
    });
    return this.#reading;
  }

  /** Reports an unexpected failure unless the view's readers are gone, and keeps any previous value as stale. */
  #show(result: PromiseSettledResult<T>): void {
    const known = toKnown(result);
    if (result.status === 'fulfilled' || known.is !== 'unknown' || known.why !== 'failed') {
      refreshFailures.delete(this);
      this.#loadedAtMs = Date.now();
      this.#set(known);
    } else if (this.#isNeeded) {
      refreshFailures.set(this, { error: result.reason, retry: () => this.reload() });
      this.#set(this.isLoaded ? { is: 'stale', value: this.value, asOfMs: this.#loadedAtMs } : known);
    } else this.clear();
  }

  #set(known: Known<T> | null): void {
    this.#wasRead = false;
    this.#known = known;
  }
}

/** Brings views up to date for a command, which can then read them until it awaits anything else. A failed view has its initial or stale value. */
export async function loadViews(...views: readonly LiveView<unknown>[]): Promise<void> {
  for (const release of await Promise.all(views.map((view) => view.hold()))) release();
}

/** Returns null while any view loads, and then the state of one that failed, or else of the first. Their readers then appear together, without initial values. */
export function combineKnown(...views: readonly LiveView<unknown>[]): Known<unknown> | null {
  const states = views.map(({ known }) => known);
  if (states.includes(null)) return null;
  return states.find((known) => known?.is === 'unknown' && known.why === 'failed') ?? states[0] ?? null;
}

/** A `LiveView` that is a function of the source and the position. */
export class SourceView<T> extends LiveView<T> implements CursorFollower {
  readonly #load: (ref: SourceRef) => Promise<T>;

  constructor(
    source: { readonly ref: SourceRef },
    initial: T,
    load: (ref: SourceRef) => Promise<T>,
    intervalMs?: number,
  ) {
    super(initial, () => load(source.ref), intervalMs);
    this.#load = load;
  }

  async prepare(ref: SourceRef): Promise<() => void> {
    const { requestCount } = this;
    const [result] = await Promise.allSettled([this.#load(ref)]);
    return () => {
      this.replace(result);
      // A reload that was requested during the move may have had other arguments, such as a new filter.
      if (this.requestCount !== requestCount) void this.reload();
    };
  }
}

/** Creates a view that reloads less often the longer a load takes. Its value is null until the first load. */
export function createAdaptiveView<T>(
  source: { readonly ref: SourceRef },
  load: (ref: SourceRef) => Promise<T>,
): SourceView<T | null> {
  const view: SourceView<T | null> = new SourceView<T | null>(source, null, async (ref) => {
    const startMs = performance.now();
    const value = await load(ref);
    const idleMs = (performance.now() - startMs) * IDLE_FACTOR;
    view.intervalMs = Math.min(Math.max(idleMs, INTERVAL_MIN_MS), INTERVAL_MAX_MS);
    return value;
  });
  return view;
}
