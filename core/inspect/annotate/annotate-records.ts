/** Annotates data and control records for the hex view. */

import { preview } from '#core/base/preview.ts';
import { CONTROL_TYPES } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { CoordinatorRecordType } from '#core/protocol/stored/coordinator-record-type.ts';
import { readVarint, readVarlong } from '#core/protocol/varint.ts';
import { findRecordSchemas } from '../stored/decode-coordinator-record.ts';
import type { ByteMessageId } from '../views/byte-messages.ts';
import { annotateCoordinatorRecord } from './annotate-coordinator-record.ts';
import type { ByteAnnotator, FieldInfo } from './byte-annotator.ts';

/** The batch header fields needed to interpret its records. */
type BatchContext = Pick<
  RecordBatch,
  'recordCount' | 'isControl' | 'isLogAppendTime' | 'maxTimestamp' | 'baseTimestamp' | 'baseOffset'
>;

/** Naming function and nesting depth for a group of fields. */
interface FieldScope {
  readonly name: (field: string) => string;
  readonly depth: number;
}

/**
 * Annotates the uncompressed records at the current position, yielding after each. Keys and values are decoded if
 * `topic` is internal.
 */
export function* annotateRecords(
  annotator: ByteAnnotator,
  batch: BatchContext,
  topic: string | null,
): Generator<void> {
  const known = findRecordSchemas(topic);
  for (let i = 0; i < batch.recordCount; i++) {
    annotateRecord(annotator, batch, { index: i, known });
    yield;
  }
}

function annotateRecord(
  annotator: ByteAnnotator,
  batch: BatchContext,
  { index, known }: { readonly index: number; readonly known: readonly CoordinatorRecordType[] | undefined },
): void {
  const depth = 1;
  const name = (field: string): string => `records[${index}].${field}`;
  annotator.readField(readVarint, (value) => ({
    name: name('length'),
    type: 'varint',
    value,
    description: 'record.length',
    depth,
  }));
  annotator.readField(
    (r) => r.int8(),
    (value) => ({ name: name('attributes'), type: 'int8', value, description: 'record.attributes', depth }),
  );
  annotator.readField(readVarlong, (value) => ({
    name: name('timestampDelta'),
    type: 'varlong',
    value,
    description: 'record.timestampDelta',
    params: { timestamp: batch.isLogAppendTime ? batch.maxTimestamp : batch.baseTimestamp + value },
    depth,
  }));
  annotator.readField(readVarint, (value) => ({
    name: name('offsetDelta'),
    type: 'varint',
    value,
    description: 'record.offsetDelta',
    params: { offset: batch.baseOffset + value },
    depth,
  }));
  if (batch.isControl) annotateControl(annotator, name, depth);
  else annotateContent(annotator, { name, depth, known });
  annotateHeaders(annotator, name, depth);
}

function annotateContent(
  annotator: ByteAnnotator,
  { name, depth, known }: FieldScope & { readonly known: readonly CoordinatorRecordType[] | undefined },
): void {
  let record: CoordinatorRecordType | undefined;
  for (const field of ['key', 'value'] as const) {
    const size = annotator.readField(readVarint, (value) => ({
      name: name(`${field}Length`),
      type: 'varint',
      value,
      ...describeLength(field, value, record),
      depth,
    }));
    if (size < 0) continue;
    const scope = { name: (inner: string): string => name(`${field}.${inner}`), depth: depth + 1 };
    if (known !== undefined) {
      const stored = annotateCoordinatorRecord(annotator, field, { ...scope, known, record, size });
      record = stored.record;
      if (stored.isRead) continue;
    }
    annotator.readField(
      (r) => r.view(size),
      (bytes) => ({
        name: name(field),
        type: 'bytes',
        value: preview(bytes) ?? 'null',
        description: `record.${field}`,
        depth,
      }),
    );
  }
}

/** Describes a key or value length. A null value in an internal topic is described as a tombstone. */
function describeLength(
  field: 'key' | 'value',
  size: number,
  record: CoordinatorRecordType | undefined,
): Pick<FieldInfo, 'description' | 'params'> {
  if (size >= 0) return { description: `record.${field}Length` };
  if (field === 'key' || record === undefined) return { description: `record.${field}Null` };
  return { description: 'stored.tombstone', params: { name: record.value.name.replace(/Value$/, '') } };
}

function annotateControl(annotator: ByteAnnotator, name: (field: string) => string, depth: number): void {
  annotator.readField(readVarint, (value) => ({
    name: name('keyLength'),
    type: 'varint',
    value,
    description: 'record.keyLength',
    depth,
  }));
  annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: name('key.version'),
      type: 'int16',
      value,
      description: 'control.keyVersion',
      depth,
    }),
  );
  const type = annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: name('key.type'),
      type: 'int16',
      value,
      description: describeControlType(value),
      params: { name: CONTROL_TYPES[value] ?? 'UNKNOWN' },
      isDeciding: true,
      depth,
    }),
  );
  const size = annotator.readField(readVarint, (value) => ({
    name: name('valueLength'),
    type: 'varint',
    value,
    description: value < 0 ? 'record.valueNull' : 'record.valueLength',
    depth,
  }));
  if (type > 1 || size < 0) {
    if (size > 0)
      annotator.readField(
        (r) => r.view(size),
        () => ({
          name: name('value'),
          type: 'bytes',
          value: `${size} bytes`,
          description: 'record.value',
          depth,
        }),
      );
    return;
  }
  annotator.readField(
    (r) => r.int16(),
    (value) => ({
      name: name('value.version'),
      type: 'int16',
      value,
      description: 'control.valueVersion',
      depth,
    }),
  );
  annotator.readField(
    (r) => r.int32(),
    (value) => ({
      name: name('value.coordinatorEpoch'),
      type: 'int32',
      value,
      description: 'control.coordinatorEpoch',
      isDeciding: true,
      depth,
    }),
  );
}

function describeControlType(type: number): ByteMessageId {
  if (type === 0) return 'control.abort';
  return type === 1 ? 'control.commit' : 'control.other';
}

function annotateHeaders(annotator: ByteAnnotator, name: (field: string) => string, depth: number): void {
  const count = annotator.readField(readVarint, (value) => ({
    name: name('headerCount'),
    type: 'varint',
    value,
    description: 'record.headerCount',
    depth,
  }));
  for (let i = 0; i < count; i++) {
    const header = (field: string): string => name(`headers[${i}].${field}`);
    const keySize = annotator.readField(readVarint, (value) => ({
      name: header('keyLength'),
      type: 'varint',
      value,
      description: 'record.headerKeyLength',
      depth,
    }));
    annotator.readField(
      (r) => r.view(keySize),
      (bytes) => ({
        name: header('key'),
        type: 'utf8',
        value: preview(bytes) ?? '',
        description: 'record.headerKey',
        depth,
      }),
    );
    const valueSize = annotator.readField(readVarint, (value) => ({
      name: header('valueLength'),
      type: 'varint',
      value,
      description: 'record.headerValueLength',
      depth,
    }));
    if (valueSize < 0) continue;
    annotator.readField(
      (r) => r.view(valueSize),
      (bytes) => ({
        name: header('value'),
        type: 'bytes',
        value: preview(bytes) ?? 'null',
        description: 'record.headerValue',
        depth,
      }),
    );
  }
}
