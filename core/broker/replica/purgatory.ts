import type { Clock } from '#core/base/clock.ts';

/** The reason why a wait completed. `ready` means that enough bytes were appended or a partition was closed. */
export type PurgatoryResult = 'ready' | 'timedOut' | 'cancelled';

interface Waiter {
  readonly keys: readonly string[];
  bytesLeft: number;
  readonly complete: (reason: PurgatoryResult) => void;
}

/**
 * Holds delayed fetches until enough bytes are appended or they time out.
 * @see Kafka's `DelayedOperationPurgatory`
 */
export class Purgatory {
  readonly #clock: Clock;
  readonly #waiters = new Map<string, Set<Waiter>>();
  /** The keys that expired while nothing waited on them. */
  readonly #expiredKeys = new Set<string>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The number of waiting requests. */
  get size(): number {
    return new Set([...this.#waiters.values()].flatMap((waiters) => [...waiters])).size;
  }

  /**
   * Waits until a total of `bytes` is appended to the partitions in `keys`, or until `timeoutMs` expires. `onCancel`
   * receives a function that cancels the wait.
   */
  wait(options: {
    readonly keys: readonly string[];
    readonly bytes: number;
    readonly timeoutMs: number;
    readonly onCancel: (cancel: () => void) => void;
  }): Promise<PurgatoryResult> {
    if (this.#expiredKeys.size > 0 && options.keys.some((key) => this.#expiredKeys.delete(key)))
      return Promise.resolve('timedOut');
    return new Promise((resolve) => {
      const complete = (reason: PurgatoryResult): void => {
        stopTimer();
        this.#removeWaiter(waiter);
        resolve(reason);
      };
      const waiter: Waiter = { keys: options.keys, bytesLeft: options.bytes, complete };
      const stopTimer = this.#clock.schedule(options.timeoutMs, () => complete('timedOut'));
      for (const key of options.keys) this.#waiters.getOrInsertComputed(key, () => new Set()).add(waiter);
      options.onCancel(() => complete('cancelled'));
    });
  }

  /** Counts bytes appended to a partition and completes the waits that now have enough. */
  notifyAppended(key: string, bytes: number): void {
    const waiters = this.#waiters.get(key);
    if (waiters === undefined) return;
    for (const waiter of [...waiters]) {
      waiter.bytesLeft -= bytes;
      if (waiter.bytesLeft <= 0) waiter.complete('ready');
    }
  }

  /** Completes all waits on a partition that was deleted or changed its role, so that their fetches read again. */
  notifyClosed(key: string): void {
    for (const waiter of [...(this.#waiters.get(key) ?? [])]) waiter.complete('ready');
  }

  /** Completes all waits on a key as if they had timed out. If there is none, it completes the next one. */
  expire(key: string): void {
    if (!this.#waiters.has(key)) this.#expiredKeys.add(key);
    for (const waiter of [...(this.#waiters.get(key) ?? [])]) waiter.complete('timedOut');
  }

  #removeWaiter(waiter: Waiter): void {
    for (const key of waiter.keys) {
      const waiters = this.#waiters.get(key);
      waiters?.delete(waiter);
      if (waiters?.size === 0) this.#waiters.delete(key);
    }
  }
}
