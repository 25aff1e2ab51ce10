import { preview } from '#core/base/preview.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CLUSTER_METADATA, isInternalTopic } from '#core/protocol/internal-topics.ts';
import type { RecordHeader } from '#core/protocol/records/record.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import { decodeMetadataRecord, readMetadataRecordName } from '#core/protocol/stored/metadata-records.ts';
import type { DecodedPayload } from '../views/record-views.ts';

/** Returns the JSON of a topic's value, given its schema's number or GUID, or null if the schema is unknown, unsupported or does not match. */
export type SchemaDecoder = (schemaId: number | string, bytes: Buffer, topic: string) => string | null;

/** The origin of a key or value, which determines how it is decoded. */
export interface PayloadContext {
  readonly topic: string | null;
  /** Present if the source has a `_schemas` topic. */
  readonly schemas?: SchemaDecoder | undefined;
  /** The schema's GUID, if a header has it. The bytes then have no prefix. */
  readonly guid?: string | undefined;
}

/** Larger values are not decoded, because their JSON would need many times their size in memory. */
export const DECODED_BYTES_MAX = 1024 * 1024;
/** A zero byte and a 32-bit schema ID. */
const FRAME_HEADER_SIZE = 5;
const PLAUSIBLE_SCHEMA_ID_MAX = 1 << 24;
const GUID_HEADER_SIZE = 17;
const LONG_SIZE = 8;
/** The length up to which `inspect` prints a decoded key or value whole. */
export const PREVIEW_LENGTH_MAX = 200;

/** Returns the contexts of a record's key and value. Confluent's serializers can put the byte 1 and the schema's GUID in a header. */
export function toPayloadContexts(
  context: PayloadContext,
  headers: readonly RecordHeader[] | undefined,
): Readonly<Record<'key' | 'value', PayloadContext>> {
  if (!headers?.length) return { key: context, value: context };
  const find = (name: string) => headers.findLast(({ key }) => key === name)?.value;
  return {
    key: withGuid(context, find('__key_schema_id')),
    value: withGuid(context, find('__value_schema_id')),
  };
}

/** Returns true if a schema may decode the key or the value of a cursor's record. */
export function mayHaveSchema(record: RecordCursor): boolean {
  const { bytes, keySize, keyPosition, valueSize, valuePosition, headerCount } = record;
  return (
    (keySize > FRAME_HEADER_SIZE && bytes[keyPosition] === 0) ||
    (valueSize > FRAME_HEADER_SIZE && bytes[valuePosition] === 0) ||
    (headerCount > 0 && record.content.includes('_schema_id'))
  );
}

function withGuid(context: PayloadContext, header: Buffer | null | undefined): PayloadContext {
  if (header?.length !== GUID_HEADER_SIZE || header[0] !== 1) return context;
  const guid = header.toString('hex', 1).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return { topic: context.topic, schemas: context.schemas, guid };
}

/** Decodes a KRaft metadata record or a value in schema registry framing. Returns undefined for anything else. */
export function decodePayload(
  bytes: Buffer | null,
  { topic, schemas, guid }: PayloadContext,
): DecodedPayload | undefined {
  if (bytes === null || isInternalTopic(topic ?? '')) return undefined;
  if (topic === CLUSTER_METADATA) return decodeMetadata(bytes);
  const decode = (id: number | string, start: number) =>
    bytes.length > DECODED_BYTES_MAX ? null : (schemas?.(id, bytes.subarray(start), topic ?? '') ?? null);
  if (guid !== undefined) return { label: `schema id ${guid}`, json: decode(guid, 0) };
  if (bytes[0] !== 0 || bytes.length <= FRAME_HEADER_SIZE) return undefined;
  const id = bytes.readInt32BE(1);
  const json = decode(id, FRAME_HEADER_SIZE);
  // Guard against false positives: the schema registry format has only a zero byte as its magic, and a serialised long
  // usually starts with one too.
  const isPlausible = id > 0 && id < PLAUSIBLE_SCHEMA_ID_MAX && bytes.length !== LONG_SIZE;
  return json !== null || isPlausible ? { label: `schema id ${id}`, json } : undefined;
}

/** Returns the start of a key or value for a report of `inspect`, decoded if possible. */
export function previewPayload(bytes: Buffer | null, context: PayloadContext): string | null {
  const decoded = decodePayload(bytes, context);
  const raw = preview(bytes, { showsWhitespace: true });
  if (decoded === undefined) return raw;
  const text = `${decoded.label}: ${decoded.json ?? raw}`;
  return text.length > PREVIEW_LENGTH_MAX ? `${text.slice(0, PREVIEW_LENGTH_MAX)}…` : text;
}

function decodeMetadata(bytes: Buffer): DecodedPayload | undefined {
  try {
    const record = decodeMetadataRecord(bytes);
    return {
      label: readMetadataRecordName(bytes),
      json: record === undefined ? null : JSON.stringify(record.data),
    };
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}
