/** Describes segment corruption and its observed effect on Kafka's startup. */

import type { Message } from '#core/base/message.ts';
import { corruptionMessage, findSkipReason, isRebuildable } from '#core/format/corruption-messages.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { baseName, type PartitionFiles } from '../read/partition-files.ts';
import type { CorruptionKind, CorruptionView } from '../views/corruption-views.ts';
import type { StartUpEffect } from '../views/startup-messages.ts';

/** Corruption detected in a segment, before the next valid batch is known. */
export interface SegmentCorruption {
  readonly kind: CorruptionKind;
  /** Byte position of the batch. */
  readonly position: number;
  /** Position of the offending byte. */
  readonly at: number;
  /** Null if `found` is the complete description. */
  readonly expected: Message | null;
  readonly found: Message;
}

/** The position of the first valid batch after a corruption. */
export interface ResumePosition {
  readonly position: number;
  readonly baseOffset: number;
}

/**
 * Startup effects observed by running Kafka 4.3.1 on corrupted copies of a log directory. After a clean shutdown it
 * checks only the active segment's tail. After a crash it checks every batch from the recovery point on, but does not
 * detect repeated or skipped offsets or an unknown magic.
 */
const STARTUP_EFFECTS: {
  readonly [kind in CorruptionKind]: readonly [clean: StartUpEffect, unclean: StartUpEffect];
} = {
  cut: ['end-falls', 'truncates'],
  length: ['does-not-start', 'truncates'],
  garbage: ['unnoticed', 'truncates'],
  magic: ['readers-fail', 'readers-fail'],
  crc: ['readers-fail', 'truncates'],
  records: ['readers-fail', 'readers-fail'],
  'too-large': ['unnoticed', 'unnoticed'],
  zeros: ['does-not-start', 'truncates'],
  order: ['unnoticed', 'unnoticed'],
  // Recovery treats this as an offset overflow but finds nothing to split. See Kafka's
  // `LocalLog.splitOverflowedSegment`.
  'below-segment': ['unnoticed', 'does-not-start'],
  'outside-segment': ['unnoticed', 'unnoticed'],
  'missing-segment': ['unnoticed', 'unnoticed'],
  'side-file': ['unnoticed', 'rebuilt'],
  unreadable: ['does-not-start', 'does-not-start'],
  'no-log': ['starts-empty', 'starts-empty'],
};

const LINK_EFFECTS = ['follows-link', 'follows-link'] as const;

/**
 * The startup effects that apply instead if the corrupt segment is inactive. After a clean shutdown the broker does not
 * check such segments, so only fetches hit the corruption. It treats a truncated batch as the end of the segment and
 * continues with the next segment.
 * @see Kafka's `FileLogInputStream.nextBatch`
 */
const INACTIVE_SEGMENT_EFFECTS: { readonly [newest in StartUpEffect]?: StartUpEffect } = {
  'end-falls': 'readers-skip',
  'does-not-start': 'readers-fail',
};

/** Formats a corruption in English. */
export function formatMismatch(expected: Message | null, found: Message): string {
  return expected === null ? found.text : `expected ${expected.text}, found ${found.text}`;
}

/** Converts numeric parameters to strings, which is their type in `--json` output because offsets can exceed 2^53. */
export function stringifyParams(message: Message): Message {
  const params = Object.entries(message.params).map(([name, value]) => [
    name,
    typeof value === 'number' ? String(value) : value,
  ]);
  return { ...message, params: Object.fromEntries(params) };
}

/** Converts a corruption to its view, adding messages and startup effects. */
export function toCorruptionView(
  corruption: SegmentCorruption,
  location: {
    readonly file: string;
    readonly segment: number;
    readonly isNewest: boolean;
    readonly next: ResumePosition | null;
  },
): CorruptionView {
  const { expected, found } = corruption;
  const [clean, unclean] = isSkippedLink(found) ? LINK_EFFECTS : STARTUP_EFFECTS[corruption.kind];
  return {
    ...corruption,
    file: location.file,
    segment: location.segment,
    expected: expected?.text ?? '',
    found: found.text,
    reason: formatMismatch(expected, found),
    messages: { expected: expected && stringifyParams(expected), found: stringifyParams(found) },
    nextPosition: location.next?.position ?? null,
    nextOffset: location.next?.baseOffset ?? null,
    cleanStart:
      location.isNewest || corruption.kind === 'unreadable'
        ? clean
        : (INACTIVE_SEGMENT_EFFECTS[clean] ?? clean),
    uncleanStart: unclean,
  };
}

/** Reports segments that cannot be opened, or the reason why a partition has none. */
export function reportUnreadableSegments({
  directory,
  segments,
  fault,
}: PartitionFiles): readonly CorruptionView[] {
  const newest = segments.at(-1);
  const unreadable = segments.flatMap((segment) => {
    if (segment.openError === undefined) return [];
    const found = corruptionMessage('lab.side.cannotRead', { reason: segment.openError });
    const location = { segment: segment.baseOffset, isNewest: segment === newest, next: null };
    return [
      toCorruptionView(createFileCorruption('unreadable', found), {
        ...location,
        file: baseName(segment.path),
      }),
    ];
  });
  if (fault === undefined) return unreadable;
  const location = { file: baseName(directory), segment: -1, isNewest: true, next: null };
  const view = toCorruptionView(createFileCorruption(fault.kind, fault.reason), location);
  if (!fault.isSkipped) return [view];
  const effect = getSkippedEntryEffect(fault.reason);
  return [{ ...view, cleanStart: effect, uncleanStart: effect }];
}

/** Returns how Kafka handles a directory entry that was not read. Unlike the inspector, it follows symbolic links. */
export function getSkippedEntryEffect(found: Message): StartUpEffect {
  return isSkippedLink(found) ? 'follows-link' : 'passed-over';
}

function isSkippedLink(found: Message): boolean {
  return findSkipReason(found)?.key === 'disk.link';
}

/** Creates a corruption that applies to a whole file instead of a byte position. */
function createFileCorruption(kind: CorruptionKind, found: Message): SegmentCorruption {
  return { kind, position: 0, at: 0, expected: null, found };
}

/** Thrown when a batch is too large to load into memory. The batch may still be valid. */
export class BatchTooLargeError extends DecodeError {
  override readonly name: string = 'BatchTooLargeError';
  /** @param size Batch size in bytes. */
  constructor(size: number) {
    super(decodeMessage('lab.decode.batchTooLarge', { size }), 0);
  }
}

/** Returns true if decoding failed because of a size limit rather than corruption. */
export function isTooLarge(error: DecodeError): boolean {
  return (
    error instanceof BatchTooLargeError || (error instanceof CompressionError && error.reason === 'too-large')
  );
}

const ENTRIES_MAX = 1000;

/** A bounded list of the corruption found in a partition. Entries beyond the limit are only counted. */
export class CorruptionList {
  readonly #entries: CorruptionView[] = [];
  omittedCount = 0;

  get entries(): readonly CorruptionView[] {
    return this.#entries;
  }

  /**
   * Returns the entries with their startup effects adjusted for the recovery point. Crash recovery skips segments below
   * `firstRecoveredSegment`, so they behave as after a clean shutdown.
   * @see Kafka's `LogLoader.recoverLog`
   */
  applyRecoveryPoint(firstRecoveredSegment: number): readonly CorruptionView[] {
    return this.#entries.map((corruption) =>
      corruption.segment < 0 || corruption.segment >= firstRecoveredSegment
        ? corruption
        : { ...corruption, uncleanStart: corruption.cleanStart },
    );
  }

  add(corruption: CorruptionView): void {
    if (this.#entries.length < ENTRIES_MAX) this.#entries.push(corruption);
    else if (!isRebuildable(corruption)) this.omittedCount++;
  }

  /** Adds an auxiliary file's corruption, replacing an earlier and less specific mismatch for the same file. */
  addAuxiliary(corruption: CorruptionView): void {
    const index = this.#entries.findIndex(({ file }) => file === corruption.file);
    if (index >= 0) this.#entries[index] = corruption;
    else this.add(corruption);
  }

  /** Replaces the latest entry once the position of the next valid batch is known. */
  replaceLast(corruption: CorruptionView): void {
    if (this.omittedCount === 0) this.#entries[this.#entries.length - 1] = corruption;
  }
}
