import { type Clock, sleep } from '#core/base/clock.ts';
import { Reservations } from './reservations.ts';

/** A connection whose buffers count against the pool. */
export interface BufferHolder {
  /** Monotonic time at which the connection last started a request or finished sending a response. */
  readonly lastProgressMs: number;
  /** Closes the connection and discards its buffers. */
  evict(): void;
}

/** Maximum bytes of short-lived buffers to allocate per event loop tick. Native codecs free their buffers only between ticks. */
const TICK_BYTES_MAX = 16 * 1024 * 1024;
/** The default of `max.partition.fetch.bytes`. The pool never limits a fetch to fewer bytes. */
const FETCH_BYTES_MIN = 1024 * 1024;
/** Smaller buffers, which include ordinary requests and batches, do not count toward a forced garbage collection. */
const LARGE_BUFFER_BYTES_MIN = 2 * 1024 * 1024;
/** A garbage collection is forced once this many bytes have been discarded. */
const GARBAGE_BYTES_MAX = 48 * 1024 * 1024;

/**
 * The broker's memory budget for clients, `queued.max.request.bytes`.
 *
 * Half of the budget is for large requests and decompression, which reserve memory before they allocate it and wait if
 * none is free. The other half covers buffers that already exist: unsent responses, small requests and requests that
 * wait in a handler. These need no reservation, so hostile clients cannot delay a small request. Instead, fetches
 * return less as this half fills, and connections are closed if it overflows.
 * @see Kafka's `MemoryPool`, KIP-72
 */
export class MemoryPool {
  readonly capacityBytes: number;
  readonly reservations: Reservations;
  readonly #clock: Clock;
  readonly #collectGarbage: () => void;
  readonly #holders = new Map<BufferHolder, number>();
  #bufferedBytes = 0;
  #tickBytes = 0;
  #garbageBytes = 0;

  /** @param capacityBytes Zero or less means unlimited. */
  constructor(clock: Clock, capacityBytes: number, collectGarbage: () => void = () => undefined) {
    this.#clock = clock;
    this.#collectGarbage = collectGarbage;
    this.capacityBytes = capacityBytes > 0 ? capacityBytes : Number.POSITIVE_INFINITY;
    this.reservations = new Reservations(clock, this.capacityBytes / 2);
  }

  /** The number of record bytes that a fetch may read now. The limit leaves memory for later fetches. */
  get fetchBytesMax(): number {
    const freeBytes = this.capacityBytes / 2 - this.#bufferedBytes - this.#tickBytes;
    return Math.max(FETCH_BYTES_MIN, Math.floor(freeBytes / 2));
  }

  /** True if a connection may buffer requests that it cannot handle yet. That is optional, and must not cause an eviction. */
  get canReadAhead(): boolean {
    return this.#bufferedBytes < this.capacityBytes / 8;
  }

  /** True if work that allocates short-lived buffers should continue in a later tick. */
  get isTickExhausted(): boolean {
    return this.#tickBytes >= TICK_BYTES_MAX;
  }

  /** Resolves in the next tick. */
  nextTick(): Promise<void> {
    return sleep(this.#clock, 0);
  }

  /** Adds the size of a short-lived buffer to the bytes allocated in the current event loop tick. */
  countTransient(bytes: number): void {
    const before = this.#tickBytes;
    this.#tickBytes += bytes;
    // The count is reset only after it reaches half of the limit, so most ticks need no timer.
    if (before >= TICK_BYTES_MAX / 2 || this.#tickBytes < TICK_BYTES_MAX / 2) return;
    this.#clock.schedule(0, () => {
      this.#tickBytes = 0;
    });
  }

  /**
   * Counts discarded buffers and forces a garbage collection at `GARBAGE_BYTES_MAX`. Otherwise V8 would let hundreds of
   * megabytes accumulate; it also does not track the size of some codecs' buffers.
   * @param isEvicted True for the buffers of an evicted connection, which count regardless of their size.
   */
  countGarbage(bytes: number, isEvicted = false): void {
    if (bytes < LARGE_BUFFER_BYTES_MIN && !isEvicted) return;
    const before = this.#garbageBytes;
    this.#garbageBytes += bytes;
    if (before >= GARBAGE_BYTES_MAX || this.#garbageBytes < GARBAGE_BYTES_MAX) return;
    this.#clock.schedule(0, () => {
      this.#garbageBytes = 0;
      this.#collectGarbage();
    });
  }

  /** Runs `task` immediately or, if a garbage collection is pending, after the collection and its native finalizers. */
  afterGarbageCollection(task: () => void): void {
    if (this.#garbageBytes < GARBAGE_BYTES_MAX) task();
    else this.#clock.schedule(0, () => this.#clock.schedule(0, task));
  }

  /** Records the total size of a connection's buffers. If the pool overflows, this may evict any connection, including this one. */
  setBufferedBytes(holder: BufferHolder, bytes: number): void {
    const addedBytes = bytes - (this.#holders.get(holder) ?? 0);
    this.#bufferedBytes += addedBytes;
    if (bytes === 0) this.#holders.delete(holder);
    else this.#holders.set(holder, bytes);
    if (addedBytes <= 0) return;
    for (let victim = this.#findVictim(); victim !== undefined; victim = this.#findVictim()) {
      this.setBufferedBytes(victim, 0);
      victim.evict();
    }
  }

  /**
   * Returns the connection to evict if the pool overflows: the one with the highest product of buffered bytes and time
   * without progress. The connection with the most buffered bytes does not count toward the overflow, so that a single
   * response of any size can be sent.
   */
  #findVictim(): BufferHolder | undefined {
    if (this.#bufferedBytes <= this.capacityBytes / 2) return undefined;
    const nowMs = this.#clock.monotonicMs();
    let largestBytes = 0;
    let highestCost = 0;
    let victim: BufferHolder | undefined;
    for (const [holder, bytes] of this.#holders) {
      largestBytes = Math.max(largestBytes, bytes);
      const cost = bytes * (nowMs - holder.lastProgressMs + 1);
      if (cost <= highestCost) continue;
      highestCost = cost;
      victim = holder;
    }
    return this.#bufferedBytes - largestBytes > this.capacityBytes / 2 ? victim : undefined;
  }
}
