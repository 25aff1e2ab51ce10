/** Annotates the header and records of a record batch for the hex view. */
import { codecName } from '#core/protocol/compression/compression.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { annotateCodecBlock } from './annotate-codec.ts';
import { annotateRecords } from './annotate-records.ts';
import { annotateTruncatedHeader, appendTruncatedField } from './annotate-truncated.ts';
import type { ByteAnnotations, ByteAnnotator, FieldInfo, YieldIfDue } from './byte-annotator.ts';
import { annotate, annotateAsync } from './byte-annotator.ts';

/**
 * Annotates the fields of a v2 batch that start within the first `shownMax` bytes. Keys and values are decoded if
 * `topic` is internal. A truncated batch is annotated up to its incomplete field.
 */
export function annotateBatch(
  bytes: Buffer,
  shownMax?: number,
  topic: string | null = null,
): ByteAnnotations {
  if (bytes.length < BATCH_HEADER_SIZE) {
    const header = (annotator: ByteAnnotator): void =>
      annotateHeader(annotator, new RecordBatch(annotator.reader.buffer));
    return annotateTruncatedHeader(bytes, BATCH_HEADER_SIZE, (padded) => annotate(padded, header).fields);
  }
  const batch = new RecordBatch(bytes);
  const walk = (annotator: ByteAnnotator): void => {
    for (const _ of annotateBatchStepwise(annotator, batch, topic));
  };
  const annotated = annotate(bytes, walk, shownMax);
  return batch.size > bytes.length ? appendTruncatedField(bytes, annotated) : annotated;
}

/** Like `annotateBatch`, but yields to the event loop between records. */
export async function annotateBatchAsync(
  bytes: Buffer,
  options: { readonly shownMax: number; readonly topic: string | null; readonly yieldIfDue: YieldIfDue },
): Promise<ByteAnnotations> {
  const { shownMax, topic } = options;
  if (bytes.length < BATCH_HEADER_SIZE) return annotateBatch(bytes, shownMax, topic);
  const batch = new RecordBatch(bytes);
  const annotated = await annotateAsync(
    bytes,
    (annotator) => annotateBatchStepwise(annotator, batch, topic),
    options,
  );
  return batch.size > bytes.length ? appendTruncatedField(bytes, annotated) : annotated;
}

function* annotateBatchStepwise(
  annotator: ByteAnnotator,
  batch: RecordBatch,
  topic: string | null,
): Generator<void> {
  annotateHeader(annotator, batch);
  if (batch.codec === 0) yield* annotateRecords(annotator, batch, topic);
  else annotateCompressed(annotator, batch);
}

function formatHex(value: number): string {
  return `0x${value.toString(16).padStart(8, '0')}`;
}

function annotateHeader(annotator: ByteAnnotator, batch: RecordBatch): void {
  const kind = batch.isControl ? 'marker' : 'data';
  annotator.readField(
    (r) => r.int64(),
    (value) => ({ name: 'baseOffset', type: 'int64', value, description: 'batch.baseOffset' }),
  );
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: 'batchLength',
      type: 'int32',
      value,
      description: 'batch.batchLength',
      params: { total: value + BATCH_LOG_OVERHEAD },
    }),
  );
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: 'partitionLeaderEpoch',
      type: 'int32',
      value,
      description: 'batch.partitionLeaderEpoch',
    }),
  );
  annotator.readField(
    (r) => r.int8(),
    (value) => ({ name: 'magic', type: 'int8', value, description: 'batch.magic' }),
  );
  annotator.readField(
    (r) => r.uint32(),
    (value) => ({ name: 'crc', type: 'uint32', value: formatHex(value), ...describeChecksum(batch) }),
  );
  annotateAttributes(annotator, batch);
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: 'lastOffsetDelta',
      type: 'int32',
      value,
      description: 'batch.lastOffsetDelta',
      params: { lastOffset: batch.lastOffset },
    }),
  );
  annotator.readField(
    (r) => r.int64(),
    (value) => ({
      name: 'baseTimestamp',
      type: 'int64',
      value,
      description: batch.hasDeleteHorizon ? 'batch.deleteHorizon' : 'batch.baseTimestamp',
    }),
  );
  annotator.readField(
    (r) => r.int64(),
    (value) => ({ name: 'maxTimestamp', type: 'int64', value, description: 'batch.maxTimestamp' }),
  );
  annotateProducer(annotator, batch, kind);
  annotator.readField(
    (r) => r.int32(),
    (value) => ({ name: 'recordCount', type: 'int32', value, description: 'batch.recordCount' }),
  );
}

function describeChecksum(batch: RecordBatch): Pick<FieldInfo, 'description' | 'params'> {
  if (batch.size > batch.bytes.length) return { description: 'batch.crcUnread' };
  if (batch.size === batch.bytes.length && batch.isCrcValid) return { description: 'batch.crc' };
  return { description: 'batch.crcWrong', params: { computed: formatHex(batch.computeCrc()) } };
}

function annotateAttributes(annotator: ByteAnnotator, batch: RecordBatch): void {
  const messageKey = batch.isTransactional ? 'batch.attributesTransactional' : 'batch.attributesPlain';
  annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: 'attributes',
      type: 'int16',
      value: `0x${(value & 0xffff).toString(16).padStart(4, '0')}`,
      description: batch.isControl ? 'batch.attributesControl' : messageKey,
      params: {
        codec: codecName(batch.codec) ?? `codec ${batch.codec}`,
        timestampType: batch.isLogAppendTime ? 'LogAppendTime' : 'CreateTime',
      },
      isDeciding: true,
    }),
  );
}

function annotateProducer(annotator: ByteAnnotator, batch: RecordBatch, kind: 'marker' | 'data'): void {
  const hasProducer = batch.hasProducerId;
  annotator.readField(
    (r) => r.int64(),
    (value) => ({
      name: 'producerId',
      type: 'int64',
      value,
      description: hasProducer ? 'batch.producerId' : 'batch.noProducerId',
    }),
  );
  const epochMessageKey = kind === 'marker' ? 'batch.markerEpoch' : 'batch.producerEpoch';
  annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: 'producerEpoch',
      type: 'int16',
      value,
      description: hasProducer ? epochMessageKey : 'batch.unusedProducerField',
      isDeciding: true,
    }),
  );
  const sequenceMessageKey =
    kind === 'marker' || batch.baseSequence < 0 ? 'batch.noSequence' : 'batch.baseSequence';
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: 'baseSequence',
      type: 'int32',
      value,
      description: hasProducer ? sequenceMessageKey : 'batch.unusedProducerField',
      params: { last: batch.lastSequence },
      isDeciding: true,
    }),
  );
}

function annotateCompressed(annotator: ByteAnnotator, batch: RecordBatch): void {
  const codec = codecName(batch.codec) ?? `codec ${batch.codec}`;
  const size = Math.min(annotator.reader.remaining, Math.max(0, batch.size - BATCH_HEADER_SIZE));
  if (annotateCodecBlock(annotator, codec, size)) return;
  annotator.readField(
    (r) => r.view(size),
    (value) => ({
      name: 'records',
      type: codec,
      value: `${value.length} bytes`,
      description: 'batch.compressed',
      params: { codec, size: value.length, count: batch.recordCount },
    }),
  );
}
