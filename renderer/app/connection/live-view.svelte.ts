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

/**
 * A value loaded from the lab and reloaded when invalidated, at most once per `intervalMs`. Loads never overlap, and an
 * invalidation during a load schedules another. A view that is invalidated continuously, as in auto mode, slows down to
 * one reload per `busyIntervalMs`.
 */
export class LiveView<T> {
  /** Null until the first load has ended. */
  known: Known<T> | null = $state.raw(null);
  intervalMs: number;
  /** The number of calls of `reload` and `invalidate` so far. */
  protected requestCount = 0;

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
  #reading: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(initial: T, load: () => Promise<T>, intervalMs = 80, busyIntervalMs = 400) {
    this.#initial = initial;
    this.#load = load;
    this.intervalMs = intervalMs;
    this.#busyIntervalMs = busyIntervalMs;
  }

  /** The loaded value, or the initial one if there is none. */
  get value(): T {
    return this.known === null || this.known.is === 'unknown' ? this.#initial : this.known.value;
  }

  get isLoaded(): boolean {
    return this.known !== null && this.known.is !== 'unknown';
  }

  /** Marks the value as stale and schedules a reload. */
  invalidate(): void {
    this.requestCount++;
    this.#isStale = true;
    if (this.#timer !== undefined || this.#reading !== undefined) return;
    const nowMs = performance.now();
    this.#busyUntilMs = Math.max(this.#busyUntilMs, nowMs) + this.#busyIntervalMs;
    const delayMs = Math.max(this.intervalMs, this.#busyUntilMs - nowMs - BURST_LOADS * this.#busyIntervalMs);
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void this.reload();
    }, delayMs);
  }

  /** Restores the initial value and abandons a load in progress. */
  clear(): void {
    this.#generation++;
    this.#reading = undefined;
    this.known = null;
    refreshFailures.delete(this);
  }

  /** Discards the value and any load in progress, and shows the result of another load. */
  replace(result: PromiseSettledResult<T>): void {
    this.clear();
    this.#show(result);
  }

  /** Resolves when a read that began after this call is done. */
  async reload(): Promise<void> {
    this.requestCount++;
    while (this.#reading !== undefined) await this.#reading;
    const reading = this.#read();
    this.#reading = reading;
    await reading;
    if (this.#reading !== reading) return;
    this.#reading = undefined;
    if (this.#isStale) this.invalidate();
  }

  async #read(): Promise<void> {
    this.#isStale = false;
    const generation = this.#generation;
    const [result] = await Promise.allSettled([this.#load()]);
    if (generation === this.#generation) this.#show(result);
  }

  /** Reports an unexpected failure, and keeps any previous value as stale. */
  #show(result: PromiseSettledResult<T>): void {
    let known = toKnown(result);
    if (result.status === 'rejected' && known.is === 'unknown' && known.why === 'failed') {
      refreshFailures.set(this, { error: result.reason, retry: () => this.reload() });
      if (this.isLoaded) known = { is: 'stale', value: this.value, asOfMs: this.#loadedAtMs };
    } else {
      refreshFailures.delete(this);
      this.#loadedAtMs = Date.now();
    }
    this.known = known;
  }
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
