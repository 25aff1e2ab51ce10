/** Annotates the keys and values of internal topics for the hex view, using their record schemas. */

import { ByteReader } from '#core/protocol/byte-reader.ts';
import { annotateStruct, type FieldSpan } from '#core/protocol/schema/annotate.ts';
import type { StoredDefinition } from '#core/protocol/schema/api.ts';
import { isFlexible } from '#core/protocol/schema/codec.ts';
import {
  ConsumerProtocolAssignment,
  ConsumerProtocolSubscription,
} from '#core/protocol/stored/consumer-protocol.ts';
import type { CoordinatorRecordType } from '#core/protocol/stored/coordinator-record-type.ts';
import { formatMemberState, formatTransactionState } from '../stored/state-names.ts';
import { getRecordName } from '../stored/summarize-coordinator-record.ts';
import { isStoredField } from '../views/byte-messages.ts';
import type { ByteAnnotator, FieldInfo } from './byte-annotator.ts';

/** Consumer protocol structures that group metadata embeds as bytes. */
const EMBEDDED: { readonly [field: string]: StoredDefinition } = {
  subscription: ConsumerProtocolSubscription,
  assignment: ConsumerProtocolAssignment,
};

/** Fields that are highlighted because they determine the outcome of a transaction or offset commit. */
const HIGHLIGHTED_FIELDS = /^(producerId|producerEpoch|transactionStatus|offset|generation|epoch)$/;

/** Naming function and nesting depth for the fields of a key or value. */
export interface CoordinatorFieldScope {
  readonly name: (field: string) => string;
  readonly depth: number;
}

/** The key or value of a coordinator record to annotate. */
export interface CoordinatorRecordPart extends CoordinatorFieldScope {
  readonly known: readonly CoordinatorRecordType[];
  /** The record type identified by the key. Undefined while annotating the key itself. */
  readonly record: CoordinatorRecordType | undefined;
  /** In bytes. */
  readonly size: number;
}

/** Whether the bytes were annotated, and the record type if known. */
export interface CoordinatorAnnotationResult {
  readonly isRead: boolean;
  readonly record: CoordinatorRecordType | undefined;
}

/**
 * Annotates a key or value at the current position. Consumes nothing and sets `isRead` to false if it is truncated, too
 * short for its type or version, or the value of an unknown record type.
 */
export function annotateCoordinatorRecord(
  annotator: ByteAnnotator,
  part: 'key' | 'value',
  stored: CoordinatorRecordPart,
): CoordinatorAnnotationResult {
  const { size, record } = stored;
  if (size < 2 || size > annotator.reader.remaining) return { isRead: false, record };
  if (part === 'key') return annotateKey(annotator, stored);
  if (record === undefined) return { isRead: false, record };
  annotateValue(annotator, stored, record);
  return { isRead: true, record };
}

function annotateKey(
  annotator: ByteAnnotator,
  { size, known, name, depth }: CoordinatorRecordPart,
): CoordinatorAnnotationResult {
  const { reader } = annotator;
  const type = reader.buffer.readInt16BE(reader.offset);
  const record = known.find((candidate) => candidate.type === type);
  const end = reader.offset + size;
  annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: name('type'),
      type: 'int16',
      value,
      description: record === undefined ? 'stored.unknownType' : 'stored.type',
      params: record === undefined ? {} : { name: getRecordName(record) },
      isDeciding: true,
      depth,
    }),
  );
  if (record === undefined) annotateRemainder(annotator, end, { name, depth });
  else annotateFields(annotator, record.key, { version: type, end, name, depth });
  return { isRead: true, record };
}

function annotateValue(
  annotator: ByteAnnotator,
  { size, name, depth }: CoordinatorRecordPart,
  { value: definition }: CoordinatorRecordType,
): void {
  const { reader } = annotator;
  const [min, max] = definition.versions;
  const end = reader.offset + size;
  const version = annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: name('version'),
      type: 'int16',
      value,
      description: value < min || value > max ? 'stored.unknownVersion' : 'stored.version',
      params: { min, max },
      depth,
    }),
  );
  if (version < min || version > max) annotateRemainder(annotator, end, { name, depth });
  else annotateFields(annotator, definition, { version, end, name, depth });
}

/** Adds the remaining bytes of a key or value as one field. */
function annotateRemainder(
  annotator: ByteAnnotator,
  end: number,
  { name, depth }: CoordinatorFieldScope,
): void {
  const { reader } = annotator;
  const at = annotator.fields.at(-1);
  const reached = at === undefined ? reader.offset : Math.max(reader.offset, at.at + at.size);
  if (reached < end) {
    const rest = { name: name('rest'), type: 'bytes', value: end - reached, depth } as const;
    annotator.addField(reached, end - reached, { ...rest, description: 'stored.rest' });
  }
  reader.offset = end;
}

function annotateFields(
  annotator: ByteAnnotator,
  definition: StoredDefinition,
  { version, end, name, depth }: CoordinatorFieldScope & { readonly version: number; readonly end: number },
): void {
  const { reader } = annotator;
  const flexible = isFlexible(definition, version);
  const inner = new ByteReader(reader.buffer, reader.offset, end);
  for (const span of annotateStruct(inner, definition.shape, { version, flexible }).fields) {
    const embedded = EMBEDDED[span.name];
    if (embedded !== undefined && annotateEmbedded(annotator, span, embedded, { flexible, name, depth }))
      continue;
    addSpan(annotator, span, { name, depth });
  }
  annotateRemainder(annotator, end, { name, depth });
}

function addSpan(annotator: ByteAnnotator, span: FieldSpan, { name, depth }: CoordinatorFieldScope): void {
  const info = { name: name(span.name), type: span.type, value: span.value, depth: depth + span.depth };
  annotator.addField(span.at, span.size, {
    ...info,
    ...describeField(span),
    isDeciding: HIGHLIGHTED_FIELDS.test(span.name),
  });
}

function describeField({ name, value }: FieldSpan): Pick<FieldInfo, 'description' | 'params'> {
  if (name === 'transactionStatus')
    return {
      description: 'stored.transactionStatus',
      params: { name: formatTransactionState(Number(value)) },
    };
  if (name === 'state')
    return { description: 'stored.memberState', params: { name: formatMemberState(String(value)) } };
  const [, base = name, index] = /^(.*?)(?:\[(\d+)\])?$/.exec(name) ?? [];
  if (index !== undefined)
    return { description: 'stored.item', params: { name: base, number: Number(index) + 1 } };
  return isStoredField(base)
    ? { description: `stored.is.${base}` }
    : { description: 'stored.field', params: { name } };
}

/**
 * Annotates a length-prefixed embedded structure. Returns false if it does not parse, since clients may store arbitrary
 * bytes there.
 */
function annotateEmbedded(
  annotator: ByteAnnotator,
  span: FieldSpan,
  definition: StoredDefinition,
  { flexible, name, depth }: CoordinatorFieldScope & { readonly flexible: boolean },
): boolean {
  const end = span.at + span.size;
  const inner = new ByteReader(annotator.reader.buffer, span.at, end);
  if (flexible) inner.unsignedVarint();
  else inner.int32();
  const start = inner.offset;
  if (inner.remaining < 2) return false;
  const version = inner.int16();
  if (version < definition.versions[0] || version > definition.versions[1]) return false;
  const read = annotateStruct(inner, definition.shape, {
    version,
    flexible: isFlexible(definition, version),
  });
  if (read.stop !== null || inner.offset !== end) return false;
  const nestedName = (field: string): string => name(`${span.name}.${field}`);
  const at = depth + span.depth;
  const length = {
    name: nestedName('length'),
    type: flexible ? 'unsigned varint' : 'int32',
    value: end - start,
  };
  annotator.addField(span.at, start - span.at, {
    ...length,
    description: 'stored.field',
    params: { name: 'length' },
    depth: at,
  });
  const head = { name: nestedName('version'), type: 'int16', value: version, depth: at + 1 };
  annotator.addField(start, 2, { ...head, description: 'stored.field', params: { name: 'version' } });
  for (const field of read.fields) addSpan(annotator, field, { name: nestedName, depth: at + 1 });
  return true;
}
