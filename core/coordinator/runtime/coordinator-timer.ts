import type { Cancel, Clock } from '#core/base/clock.ts';

/** A pending timeout: its whole duration, and its end (epoch ms). */
export interface PendingTimeout {
  readonly timeoutMs: number;
  readonly expiresAtMs: number;
}

/**
 * The named timeouts of one shard, cancelled when it is unloaded. Scheduling a name again replaces its timeout. Like
 * requests, tasks change state through the runtime's write operations.
 * @see Kafka's `CoordinatorTimer`
 */
export class CoordinatorTimer {
  readonly #clock: Clock;
  readonly #pending = new Map<string, PendingTimeout & { readonly cancel: Cancel }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Number of pending timeouts. */
  get size(): number {
    return this.#pending.size;
  }

  /** Runs `task` once after `delayMs`, unless it is cancelled or replaced first. */
  schedule(name: string, delayMs: number, task: () => void): void {
    this.cancel(name);
    const cancel = this.#clock.schedule(delayMs, () => {
      if (this.#pending.get(name)?.cancel !== cancel) return;
      this.#pending.delete(name);
      task();
    });
    this.#pending.set(name, { cancel, timeoutMs: delayMs, expiresAtMs: this.#clock.nowMs() + delayMs });
  }

  find(name: string): PendingTimeout | undefined {
    return this.#pending.get(name);
  }

  isScheduled(name: string): boolean {
    return this.#pending.has(name);
  }

  /** Cancels a timeout, if it exists. */
  cancel(name: string): void {
    this.#pending.get(name)?.cancel();
    this.#pending.delete(name);
  }

  cancelAll(): void {
    for (const { cancel } of this.#pending.values()) cancel();
    this.#pending.clear();
  }
}
