/** Annotates a batch of any format version and, if it is compressed, its decompressed records. */

import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CODEC, codecName, decompress } from '#core/protocol/compression/compression.ts';
import { decompressLz4 } from '#core/protocol/compression/lz4.ts';
import { readRecordBytesAsync } from '#core/protocol/records/batch-reader.ts';
import { computeInnerBaseOffset, LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import { BATCH_HEADER_SIZE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ByteField, ByteView, DecodeFailureView } from '../views/byte-views.ts';
import { annotateBatchAsync } from './annotate-batch.ts';
import { annotateInnerMessages, annotateLegacy } from './annotate-legacy.ts';
import { annotateRecords } from './annotate-records.ts';
import { annotateAsync, type YieldIfDue } from './byte-annotator.ts';

const MAGIC_AT = 16;
/** Decompression limit: far above real batch sizes, but low enough to stop a decompression bomb. */
const DECOMPRESSED_BYTES_MAX = 64 * 1024 * 1024;

export interface ExplainOptions {
  /** Fields that start at or after this byte position are omitted. */
  readonly shownMax: number;
  /** Keys and values of `__transaction_state` and `__consumer_offsets` are decoded. */
  readonly topic: string | null;
  /** Called between records to yield to the event loop. */
  readonly yieldIfDue: YieldIfDue;
}

/** The annotations of a batch. `inside` is the hex view of its decompressed records. */
export interface BatchAnnotations {
  readonly fields: readonly ByteField[];
  readonly stop: DecodeFailureView | null;
  readonly inside?: ByteView | undefined;
}

/** Annotates the batch at the start of `bytes`, which may be shorter or longer than the batch. */
export async function explainBatch(bytes: Buffer, options: ExplainOptions): Promise<BatchAnnotations> {
  const isLegacy = bytes.length > MAGIC_AT && (bytes[MAGIC_AT] as number) < 2;
  if (isLegacy) {
    const annotations = annotateLegacy(bytes, options);
    return annotations.stop === null
      ? attachDecompressed(annotations, annotateDecompressedMessages(bytes, options))
      : annotations;
  }
  const batch = bytes.length < BATCH_HEADER_SIZE ? undefined : new RecordBatch(bytes);
  const isComplete = batch !== undefined && batch.size >= BATCH_HEADER_SIZE && batch.size <= bytes.length;
  const annotations = await annotateBatchAsync(isComplete ? batch.batchBytes : bytes, options);
  if (!isComplete || batch.codec === CODEC.none) return annotations;
  return attachDecompressed(annotations, await annotateDecompressedRecords(batch, options));
}

function attachDecompressed(annotations: BatchAnnotations, inside: ByteView | undefined): BatchAnnotations {
  return inside === undefined ? annotations : { ...annotations, inside };
}

/** Returns the hex view of a batch's decompressed records, or undefined if decompression fails. */
async function annotateDecompressedRecords(
  batch: RecordBatch,
  { shownMax, topic, yieldIfDue }: ExplainOptions,
): Promise<ByteView | undefined> {
  try {
    const records = await readRecordBytesAsync(batch, DECOMPRESSED_BYTES_MAX);
    if (records.length === 0) return undefined;
    const annotations = await annotateAsync(
      records,
      (annotator) => annotateRecords(annotator, batch, topic),
      {
        shownMax,
        yieldIfDue,
      },
    );
    return toByteView(records, { ...annotations, shownMax, codec: batch.codec });
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return undefined;
  }
}

/** Returns the hex view of a compressed legacy message's inner messages. */
function annotateDecompressedMessages(
  bytes: Buffer,
  { shownMax, topic }: ExplainOptions,
): ByteView | undefined {
  try {
    const message = new LegacyMessage(bytes);
    const { value } = message.content();
    if (message.codec === CODEC.none || message.codec === CODEC.zstd || value === null) return undefined;
    const messages =
      message.codec === CODEC.lz4
        ? decompressLz4(value, DECOMPRESSED_BYTES_MAX, { lenientHeader: message.magic === 0 })
        : decompress(message.codec, value, DECOMPRESSED_BYTES_MAX);
    const offsetBase = computeInnerBaseOffset(message, messages);
    const annotations = annotateInnerMessages(messages, { shownMax, topic, offsetBase });
    return toByteView(messages, { ...annotations, shownMax, codec: message.codec });
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return undefined;
  }
}

function toByteView(
  bytes: Buffer,
  {
    shownMax,
    codec,
    ...annotations
  }: BatchAnnotations & { readonly shownMax: number; readonly codec: number },
): ByteView {
  return {
    file: codecName(codec) ?? `codec ${codec}`,
    position: 0,
    fileSize: bytes.length,
    wholeSize: bytes.length,
    hex: bytes.toString('hex', 0, Math.min(bytes.length, shownMax)),
    ...annotations,
  };
}
