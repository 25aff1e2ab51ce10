import type { CleaningEffect } from '#core/events/cleanup-fields.ts';
import { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { StoredRecord } from './stored-records.ts';

/** These bound the size of the event. The history has previews of only the first records of a batch. */
const BATCHES_MAX = 64;
const OFFSETS_MAX = 8;

/** Collects the `CleaningEffect` of one round. It has no influence on what the round retains. */
export class EffectRecorder {
  readonly removed = { superseded: 0, aborted: 0, keyless: 0, tombstones: 0, markers: 0 };
  readonly #segments: CleaningEffect['segments'][number][] = [];
  readonly #batches: CleaningEffect['batches'][number][] = [];
  #retainedTombstones = 0;
  #nextTombstone: CleaningEffect['nextTombstone'];
  #fromOffset = 0;
  #position = 0;

  /** Adds a batch to the segment that is being written. */
  addBatch(bytes: Buffer, records: readonly StoredRecord[]): void {
    const { baseOffset, lastOffset, baseTimestamp } = new RecordBatch(bytes);
    this.#batches.push({
      baseOffset,
      lastOffset,
      position: this.#position,
      size: bytes.length,
      recordCount: records.length,
      offsets: records.slice(0, OFFSETS_MAX).map(({ offset }) => offset),
    });
    const dropped = this.#batches.length > BATCHES_MAX ? this.#batches.shift() : undefined;
    if (dropped !== undefined) this.#fromOffset = dropped.lastOffset + 1;
    this.#position += bytes.length;
    for (const { offset, value } of records) {
      if (value !== null) continue;
      this.#retainedTombstones++;
      // The base timestamp of a cleaned batch with a tombstone is its delete horizon.
      if (baseTimestamp < (this.#nextTombstone?.deleteHorizonMs ?? Infinity))
        this.#nextTombstone = { offset, deleteHorizonMs: baseTimestamp };
    }
  }

  /** Completes the segment that is being written. */
  endSegment(baseOffset: number, nextOffset: number): void {
    this.#segments.push({ baseOffset, nextOffset, sizeBytes: this.#position });
    this.#position = 0;
  }

  toEffect(): CleaningEffect {
    return {
      removed: this.removed,
      retainedTombstones: this.#retainedTombstones,
      ...(this.#nextTombstone && { nextTombstone: this.#nextTombstone }),
      segments: this.#segments,
      fromOffset: this.#fromOffset,
      batches: this.#batches,
    };
  }
}
