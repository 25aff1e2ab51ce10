/** Renders inspection reports as text, one line per record or entry. Terminal control characters are escaped. */

import { escapeUnprintable } from '#core/base/escape-unprintable.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import { segmentFileName } from '#core/format/file-names.ts';
import { formatContent } from '#core/format/record-content.ts';
import type { AuxiliaryEntry } from './auxiliary/auxiliary-entries.ts';
import type { AuxiliaryFileCorruption } from './auxiliary/auxiliary-file.ts';
import type { PartitionReport, RecordReport } from './transactions/partition-report.ts';
import type { PartitionCopy } from './views/log-views.ts';
import type { SearchView } from './views/record-views.ts';

/** Renders a timestamp in UTC, or as a number if it is too large for a date. */
function renderTimestamp(ms: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: formats a timestamp without reading the clock.
  return (ms < 0 ? 'time unknown' : (new Date(ms).toJSON() ?? `${ms} ms`)).padEnd(24);
}

function renderRecord(record: RecordReport): string {
  const producer = record.producerId < 0 ? '' : ` PID ${record.producerId} epoch ${record.epoch}`;
  const sequence = record.sequence < 0 ? '' : ` seq ${record.sequence}`;
  const transaction = record.txnFirstOffset === null ? '' : ` txn from ${record.txnFirstOffset}`;
  const marker =
    record.kind === 'control' || record.markerOffset === null ? '' : ` marker at ${record.markerOffset}`;
  const coordinatorEpoch =
    record.coordinatorEpoch === undefined ? '' : ` coordinator epoch ${record.coordinatorEpoch}`;
  const { key, value } = record.decoded ?? record;
  const content =
    record.kind === 'control' ? coordinatorEpoch : ` key ${formatContent(key)} value ${formatContent(value)}`;
  return `  ${String(record.offset).padStart(8)}  ${renderTimestamp(record.timestamp)}  ${record.verdict.padEnd(13)}${producer}${sequence}${transaction}${marker}${content}`;
}

/** Renders the line that names the copy of a partition, and the notes on it, if the source has several log directories. */
export function renderCopy(copy: PartitionCopy | undefined): readonly string[] {
  if (copy === undefined) return [];
  const reason =
    copy.count === 1
      ? 'the only copy'
      : `of ${copy.count} copies, it has the highest leader epoch, then the highest LEO`;
  return [
    `  read from ${copy.directory}: ${reason}`,
    ...(copy.notes ?? []).map(({ text }) => `  note: ${text}`),
  ];
}

/** Renders a partition's header line, records and corruption. */
export function renderPartition(report: PartitionReport): string {
  const { topic, partition, logStartOffset, lastStableOffset, logEndOffset, segments, damage, records } =
    report;
  const head = `${topic}-${partition}: log start ${logStartOffset}, LSO ${lastStableOffset}, LEO ${logEndOffset}, ${segments.length === 0 ? 'no segments' : `segment base offsets ${segments.join(' ')}`}`;
  return [
    head,
    ...renderCopy(report.copy),
    ...records.map(renderRecord),
    ...(damage === null ? [] : [`  corruption: ${damage}`]),
    ...renderAfterCorruption(report),
    ...(report.sideFiles ?? []).map((corruptFile) => `  ${formatCorruption(corruptFile)}`),
  ]
    .map(escapeUnprintable)
    .join('\n');
}

/** Renders the position of the first valid batch after a corruption, and the records from there on. */
function renderAfterCorruption({ damage, segments, behindDamage }: PartitionReport): readonly string[] {
  if (damage === null || segments.length === 0) return [];
  if (behindDamage === undefined) return ['  no valid batch follows'];
  const { segment, position, offset, records } = behindDamage;
  const file = segmentFileName(segment, 'log');
  return [`  reading resumes at offset ${offset}: ${file}, byte ${position}`, ...records.map(renderRecord)];
}

function formatCorruption({ file, damage }: AuxiliaryFileCorruption): string {
  return `corruption: ${file}: ${damage}`;
}

/** Renders the corruption of a top-level file of a log directory. */
export function renderAuxiliaryFileCorruption(corruptFile: AuxiliaryFileCorruption): string {
  return escapeUnprintable(formatCorruption(corruptFile));
}

/** Renders one entry of an auxiliary file. */
export function renderEntry(entry: AuxiliaryEntry): string {
  return escapeUnprintable(
    `  ${Object.entries(entry)
      .map(([field, value]) => `${field}: ${value}`)
      .join(' ')}`,
  );
}

/** Renders one line per match and per partition that could not be searched, then the number of matches. */
export function renderSearch({ matches, failures, isTruncated, notes = [] }: SearchView): string {
  return [
    ...notes.map(({ text }) => `note: ${text}`),
    ...matches.map(
      (match) =>
        `${partitionName(match)} offset ${match.offset} ${match.verdict} key ${formatContent(match.key)}, in ${match.field}: ${match.excerpt}`,
    ),
    ...failures.map(
      (failure) => `${partitionName(failure)} was not searched completely: ${failure.reason.text}`,
    ),
    `matching records: ${matches.length}${isTruncated ? ' shown; narrow the text or use --topic to see the rest' : ''}`,
  ]
    .map(escapeUnprintable)
    .join('\n');
}
