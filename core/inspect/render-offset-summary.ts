/** Renders an offset summary as text, one paragraph per partition. */

import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { pluralize } from '#core/base/pluralize.ts';
import { findSkipReason, isRebuildable } from '#core/format/corruption-messages.ts';
import { sortUserTopicsFirst } from '#core/protocol/internal-topics.ts';
import { renderCopy } from './render-text.ts';
import { addCounts, ZERO_COUNTS } from './summary/offset-counter.ts';
import type { CorruptionView } from './views/corruption-views.ts';
import { formatStartupEffects, MISSING_INDEXES_NOTE } from './views/startup-messages.ts';
import type {
  OffsetCounts,
  OffsetGap,
  OffsetGapCause,
  OffsetSummaryView,
  PartitionSummaryView,
  ProducerSummaryView,
} from './views/summary-views.ts';

const COUNT_LABELS: { readonly [kind in keyof OffsetCounts]: string } = {
  plain: 'non-transactional',
  committed: 'committed',
  aborted: 'aborted',
  open: 'open',
  commitMarkers: 'COMMIT markers',
  abortMarkers: 'ABORT markers',
  otherControl: 'other control records',
  compacted: 'compacted',
  compactedAborted: 'compacted from aborted transactions',
  compactedMarkers: 'compacted markers',
  deleted: 'deleted',
  corrupt: 'corrupt',
  missing: 'missing',
};

const SINGULAR_LABELS: typeof COUNT_LABELS = {
  ...COUNT_LABELS,
  commitMarkers: 'COMMIT marker',
  abortMarkers: 'ABORT marker',
  otherControl: 'other control record',
  compactedMarkers: 'compacted marker',
};

const CAUSE_LABELS: { readonly [cause in OffsetGapCause]: string } = {
  'commit-marker': 'COMMIT marker',
  'abort-marker': 'ABORT marker',
  'other-control': 'control record',
  compacted: 'removed by the log cleaner',
  'compacted-aborted': 'aborted record removed by the log cleaner',
  'compacted-marker': 'marker removed by the log cleaner',
  deleted: 'below the log start offset',
  corrupt: 'cannot be read',
  missing: 'unknown cause',
};

/** Corruption kinds that apply to a whole file instead of a byte position. */
const FILE_LEVEL_KINDS: ReadonlySet<CorruptionView['kind']> = new Set(['side-file', 'unreadable', 'no-log']);

/** Formats the non-zero counts on one line. */
function formatCounts(counts: OffsetCounts): string {
  const parts = (Object.keys(COUNT_LABELS) as (keyof OffsetCounts)[])
    .filter((kind) => counts[kind] > 0)
    .map((kind) => `${counts[kind]} ${(counts[kind] === 1 ? SINGULAR_LABELS : COUNT_LABELS)[kind]}`);
  return parts.length === 0 ? 'no offsets' : parts.join(', ');
}

function formatGap({ fromOffset, toOffset, cause, producerId }: OffsetGap): string {
  const range = fromOffset === toOffset ? String(fromOffset) : `${fromOffset}–${toOffset}`;
  // For other causes, the producer ID is that of the following batch, which may be unrelated.
  const isMarker = cause === 'commit-marker' || cause === 'abort-marker';
  const producerLabel = isMarker ? ` of PID ${producerId}` : '';
  return `  gap ${range}: ${CAUSE_LABELS[cause]}${producerLabel}`;
}

function formatProducer(producer: ProducerSummaryView): string {
  const { producerId, producerEpoch, lastSequence, openSinceOffset, transactionalId, batches } = producer;
  const idLabel = transactionalId === null ? '' : ` ${transactionalId}`;
  const open = openSinceOffset < 0 ? '' : `, open since offset ${openSinceOffset}`;
  const batchRanges = batches.map(({ firstOffset, lastOffset }) =>
    firstOffset === lastOffset ? String(firstOffset) : `${firstOffset}–${lastOffset}`,
  );
  return `  PID ${producerId}${idLabel}: epoch ${producerEpoch}, last sequence ${lastSequence}, batch offsets ${batchRanges.join(' ') || 'none'}${open}`;
}

function formatCorruption({
  file,
  position,
  kind,
  reason,
  nextPosition,
  messages,
  ...effects
}: CorruptionView): string {
  const location = position === 0 && FILE_LEVEL_KINDS.has(kind) ? file : `${file}: byte ${position}`;
  const next = nextPosition === null ? '' : `; reading resumes at byte ${nextPosition}`;
  const label = findSkipReason(messages.found) ? 'skipped' : 'corruption';
  return `  ${label}: ${location}: ${reason}${next}. ${formatStartupEffects(effects.cleanStart, effects.uncleanStart)}`;
}

function formatOmitted(count: number, noun: string): readonly string[] {
  return count === 0 ? [] : [`  + ${count} more ${noun}`];
}

/** Renders a partition's offsets, counts, gaps, producers and corruption. */
export function renderPartitionSummary(summary: PartitionSummaryView): string {
  const { topic, partition, logStartOffset, lastStableOffset, highWatermark, logEndOffset } = summary;
  const { pinnedBy, counts, segments, sizeBytes } = summary;
  const lsoBlockerLines =
    pinnedBy === null
      ? []
      : [
          `  the LSO is blocked by ${pinnedBy.transactionalId ?? `PID ${pinnedBy.producerId}`}, epoch ${pinnedBy.producerEpoch}, since offset ${pinnedBy.firstOffset}`,
        ];
  return [
    `${topic}-${partition}: log start ${logStartOffset}, LSO ${lastStableOffset}, HW ${highWatermark}, LEO ${logEndOffset}; ${pluralize(segments.length, 'segment')}, ${pluralize(sizeBytes, 'byte')}`,
    `  ${formatCounts(counts)}`,
    ...renderCopy(summary.copy),
    ...lsoBlockerLines,
    ...summary.holes.map(formatGap),
    ...formatOmitted(summary.holesLeftOut, 'offset gaps'),
    ...summary.producers.map(formatProducer),
    ...formatOmitted(summary.producersLeftOut, 'producers'),
    ...summary.corruptions.filter((corruption) => !isRebuildable(corruption)).map(formatCorruption),
    ...formatOmitted(summary.corruptionsLeftOut, 'corrupt regions'),
  ]
    .map(escapeUnprintable)
    .join('\n');
}

/** Returns true if nothing was ever written to a partition and it has no problem to report. */
export function isUnused({ logEndOffset, corruptions, copy }: PartitionSummaryView): boolean {
  return logEndOffset === 0 && corruptions.every(isRebuildable) && !copy?.notes?.length;
}

/** Renders the totals across all partitions, after the count of unused ones and a note if index files are missing. */
export function renderSummaryTotals({ partitions, counts, bytesRead, tookMs }: OffsetSummaryView): string {
  const count = pluralize(partitions.length, 'partition');
  const note = partitions.some(({ corruptions }) => corruptions.some(isRebuildable))
    ? `note: ${MISSING_INDEXES_NOTE}\n`
    : '';
  const unusedCount = partitions.filter(isUnused).length;
  const unused = unusedCount === 0 ? '' : `${pluralize(unusedCount, 'empty partition')} not listed\n`;
  return `${unused}${note}${count}: ${formatCounts(counts)}; ${bytesRead} bytes read in ${Math.round(tookMs)} ms`;
}

/** Renders one line per topic with its offset counts, user topics first. */
export function renderTopicOverview({ partitions }: OffsetSummaryView): string {
  const topics = Map.groupBy(sortUserTopicsFirst(partitions), ({ topic }) => topic);
  const lines = Array.from(topics, ([topic, members]) => {
    const counts = members.reduce((sum, member) => addCounts(sum, member.counts), ZERO_COUNTS);
    return escapeUnprintable(
      `  ${topic}, ${pluralize(members.length, 'partition')}: ${formatCounts(counts)}`,
    );
  });
  return [`Summary of ${pluralize(topics.size, 'topic')}:`, ...lines].join('\n');
}
