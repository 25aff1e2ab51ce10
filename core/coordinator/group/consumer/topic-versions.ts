import type { Clock } from '#core/base/clock.ts';

/**
 * A topic metadata version that increases with every change, including across restarts. Kafka uses the metadata log
 * offset; this broker uses the wall clock.
 */
export class TopicVersions {
  readonly #clock: Clock;
  #current: number;
  #newestTopic: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#current = clock.nowMs();
    this.#newestTopic = this.#current;
  }

  get current(): number {
    return this.#current;
  }

  /** The version at which a topic was last created, or the initial version. */
  get newestTopic(): number {
    return this.#newestTopic;
  }

  onChange(options: { readonly isNewTopic: boolean }): void {
    this.#current = Math.max(this.#current + 1, this.#clock.nowMs());
    if (options.isNewTopic) this.#newestTopic = this.#current;
  }
}
