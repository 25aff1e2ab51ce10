import { refreshFailures } from './refresh-failures.ts';

/**
 * A value loaded from the lab and reloaded when invalidated, at most once per `intervalMs`. Loads never overlap, and an
 * invalidation during a load schedules another.
 */
export class LiveView<T> {
  value: T = $state.raw() as T;
  /** False until the first successful load. */
  isLoaded = $state(false);
  intervalMs: number;

  readonly #load: () => Promise<T>;
  #isStale = false;
  #reading: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(initial: T, load: () => Promise<T>, intervalMs = 80) {
    this.value = initial;
    this.#load = load;
    this.intervalMs = intervalMs;
  }

  /** Marks the value as stale and schedules a reload. */
  invalidate(): void {
    this.#isStale = true;
    if (this.#timer !== undefined || this.#reading !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      void this.reload();
    }, this.intervalMs);
  }

  /** Resolves when a read that began after this call is done. */
  async reload(): Promise<void> {
    while (this.#reading !== undefined) await this.#reading;
    this.#reading = this.#read();
    await this.#reading;
    this.#reading = undefined;
    if (this.#isStale) this.invalidate();
  }

  /** Keeps the previous value if loading fails, and reports the failure. */
  async #read(): Promise<void> {
    this.#isStale = false;
    try {
      this.value = await this.#load();
      this.isLoaded = true;
      refreshFailures.delete(this);
    } catch (error) {
      refreshFailures.set(this, { error, retry: () => this.reload() });
    }
  }
}
