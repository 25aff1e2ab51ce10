import type { Disk } from '#core/base/disk.ts';
import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import type { PartitionFiles } from '../read/partition-files.ts';
import type { MutableBatchHeader } from '../scan/mutable-batch-header.ts';
import type { CorruptionView } from '../views/corruption-views.ts';
import type { StartUpEffect } from '../views/startup-messages.ts';
import { ABORTED_RANGES_MAX, type AbortedRange } from './auxiliary-state.ts';
import { createAuxiliaryCorruption } from './validate-auxiliary-files.ts';

/** An aborted transaction as derived from the log. */
export interface ObservedAbort {
  readonly firstOffset: number;
  /** The LSO after the marker: the first offset of the oldest open transaction, or else the next offset. */
  readonly lastStableOffset: number;
  /** True if no corruption or missing segment precedes the marker. */
  readonly isLogIntact: boolean;
}

interface Finding {
  readonly corruption: CorruptionView;
  /**
   * True if compaction or retention could explain the mismatch. It is then reported only if no part of the log is
   * compacted, corrupt or deleted.
   */
  readonly needsCompleteLog: boolean;
}

/** Checks that a partition's `.txnindex` entries match the ABORT markers in its log. */
export class TransactionIndexValidator {
  readonly #disk: Disk;
  readonly #files: PartitionFiles;
  /** Base offset of the first segment. */
  readonly #firstBaseOffset: number;
  /** Index entries by marker offset. */
  readonly #entries: ReadonlyMap<number, AbortedRange>;
  /** True if the entry limit was reached, so that some entries may not be loaded. */
  readonly #isCapped: boolean;
  /** Offsets of the index entries whose ABORT marker was found in the log. */
  readonly #seen = new Set<number>();
  /** At most one finding per index file, by segment base offset. */
  readonly #findings = new Map<number, Finding>();

  constructor(disk: Disk, files: PartitionFiles, aborted: readonly AbortedRange[]) {
    this.#disk = disk;
    this.#files = files;
    this.#firstBaseOffset = files.segments[0]?.baseOffset ?? 0;
    this.#isCapped = aborted.length >= ABORTED_RANGES_MAX;
    this.#entries = new Map(aborted.map((range) => [range.lastOffset, range]));
  }

  /** Checks an ABORT marker against the index. `ended` is undefined if the log has no data of its transaction. */
  checkMarker(
    { baseOffset, producerId }: MutableBatchHeader,
    segment: number,
    ended: ObservedAbort | undefined,
  ): void {
    const entry = this.#entries.get(baseOffset);
    if (entry !== undefined) {
      this.#seen.add(baseOffset);
      if (ended?.isLogIntact === true) this.#compare(entry, producerId, ended);
    } else if (ended !== undefined && !this.#isCapped) {
      const exists = (kind: 'index' | 'txnindex') =>
        this.#disk.exists(`${this.#files.directory}/${segmentFileName(segment, kind)}`);
      const hasIndex = exists('txnindex');
      const params = { producerId, offset: baseOffset };
      const reason = corruptionMessage(hasIndex ? 'lab.side.notIndexed' : 'lab.side.missingAborted', params);
      // Kafka recovers a segment that has no offset index. See `LogLoader.loadSegmentFiles`.
      this.#addFinding(segment, reason, exists('index') ? 'aborted-delivered' : 'rebuilt');
    }
  }

  #compare(entry: AbortedRange, producerId: number, ended: ObservedAbort): void {
    const { segment, lastOffset: offset } = entry;
    const { firstOffset: first, lastStableOffset: stable } = ended;
    const marker = { producerId, offset };
    if (entry.producerId !== producerId) {
      const reason = corruptionMessage('lab.side.otherProducer', { ...marker, found: entry.producerId });
      this.#addFinding(segment, reason, 'aborted-delivered');
    }
    if (this.#isMismatch(entry.firstOffset, first)) {
      const found = entry.firstOffset;
      const reason = corruptionMessage('lab.side.otherFirst', { ...marker, first, found });
      if (found > first) this.#addFinding(segment, reason, 'aborted-delivered');
      else this.#addFinding(segment, reason, 'committed-withheld', found >= 0);
    }
    // Too low an LSO only makes the broker scan further; too high an LSO makes it miss aborted transactions. See
    // Kafka's `TransactionIndex.collectAbortedTxns`.
    if (this.#isMismatch(entry.lastStableOffset, stable)) {
      const found = entry.lastStableOffset;
      const reason = corruptionMessage('lab.side.otherStable', { ...marker, stable, found });
      if (found > stable) this.#addFinding(segment, reason, 'aborted-delivered', stable !== offset + 1);
      else this.#addFinding(segment, reason, 'unnoticed', found >= 0);
    }
  }

  /** Compares two offsets, ignoring index offsets below the first segment, which can no longer be verified. */
  #isMismatch(inIndex: number, inLog: number): boolean {
    return inIndex !== inLog && (inIndex < 0 || inIndex >= this.#firstBaseOffset);
  }

  /**
   * Returns the mismatches found.
   * @param end The log end offset.
   * @param isLogComplete True if no part of the log is compacted, corrupt or deleted.
   */
  collectCorruptions(end: number, isLogComplete: boolean): readonly CorruptionView[] {
    if (isLogComplete) {
      for (const { segment, producerId, lastOffset } of this.#entries.values()) {
        if (lastOffset < this.#firstBaseOffset || lastOffset >= end || this.#seen.has(lastOffset)) continue;
        const reason = corruptionMessage('lab.side.notAborted', { producerId, offset: lastOffset });
        this.#addFinding(segment, reason, 'committed-withheld');
      }
    }
    return [...this.#findings.values()]
      .filter(({ needsCompleteLog }) => isLogComplete || !needsCompleteLog)
      .map(({ corruption }) => corruption);
  }

  #addFinding(segment: number, reason: Message, effect: StartUpEffect, needsCompleteLog = false): void {
    const existing = this.#findings.get(segment);
    if (existing !== undefined && (needsCompleteLog || !existing.needsCompleteLog)) return;
    const indexFile = {
      name: segmentFileName(segment, 'txnindex'),
      kind: 'txnindex',
      baseOffset: BigInt(segment),
    } as const;
    this.#findings.set(segment, {
      corruption: { ...createAuxiliaryCorruption(indexFile, reason), cleanStart: effect },
      needsCompleteLog,
    });
  }
}
