import type { Disk } from '#core/base/disk.ts';
import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { nextBatchSize, SIZE_UP_TO_MAGIC } from '#core/protocol/records/batch-reader.ts';
import { formatChecksum } from '#core/protocol/records/checksum.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { InspectedBatch, LazyBatch, SegmentReadFailure } from './inspected-batch.ts';
import { checkUnusedTail, type LogFile } from './preallocation.ts';
import { openBatch, readBatch, type YieldCallback } from './read-batch.ts';

const CHUNK_SIZE = 1 << 20;

interface ReadingOptions {
  /** Byte position of a batch. */
  readonly from?: number;
  readonly yieldIfDue?: YieldCallback;
}

/** Returns a user-facing reason for a decode or I/O error. Rethrows other errors. */
function describeReadError(error: unknown): Message {
  if (error instanceof DecodeError) return error.description;
  if (isDiskError(error))
    return corruptionMessage('lab.side.cannotRead', { reason: describeDiskError(error) });
  throw error;
}

/**
 * Reads a `.log` batch by batch and stops at the first corruption, which it records in `failure`. Holds one chunk or
 * one batch in memory, whichever is larger.
 */
export class SegmentReader {
  readonly #file: LogFile;
  readonly #segment: number;
  readonly #size: number;
  readonly #cursor: SegmentCursor;
  /** Set when reading stopped before the end of the file. */
  failure: SegmentReadFailure | null = null;
  /** Set in addition to `failure` if the cause was an I/O error. */
  ioError: Error | null = null;

  /** `segment` is the base offset in the file's name. */
  constructor(file: LogFile, segment: number) {
    this.#file = file;
    this.#segment = segment;
    this.#size = file.size();
    this.#cursor = new SegmentCursor(file, { end: this.#size, chunkSize: CHUNK_SIZE, reusesBuffer: false });
  }

  /** Opens the file, hands the reader to `use`, and closes the file again. */
  static async withFile<T>(
    disk: Disk,
    path: string,
    segment: number,
    use: (reader: SegmentReader) => Promise<T>,
  ): Promise<T> {
    const file = disk.open(path, 'read');
    try {
      return await use(new SegmentReader(file, segment));
    } finally {
      file.close();
    }
  }

  /** Yields the batches from byte position `from`. Buffers are not reused, so the batches stay valid. */
  batches({ from = 0, yieldIfDue }: ReadingOptions = {}): AsyncGenerator<InspectedBatch, void> {
    return this.#walk(from, yieldIfDue, (start, position) =>
      readBatch(this.#cursor.bytes, start, { segment: this.#segment, position, yieldIfDue }),
    );
  }

  /** Like `batches`, but does not retain the decoded records. */
  lazyBatches({ from = 0, yieldIfDue }: ReadingOptions = {}): AsyncGenerator<LazyBatch, void> {
    return this.#walk(from, yieldIfDue, (start, position) =>
      openBatch(this.#cursor.bytes, start, { segment: this.#segment, position, yieldIfDue }),
    );
  }

  async *#walk<T extends { readonly size: number }>(
    from: number,
    yieldIfDue: YieldCallback | undefined,
    read: (start: number, position: number) => Promise<T>,
  ): AsyncGenerator<T, void> {
    for (let position = from; position < this.#size; ) {
      let batch: T;
      try {
        if (this.#file.isPreallocated && (await this.#isUnusedFrom(position, yieldIfDue))) return;
        batch = await read(this.#loadBatch(position), position);
      } catch (error) {
        this.failure = { file: this.#file.path, position, reason: describeReadError(error) };
        if (isDiskError(error)) this.ioError = error;
        return;
      }
      yield batch;
      position += batch.size;
    }
  }

  async #isUnusedFrom(position: number, yieldIfDue: YieldCallback | undefined): Promise<boolean> {
    const length = Math.min(SIZE_UP_TO_MAGIC, this.#size - position);
    const start = this.#ensureBuffered(position, length);
    if (this.#cursor.bytes.subarray(start, start + length).some((byte) => byte !== 0)) return false;
    const check = checkUnusedTail(this.#file, position);
    for (let step = check.next(); ; step = check.next()) {
      if (step.done) return step.value;
      await yieldIfDue?.();
    }
  }

  /**
   * Buffers the batch at `position` and returns its index in the chunk.
   * @throws {DecodeError} If it is malformed, truncated or fails its CRC.
   */
  #loadBatch(position: number): number {
    const remaining = this.#size - position;
    const result = this.#cursor.seek(position, this.#size);
    if (result === 'short-read') throw this.#createShortReadError(position, BATCH_HEADER_SIZE);
    if (result === 'end')
      throw new DecodeError(decodeMessage('lab.decode.bytesLeft', { remain: remaining }), position);
    const { bytes, start: head, size } = this.#cursor;
    // Throws if the length or magic is invalid.
    nextBatchSize(bytes, head, head + SIZE_UP_TO_MAGIC);
    if (result === 'truncated') {
      throw new DecodeError(decodeMessage('lab.decode.batchLeft', { size, remain: remaining }), position);
    }
    const start = this.#ensureBuffered(position, size);
    this.#checkCrc(start, position);
    return start;
  }

  #checkCrc(start: number, position: number): void {
    const batch =
      this.#cursor.magic < 2
        ? new LegacyMessage(this.#cursor.bytes, start)
        : new RecordBatch(this.#cursor.bytes, start);
    if (batch.isCrcValid) return;
    throw new DecodeError(
      decodeMessage('lab.decode.checksum', {
        stored: formatChecksum(batch.crc),
        computed: formatChecksum(batch.computeCrc()),
      }),
      position,
    );
  }

  /** Buffers `length` bytes from `position` and returns their index in the chunk. */
  #ensureBuffered(position: number, length: number): number {
    const start = this.#cursor.ensureBuffered(position, length);
    if (start < 0) throw this.#createShortReadError(position, length);
    return start;
  }

  #createShortReadError(position: number, size: number): DecodeError {
    const read = this.#cursor.availableAt(position);
    return new DecodeError(decodeMessage('lab.decode.bytesRead', { size, read }), position);
  }
}
