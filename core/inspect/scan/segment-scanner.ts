/**
 * Scans a `.log` batch by batch in bounded memory. After corruption, it searches for the next batch with a valid CRC
 * and plausible offsets.
 *
 *   next() → 'batch'      `head` describes the next batch
 *          → 'checking'   part of a large batch or unused tail was verified; `head` is not valid yet
 *          → 'corrupt'    `corruption` describes the problem; a search may follow
 *          → 'searching'  part of the file was searched
 *          → 'found'      the search succeeded; `resumed` is the next valid batch
 *          → 'end'        end of file; `resumed` is null if the search failed
 *
 * The CRC does not cover the base offset or leader epoch. A batch whose base offset decreases, or overtakes the
 * following batch, is reported as 'order' and skipped. An I/O error is reported as 'unreadable' and ends the scan.
 */

import { describeDiskError, isDiskError } from '#core/base/disk-error.ts';
import { readInt64 } from '#core/base/int64.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { RELATIVE_OFFSET_MAX } from '#core/format/indexes.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { LENGTH, MAGIC } from '#core/protocol/records/batch-layout.ts';
import { LENGTH_MIN, SIZE_UP_TO_MAGIC } from '#core/protocol/records/batch-reader.ts';
import { type Marker, readMarker } from '#core/protocol/records/control-record.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { BATCH_BYTES_MAX, openBoundedRecords } from '../read/bounded-records.ts';
import { checkUnusedTail, type LogFile } from '../read/preallocation.ts';
import { BatchVerifier } from './batch-verifier.ts';
import { BatchTooLargeError, isTooLarge, type ResumePosition, type SegmentCorruption } from './corruption.ts';
import type { MutableBatchHeader } from './mutable-batch-header.ts';

const CHUNK_SIZE = 1 << 20;
/** Read size for header-only scans of large batches. */
const HEADER_CHUNK_SIZE = 1 << 12;
/** Maximum bytes that a search may checksum before giving up. Guards against maliciously crafted files. */
const SEARCH_BUDGET_BYTES = 1 << 28;
/** Maximum bytes checksummed per search step, so that the caller can yield in time. */
const STEP_BUDGET_BYTES = 1 << 23;
const MAGIC_V2 = 2;
/** Block size for skipping runs of zeros. */
const ZEROS_SIZE = 1 << 12;
const ZEROS = Buffer.alloc(ZEROS_SIZE + SIZE_UP_TO_MAGIC);

export type ScanStep = 'batch' | 'checking' | 'corrupt' | 'searching' | 'found' | 'end';

export interface SegmentScannerOptions {
  /** Base offset from the segment's file name. */
  readonly segment: number;
  /** `headers` reads only batch headers; `contents` also verifies CRCs. */
  readonly depth: 'headers' | 'contents';
  /** Byte position of the first batch to read. */
  readonly from?: number;
  /** Lowest valid offset. Defaults to the segment's base offset. */
  readonly fromOffset?: number;
  /** If false, batches are accepted whatever their offsets, as a consumer accepts them. Defaults to true. */
  readonly checksOffsets?: boolean;
  /** Exclusive end position. Defaults to the file size. */
  readonly size?: number;
  /** Bytes per read; defaults to 1 MiB. Smaller chunks let the caller yield sooner. */
  readonly chunkSize?: number;
}

/** Chunk size for scans on a shared event loop. A chunk takes only a few ms, even with tiny batches. */
export const SMALL_CHUNK_SIZE = 1 << 18;

/** A corruption-tolerant cursor over the batches of one segment. Call `next` until it returns 'end'. */
export class SegmentScanner {
  readonly head: MutableBatchHeader;
  readonly #segment: number;
  readonly #depth: 'headers' | 'contents';
  readonly #file: LogFile;
  readonly #cursor: SegmentCursor;
  readonly #verifier: BatchVerifier;
  readonly #searchVerifier: BatchVerifier;
  readonly #checksOffsets: boolean;
  readonly #end: number;
  #position: number;
  #nextOffset: number;
  #tailCheck: Generator<number, boolean> | undefined;
  #tailBytes = 0;
  #searchPosition = -1;
  /**
   * The position after the corrupt batch according to its length field, while the scanner checks for a valid batch at
   * that position. Otherwise −1.
   */
  #declaredEnd = -1;
  /** True unless the last batch read was in format v2. */
  #mayBeLegacyLog = true;
  #budget = SEARCH_BUDGET_BYTES;
  /** The most recent corruption. */
  corruption: SegmentCorruption | null = null;
  /** The I/O error that ended the scan, if any. */
  ioError: Error | undefined;
  /** The first valid batch after that corruption, if found. */
  resumed: ResumePosition | null = null;

  constructor(file: LogFile, options: SegmentScannerOptions) {
    this.#segment = options.segment;
    this.#depth = options.depth;
    this.#file = file;
    this.#end = options.size ?? file.size();
    this.#cursor = new SegmentCursor(file, {
      end: this.#end,
      chunkSize: options.chunkSize ?? CHUNK_SIZE,
      reusesBuffer: true,
    });
    this.#verifier = new BatchVerifier(this.#cursor, this.#end);
    this.head = this.#verifier.head;
    this.#checksOffsets = options.checksOffsets ?? true;
    this.#verifier.shouldVerifyRecordCount = this.#checksOffsets;
    this.#searchVerifier = new BatchVerifier(this.#cursor, this.#end);
    this.#position = options.from ?? 0;
    this.#nextOffset = options.fromOffset ?? options.segment;
  }

  /**
   * True if the last corruption is a truncated batch and the file has since grown, meaning that a broker is appending.
   */
  get isAtGrowingEnd(): boolean {
    return this.corruption?.kind === 'cut' && this.#file.size() > this.#end;
  }

  /** Byte position at which the next batch is expected. */
  get position(): number {
    return this.#position;
  }
  /** Lowest valid base offset of the next batch. */
  get nextOffset(): number {
    return this.#nextOffset;
  }
  get readBytes(): number {
    return this.#cursor.readBytes + this.#tailBytes;
  }

  next(): ScanStep {
    try {
      return this.#step();
    } catch (error) {
      if (isDiskError(error)) return this.#handleIoError(error);
      throw error;
    }
  }

  /** Ends the scan after an I/O error, because each further read of a failing device can take seconds. */
  #handleIoError(error: Error & { readonly code: string }): ScanStep {
    const found = corruptionMessage('lab.side.cannotRead', { reason: describeDiskError(error) });
    const position = this.#position;
    this.corruption = { kind: 'unreadable', position, at: position, expected: null, found };
    this.ioError = error;
    this.resumed = null;
    this.#searchPosition = -1;
    this.#position = this.#end;
    return 'corrupt';
  }

  #step(): ScanStep {
    if (this.#searchPosition >= 0) return this.#search();
    const position = this.#position;
    if (position >= this.#end) return 'end';
    const isSkipping = this.#depth === 'headers' && this.head.size > HEADER_CHUNK_SIZE;
    const hasValidStructure =
      this.#verifier.isCrcInProgress(position) ||
      this.#verifier.checkStructure(position, isSkipping ? HEADER_CHUNK_SIZE : undefined);
    const skipsCrc = this.#depth === 'headers' && this.head.magic === MAGIC_V2;
    const isValid = hasValidStructure && (skipsCrc || this.#verifier.checkContents());
    if (isValid === undefined) return 'checking';
    if (!isValid) return this.#handleInvalidBatch(this.#verifier.corruption as SegmentCorruption);
    const offsetError = this.#checksOffsets ? this.#checkOffsets() : null;
    this.#position = position + this.head.size;
    if (offsetError !== null) {
      this.corruption = offsetError;
      this.resumed = null;
      return 'corrupt';
    }
    this.#nextOffset = this.head.lastOffset + 1;
    this.#mayBeLegacyLog = this.head.magic < MAGIC_V2;
    return 'batch';
  }

  /**
   * Returns the current v2 batch, valid until the next step.
   * @throws {DecodeError} If it is too large to load or truncated.
   */
  batch(): RecordBatch {
    const { size } = this.head;
    if (size > BATCH_BYTES_MAX) throw new BatchTooLargeError(size);
    const start = this.#load();
    return new RecordBatch(this.#cursor.bytes, start);
  }

  /**
   * Returns a cursor over the records of the current batch.
   * @throws {DecodeError} If the batch cannot be loaded or decompressed.
   */
  records(): RecordCursor | Promise<RecordCursor> {
    return openBoundedRecords(this.batch());
  }

  /** Returns the current legacy message. */
  message(): LegacyMessage {
    return new LegacyMessage(this.loadBytes(), 0);
  }

  /**
   * Loads the current batch regardless of its size. The bytes are valid until the next step.
   * @throws {DecodeError} If the file has been truncated.
   */
  loadBytes(): Buffer {
    const start = this.#load();
    return this.#cursor.bytes.subarray(start, start + this.head.size);
  }

  /** Buffers the current batch and returns its index in the cursor, whose buffer may have been replaced. */
  #load(): number {
    const { position, size } = this.head;
    const start = this.#cursor.ensureBuffered(position, size);
    if (start < 0) throw new DecodeError(decodeMessage('lab.decode.batchCut', { size }), 0);
    return start;
  }

  /** Returns the current batch's marker, or undefined if it has none or it is malformed. */
  tryReadMarker(): Marker | undefined {
    if (!this.head.isControl || this.head.count === 0) return undefined;
    try {
      return readMarker(this.batch());
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return undefined;
    }
  }

  /**
   * Records a decode error in the current batch that its CRC did not reveal. The scan continues with the next batch.
   */
  reportDecodeError(error: DecodeError): void {
    const { position } = this.head;
    this.corruption = {
      kind: isTooLarge(error) ? 'too-large' : 'records',
      position,
      at: position + error.position,
      expected: corruptionMessage('lab.corruption.records'),
      found: error.description,
    };
    this.resumed = null;
  }

  /** Ends the scan at the unused space of a preallocated segment, which takes several steps to verify. */
  #handleInvalidBatch(corruption: SegmentCorruption): ScanStep {
    this.#tailCheck ??= checkUnusedTail(this.#file, corruption.position);
    const { done, value } = this.#tailCheck.next();
    if (!done) {
      this.#tailBytes += value;
      return 'checking';
    }
    this.#tailCheck = undefined;
    return value ? 'end' : this.#reportCorruption(corruption);
  }

  #reportCorruption(corruption: SegmentCorruption): ScanStep {
    this.corruption = corruption;
    this.resumed = null;
    // If only the contents are corrupt, the length field may still lead to the next batch. Otherwise search byte by
    // byte.
    const isSizeKnown = ['crc', 'records', 'magic', 'too-large'].includes(corruption.kind);
    const next = corruption.position + (isSizeKnown ? this.#readDeclaredSize(corruption.position) : 0);
    const isNextValid = next > corruption.position && (next === this.#end || this.#isValidBatchAt(next));
    if (isNextValid === true) {
      this.resumed = next === this.#end ? null : toResumePosition(this.#searchVerifier.head);
      this.#position = next;
      return 'corrupt';
    }
    this.#declaredEnd = isNextValid === undefined ? next : -1;
    this.#searchPosition = corruption.position + 1;
    this.#budget = SEARCH_BUDGET_BYTES;
    return 'corrupt';
  }

  #readDeclaredSize(position: number): number {
    return this.#cursor.seek(position, this.#end) === 'batch' ? this.#cursor.size : 0;
  }

  /** Returns a corruption if the current batch's offsets are out of order or outside the segment, otherwise null. */
  #checkOffsets(): SegmentCorruption | null {
    const { baseOffset, lastOffset, position, size } = this.head;
    if (baseOffset < this.#segment || lastOffset - this.#segment > RELATIVE_OFFSET_MAX) {
      const kind = baseOffset < this.#segment ? 'below-segment' : 'outside-segment';
      return this.#createOffsetError(
        kind,
        corruptionMessage('lab.corruption.offsetInSegment', { from: this.#segment }),
      );
    }
    if (baseOffset < this.#nextOffset)
      return this.#createOffsetError(
        'order',
        corruptionMessage('lab.corruption.offsetFrom', { from: this.#nextOffset }),
      );
    if (baseOffset === this.#nextOffset) return null;
    const next = this.#peekBaseOffset(position + size);
    if (next === undefined || next > lastOffset || next < this.#nextOffset) return null;
    return this.#createOffsetError(
      'order',
      corruptionMessage('lab.corruption.offsetBetween', { from: this.#nextOffset, below: next }),
    );
  }

  #createOffsetError(kind: SegmentCorruption['kind'], expected: Message): SegmentCorruption {
    const { position } = this.head;
    const found = corruptionMessage('lab.corruption.offset', { offset: this.#verifier.formatBaseOffset() });
    return { kind, position, at: position, expected, found };
  }

  /** Returns the base offset in the header at `position`, or undefined if no header fits there. */
  #peekBaseOffset(position: number): number | undefined {
    if (this.#end - position < BATCH_HEADER_SIZE) return undefined;
    const { position: at, size } = this.head;
    const start = this.#cursor.ensureBuffered(position, BATCH_HEADER_SIZE);
    const offset = start < 0 ? undefined : readInt64(this.#cursor.bytes, start);
    // The read may have moved the cursor, so restore the current batch's header.
    this.#cursor.ensureBuffered(at, Math.min(size, BATCH_HEADER_SIZE));
    return offset;
  }

  #search(): ScanStep {
    if (this.#declaredEnd >= 0) {
      const isNextValid = this.#isValidBatchAt(this.#declaredEnd);
      if (isNextValid === true) return this.#resumeAt(this.#declaredEnd);
      if (isNextValid === false) this.#declaredEnd = -1;
      return 'searching';
    }
    const from = this.#searchPosition;
    const budget = this.#budget;
    const last = this.#end - SIZE_UP_TO_MAGIC + 1;
    const to = Math.min(last, from + CHUNK_SIZE / 2);
    for (let position = from; position < to;) {
      const start = this.#cursor.ensureBuffered(position, SIZE_UP_TO_MAGIC);
      if (start < 0) return this.#giveUp();
      const positionCount = Math.min(to - position, this.#cursor.availableAt(position) - MAGIC);
      const hit = this.#findCandidate(start, positionCount);
      if (hit < 0) {
        position += positionCount;
        continue;
      }
      position += hit;
      const isValid = this.#isValidBatchAt(position);
      if (isValid === true) return this.#resumeAt(position);
      if (isValid === false) {
        if (this.#budget <= 0) return this.#giveUp();
        position++;
      }
      if (isValid === undefined || budget - this.#budget > STEP_BUDGET_BYTES) {
        this.#searchPosition = position;
        return 'searching';
      }
    }
    if (to >= last) return this.#giveUp();
    this.#searchPosition = to;
    return 'searching';
  }

  #resumeAt(position: number): 'found' {
    this.#position = position;
    this.#searchPosition = -1;
    this.#declaredEnd = -1;
    this.resumed = toResumePosition(this.#searchVerifier.head);
    return 'found';
  }

  /** Returns the first of `positionCount` positions, relative to `start`, that has a plausible magic byte, or −1. */
  #findCandidate(start: number, positionCount: number): number {
    const { bytes } = this.#cursor;
    const magics = start + MAGIC;
    if (!this.#mayBeLegacyLog) return bytes.subarray(magics, magics + positionCount).indexOf(MAGIC_V2);
    for (let block = 0; block < positionCount; block += ZEROS_SIZE) {
      const end = Math.min(positionCount, block + ZEROS_SIZE);
      // Skip all-zero blocks, because a preallocated segment can end in gigabytes of zeros.
      if (isZeros(bytes, start + block, start + end + MAGIC)) continue;
      for (let i = block; i < end; i++) {
        const magic = bytes[magics + i] as number;
        if (magic === MAGIC_V2 || (magic < MAGIC_V2 && this.#mayBeLegacyMessage(start + i))) return i;
      }
    }
    return -1;
  }

  /**
   * Checks the offset and length of a possible legacy message, because magic bytes 0 and 1 are too common to rely on.
   */
  #mayBeLegacyMessage(start: number): boolean {
    const { bytes } = this.#cursor;
    const offset = readInt64(bytes, start);
    return (
      offset >= this.#nextOffset &&
      offset - this.#segment <= RELATIVE_OFFSET_MAX &&
      bytes.readInt32BE(start + LENGTH) >= LENGTH_MIN
    );
  }

  #giveUp(): ScanStep {
    this.#searchPosition = -1;
    this.#position = this.#end;
    return 'end';
  }

  /**
   * Returns true if a batch with a valid CRC and plausible offsets starts at `position`, leaving its header in
   * `#searchVerifier.head`. Returns undefined if a large batch needs further calls.
   */
  #isValidBatchAt(position: number): boolean | undefined {
    const verifier = this.#searchVerifier;
    const isInProgress = verifier.isCrcInProgress(position);
    if (!isInProgress && !verifier.checkStructure(position)) return false;
    const head = this.#searchVerifier.head;
    if (head.magic === MAGIC_V2) {
      const isPlausible =
        head.attributes >= 0 &&
        head.attributes < 0x80 &&
        head.codec <= 4 &&
        head.producerId >= -1 &&
        head.baseOffset >= this.#nextOffset &&
        head.lastOffset >= head.baseOffset &&
        head.lastOffset - this.#segment <= RELATIVE_OFFSET_MAX &&
        head.count >= 0 &&
        head.count <= head.lastOffset - head.baseOffset + 1;
      if (!isPlausible) return false;
    }
    if (!isInProgress) this.#budget -= head.size;
    const isCrcValid = verifier.checkContents();
    if (isCrcValid !== true) return isCrcValid;
    return head.baseOffset >= this.#nextOffset && head.lastOffset - this.#segment <= RELATIVE_OFFSET_MAX;
  }
}

/** Returns true if all bytes in [start, end) are zero. The range must not be longer than `ZEROS`. */
function isZeros(bytes: Buffer, start: number, end: number): boolean {
  return bytes.compare(ZEROS, 0, end - start, start, end) === 0;
}

function toResumePosition({ position, baseOffset }: MutableBatchHeader): ResumePosition {
  return { position, baseOffset };
}
