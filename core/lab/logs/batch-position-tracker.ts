import type { PartitionLog } from '#core/log/partition-log.ts';

/** The location of a batch: its segment's base offset and its byte position in that segment's `.log` file. */
export interface BatchFilePosition {
  readonly segment: number;
  readonly position: number;
}

/** Tracks the file position while a partition's batches are iterated in order. */
export class BatchPositionTracker {
  readonly #baseOffsets: readonly number[];
  #segment: number;
  #position: number;

  /** @param start The position of the first batch. */
  constructor(log: PartitionLog, start: BatchFilePosition) {
    this.#baseOffsets = log.segments().map((segment) => segment.baseOffset);
    this.#segment = start.segment;
    this.#position = start.position;
  }

  /** Returns the position of `batch` and advances past it. */
  next(batch: { readonly baseOffset: number; readonly size: number }): BatchFilePosition {
    const segment = this.#baseOffsets.findLast((base) => base <= batch.baseOffset) ?? this.#segment;
    if (segment !== this.#segment) {
      this.#segment = segment;
      this.#position = 0;
    }
    const position = this.#position;
    this.#position += batch.size;
    return { segment, position };
  }
}
