import type { DiskFile } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { BATCH_HEADER_SIZE } from '#core/protocol/records/record-batch.ts';
import type { OffsetPosition } from '../dump/index-file.ts';
import { BatchVerifier } from '../scan/batch-verifier.ts';
import { MutableBatchHeader } from '../scan/mutable-batch-header.ts';

/** Index entries point far apart, so read only one header at a time. */
const CHUNK_SIZE = BATCH_HEADER_SIZE;
const MAGIC_CURRENT = 2;

/** Checks that offset index entries point to batches in their segment. For v2 batches, only headers are checked. */
export class IndexEntryValidator {
  readonly #cursor: SegmentCursor;
  readonly #head = new MutableBatchHeader();
  readonly #verifier: BatchVerifier;
  readonly #log: DiskFile;
  readonly #segment: number;
  #size: number;

  /** @param segment Base offset of the segment. */
  constructor(log: DiskFile, segment: number) {
    this.#segment = segment;
    this.#log = log;
    this.#size = log.size();
    this.#cursor = new SegmentCursor(log, { end: this.#size, chunkSize: CHUNK_SIZE, reusesBuffer: true });
    this.#verifier = new BatchVerifier(this.#cursor, this.#head, this.#size);
  }

  /** Returns the reason why entry number `entry` is invalid, or undefined if it is valid. */
  validate(entry: number, { offset, position }: OffsetPosition): Message | undefined {
    const params = { entry, offset: String(offset), position };
    if (position >= this.#size) this.#refreshSize();
    if (position < 0 || position >= this.#size)
      return corruptionMessage('lab.side.pastLog', { ...params, size: this.#size });
    if (!this.#verifier.checkStructure(position)) return corruptionMessage('lab.side.noBatch', params);
    const { magic, baseOffset, lastOffset, count } = this.#head;
    // Any zero byte can look like a legacy magic, so verify the CRC. Offsets are not compared because a compressed
    // wrapper stores only its last offset.
    if (magic !== MAGIC_CURRENT)
      return this.#verifier.checkContents() === true
        ? undefined
        : corruptionMessage('lab.side.noBatch', params);
    if (count < 0 || lastOffset < baseOffset) return corruptionMessage('lab.side.noBatch', params);
    if (baseOffset > Number(offset) || baseOffset < this.#segment)
      return corruptionMessage('lab.side.otherBatch', { ...params, first: this.#formatBaseOffset(position) });
    return undefined;
  }

  /** Rereads the segment size, since a running broker may have appended the indexed batch. */
  #refreshSize(): void {
    this.#size = this.#log.size();
    this.#verifier.end = this.#size;
  }

  /** Formats the base offset without losing precision above 2^53. */
  #formatBaseOffset(position: number): string {
    const start = this.#cursor.ensureBuffered(position, BATCH_HEADER_SIZE);
    return start < 0 ? String(this.#head.baseOffset) : String(this.#cursor.bytes.readBigInt64BE(start));
  }
}
