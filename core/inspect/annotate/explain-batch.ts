/** Annotates a batch of any format version and, if it is compressed, its decompressed records. */

import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CODEC, formatCodec } from '#core/protocol/compression/compression.ts';
import { MAGIC } from '#core/protocol/records/batch-layout.ts';
import { readRecordBytesAsync } from '#core/protocol/records/batch-reader.ts';
import {
  computeInnerBaseOffset,
  decompressWrapper,
  LegacyMessage,
} from '#core/protocol/records/legacy-record.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { BATCH_BYTES_MAX, LEGACY_BYTES_MAX } from '../read/bounded-records.ts';
import type { ByteView } from '../views/byte-views.ts';
import { annotateBatch, annotateRecords } from './annotate-batch.ts';
import { annotateLegacyMessage } from './annotate-legacy.ts';
import { annotate, annotateAsync, type ByteAnnotator, type YieldIfDue } from './byte-annotator.ts';

export interface ExplainOptions {
  /** Fields that start at or after this byte position are omitted. */
  readonly shownBytesMax: number;
  /** Keys and values of `__transaction_state` and `__consumer_offsets` are decoded. */
  readonly topic: string | null;
  /** Called between records to yield to the event loop. */
  readonly yieldIfDue: YieldIfDue;
}

/** The annotations of a batch, with a hex view of its decompressed records if it is compressed. */
type BatchAnnotations = Pick<ByteView, 'fields' | 'error' | 'decompressed'>;

/** Annotates the batch at the start of `bytes`, which may be shorter or longer than the batch. */
export async function explainBatch(bytes: Buffer, options: ExplainOptions): Promise<BatchAnnotations> {
  const { shownBytesMax, topic, yieldIfDue } = options;
  if (bytes.length > MAGIC && bytes.readUInt8(MAGIC) < 2) {
    const annotations = annotate(
      bytes,
      (annotator) => annotateLegacyMessage(annotator, topic, null),
      shownBytesMax,
    );
    if (annotations.error !== null) return annotations;
    return { ...annotations, ...(await annotateDecompressed(new LegacyMessage(bytes), options)) };
  }
  const batch = bytes.length < BATCH_HEADER_SIZE ? undefined : new RecordBatch(bytes);
  const isComplete = batch !== undefined && batch.size >= BATCH_HEADER_SIZE && batch.size <= bytes.length;
  const annotations = await annotateBatch(
    isComplete ? batch.batchBytes : bytes,
    shownBytesMax,
    topic,
    yieldIfDue,
  );
  return isComplete ? { ...annotations, ...(await annotateDecompressed(batch, options)) } : annotations;
}

/** Returns the hex view of the decompressed records, or nothing if the batch is uncompressed or decompression fails. */
async function annotateDecompressed(batch: RecordBatch | LegacyMessage, options: ExplainOptions) {
  if (batch.codec === CODEC.none) return {};
  try {
    const { bytes, walk } = await decompressRecords(batch, options.topic);
    if (bytes.length === 0) return {};
    const decompressed: ByteView = {
      file: formatCodec(batch.codec),
      position: 0,
      totalSizeBytes: bytes.length,
      hex: bytes.toString('hex', 0, Math.min(bytes.length, options.shownBytesMax)),
      ...(await annotateAsync(bytes, walk, options)),
    };
    return { decompressed };
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return {};
  }
}

/** Returns the decompressed bytes and a function that annotates them. */
async function decompressRecords(batch: RecordBatch | LegacyMessage, topic: string | null) {
  if (batch instanceof RecordBatch) {
    const bytes = await readRecordBytesAsync(batch, BATCH_BYTES_MAX);
    return { bytes, walk: (annotator: ByteAnnotator) => annotateRecords(annotator, batch, topic) };
  }
  const bytes = decompressWrapper(batch, batch.content().value, LEGACY_BYTES_MAX);
  const offsetBase = computeInnerBaseOffset(batch, bytes);
  function* walk(annotator: ByteAnnotator): Generator<void> {
    for (let i = 0; annotator.reader.remaining > 0; i++) {
      annotateLegacyMessage(annotator.nest(`messages[${i}]`, 0), topic, offsetBase);
      yield;
    }
  }
  return { bytes, walk };
}
