/** Annotates messages in formats v0 and v1 (before Kafka 0.11) for the hex view. */

import { preview } from '#core/base/preview.ts';
import { codecName } from '#core/protocol/compression/compression.ts';
import { decodeMessage } from '#core/protocol/decode-messages.ts';
import { LegacyMessage } from '#core/protocol/records/legacy-record.ts';
import type { CoordinatorRecordType } from '#core/protocol/stored/coordinator-record-type.ts';
import { findRecordSchemas } from '../stored/decode-coordinator-record.ts';
import { annotateCodecBlock } from './annotate-codec.ts';
import { annotateCoordinatorRecord } from './annotate-coordinator-record.ts';
import type { ByteAnnotations, ByteAnnotator, FieldInfo } from './byte-annotator.ts';
import { annotate } from './byte-annotator.ts';

const HEADER_SIZE = 18;

export interface LegacyAnnotationOptions {
  /** Fields that start at or after this byte position are omitted. */
  readonly shownMax?: number;
  /** Keys and values of an internal topic are decoded. */
  readonly topic: string | null;
}

interface MessageContext {
  readonly prefix: string;
  readonly topic: string | null;
  /** Added to the offset of an inner message. Null for a top-level message. */
  readonly offsetBase: number | null;
}

/**
 * Annotates the inner messages of a compressed wrapper. Their offsets are relative to `offsetBase`, which is 0 in
 * format v0.
 */
export function annotateInnerMessages(
  bytes: Buffer,
  { shownMax, topic, offsetBase }: LegacyAnnotationOptions & { readonly offsetBase: number },
): ByteAnnotations {
  const walk = (annotator: ByteAnnotator): void => {
    for (let i = 0; annotator.reader.remaining > 0; i++)
      annotateMessage(annotator, { prefix: `messages[${i}].`, topic, offsetBase });
  };
  return annotate(bytes, walk, shownMax);
}

/** Annotates the legacy message at the start of `bytes`. */
export function annotateLegacy(bytes: Buffer, { shownMax, topic }: LegacyAnnotationOptions): ByteAnnotations {
  const context = { prefix: '', topic, offsetBase: null };
  return annotate(bytes, (annotator) => annotateMessage(annotator, context), shownMax);
}

function formatHex(value: number): string {
  return `0x${value.toString(16).padStart(8, '0')}`;
}

function annotateMessage(annotator: ByteAnnotator, { prefix, topic, offsetBase }: MessageContext): void {
  const { reader } = annotator;
  if (reader.remaining < HEADER_SIZE)
    reader.fail(decodeMessage('lab.decode.messageHeader', { size: HEADER_SIZE }));
  const message = new LegacyMessage(reader.buffer, reader.offset);
  const codec = codecName(message.codec) ?? `codec ${message.codec}`;
  const name = (field: string): string => `${prefix}${field}`;
  annotator.readField(
    (r) => r.int64(),
    (value) => ({ name: name('offset'), type: 'int64', value, ...describeOffset(value, offsetBase) }),
  );
  annotator.readField(
    (r) => r.int32(),
    (value) => ({ name: name('size'), type: 'int32', value, description: 'legacy.size' }),
  );
  const computed = formatHex(message.computeCrc());
  annotator.readField(
    (r) => r.uint32(),
    (value) => ({
      name: name('crc'),
      type: 'uint32',
      value: formatHex(value),
      description: message.isCrcValid ? 'legacy.crc' : 'legacy.crcWrong',
      params: { computed },
    }),
  );
  annotator.readField(
    (r) => r.int8(),
    (value) => ({ name: name('magic'), type: 'int8', value, description: 'legacy.magic' }),
  );
  const timestampType = message.isLogAppendTime ? 'LogAppendTime' : 'CreateTime';
  annotator.readField(
    (r) => r.int8(),
    (value) => ({
      name: name('attributes'),
      type: 'int8',
      value: `0x${(value & 0xff).toString(16).padStart(2, '0')}`,
      description: 'legacy.attributes',
      params: { codec, timestampType: message.magic === 0 ? 'NoTimestampType' : timestampType },
      isDeciding: true,
    }),
  );
  if (message.magic > 0)
    annotator.readField(
      (r) => r.int64(),
      (value) => ({ name: name('timestamp'), type: 'int64', value, description: 'legacy.timestamp' }),
    );
  annotateContent(annotator, { name, codec, known: findRecordSchemas(topic) });
}

function describeOffset(offset: number, base: number | null): Pick<FieldInfo, 'description' | 'params'> {
  if (base === null) return { description: 'legacy.offset' };
  if (base === 0) return { description: 'legacy.innerOffset' };
  return { description: 'legacy.relativeOffset', params: { offset: base + offset, base } };
}

interface ContentContext {
  readonly name: (field: string) => string;
  readonly codec: string;
  readonly known: readonly CoordinatorRecordType[] | undefined;
}

function annotateContent(annotator: ByteAnnotator, { name, codec, known }: ContentContext): void {
  let record: CoordinatorRecordType | undefined;
  for (const field of ['key', 'value'] as const) {
    const size = annotator.readField(
      (r) => r.int32(),
      (value) => ({
        name: name(`${field}Size`),
        type: 'int32',
        value,
        description: value < 0 ? `record.${field}Null` : `record.${field}Length`,
      }),
    );
    if (size < 0) continue;
    const isCompressed = field === 'value' && codec !== 'none';
    if (isCompressed && size <= annotator.reader.remaining && annotateCodecBlock(annotator, codec, size))
      continue;
    if (!isCompressed && known !== undefined) {
      const context = { name: (inner: string): string => name(`${field}.${inner}`), depth: 1 };
      const stored = annotateCoordinatorRecord(annotator, field, { ...context, known, record, size });
      record = stored.record;
      if (stored.isRead) continue;
    }
    annotator.readField(
      (r) => r.view(size),
      (bytes) => ({
        name: name(field),
        type: 'bytes',
        value: preview(bytes) ?? 'null',
        description: isCompressed ? 'legacy.compressed' : `record.${field}`,
        params: { codec, size },
      }),
    );
  }
}
