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

const DATE_MS_MAX = 8.64e15;

/** The last second that was rendered. Formatting a date is slow, and consecutive records are usually in one second. */
let lastSecond = { startMs: -1, text: '' };

/** Renders a timestamp in UTC, or as a number if it is too large for a date. */
function renderTimestamp(ms: number): string {
  if (ms < 0) return 'time unknown';
  if (ms > DATE_MS_MAX) return `${ms} ms`;
  const startMs = ms - (ms % 1000);
  if (startMs !== lastSecond.startMs)
    // biome-ignore lint/style/noRestrictedGlobals: formats a timestamp without reading the clock.
    lastSecond = { startMs, text: new Date(startMs).toISOString().slice(0, -'000Z'.length) };
  return `${lastSecond.text}${String(ms - startMs).padStart(3, '0')}Z`;
}

/** `formatContent` leaves no control characters, so the line needs no escaping. */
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
  return `  ${String(record.offset).padStart(8)}  ${renderTimestamp(record.timestamp).padEnd(24)}  ${record.verdict.padEnd(13)}${producer}${sequence}${transaction}${marker}${content}`;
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

/** Yields the lines of a partition: its header, records and corruption. */
export function* renderPartition(report: PartitionReport): Generator<string, void> {
  const { topic, partition, logStartOffset, lastStableOffset, logEndOffset, segments, damage, records } =
    report;
  const head = `${topic}-${partition}: log start ${logStartOffset}, LSO ${lastStableOffset}, LEO ${logEndOffset}, ${segments.length === 0 ? 'no segments' : `segment base offsets ${segments.join(' ')}`}`;
  yield* [head, ...renderCopy(report.copy)].map(escapeUnprintable);
  for (const record of records) yield renderRecord(record);
  if (damage !== null) yield escapeUnprintable(`  corruption: ${damage}`);
  if (damage !== null && segments.length > 0) yield* renderAfterCorruption(report);
  for (const corruptFile of report.sideFiles ?? []) yield `  ${renderAuxiliaryFileCorruption(corruptFile)}`;
}

/** Yields the position of the first valid batch after a corruption, and the records from there on. */
function* renderAfterCorruption({ behindDamage }: PartitionReport): Generator<string, void> {
  if (behindDamage === undefined) return yield '  no valid batch follows';
  const { segment, position, offset, records } = behindDamage;
  yield `  reading resumes at offset ${offset}: ${segmentFileName(segment, 'log')}, byte ${position}`;
  for (const record of records) yield renderRecord(record);
}

/** Renders the corruption of an auxiliary file. */
export function renderAuxiliaryFileCorruption({ file, damage }: AuxiliaryFileCorruption): string {
  return escapeUnprintable(`corruption: ${file}: ${damage}`);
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
