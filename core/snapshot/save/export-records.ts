/**
 * Exports records as CSV (RFC 4180) or as a JSON array, one record per line. Keys and values are never truncated. They
 * are written as text if they are UTF-8 with no control characters except tabs and line breaks, and otherwise as
 * base64; `keyEncoding` and `valueEncoding` indicate which. A marker's key is written as COMMIT or ABORT. In CSV, text
 * that a spreadsheet would run as a formula gets a leading apostrophe, and so does such text after apostrophes of its own.
 */

import { csvFormatRow, csvFormatValue } from 'd3-dsv';
import type { Disk } from '#core/base/disk.ts';
import type { Task } from '#core/base/task.ts';
import { isUtf8 } from '#core/base/utf8.ts';
import { BATCH_BYTES_MAX } from '#core/inspect/read/bounded-records.ts';
import {
  decodeSegment,
  type InspectedRecord,
  type LazyBatch,
  SegmentReadFailure,
} from '#core/inspect/read/inspected-batch.ts';
import { sumSegmentBytes } from '#core/inspect/read/partition-files.ts';
import { readControlStatus } from '#core/inspect/transactions/partition-report.ts';
import { guardFormula } from '#core/lab-api/records/record-fields.ts';
import { type PartitionSegments, summarizePartition } from '../summary/summarize-partition.ts';
import { TransactionOutcomes } from '../summary/transaction-outcomes.ts';

export interface RecordExportOptions {
  readonly disk: Disk;
  readonly files: PartitionSegments;
  readonly format: 'csv' | 'json';
  readonly fromOffset: number;
  /** Exclusive; null is the log end. */
  readonly toOffset: number | null;
  /** Inclusive timestamp range. Null or undefined means unbounded. */
  readonly fromMs?: number | null;
  readonly toMs?: number | null;
  readonly task: Task;
  /** Called if the export stops at corruption. Later records are not exported. */
  readonly onCorruption?: (corruption: SegmentReadFailure) => void;
}

interface ExportedRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly verdict: string;
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
  readonly transactionFirstOffset: number | null;
  readonly markerOffset: number | null;
  readonly key: string | null;
  readonly keyEncoding: Encoding;
  readonly value: string | null;
  readonly valueEncoding: Encoding;
  readonly headers: readonly (readonly [string, string | null, Encoding])[];
}

type Encoding = 'utf8' | 'base64' | 'marker' | 'null';

/** The number of characters of a long text that are escaped at a time. */
const CHUNK_SIZE = 256 * 1024;
/** Approximate characters per output chunk. A longer one would keep its many small strings alive until the garbage collector has to move them. */
const OUTPUT_CHUNK_SIZE = 32 * 1024;
/** Number of records between checks for yielding to the event loop. */
const RECORDS_PER_YIELD = 200;

/** Without a byte order mark, Excel on Windows decodes a CSV file in the local code page and garbles Korean text. */
const BYTE_ORDER_MARK = '\ufeff';

const COLUMNS = [
  'offset',
  'timestamp',
  'verdict',
  'producerId',
  'epoch',
  'sequence',
  'transactionFirstOffset',
  'markerOffset',
  'key',
  'keyEncoding',
  'value',
  'valueEncoding',
  'headers',
] as const satisfies readonly (keyof ExportedRecord)[];

function isInRange(
  { offset, timestamp }: Pick<InspectedRecord, 'offset' | 'timestamp'>,
  { files, fromOffset, toOffset, fromMs, toMs }: RecordExportOptions,
): boolean {
  if (offset < Math.max(fromOffset, files.checkpointedLogStart) || offset >= (toOffset ?? Infinity))
    return false;
  return timestamp >= (fromMs ?? -Infinity) && timestamp <= (toMs ?? Infinity);
}

/**
 * Yields the export file in chunks, stopping at the first corruption.
 * @throws {TaskCancelledError} If cancelled. I/O errors propagate.
 */
export async function* exportRecords(options: RecordExportOptions): AsyncGenerator<Buffer, void> {
  const { format, task } = options;
  const outcomes = new TransactionOutcomes();
  const selectedSegments = selectSegments(options);
  task.beginPhase('read', sumSegmentBytes([options.files]));
  await summarizePartition(options.disk, options.files, {
    checksCrc: false,
    yieldIfDue: task.yieldIfDue,
    onBatch: (batch) => task.advance(batch.size),
    onTransaction: (transaction) => outcomes.add(transaction),
  });
  task.beginPhase('records', sumSegmentBytes([{ segments: selectedSegments }]));
  let lines = format === 'csv' ? `${BYTE_ORDER_MARK}${COLUMNS.join(',')}\r\n` : '[';
  let isFirst = true;
  let recordsSinceYield = 0;
  for await (const batch of readBatches(options, selectedSegments)) {
    for (const record of batch.records()) {
      if (!isInRange(record, options)) continue;
      const exported = toExportedRecord(batch, record, outcomes);
      if (format === 'json') lines += isFirst ? '\n' : ',\n';
      isFirst = false;
      for (const piece of format === 'csv' ? formatCsvRow(exported) : formatJsonObject(exported)) {
        lines += piece;
        if (lines.length < OUTPUT_CHUNK_SIZE) continue;
        yield Buffer.from(lines);
        lines = '';
        await task.yieldIfDue();
      }
      if (++recordsSinceYield < RECORDS_PER_YIELD) continue;
      recordsSinceYield = 0;
      const pause = task.yieldIfDue();
      if (pause !== undefined) await pause;
    }
    task.advance(batch.size);
  }
  yield Buffer.from(format === 'json' ? `${lines}\n]\n` : lines);
}

type Segments = PartitionSegments['segments'];

/** Returns the segments that overlap the offset range. */
function selectSegments({ files: { segments }, fromOffset, toOffset }: RecordExportOptions): Segments {
  return segments.filter(({ baseOffset }, i) => {
    const next = segments[i + 1]?.baseOffset ?? Infinity;
    return next > fromOffset && baseOffset < (toOffset ?? Infinity);
  });
}

async function* readBatches(
  { disk, toOffset, task, onCorruption }: RecordExportOptions,
  segments: Segments,
): AsyncGenerator<LazyBatch, void> {
  for (const { path, baseOffset, isPreallocated = false } of segments) {
    const file = Object.assign(disk.open(path, 'read'), { isPreallocated });
    try {
      for await (const batch of decodeSegment(file, baseOffset, task, BATCH_BYTES_MAX)) {
        // Stop at the end offset: a running broker may be appending beyond it.
        if (batch.baseOffset >= (toOffset ?? Infinity)) return;
        yield batch;
      }
    } catch (error) {
      if (!(error instanceof SegmentReadFailure)) throw error;
      if (error.cause !== undefined) throw error.cause;
      onCorruption?.(error);
      return;
    }
  }
}

function toExportedRecord(
  batch: LazyBatch,
  record: InspectedRecord,
  outcomes: TransactionOutcomes,
): ExportedRecord {
  const control = batch.control ? readControlStatus(record) : undefined;
  const transaction = batch.control
    ? outcomes.findByMarker(batch.producerId, record.offset)
    : batch.transactional
      ? outcomes.findByOffset(batch.producerId, record.offset)
      : undefined;
  const marker = MARKER_KEYS.get(control?.verdict ?? '');
  const [key, keyEncoding] = marker === undefined ? encodeBytes(record.key) : ([marker, 'marker'] as const);
  const [value, valueEncoding] = encodeBytes(record.value);
  return {
    offset: record.offset,
    timestamp: record.timestamp,
    verdict: control?.verdict ?? transaction?.outcome ?? 'plain',
    producerId: batch.producerId,
    epoch: batch.epoch,
    sequence: record.sequence,
    transactionFirstOffset: transaction?.firstOffset ?? null,
    markerOffset: batch.control ? record.offset : (transaction?.markerOffset ?? null),
    key,
    keyEncoding,
    value,
    valueEncoding,
    headers: record.headers.map((header) => [header.key, ...encodeBytes(header.value)] as const),
  };
}

/** Exported key of a marker, by its status. */
const MARKER_KEYS: ReadonlyMap<string, string> = new Map([
  ['marker-commit', 'COMMIT'],
  ['marker-abort', 'ABORT'],
]);

/** Fast pre-check for binary data: control characters, or the replacement character that invalid UTF-8 decodes to. */
const POSSIBLY_BINARY = /[^ -~\u00a0-\ufffc]/;
const NOT_TEXT = /(?![\t\n\r])\p{Cc}/u;

function encodeBytes(bytes: Buffer | null): readonly [string | null, Encoding] {
  if (bytes === null) return [null, 'null'];
  const text = bytes.toString('utf8');
  return POSSIBLY_BINARY.test(text) && (NOT_TEXT.test(text) || !isUtf8(bytes))
    ? [bytes.toString('base64'), 'base64']
    : [text, 'utf8'];
}

/** Yields a record as a CSV row in `COLUMNS` order. */
function* formatCsvRow(record: ExportedRecord): Generator<string, void> {
  const { offset, timestamp, verdict, producerId, epoch, sequence, key, keyEncoding, value, valueEncoding } =
    record;
  const headers = record.headers.length === 0 ? '[]' : JSON.stringify(record.headers);
  // Only the key, the value and the headers can need escaping.
  const start = `${offset},${timestamp},${verdict},${producerId},${epoch},${sequence},${record.transactionFirstOffset ?? ''},${record.markerOffset ?? ''},`;
  const cells = [guardFormula(key ?? ''), keyEncoding, guardFormula(value ?? ''), valueEncoding, headers];
  if (!cells.some(isLongText)) return yield `${start}${csvFormatRow(cells)}\r\n`;
  yield start;
  for (const [index, cell] of cells.entries()) {
    if (isLongText(cell)) yield* quoteInPieces(cell, (piece) => `"${piece.replaceAll('"', '""')}"`);
    else yield csvFormatValue(cell);
    yield index === cells.length - 1 ? '\r\n' : ',';
  }
}

function* formatJsonObject(record: ExportedRecord): Generator<string, void> {
  if (!isLongText(record.key) && !isLongText(record.value)) return yield JSON.stringify(record);
  for (const [index, column] of COLUMNS.entries()) {
    const cell = record[column];
    yield `${index === 0 ? '{' : ','}"${column}":`;
    if (isLongText(cell)) yield* quoteInPieces(cell, (piece) => JSON.stringify(piece));
    else yield JSON.stringify(cell);
  }
  yield '}';
}

function isLongText(cell: unknown): cell is string {
  return typeof cell === 'string' && cell.length > CHUNK_SIZE;
}

/**
 * Yields a long text as one quoted string. Escaping it at once would block, and take many times its size in memory.
 * @param quote Returns a piece escaped and in double quotes.
 */
function* quoteInPieces(text: string, quote: (piece: string) => string): Generator<string, void> {
  yield '"';
  for (let start = 0; start < text.length;) {
    // Keep a surrogate pair in one piece.
    const end = start + CHUNK_SIZE + Number((text.codePointAt(start + CHUNK_SIZE - 1) ?? 0) > 0xffff);
    yield quote(text.slice(start, end)).slice(1, -1);
    start = end;
  }
  yield '"';
}
