/** Reads and annotates a range of a file, a batch or a frame for the hex view. */

import type { Disk, DiskFile } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import { OFFSET_INDEX_ENTRY, TIME_INDEX_ENTRY, TXN_INDEX_ENTRY } from '#core/format/indexes.ts';
import { PRODUCER_SNAPSHOT_ENTRY, PRODUCER_SNAPSHOT_HEADER } from '#core/format/producer-snapshot.ts';
import { SegmentCursor } from '#core/format/segment-cursor.ts';
import { annotateFile } from '../annotate/annotate-file.ts';
import { annotateFrame } from '../annotate/annotate-frame.ts';
import { createMismatchFailure } from '../annotate/annotate-truncated.ts';
import { explainBatch } from '../annotate/explain-batch.ts';
import { baseName } from '../read/partition-files.ts';
import { BatchVerifier } from '../scan/batch-verifier.ts';
import type { SegmentCorruption } from '../scan/corruption.ts';
import type { ByteView, DecodeFailureView } from '../views/byte-views.ts';
import type { SourceFileKind } from '../views/log-views.ts';

/** Maximum bytes displayed in one hex view. */
const HEX_VIEW_BYTES_MAX = 64 * 1024;
/** Maximum bytes read for one hex view. Decoding a batch or verifying a checksum needs more than is displayed. */
const READ_BYTES_MAX = 16 * 1024 * 1024;
const CHUNK_SIZE = 1 << 16;
const READ_CHUNK_SIZE = 1 << 20;
/** Maximum bytes displayed of an index or producer snapshot. */
const ENTRY_BYTES_MAX = 16 * 1024;
const ENTRY_SIZES: { readonly [kind in SourceFileKind]?: number } = {
  index: OFFSET_INDEX_ENTRY.size,
  timeindex: TIME_INDEX_ENTRY.size,
  txnindex: TXN_INDEX_ENTRY.size,
  snapshot: PRODUCER_SNAPSHOT_ENTRY.size,
};

/** The file and position to display. */
export interface HexViewTarget {
  readonly path: string;
  readonly kind: SourceFileKind;
  /** Base offset of the segment. */
  readonly baseOffset: number;
  /** Byte position at which the view starts. */
  readonly position: number;
  /** Keys and values of the internal topics are decoded. */
  readonly topic: string | null;
}

/** Returns the hex view of a file from a position. For a `.log`, it covers the batch that starts there. */
export async function readFileHexView(disk: Disk, target: HexViewTarget, task: Task): Promise<ByteView> {
  using file = disk.open(target.path, 'read');
  const { baseOffset, position, kind } = target;
  if (kind === 'log') return await readBatchHexView(file, target, task);
  const shownBytesMax = getDisplayLimit(kind, position);
  const { bytes, ...view } = await readByteRange(
    file,
    target,
    { readMax: READ_BYTES_MAX, shownBytesMax },
    task,
  );
  return { ...view, ...annotateFile(kind, bytes, { baseOffset, position, shownBytesMax }) };
}

/** Returns the hex view of the batch at a position in a `.log`. Any corruption is reported in `error`. */
async function readBatchHexView(file: DiskFile, target: HexViewTarget, task: Task): Promise<ByteView> {
  const { yieldIfDue } = task;
  const verifier = new BatchVerifier(
    new SegmentCursor(file, { end: file.size(), chunkSize: CHUNK_SIZE, reusesBuffer: true }),
    file.size(),
  );
  const isBatch = target.position < verifier.end && verifier.checkStructure(target.position);
  const corruption = isBatch && (await verifier.checkContentsAsync(yieldIfDue)) ? null : verifier.corruption;
  // Without a valid header the batch size is unknown, so show as many bytes as fit.
  const size = isBatch ? verifier.head.size : HEX_VIEW_BYTES_MAX;
  const readMax = Math.min(size, READ_BYTES_MAX);
  const { bytes, ...view } = await readByteRange(
    file,
    target,
    { readMax, shownBytesMax: HEX_VIEW_BYTES_MAX },
    task,
  );
  const totalSizeBytes = isBatch ? verifier.head.size : view.totalSizeBytes;
  const annotations = await explainBatch(bytes, {
    shownBytesMax: HEX_VIEW_BYTES_MAX,
    topic: target.topic,
    yieldIfDue,
  });
  return {
    ...view,
    totalSizeBytes,
    ...annotations,
    error:
      corruption === null
        ? annotations.error
        : toCorruptionFailure(corruption, target.position, annotations.error),
  };
}

/** Returns the hex view of a batch that was fetched from a broker. Positions are relative to the batch. */
export async function toFetchedHexView(
  bytes: Buffer,
  partition: TopicPartition,
  { yieldIfDue }: Task,
): Promise<ByteView> {
  return {
    file: partitionName(partition),
    position: 0,
    totalSizeBytes: bytes.length,
    hex: bytes.toString('hex', 0, HEX_VIEW_BYTES_MAX),
    ...(await explainBatch(bytes, { shownBytesMax: HEX_VIEW_BYTES_MAX, topic: partition.topic, yieldIfDue })),
  };
}

/** Returns the hex view of a captured request or response. */
export function toFrameHexView(
  bytes: Buffer,
  frame: number,
  side: 'request' | 'response',
  { apiKey, version }: { readonly apiKey: number; readonly version: number },
): ByteView {
  return {
    file: `frame ${frame} ${side}`,
    position: 0,
    totalSizeBytes: bytes.length,
    hex: bytes.toString('hex', 0, HEX_VIEW_BYTES_MAX),
    ...annotateFrame(bytes, { apiKey, version, side, shownBytesMax: HEX_VIEW_BYTES_MAX }),
  };
}

/**
 * Returns the display limit in bytes, rounded down to whole entries. It is lower than for batches because entries have
 * many more fields per byte.
 */
function getDisplayLimit(kind: SourceFileKind, position: number): number {
  const entrySize = ENTRY_SIZES[kind];
  if (entrySize === undefined) return HEX_VIEW_BYTES_MAX;
  const head = kind === 'snapshot' && position === 0 ? PRODUCER_SNAPSHOT_HEADER.size : 0;
  return head + Math.floor(ENTRY_BYTES_MAX / entrySize) * entrySize;
}

/** Reads a byte range in chunks to avoid blocking the event loop. */
async function readByteRange(
  file: DiskFile,
  { path, position }: HexViewTarget,
  { readMax, shownBytesMax }: { readonly readMax: number; readonly shownBytesMax: number },
  { yieldIfDue }: Task,
) {
  const totalSizeBytes = Math.max(0, file.size() - position);
  const bytes = Buffer.allocUnsafe(Math.min(readMax, totalSizeBytes));
  let read = 0;
  while (read < bytes.length) {
    const bytesRead = file.read(position + read, bytes, read, Math.min(READ_CHUNK_SIZE, bytes.length - read));
    // The file was truncated concurrently.
    if (bytesRead === 0) break;
    read += bytesRead;
    await yieldIfDue();
  }
  const hex = bytes.toString('hex', 0, Math.min(read, shownBytesMax));
  return { bytes: bytes.subarray(0, read), file: baseName(path), position, totalSizeBytes, hex };
}

/**
 * Converts a corruption to a decode failure. The position of `annotatorError` is used if it is earlier, or if the
 * corruption is a CRC mismatch.
 */
function toCorruptionFailure(
  corruption: SegmentCorruption,
  position: number,
  annotatorError: DecodeFailureView | null,
): DecodeFailureView {
  const at =
    corruption.kind === 'crc' ? (annotatorError?.at ?? corruption.at - position) : corruption.at - position;
  const error = createMismatchFailure(
    Math.min(at, annotatorError?.at ?? at),
    corruption.expected,
    corruption.found,
  );
  // For a truncated header, prefer the annotator's message, which names the missing fields.
  const isHeader = corruption.kind === 'cut' && annotatorError !== null && annotatorError.expected !== null;
  if (!isHeader) return error;
  return { ...error, reason: annotatorError.reason, found: annotatorError.found };
}
