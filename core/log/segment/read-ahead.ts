import type { Cancel, Clock } from '#core/base/clock.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import { CorruptBatchError } from './batch-walker.ts';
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
  readonly cancelExpiry: Cancel;
  /** Undefined until the range is loaded, and null if it could not be read. */
  bytes?: Buffer | null;
}

/**
 * Reads a lagging consumer's next range of a segment while the consumer processes the previous one. Kafka overlaps the
 * read with the transfer by using `sendfile`, which Node does not offer.
 */
export class ReadAhead {
  readonly #clock: Clock;
  readonly #ranges = new Map<LogSegment, Range>();
  #isLoadScheduled = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Reads a range in a later tick. The segment must already contain all of it. */
  schedule(segment: LogSegment, position: number, length: number): void {
    if (length > RANGE_BYTES_MAX || this.#ranges.size >= RANGES_MAX || this.#ranges.has(segment)) return;
    const cancelExpiry = this.#clock.schedule(EXPIRY_MS, () => this.#ranges.delete(segment));
    this.#ranges.set(segment, { position, length, generation: segment.generation, cancelExpiry });
    this.#scheduleLoad();
  }

  /** Like `LogSegment.read`, but returns the bytes that were read ahead if they are still current. */
  read(segment: LogSegment, position: number, length: number): Buffer {
    const range = this.#ranges.get(segment);
    if (range?.position !== position || range.length !== length) return segment.read(position, length);
    range.cancelExpiry();
    this.#ranges.delete(segment);
    const bytes = range.generation === segment.generation ? range.bytes : undefined;
    return bytes ?? segment.read(position, length);
  }

  /** Loads one range per tick, so that the socket can send the rest of the previous response in between. */
  #scheduleLoad(): void {
    if (this.#isLoadScheduled) return;
    this.#isLoadScheduled = true;
    this.#clock.schedule(0, () => {
      this.#isLoadScheduled = false;
      const next = [...this.#ranges].find(([, range]) => range.bytes === undefined);
      if (next === undefined) return;
      const [segment, range] = next;
      range.bytes = segment.generation === range.generation ? tryRead(segment, range) : null;
      this.#scheduleLoad();
    });
  }
}

/** Returns null on an I/O error or a corrupt batch, which the consumer's own read then reports. */
function tryRead(segment: LogSegment, { position, length }: Range): Buffer | null {
  try {
    segment.cacheBatchAt(position);
    return segment.read(position, length);
  } catch (error) {
    if (isDiskError(error) || error instanceof CorruptBatchError) return null;
    throw error;
  }
}
