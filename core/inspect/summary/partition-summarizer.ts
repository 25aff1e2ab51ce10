import type { Disk } from '#core/base/disk.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import type { ScannedTransaction } from '#core/format/transaction-tracker.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { formatCodec } from '#core/protocol/compression/compression.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { readControlKey, readMarkerValue } from '#core/protocol/records/control-record.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { readBoundedLegacyRecords } from '../read/bounded-records.ts';
import { openSegmentFile } from '../read/file-access.ts';
import { baseName, type PartitionFiles, type SegmentFile } from '../read/partition-files.ts';
import {
  CorruptionList,
  isTooLarge,
  reportUnreadableSegments,
  toCorruptionView,
} from '../scan/corruption.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import { SegmentScanner } from '../scan/segment-scanner.ts';
import type { PartitionSummaryView, SegmentSummaryView } from '../views/summary-views.ts';
import { readAbortedRanges, tryReadProducerSnapshot } from './auxiliary-state.ts';
import { GapClassifier, type GapRange, MissingSegmentDetector } from './gap-classifier.ts';
import { OffsetCounter } from './offset-counter.ts';
import { ProducerSummaryBuilder } from './producer-summary-builder.ts';
import { TransactionIndexValidator } from './transaction-index-validator.ts';
import { detectLostTail, validateAuxiliaryFiles } from './validate-auxiliary-files.ts';

const MAGIC_V2 = 2;

/** Scan options, and offsets taken from the checkpoints or a running broker. */
export interface PartitionScanContext {
  readonly logStartOffset: number;
  /** If undefined, the log end offset is used. */
  readonly highWatermark: number | undefined;
  /** Crash recovery starts at the segment that contains this offset. 0 if unknown. */
  readonly recoveryPoint: number;
  /** Offset up to which the log has been compacted. 0 if unknown. */
  readonly cleanerCheckpointOffset: number;
  /** The first offset that is counted. */
  readonly fromOffset: number;
  readonly transactionalIds: ReadonlyMap<number, string>;
  /** Whether to validate auxiliary files too. They must not be modified during the scan. */
  readonly checksAuxiliaryFiles: boolean;
  /**
   * `records` decodes every record. `contents` verifies CRCs and decodes only control batches and batches with removed
   * records.
   */
  readonly depth: 'contents' | 'records';
}

/**
 * Computes a partition's offset summary in one full scan. Unreadable offsets are counted as corrupt, and the scan
 * resumes at the next valid batch.
 */
export class PartitionSummarizer {
  readonly #disk: Disk;
  readonly #files: PartitionFiles;
  readonly #context: PartitionScanContext;
  readonly #offsetCounter: OffsetCounter;
  readonly #producers = new ProducerSummaryBuilder();
  readonly #segments: SegmentSummaryView[] = [];
  readonly #corruptions = new CorruptionList();
  readonly #gaps: GapClassifier;
  readonly #indexValidator: TransactionIndexValidator;
  readonly #missingSegments = new MissingSegmentDetector();
  /** The next offset that is not accounted for. */
  #nextOffset: number;
  #segment = 0;
  #fileName = '';

  constructor(disk: Disk, files: PartitionFiles, context: PartitionScanContext) {
    this.#disk = disk;
    this.#files = files;
    this.#context = context;
    this.#offsetCounter = new OffsetCounter(context.logStartOffset);
    this.#nextOffset = files.segments[0]?.baseOffset ?? context.logStartOffset;
    const aborted = readAbortedRanges(disk, files);
    this.#indexValidator = new TransactionIndexValidator(disk, files, aborted);
    this.#gaps = new GapClassifier(this.#offsetCounter, {
      cleanerCheckpointOffset: context.cleanerCheckpointOffset,
      aborted,
    });
  }

  async summarize(task: YieldingTask): Promise<PartitionSummaryView> {
    const { segments } = this.#files;
    if (segments.length === 0)
      for (const corruption of reportUnreadableSegments(this.#files)) this.#corruptions.add(corruption);
    this.#offsetCounter.addDeleted(this.#context.fromOffset);
    this.#restoreProducerState();
    for (const [i, segment] of segments.entries()) {
      this.#segment = segment.baseOffset;
      this.#fileName = baseName(segment.path);
      const gap = { from: this.#nextOffset, to: segment.baseOffset - 1 };
      if (gap.to >= gap.from) {
        if (!this.#gaps.isAfterCorruption && !this.#gaps.isSegmentDeleted)
          this.#missingSegments.addGap(gap, segment);
        this.#gaps.add(gap, undefined);
      }
      this.#gaps.isAfterCorruption = false;
      this.#nextOffset = Math.max(this.#nextOffset, segment.baseOffset);
      await this.#scanSegment(segment, i === segments.length - 1, task);
    }
    if (this.#context.checksAuxiliaryFiles) {
      const corruptSegments = new Set(this.#corruptions.entries.map(({ segment }) => segment));
      // Check for a truncated log only if no segment is corrupt, because the corruption would be the more specific
      // finding.
      const lostTail =
        corruptSegments.size === 0 ? detectLostTail(this.#disk, this.#files, this.#nextOffset) : undefined;
      if (lostTail !== undefined) this.#corruptions.add(lostTail);
      this.#validateTransactionIndexes();
      for (const corruption of await validateAuxiliaryFiles(this.#disk, this.#files, task, {
        corruptSegments,
        hasProducers: !this.#producers.isEmpty,
      }))
        this.#corruptions.addAuxiliary(corruption);
    }
    return this.#buildSummary();
  }

  /** Restores the producer state from the producer snapshot at the first segment's base offset, as a broker does. */
  #restoreProducerState(): void {
    const path = `${this.#files.directory}/${segmentFileName(this.#nextOffset, 'snapshot')}`;
    for (const entry of tryReadProducerSnapshot(this.#disk, path) ?? []) {
      this.#producers.restore(entry);
      const firstOffset = Number(entry.currentTxnFirstOffset);
      if (firstOffset < 0) continue;
      this.#offsetCounter.lastTimestampsMs.set(Number(entry.producerId), Number(entry.timestamp));
      this.#offsetCounter.transactions.restore({
        producerId: Number(entry.producerId),
        epoch: entry.producerEpoch,
        firstOffset: Math.max(firstOffset, this.#context.logStartOffset),
      });
    }
  }

  async #scanSegment(segment: SegmentFile, isNewest: boolean, task: YieldingTask): Promise<void> {
    // A running broker may have deleted the segment since it was listed.
    using file = openSegmentFile(this.#disk, segment);
    this.#gaps.isSegmentDeleted = file === undefined;
    if (file === undefined) return;
    const stats = new SegmentSummaryBuilder(segment.baseOffset);
    const scanner = new SegmentScanner(file, {
      segment: segment.baseOffset,
      depth: 'contents',
      fromOffset: this.#nextOffset,
      size: segment.openError === undefined ? Math.min(segment.size, file.size()) : file.size(),
    });
    for (let read = 0; ; read = scanner.readBytes) {
      const step = scanner.next();
      if (step === 'end') break;
      if (step === 'batch') {
        const pending = this.#countBatch(scanner, stats);
        if (pending !== undefined) await pending;
      }
      if (step === 'corrupt' && isNewest && scanner.isAtGrowingEnd) break;
      if (step === 'corrupt' || step === 'found') {
        this.#gaps.isAfterCorruption = true;
        this.#recordCorruption(scanner, isNewest, step);
      }
      if (scanner.readBytes > read) await task.yieldIfDue(scanner.readBytes - read);
    }
    this.#segments.push(stats.build(segment.size));
  }

  /** Counts the current batch. Returns a promise only if it needs asynchronous decompression. */
  #countBatch(scanner: SegmentScanner, stats: SegmentSummaryBuilder): Promise<void> | undefined {
    const { head } = scanner;
    if (head.baseOffset > this.#nextOffset) {
      const gap = { from: this.#nextOffset, to: head.baseOffset - 1 };
      // Only compaction leaves gaps between legacy messages.
      if (head.magic < MAGIC_V2) this.#gaps.isCompacted = true;
      if (head.isControl && head.count > 0) this.#gaps.deferUntilMarker(gap, this.#toBatchReference(head));
      else this.#gaps.add(gap, this.#toBatchReference(head));
      if (!this.#gaps.isAfterCorruption && !this.#gaps.isSegmentDeleted)
        this.#missingSegments.mayBeCompacted = true;
    }
    this.#gaps.isAfterCorruption = false;
    this.#nextOffset = head.lastOffset + 1;
    stats.add(head);
    if (head.hasDeleteHorizon || (head.magic === MAGIC_V2 && head.isSparse)) this.#gaps.isCompacted = true;
    if (head.magic < MAGIC_V2) {
      this.#countLegacyMessage(scanner);
      return undefined;
    }
    if (head.producerId >= 0 && !head.isControl) this.#producers.addDataBatch(head);
    const isBelowStart = head.baseOffset < this.#context.logStartOffset;
    if (head.count === 0) {
      this.#countEmptyBatch(head);
      return undefined;
    }
    const mustRead = this.#context.depth === 'records' || head.isControl || head.isSparse || isBelowStart;
    if (!mustRead) {
      this.#offsetCounter.addRecords(head, head.count);
      return undefined;
    }
    return this.#decodeRecords(scanner);
  }

  #countEmptyBatch(head: MutableBatchHeader): void {
    const { baseOffset, lastOffset } = head;
    if (head.isControl)
      this.#offsetCounter.addGap(baseOffset, lastOffset, 'compacted-marker', this.#toBatchReference(head));
    else {
      this.#offsetCounter.addRecords(head, 0);
      this.#offsetCounter.addCompacted(head, baseOffset, lastOffset, this.#toBatchReference(head));
    }
  }

  #decodeRecords(scanner: SegmentScanner): Promise<void> | undefined {
    try {
      const cursor = scanner.records();
      if (cursor instanceof Promise) return this.#decodeRecordsAsync(scanner, cursor);
      this.#countRecords(scanner.head, cursor);
    } catch (error) {
      this.#handleDecodeError(scanner, error);
    }
    return undefined;
  }

  async #decodeRecordsAsync(scanner: SegmentScanner, cursor: Promise<RecordCursor>): Promise<void> {
    try {
      this.#countRecords(scanner.head, await cursor);
    } catch (error) {
      this.#handleDecodeError(scanner, error);
    }
  }

  /** Counts the records of a batch. Decodes all of them first, because counts cannot be undone after a decode error. */
  #countRecords(head: MutableBatchHeader, cursor: RecordCursor): void {
    const { logStartOffset } = this.#context;
    const gaps: GapRange[] = [];
    let next = head.baseOffset;
    let count = 0;
    let control: ControlRecord | undefined;
    while (cursor.next()) {
      const offset = head.baseOffset + cursor.offsetDelta;
      if (offset < next || offset > head.lastOffset)
        throw new DecodeError(
          decodeMessage('lab.decode.recordOffset', {
            index: cursor.index,
            offset,
            from: next,
            to: head.lastOffset,
          }),
          0,
        );
      if (offset > next) gaps.push({ from: next, to: offset - 1 });
      next = offset + 1;
      if (offset >= logStartOffset) count++;
      if (head.isControl) control ??= decodeControlRecord(cursor);
    }
    if (next <= head.lastOffset) gaps.push({ from: next, to: head.lastOffset });
    if (control !== undefined) this.#countControlBatch(head, control);
    else {
      this.#offsetCounter.addRecords(head, count);
      const reference = this.#toBatchReference(head);
      for (const { from, to } of gaps) this.#offsetCounter.addCompacted(head, from, to, reference);
    }
  }

  #countControlBatch(head: MutableBatchHeader, { type, coordinatorEpoch }: ControlRecord): void {
    const reference = this.#toBatchReference(head);
    this.#gaps.resolveDeferred(
      reference,
      type === 'ABORT' && !this.#offsetCounter.transactions.open.has(head.producerId),
    );
    if (type !== 'COMMIT' && type !== 'ABORT') {
      this.#offsetCounter.addGap(head.baseOffset, head.lastOffset, 'other-control', reference);
      return;
    }
    const open = this.#offsetCounter.addMarker(head, type, reference);
    if (type === 'ABORT') {
      const lastStableOffset = this.#offsetCounter.transactions.firstUnstableOffset ?? head.lastOffset + 1;
      const ended = open && {
        firstOffset: open.firstOffset,
        lastStableOffset,
        isLogIntact: this.#isIntactSoFar,
      };
      this.#indexValidator.checkMarker(head, this.#segment, ended);
    }
    this.#producers.addMarker(head, { type, coordinatorEpoch, ended: open !== undefined });
  }

  #countLegacyMessage(scanner: SegmentScanner): void {
    const { head } = scanner;
    if (head.count === 1 && head.baseOffset >= this.#context.logStartOffset) {
      this.#offsetCounter.addRecords(head, 1);
      return;
    }
    let next = head.baseOffset;
    for (const { offset } of readBoundedLegacyRecords(scanner.message())) {
      if (offset > next)
        this.#offsetCounter.addGap(next, offset - 1, 'compacted', this.#toBatchReference(head));
      if (offset >= this.#context.logStartOffset) this.#offsetCounter.addRecords(head, 1);
      next = offset + 1;
    }
  }

  /**
   * Handles malformed records in a batch with a valid CRC. They come from a faulty producer, and consumers fail on
   * them.
   */
  #handleDecodeError(scanner: SegmentScanner, error: unknown): void {
    if (!(error instanceof DecodeError)) throw error;
    const { head } = scanner;
    const reference = this.#toBatchReference(head);
    this.#gaps.resolveDeferred(reference, false);
    scanner.reportDecodeError(error);
    // A batch that is too large to decode is not corrupt, so use the count in its header.
    if (isTooLarge(error) && !head.isControl) this.#offsetCounter.addRecords(head, head.count);
    else this.#offsetCounter.addGap(head.baseOffset, head.lastOffset, 'corrupt', reference);
    this.#recordCorruption(scanner, false, 'corrupt');
  }

  #recordCorruption(scanner: SegmentScanner, isNewest: boolean, step: 'corrupt' | 'found'): void {
    if (scanner.corruption === null) return;
    const location = { file: this.#fileName, segment: this.#segment, isNewest, next: scanner.resumed };
    const corruption = toCorruptionView(scanner.corruption, location);
    if (step === 'found') this.#corruptions.replaceLast(corruption);
    else this.#corruptions.add(corruption);
  }

  #validateTransactionIndexes(): void {
    const { logStartOffset, cleanerCheckpointOffset } = this.#context;
    const isCompacted = this.#gaps.isCompacted || cleanerCheckpointOffset > 0;
    const isLogComplete =
      this.#isIntactSoFar && !isCompacted && logStartOffset <= (this.#files.segments[0]?.baseOffset ?? 0);
    for (const corruption of this.#indexValidator.collectCorruptions(this.#nextOffset, isLogComplete))
      this.#corruptions.add(corruption);
  }

  /** True if no corruption or missing segment has been found so far. */
  get #isIntactSoFar(): boolean {
    return this.#corruptions.entries.length === 0 && this.#missingSegments.isEmpty;
  }

  #toBatchReference({ position, producerId, producerEpoch }: MutableBatchHeader) {
    return { segment: this.#segment, position, producerId, producerEpoch };
  }

  #buildSummary(): PartitionSummaryView {
    const { topic, partition, copy } = this.#files;
    const { logStartOffset, highWatermark, transactionalIds, fromOffset, recoveryPoint } = this.#context;
    const logEndOffset = Math.max(this.#nextOffset, logStartOffset);
    if (this.#gaps.isCompacted || this.#context.cleanerCheckpointOffset > 0)
      this.#missingSegments.mayBeCompacted = true;
    for (const corruption of this.#missingSegments.collectCorruptions()) this.#corruptions.add(corruption);
    if (this.#gaps.isCompacted) this.#offsetCounter.reclassifyMissingAsCompacted();
    const { counts, gaps, omittedCount } = this.#offsetCounter.finish();
    const open = [...this.#offsetCounter.transactions.open.values()].sort(
      (a, b) => a.firstOffset - b.firstOffset,
    );
    const { producers, omittedCount: producersLeftOut } = this.#producers.build(
      this.#offsetCounter.transactions.open,
      transactionalIds,
    );
    const oldestOpen = open[0];
    const firstRecoveredSegment = this.#files.segments.findLast(
      ({ baseOffset }) => baseOffset <= recoveryPoint,
    );
    return {
      topic,
      partition,
      ...(copy && { copy }),
      isInternal: topic.startsWith('__'),
      sizeBytes: this.#files.segments.reduce((sum, { size }) => sum + size, 0),
      fromOffset,
      logStartOffset,
      lastStableOffset:
        oldestOpen === undefined ? logEndOffset : Math.max(oldestOpen.firstOffset, logStartOffset),
      highWatermark: Math.min(Math.max(highWatermark ?? logEndOffset, logStartOffset), logEndOffset),
      logEndOffset,
      segments: this.#segments,
      counts,
      holes: gaps,
      holesLeftOut: omittedCount,
      pinnedBy:
        oldestOpen === undefined
          ? null
          : describeLsoBlocker(oldestOpen, this.#offsetCounter, transactionalIds),
      producers,
      producersLeftOut,
      corruptions: this.#corruptions.applyRecoveryPoint(firstRecoveredSegment?.baseOffset ?? 0),
      corruptionsLeftOut: this.#corruptions.omittedCount,
    };
  }
}

type ControlRecord = ReturnType<typeof decodeControlRecord>;

function decodeControlRecord(cursor: RecordCursor) {
  const { name } = readControlKey(cursor.key);
  const isMarker = name === 'COMMIT' || name === 'ABORT';
  return { type: name, coordinatorEpoch: isMarker ? readMarkerValue(cursor.value) : -1 };
}

function describeLsoBlocker(
  { producerId, epoch: producerEpoch, firstOffset }: ScannedTransaction,
  { lastTimestampsMs }: OffsetCounter,
  transactionalIds: ReadonlyMap<number, string>,
): PartitionSummaryView['pinnedBy'] {
  const lastTimestampMs = lastTimestampsMs.get(producerId) ?? -1;
  const transactionalId = transactionalIds.get(producerId) ?? null;
  return { producerId, producerEpoch, firstOffset, lastTimestampMs, transactionalId };
}

/** Accumulates the batch, record and codec statistics of one segment. */
class SegmentSummaryBuilder {
  readonly #baseOffset: number;
  readonly #totalsByCodec = new Map<number, { batches: number; bytes: number }>();
  readonly #magics = new Set<number>();
  #nextOffset: number;
  #records = 0;
  #maxTimestamp = -1;

  constructor(baseOffset: number) {
    this.#baseOffset = baseOffset;
    this.#nextOffset = baseOffset;
  }

  add(head: MutableBatchHeader): void {
    const { codec } = head;
    const sum = this.#totalsByCodec.getOrInsertComputed(codec, () => ({ batches: 0, bytes: 0 }));
    sum.batches++;
    sum.bytes += head.size;
    this.#magics.add(head.magic);
    this.#records += head.count;
    this.#nextOffset = head.lastOffset + 1;
    if (head.maxTimestamp > this.#maxTimestamp) this.#maxTimestamp = head.maxTimestamp;
  }

  build(sizeBytes: number): SegmentSummaryView {
    const codecs = [...this.#totalsByCodec].map(([codec, sum]) => ({ codec: formatCodec(codec), ...sum }));
    return {
      baseOffset: this.#baseOffset,
      nextOffset: this.#nextOffset,
      sizeBytes,
      batches: codecs.reduce((sum, { batches }) => sum + batches, 0),
      records: this.#records,
      magics: [...this.#magics].sort(),
      codecs,
      maxTimestampMs: this.#maxTimestamp,
    };
  }
}
