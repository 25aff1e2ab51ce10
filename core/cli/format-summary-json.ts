/** The output of `inspect --summary --json`, which keeps its published names where the code uses newer ones. */
import type {
  OffsetCounts,
  OffsetSummaryView,
  PartitionSummaryView,
} from '#core/inspect/views/summary-views.ts';

/** Formats an offset summary as one line of JSON. */
export function formatSummaryJson(summary: OffsetSummaryView, skippedFolders?: readonly string[]): string {
  return JSON.stringify({
    ...summary,
    partitions: summary.partitions.map(toPartitionJson),
    counts: toCountsJson(summary.counts),
    skippedFolders,
  });
}

function toPartitionJson({ corruptions, corruptionsLeftOut, ...partition }: PartitionSummaryView) {
  return {
    ...partition,
    counts: toCountsJson(partition.counts),
    holes: partition.holes.map((gap) => (gap.cause === 'corrupt' ? { ...gap, cause: 'damaged' } : gap)),
    damages: corruptions.map(({ messages, ...corruption }) => ({ ...corruption, says: messages })),
    damagesLeftOut: corruptionsLeftOut,
  };
}

function toCountsJson({ corrupt, missing, ...counts }: OffsetCounts) {
  return { ...counts, damaged: corrupt, missing };
}
