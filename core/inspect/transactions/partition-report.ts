/** Builds the partition report that `inspect --json` prints. */

import type { Disk } from '#core/base/disk.ts';
import { preview } from '#core/base/preview.ts';
import type { YieldingTask } from '#core/base/task.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { type ScannedTransaction, TransactionTracker } from '#core/format/transaction-tracker.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { type Marker, readControlKey, readMarkerValue } from '#core/protocol/records/control-record.ts';
import {
  type AuxiliaryFileCorruption,
  findCorruptAuxiliaryFiles,
  toReportedCorruption,
} from '../auxiliary/auxiliary-file.ts';
import { formatJson } from '../dump/record-json.ts';
import { type LogPosition, walkBatches } from '../pages/walk-batches.ts';
import {
  decodePayload,
  type PayloadContext,
  PREVIEW_LENGTH_MAX,
  previewPayload,
  toPayloadContexts,
} from '../payload/decode-payload.ts';
import { type Content, previewContents, readContent } from '../payload/preview-contents.ts';
import { openSegmentFile } from '../read/file-access.ts';
import {
  decodeBatch,
  decodeSegment,
  type InspectedBatch,
  type InspectedRecord,
  type LazyBatch,
  SegmentReadFailure,
} from '../read/inspected-batch.ts';
import { baseName, type PartitionFiles } from '../read/partition-files.ts';
import { decodeCoordinatorRecord, findRecordSchemas } from '../stored/decode-coordinator-record.ts';
import { formatCoordinatorValue } from '../stored/summarize-coordinator-record.ts';
import type { PartitionCopy, RecordStatus } from '../views/log-views.ts';

/** The number of consecutive records whose whole contents are compared, which limits the memory that they take as text. */
const NEIGHBOURS_MAX = 1000;
/** No `preview` of this many bytes is cut. */
const WHOLE_BYTES_MAX = 32;

/** The previews of long keys and values, by their bytes. */
type Previews = ReadonlyMap<Buffer | null, string | undefined>;

/** A record with its transaction status. */
export interface RecordReport {
  readonly offset: number;
  readonly kind: 'data' | 'control';
  /** The transaction status, or `control-…` for a control record that is not a marker. */
  readonly verdict: RecordStatus | string;
  readonly producerId: number;
  readonly epoch: number;
  readonly sequence: number;
  readonly txnFirstOffset: number | null;
  readonly markerOffset: number | null;
  readonly timestamp: number;
  /** Size in bytes, or −1 for null. */
  readonly keySize: number;
  readonly valueSize: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: readonly (readonly [string, string | null])[];
  /** The key and value as one line each, if either is in a recognised binary format. */
  readonly decoded?: Pick<RecordReport, 'key' | 'value'>;
  /** Set only for markers. */
  readonly coordinatorEpoch?: number;
}

/** The offsets delivered to a consumer that reads from the log start. */
export interface ConsumerReport {
  readonly endOffset: number;
  readonly position: number;
  readonly error: null;
  readonly offsets: readonly number[];
}

/** One partition in the output of `inspect --json`. The field names are fixed. */
export interface PartitionReport {
  readonly topic: string;
  readonly partition: number;
  readonly copy?: PartitionCopy;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly lastStableOffset: number;
  readonly segments: readonly number[];
  /** A description of the first corruption, or null. */
  readonly damage: string | null;
  readonly records: readonly RecordReport[];
  readonly transactions: readonly InspectedTransaction[];
  readonly batches: readonly Omit<InspectedBatch, 'records'>[];
  readonly read_uncommitted: ConsumerReport;
  readonly read_committed: ConsumerReport;
  /** Valid records after the first corruption, if any. They are excluded from the consumer reports. */
  readonly behindDamage?: RecordsAfterCorruption;
  /** Corrupt auxiliary files, if any. */
  readonly sideFiles?: readonly AuxiliaryFileCorruption[];
}

/**
 * The records from the first valid batch after a corruption onwards, skipping further corruption. Statuses use only the
 * markers in this range, so a transaction whose marker was lost appears open.
 */
export interface RecordsAfterCorruption {
  readonly segment: number;
  readonly position: number;
  readonly offset: number;
  readonly records: readonly RecordReport[];
}

/** A batch whose records are decoded only while they are reported. Keeping them all would take several times the log's size. */
interface ListedBatch {
  readonly header: Omit<InspectedBatch, 'records'>;
  readonly records: LazyBatch['records'];
  readonly offsets: readonly number[];
  readonly status: ControlRecordStatus | undefined;
}

function listBatch({ records, ...header }: LazyBatch): ListedBatch {
  const offsets: number[] = [];
  let status: ControlRecordStatus | undefined;
  for (const record of records()) {
    offsets.push(record.offset);
    if (header.control) status ??= readControlStatus(record);
  }
  return { header, records, offsets, status };
}

/** Reads the segments up to the first corruption. `logEndLowerBound` is a lower bound of the log end offset. */
async function readContents(disk: Disk, { segments }: PartitionFiles, task: YieldingTask) {
  const batches: ListedBatch[] = [];
  for (const [i, segment] of segments.entries()) {
    const file = openSegmentFile(disk, segment);
    if (file === undefined) continue;
    try {
      for await (const batch of decodeSegment(file, segment.baseOffset, task)) {
        batches.push(listBatch(batch));
        await task.yieldIfDue(batch.size);
      }
    } catch (error) {
      if (!(error instanceof SegmentReadFailure)) throw error;
      const failure = { segment: segment.baseOffset, position: error.position, message: error.message };
      // The offsets lost from a corrupt segment are below the next segment's base offset.
      return { batches, failure, logEndLowerBound: segments[i + 1]?.baseOffset ?? 0 };
    }
  }
  return { batches, logEndLowerBound: segments.at(-1)?.baseOffset ?? 0 };
}

async function readAfterCorruption(
  disk: Disk,
  files: PartitionFiles,
  {
    from,
    task,
    context,
  }: {
    readonly from: LogPosition;
    readonly context: PayloadContext | undefined;
    readonly task: YieldingTask;
  },
): Promise<RecordsAfterCorruption | undefined> {
  const batches: ListedBatch[] = [];
  for await (const { segment, scanner } of walkBatches(disk, files, { from, depth: 'contents', task })) {
    try {
      batches.push(listBatch(await decodeBatch(scanner, segment, task)));
    } catch (error) {
      // Records can be malformed even if the CRC is valid.
      if (!(error instanceof DecodeError)) throw error;
    }
  }
  const [first] = batches;
  if (first === undefined) return undefined;
  const { byBatch } = collectTransactions(batches);
  const { segment, position, baseOffset: offset } = first.header;
  return { segment, position, offset, records: reportRecords(batches, byBatch, context) };
}

/**
 * Reads a partition and determines the transaction status of every record.
 * @throws {TaskCancelledError}
 */
export async function reportPartition(
  disk: Disk,
  files: PartitionFiles,
  task: YieldingTask,
  {
    checksAuxiliaryFiles,
    decoding,
  }: {
    readonly checksAuxiliaryFiles?: boolean;
    readonly decoding?: Pick<PayloadContext, 'schemas'> | undefined;
  } = {},
): Promise<PartitionReport> {
  const { directory, fault } = files;
  const context = decoding && { topic: files.topic, ...decoding };
  const { batches, failure, logEndLowerBound } = await readContents(disk, files, task);
  const resumed = failure && (await readAfterCorruption(disk, files, { from: failure, task, context }));
  const sideFiles = checksAuxiliaryFiles ? findOtherCorruptFiles(disk, files, failure?.segment) : [];
  const { transactions, byBatch, firstUnstableOffset: unstable } = collectTransactions(batches);
  const baseOffsets = files.segments.map(({ baseOffset }) => baseOffset);
  const logStartOffset = Math.max(files.checkpointedLogStart, baseOffsets[0] ?? 0);
  const logEndOffset = Math.max(
    (batches.at(-1)?.header.lastOffset ?? -1) + 1,
    logEndLowerBound,
    // A partition with no readable segments ends at its log start offset.
    fault === undefined ? 0 : files.checkpointedLogStart,
  );
  const lastStableOffset = unstable === undefined ? logEndOffset : Math.max(unstable, logStartOffset);
  const range = { logStartOffset, logEndOffset, lastStableOffset };
  return {
    topic: files.topic,
    partition: files.partition,
    ...(files.copy && { copy: files.copy }),
    ...range,
    segments: baseOffsets,
    damage: failure?.message ?? (fault === undefined ? null : `${directory}: ${fault.reason.text}`),
    records: reportRecords(batches, byBatch, context),
    ...(resumed && { behindDamage: resumed }),
    transactions,
    batches: batches.map(({ header }) => header),
    read_uncommitted: simulateConsumer(batches, range, () => true, logEndOffset),
    read_committed: simulateConsumer(
      batches,
      range,
      (batch) => byBatch.get(batch)?.outcome !== 'aborted',
      lastStableOffset,
    ),
    ...(sideFiles.length > 0 && { sideFiles }),
  };
}

/** Returns the corrupt auxiliary files and the unreadable segments, except the segment at which reading stopped. */
function findOtherCorruptFiles(disk: Disk, files: PartitionFiles, failedSegment: number | undefined) {
  const unreadable = files.segments.flatMap(({ baseOffset, path, openError: reason }) =>
    reason === undefined || baseOffset === failedSegment
      ? []
      : { file: baseName(path), damage: corruptionMessage('lab.side.cannotRead', { reason }) },
  );
  return [...unreadable, ...findCorruptAuxiliaryFiles(disk, files.directory)].map(toReportedCorruption);
}

function reportRecords(
  batches: readonly ListedBatch[],
  transactions: ReadonlyMap<ListedBatch, ScannedTransaction>,
  context: PayloadContext | undefined,
): RecordReport[] {
  const reports: RecordReport[] = [];
  const neighbours: { readonly batch: ListedBatch; readonly record: InspectedRecord }[] = [];
  const reportNeighbours = () => {
    const previewing = { context, previews: previewLong(neighbours, context) };
    for (const { batch, record } of neighbours.splice(0))
      reports.push(reportRecord(batch, record, transactions.get(batch), previewing));
  };
  for (const batch of batches)
    for (const record of batch.records())
      if (neighbours.push({ batch, record }) === NEIGHBOURS_MAX) reportNeighbours();
  reportNeighbours();
  return reports;
}

/** Previews the long keys and values of a report for a reader. Without a context, the previews keep the form of `--json`. */
function previewLong(
  rows: readonly { readonly record: InspectedRecord }[],
  context: PayloadContext | undefined,
): Previews {
  const previews = new Map<Buffer | null, string | undefined>();
  if (context === undefined || findRecordSchemas(context.topic)) return previews;
  for (const part of ['key', 'value'] as const) {
    const contents = new Map<Buffer, Content>();
    for (const { record } of rows) {
      const bytes = record[part];
      if (bytes === null || bytes.length <= WHOLE_BYTES_MAX) continue;
      const content = readContent(bytes, toPayloadContexts(context, record.headers)[part]);
      const { prefix, text, form } = content;
      // A line has room for more of a value than a drawing has.
      if (form === 'text' && prefix.length + text.length <= PREVIEW_LENGTH_MAX)
        previews.set(bytes, prefix + text);
      else contents.set(bytes, content);
    }
    const chosen = previewContents([...contents.values()]);
    for (const [bytes, content] of contents) previews.set(bytes, chosen.get(content));
  }
  return previews;
}

function reportRecord(
  { header: batch, status: control }: ListedBatch,
  record: InspectedRecord,
  transaction: ScannedTransaction | undefined,
  { context, previews }: { readonly context: PayloadContext | undefined; readonly previews: Previews },
): RecordReport {
  const decoded = batch.control ? undefined : context && decodeRecord(record, context, previews);
  return {
    offset: record.offset,
    kind: batch.control ? 'control' : 'data',
    verdict: control?.verdict ?? transaction?.outcome ?? 'plain',
    producerId: batch.producerId,
    epoch: batch.epoch,
    sequence: record.sequence,
    txnFirstOffset: transaction?.firstOffset ?? null,
    markerOffset: batch.control ? record.offset : (transaction?.markerOffset ?? null),
    timestamp: record.timestamp,
    keySize: record.key?.length ?? -1,
    valueSize: record.value?.length ?? -1,
    key: previews.get(record.key) ?? preview(record.key),
    value: previews.get(record.value) ?? preview(record.value),
    headers: record.headers.map(({ key, value }) => [key, preview(value)]),
    ...(decoded && { decoded }),
    ...(control?.coordinatorEpoch == null ? {} : { coordinatorEpoch: control.coordinatorEpoch }),
  };
}

function decodeRecord(
  { key, value, headers }: InspectedRecord,
  context: PayloadContext,
  previews: Previews,
): RecordReport['decoded'] {
  const schemas = findRecordSchemas(context.topic);
  const stored = schemas && key && decodeCoordinatorRecord(schemas, { key, value });
  if (stored?.kind === 'record')
    return {
      key: formatJson(stored.key),
      value: stored.value?.kind === 'read' ? formatCoordinatorValue(stored.value.node) : preview(value),
    };
  const { key: ofKey, value: ofValue } = toPayloadContexts(context, headers);
  if (!decodePayload(key, ofKey) && !decodePayload(value, ofValue)) return undefined;
  return {
    key: previews.get(key) ?? previewPayload(key, ofKey),
    value: previews.get(value) ?? previewPayload(value, ofValue),
  };
}

/**
 * Returns the offsets that a consumer receives: data records from the log start offset up to, but excluding,
 * `endOffset`.
 */
function simulateConsumer(
  batches: readonly ListedBatch[],
  { logStartOffset }: { readonly logStartOffset: number },
  isDelivered: (batch: ListedBatch) => boolean,
  endOffset: number,
): ConsumerReport {
  const offsets: number[] = [];
  for (const batch of batches)
    if (!batch.header.control && isDelivered(batch))
      for (const offset of batch.offsets)
        if (offset >= logStartOffset && offset < endOffset) offsets.push(offset);
  return { endOffset, position: endOffset, error: null, offsets };
}

/** A transaction with data in this partition. */
export interface InspectedTransaction {
  readonly producerId: number;
  /** Producer epoch of the first batch. */
  readonly epoch: number;
  /** Offset of the first remaining record, or of an earlier batch that compaction emptied. */
  readonly firstOffset: number;
  readonly lastDataOffset: number;
  readonly outcome: 'committed' | 'aborted' | 'open';
  readonly markerOffset: number | null;
  readonly markerEpoch: number | null;
  readonly coordinatorEpoch: number | null;
}

/** A decoded control record. */
export interface ControlRecordStatus {
  /** `marker-commit`, `marker-abort`, or `control-` and Kafka's name of the type. */
  readonly verdict: string;
  /** Set for COMMIT and ABORT. */
  readonly marker?: Pick<Marker, 'type'>;
  readonly coordinatorEpoch: number | null;
}

/** Returns the transactions of decoded batches, ordered by first offset, and the transaction of each batch. */
function collectTransactions(batches: readonly ListedBatch[]): {
  readonly transactions: readonly InspectedTransaction[];
  readonly byBatch: ReadonlyMap<ListedBatch, ScannedTransaction>;
  readonly firstUnstableOffset: number | undefined;
} {
  const tracker = new TransactionTracker();
  const byBatch = new Map<ListedBatch, ScannedTransaction>();
  const lastBatches = new Map<ScannedTransaction, ListedBatch>();
  for (const batch of batches) {
    const { producerId, epoch, baseOffset, transactional, control } = batch.header;
    // Use the offsets of the records that survived compaction as the batch's range, because the report lists only those
    // records.
    const header = {
      producerId,
      producerEpoch: epoch,
      baseOffset: batch.offsets[0] ?? baseOffset,
      lastOffset: batch.offsets.at(-1) ?? baseOffset,
      isTransactional: transactional,
      isControl: control,
    };
    const transaction = tracker.add(header, batch.offsets.length, batch.status?.marker);
    if (transaction === undefined) continue;
    byBatch.set(batch, transaction);
    lastBatches.set(transaction, batch);
  }
  const transactions = Array.from(
    lastBatches,
    ([{ producerId, epoch, firstOffset, lastOffset, outcome, markerOffset }, last]) => ({
      producerId,
      epoch,
      firstOffset,
      lastDataOffset: lastOffset,
      outcome,
      markerOffset,
      markerEpoch: last.header.control ? last.header.epoch : null,
      coordinatorEpoch: last.status?.coordinatorEpoch ?? null,
    }),
  );
  return { transactions, byBatch, firstUnstableOffset: tracker.firstUnstableOffset };
}

/** Decodes the record of a control batch. */
export function readControlStatus(record: InspectedRecord): ControlRecordStatus {
  const { name, type } = readControlKey(record.key);
  if (name !== 'COMMIT' && name !== 'ABORT')
    return { verdict: `control-${name === 'UNKNOWN' ? type : name}`, coordinatorEpoch: null };
  return {
    verdict: name === 'COMMIT' ? 'marker-commit' : 'marker-abort',
    marker: { type: name },
    coordinatorEpoch: readMarkerValue(record.value),
  };
}
