import type { Clock } from '#core/base/clock.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventBus } from '#core/events/event-bus.ts';
import { TimeSlices } from '../scheduling/time-slices.ts';

const REPORT_INTERVAL_MS = 250;

/**
 * Long-running work that shares the event loop. Call `yieldIfDue` regularly and await the promise if it returns one.
 */
export interface YieldingTask {
  yieldIfDue(): Promise<void> | undefined;
}

/**
 * Yields to the event loop and publishes `log.recovering` progress while logs load. Recovery after an unclean shutdown
 * can read gigabytes.
 */
export class LogLoadTask implements YieldingTask {
  readonly #clock: Clock;
  readonly #bus: EventBus;
  readonly #slices: TimeSlices;
  #reportedMs: number;
  #currentPartition: (TopicPartition & { readonly number: number; readonly count: number }) | undefined;
  #doneBytes = 0;
  #totalBytes = 0;

  constructor(clock: Clock, bus: EventBus) {
    this.#clock = clock;
    this.#bus = bus;
    this.#slices = new TimeSlices(clock);
    this.#reportedMs = clock.monotonicMs();
  }

  /** Starts tracking a partition, which is directory `number` of `count`. */
  beginPartition(topicPartition: TopicPartition, number: number, count: number): void {
    this.#currentPartition = { ...topicPartition, number, count };
    this.#doneBytes = 0;
    this.#totalBytes = 0;
  }

  /** Adds to the total number of bytes to recover. */
  addTotalBytes(bytes: number): void {
    this.#totalBytes += bytes;
  }

  /** Counts recovered bytes and yields if due. */
  advance(bytes: number): Promise<void> | undefined {
    this.#doneBytes += bytes;
    return this.yieldIfDue();
  }

  yieldIfDue(): Promise<void> | undefined {
    if (!this.#slices.shouldYield) return undefined;
    this.#report();
    return this.#slices.yieldNow();
  }

  #report(): void {
    const nowMs = this.#clock.monotonicMs();
    if (this.#currentPartition === undefined || this.#totalBytes === 0) return;
    if (nowMs - this.#reportedMs < REPORT_INTERVAL_MS) return;
    this.#reportedMs = nowMs;
    this.#bus.publish('log.recovering', {
      ...this.#currentPartition,
      doneBytes: Math.min(this.#doneBytes, this.#totalBytes),
      totalBytes: this.#totalBytes,
    });
  }
}
