/** Converts a partition's corruption into snapshot checks, which include the effect on Kafka's startup. */
import { partitionName } from '#core/base/topic-partition.ts';
import { isMissingFile, isRebuildable } from '#core/format/corruption-messages.ts';
import { PARTITION_METADATA_FILE } from '#core/format/file-names.ts';
import { describeInvalidName } from '#core/inspect/auxiliary/auxiliary-file.ts';
import type { PartitionFiles } from '#core/inspect/read/partition-files.ts';
import type { CorruptionView } from '#core/inspect/views/corruption-views.ts';
import { tryFormatStartupEffects } from '#core/inspect/views/startup-messages.ts';
import type { PartitionSummaryView } from '#core/inspect/views/summary-views.ts';
import type { SnapshotCheck } from '#core/lab-api/views/snapshot-views.ts';

/** Maximum number of corruptions listed per partition, to keep the report readable. */
const LISTED_CORRUPTIONS_MAX = 50;

/** Shared by all partitions, so that a `Set` of a directory's checks contains it once. */
const INDEXES_MISSING: SnapshotCheck = { check: 'indexesMissing', outcome: 'note', params: {} };

/** Returns a check for each corruption in a cleanly shut down partition, which a broker loads without validation. */
export function createCorruptionChecks(summary: PartitionSummaryView): readonly SnapshotCheck[] {
  const remaining = summary.corruptions.filter(shouldReport);
  return toChecks(summary, remaining, summary.corruptionsLeftOut);
}

/**
 * Returns checks for the corruption that would survive recovery after an unclean shutdown. Truncated data and rebuilt
 * indexes and producer snapshots are omitted.
 *
 * `keptBytes` holds the exported size of each segment. `flushedSegmentCount` counts the leading segments
 * that recovery skips.
 */
export function createCorruptionChecksAfterCrash(
  files: PartitionFiles,
  summary: PartitionSummaryView,
  {
    keptBytes,
    flushedSegmentCount,
  }: { readonly keptBytes: readonly number[]; readonly flushedSegmentCount: number },
): readonly SnapshotCheck[] {
  const sizes = new Map(files.segments.map(({ baseOffset }, i) => [baseOffset, keptBytes[i] ?? 0]));
  const firstRecoveredOffset = files.segments[flushedSegmentCount]?.baseOffset ?? 0;
  const remaining = summary.corruptions.filter((corruption) => {
    const { kind, segment, position, uncleanStart } = corruption;
    if (segment >= 0 && segment < firstRecoveredOffset) return shouldReport(corruption);
    return kind !== 'side-file' && uncleanStart !== 'rebuilt' && position < (sizes.get(segment) ?? 0);
  });
  return toChecks(summary, remaining, 0);
}

/** Excludes invalid file names and unreadable topic IDs, which have their own checks. */
function shouldReport(corruption: CorruptionView): boolean {
  const hasValidName =
    isMissingFile(corruption.messages.found) || describeInvalidName(corruption.file) === undefined;
  return hasValidName && corruption.file !== PARTITION_METADATA_FILE;
}

function toChecks(
  summary: PartitionSummaryView,
  problems: readonly CorruptionView[],
  omittedCount: number,
): readonly SnapshotCheck[] {
  const partition = partitionName(summary);
  const corruptions = problems.filter((problem) => !isRebuildable(problem));
  const listed = corruptions.slice(0, LISTED_CORRUPTIONS_MAX);
  const count = corruptions.length - listed.length + omittedCount;
  const rest: SnapshotCheck = { check: 'damageNotListed', outcome: 'bad', params: { partition, count } };
  return [
    ...listed.map((corruption) => toCheck(partition, corruption)),
    ...(count === 0 ? [] : [rest]),
    ...(problems.some(isRebuildable) ? [INDEXES_MISSING] : []),
  ];
}

function toCheck(partition: string, corruption: CorruptionView): SnapshotCheck {
  const { file, position, expected, messages, cleanStart: clean, uncleanStart: unclean } = corruption;
  return {
    check: 'damage',
    outcome: clean === 'rebuilt' || clean === 'starts-empty' ? 'note' : 'bad',
    params: {
      file: `${partition}/${file}`,
      position,
      expected,
      found: messages.found.text,
      clean,
      unclean,
    },
    messages: { found: messages.found, ...(messages.expected && { expected: messages.expected }) },
  };
}

/** Formats a corruption check for the terminal or the archive's README. */
export function formatCorruptionCheck({
  file,
  position,
  expected,
  found,
  clean,
  unclean,
}: SnapshotCheck['params']): string {
  const reason = expected ? `byte ${position}: expected ${expected}, found ${found}` : found;
  const effect = tryFormatStartupEffects(clean, unclean);
  return `corruption, included unchanged: ${file}: ${reason}${effect === undefined ? '' : `. ${effect}`}`;
}
