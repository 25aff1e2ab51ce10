/**
 * Groups consecutive segments that compaction merges into one.
 * @see Kafka's `Cleaner.groupSegmentsBySize`
 */

import { RELATIVE_OFFSET_MAX } from '#core/format/indexes.ts';
import type { LogSegment } from '../segment/log-segment.ts';

export interface SegmentGroupLimits {
  readonly segmentBytes: number;
  readonly indexBytes: number;
  /** Exclusive upper bound for the offsets of the last segment. */
  readonly firstUncleanableOffset: number;
}

/** Groups segments in order, so that each group's log and index sizes before cleaning stay within the limits. */
export function groupSegmentsBySize(
  segments: readonly LogSegment[],
  limits: SegmentGroupLimits,
): LogSegment[][] {
  const groups: LogSegment[][] = [];
  let sizes = ZERO_SIZES;
  segments.forEach((segment, index) => {
    const group = groups.at(-1);
    const segmentSizes = getSizes(segment);
    const combined = sum(sizes, segmentSizes);
    const lastOffset = (segments[index + 1]?.baseOffset ?? limits.firstUncleanableOffset) - 1;
    if (
      group !== undefined &&
      isWithinLimits(combined, limits) &&
      fitsRelativeOffset(group, segment, lastOffset)
    ) {
      group.push(segment);
      sizes = combined;
    } else {
      groups.push([segment]);
      sizes = segmentSizes;
    }
  });
  return groups;
}

interface Sizes {
  readonly log: number;
  readonly index: number;
  readonly timeIndex: number;
}

const ZERO_SIZES: Sizes = { log: 0, index: 0, timeIndex: 0 };

function getSizes({ size, indexes }: LogSegment): Sizes {
  return { log: size, index: indexes.offsets.sizeBytes, timeIndex: indexes.times.sizeBytes };
}

function sum(a: Sizes, b: Sizes): Sizes {
  return { log: a.log + b.log, index: a.index + b.index, timeIndex: a.timeIndex + b.timeIndex };
}

function isWithinLimits(sizes: Sizes, { segmentBytes, indexBytes }: SegmentGroupLimits): boolean {
  return sizes.log <= segmentBytes && sizes.index <= indexBytes && sizes.timeIndex <= indexBytes;
}

/**
 * Returns whether the last offset fits an int32 relative to the group's base offset. Always true for an empty segment.
 */
function fitsRelativeOffset(group: readonly LogSegment[], segment: LogSegment, lastOffset: number): boolean {
  return segment.size === 0 || lastOffset - (group[0]?.baseOffset ?? 0) <= RELATIVE_OFFSET_MAX;
}
