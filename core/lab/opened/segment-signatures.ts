import type { ListedPartition } from '#core/inspect/pages/listing.ts';

/** The sizes and modification times of a partition's files, used to detect which segments have changed. */
export interface SegmentSignatures {
  readonly signature: string;
  /** Segment base offsets, ascending. */
  readonly bases: readonly number[];
  /** The names, sizes and modification times of each segment's files, by base offset. */
  readonly bySegment: ReadonlyMap<number, string>;
}

/** Splits a partition's signature by segment. Files without a base offset are assigned to the last segment. */
export function computeSegmentSignatures({ signature, files }: ListedPartition): SegmentSignatures {
  const bases = files.segments.map(({ baseOffset }) => baseOffset);
  const bySegment = new Map<number, string>(bases.map((base) => [base, '']));
  let index = 0;
  for (const line of signature.trimEnd().split('\n').sort()) {
    const base = /^[0-9]{20}(?=\.)/.exec(line)?.[0];
    const offset = base === undefined ? Number.POSITIVE_INFINITY : Number(base);
    // Both the file names and the segments are in ascending order.
    while (index + 1 < bases.length && (bases[index + 1] as number) <= offset) index++;
    const owner = bases[index];
    if (owner !== undefined) bySegment.set(owner, `${bySegment.get(owner) ?? ''}${line}\n`);
  }
  return { signature, bases, bySegment };
}

/**
 * Returns the base offset of the first segment that is new, has changed, or precedes a removed segment. Returns
 * undefined if nothing changed or only the oldest segments were deleted.
 */
export function findFirstChangedSegment(
  before: SegmentSignatures,
  listed: ListedPartition,
): number | undefined {
  if (before.signature === listed.signature) return undefined;
  const now = computeSegmentSignatures(listed);
  for (const [i, base] of now.bases.entries()) {
    const previous = now.bases[i - 1];
    const oldIndex = before.bases.indexOf(base);
    if (oldIndex >= 0 && previous !== undefined && before.bases[oldIndex - 1] !== previous) return previous;
    if (before.bySegment.get(base) !== now.bySegment.get(base)) return base;
  }
  return undefined;
}
