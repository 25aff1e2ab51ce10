/**
 * Looks up offsets and timestamps through a segment's indexes, as Kafka does. An index entry is used only if it points
 * to a valid batch at or before the target; otherwise the segment is scanned from the start.
 */

import type { Disk, DiskFile } from '#core/base/disk.ts';
import { isDiskError } from '#core/base/disk-error.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { recordTimestamp } from '#core/protocol/records/batch-reader.ts';
import { DumpFailure } from '../dump/dump-context.ts';
import { OffsetIndexFile, TimeIndexFile } from '../dump/index-file.ts';
import { readBoundedLegacyRecords } from '../read/bounded-records.ts';
import type { PartitionFiles, SegmentFile } from '../read/partition-files.ts';
import { SegmentScanner } from '../scan/segment-scanner.ts';
import type { UntimedRecord } from '../views/record-views.ts';
import { type LogPosition, walkBatches } from './walk-batches.ts';

/** Returns the number of leading entries that match, by binary search. */
function countLeading(entries: number, matches: (i: number) => boolean): number {
  let low = 0;
  let high = entries;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (matches(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

function withFile<T>(disk: Disk, path: string, use: (file: DiskFile) => T): T | undefined {
  try {
    using file = disk.open(path, 'read');
    return use(file);
  } catch (error) {
    // Without a readable index, the caller scans the segment from the start.
    if (error instanceof DumpFailure || isDiskError(error)) return undefined;
    throw error;
  }
}

/** Returns true if a valid batch with a base offset of at most `offset` starts at `position`. */
function isValidScanStart(
  disk: Disk,
  { path, baseOffset }: SegmentFile,
  position: number,
  offset: number,
): boolean {
  if (position === 0) return true;
  const found = withFile(disk, path, (file) => {
    if (position < 0 || position >= file.size()) return false;
    const scanner = new SegmentScanner(file, { segment: baseOffset, depth: 'contents', from: position });
    const step = scanner.next();
    // Do not wait for the CRC of a large batch; it is verified when the batch is read.
    return (step === 'batch' || step === 'checking') && scanner.head.baseOffset <= offset;
  });
  return found === true;
}

/** Returns the byte position of a batch at or before `offset` in a segment. */
export function findSegmentPosition(disk: Disk, segment: SegmentFile, offset: number): number {
  const position = withFile(disk, segment.path.replace(/\.log$/, '.index'), (file) => {
    const index = new OffsetIndexFile(file, BigInt(segment.baseOffset));
    // An active segment's index ends in preallocated zeros.
    const count = countLeading(index.entries, (i) => {
      const entry = index.entry(i);
      return (entry.position !== 0 || entry.offset !== index.baseOffset) && Number(entry.offset) <= offset;
    });
    return count === 0 ? 0 : index.entry(count - 1).position;
  });
  return position !== undefined && isValidScanStart(disk, segment, position, offset) ? position : 0;
}

/**
 * Returns the position from which to scan for `offset`. An offset below the first segment maps to its start. Returns
 * undefined if there are no segments.
 */
export function findLogPosition(disk: Disk, files: PartitionFiles, offset: number): LogPosition | undefined {
  const segment = files.segments.findLast(({ baseOffset }) => baseOffset <= offset) ?? files.segments[0];
  if (segment === undefined) return undefined;
  return { segment: segment.baseOffset, position: findSegmentPosition(disk, segment, offset) };
}

/** Returns the largest timestamp in a segment's time index and the offset from which to scan for `timestamp`. */
function lookupTimeIndex(
  disk: Disk,
  { path, baseOffset }: SegmentFile,
  timestamp: number,
): { readonly largest: number; readonly offset: number } | undefined {
  return withFile(disk, path.replace(/\.log$/, '.timeindex'), (file) => {
    const index = new TimeIndexFile(file, BigInt(baseOffset));
    const used = countLeading(index.entries, (i) => {
      const entry = index.entry(i);
      return entry.timestamp !== 0n || entry.offset !== index.baseOffset;
    });
    // Find the last index entry below `timestamp`. All records at or after `timestamp` have higher offsets than that
    // entry.
    const earlier = countLeading(used, (i) => Number(index.entry(i).timestamp) < timestamp);
    return {
      largest: used === 0 ? -1 : Number(index.entry(used - 1).timestamp),
      offset: earlier === 0 ? baseOffset : Number(index.entry(earlier - 1).offset),
    };
  });
}

/** Result of a lookup by timestamp. */
export interface TimestampLookupResult {
  readonly offset: number;
  readonly timestampMs: number;
  /** Set at an earlier position if a record whose time is unknown may be the result. If `offset` is that record's, `timestampMs` is −1. */
  readonly unknown?: UntimedRecord | undefined;
}

/**
 * Returns the first record at or after `fromOffset` whose timestamp is at least `timestamp`.
 * @throws {TaskCancelledError}
 */
export async function findOffsetByTimestamp(
  { disk, files }: { readonly disk: Disk; readonly files: PartitionFiles },
  { timestamp, fromOffset }: { readonly timestamp: number; readonly fromOffset: number },
  task: YieldingTask,
): Promise<TimestampLookupResult | undefined> {
  for (const [i, segment] of files.segments.entries()) {
    const isNewest = i === files.segments.length - 1;
    const times = lookupTimeIndex(disk, segment, timestamp);
    // Never skip the active segment: its time index lacks the newest batches.
    if (times !== undefined && times.largest < timestamp && !isNewest && times.largest >= 0) continue;
    const from = {
      segment: segment.baseOffset,
      position: findSegmentPosition(disk, segment, times?.offset ?? segment.baseOffset),
    };
    const singleSegment = { ...files, segments: [segment] };
    for await (const { scanner } of walkBatches(disk, singleSegment, { from, depth: 'headers', task })) {
      if (scanner.head.maxTimestamp < timestamp || scanner.head.isControl) continue;
      const found = await findFirstRecord(scanner, { timestamp, fromOffset });
      if (found !== undefined) return found;
    }
    await task.yieldIfDue();
  }
  return undefined;
}

async function findFirstRecord(
  scanner: SegmentScanner,
  minimum: { readonly timestamp: number; readonly fromOffset: number },
): Promise<TimestampLookupResult | undefined> {
  const { head } = scanner;
  try {
    if (head.magic < 2) {
      const record = readBoundedLegacyRecords(scanner.message()).find(
        ({ timestamp, offset }) => timestamp >= minimum.timestamp && offset >= minimum.fromOffset,
      );
      return record === undefined ? undefined : { offset: record.offset, timestampMs: record.timestamp };
    }
    const batch = scanner.batch();
    const cursor = await scanner.records();
    while (cursor.next()) {
      const offset = head.baseOffset + cursor.offsetDelta;
      const timestampMs = recordTimestamp(batch, cursor);
      if (timestampMs >= minimum.timestamp && offset >= minimum.fromOffset) return { offset, timestampMs };
    }
  } catch (error) {
    // Skip a batch that cannot be decoded. The offset summary reports it.
    if (!(error instanceof DecodeError)) throw error;
  }
  return undefined;
}
