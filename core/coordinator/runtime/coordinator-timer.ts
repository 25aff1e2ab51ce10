import type { Cancel, Clock } from '#core/base/clock.ts';

/**
 * The named timeouts of one shard, cancelled when it is unloaded. Scheduling a name again replaces its timeout. Like
 * requests, tasks change state through the runtime's write operations.
 * @see Kafka's `CoordinatorTimer`
 */
export class CoordinatorTimer {
  readonly #clock: Clock;
  readonly #cancels = new Map<string, Cancel>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Number of pending timeouts. */
  get size(): number {
    return this.#cancels.size;
  }

  /** Runs `task` once after `delayMs`, unless it is cancelled or replaced first. */
  schedule(name: string, delayMs: number, task: () => void): void {
    this.cancel(name);
    const cancel = this.#clock.schedule(delayMs, () => {
      if (this.#cancels.get(name) !== cancel) return;
      this.#cancels.delete(name);
      task();
    });
    this.#cancels.set(name, cancel);
  }

  isScheduled(name: string): boolean {
    return this.#cancels.has(name);
  }

  /** Cancels a timeout, if it exists. */
  cancel(name: string): void {
    this.#cancels.get(name)?.();
    this.#cancels.delete(name);
  }

  cancelAll(): void {
    for (const cancel of this.#cancels.values()) cancel();
    this.#cancels.clear();
  }
}
