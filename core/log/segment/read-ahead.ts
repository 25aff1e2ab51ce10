import type { Cancel, Clock } from '#core/base/clock.ts';
import { ignoreDiskError } from '#core/base/disk-error.ts';
import type { LogSegment } from './log-segment.ts';

/** Together, these two limits bound the memory to 8 MiB. A range beyond them is read when it is requested. */
const RANGES_MAX = 8;
const RANGE_BYTES_MAX = 1024 * 1024;
/** Time after which a range that no consumer has requested is discarded. */
const EXPIRY_MS = 1000;

interface Range {
  readonly position: number;
  readonly length: number;
  /** The segment's `generation` when the range was scheduled. */
  readonly generation: number;
  bytes?: Buffer | undefined;
  cancelTimer: Cancel;
}

/**
 * Reads a lagging consumer's next range of a segment while the consumer processes the previous one. Kafka overlaps the
 * read with the transfer by using `sendfile`, which Node does not offer.
 */
export class ReadAhead {
  readonly #clock: Clock;
  readonly #ranges = new Map<LogSegment, Range>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Reads a range in the next tick. The segment must already contain all of it. */
  schedule(segment: LogSegment, position: number, length: number): void {
    if (length > RANGE_BYTES_MAX || this.#ranges.size >= RANGES_MAX || this.#ranges.has(segment)) return;
    const load = (): void => {
      // The consumer's own read reports an I/O error.
      if (segment.generation === range.generation)
        range.bytes = ignoreDiskError(() => segment.read(position, length));
      range.cancelTimer = this.#clock.schedule(EXPIRY_MS, () => this.#ranges.delete(segment));
    };
    const { generation } = segment;
    const range: Range = { position, length, generation, cancelTimer: this.#clock.schedule(0, load) };
    this.#ranges.set(segment, range);
  }

  /** Like `LogSegment.read`, but returns the bytes that were read ahead if they are still current. */
  read(segment: LogSegment, position: number, length: number): Buffer {
    const range = this.#ranges.get(segment);
    if (range?.position !== position || range.length !== length) return segment.read(position, length);
    range.cancelTimer();
    this.#ranges.delete(segment);
    const bytes = range.generation === segment.generation ? range.bytes : undefined;
    return bytes ?? segment.read(position, length);
  }
}
