/** Annotates data and control records for the hex view. */

import { CONTROL_TYPES } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import { getRecordName } from '../stored/summarize-coordinator-record.ts';
import { CoordinatorRecordAnnotator } from './annotate-coordinator-record.ts';
import type { ByteAnnotator } from './byte-annotator.ts';

/**
 * Annotates the uncompressed records at the current position, yielding after each. Keys and values are decoded if
 * `topic` is internal.
 */
export function* annotateRecords(
  annotator: ByteAnnotator,
  batch: RecordBatch,
  topic: string | null,
): Generator<void> {
  for (let i = 0; i < batch.recordCount; i++) {
    const record = annotator.nest(`records[${i}]`);
    record.read('length', 'varint', 'record.length');
    record.read('attributes', 'int8', 'record.attributes');
    record.read('timestampDelta', 'varlong', (delta) => ({
      description: 'record.timestampDelta',
      params: { timestamp: batch.isLogAppendTime ? batch.maxTimestamp : batch.baseTimestamp + delta },
    }));
    record.read('offsetDelta', 'varint', (delta) => ({
      description: 'record.offsetDelta',
      params: { offset: batch.baseOffset + delta },
    }));
    if (batch.isControl) annotateControl(record);
    else annotateContent(record, topic);
    annotateHeaders(record);
    yield;
  }
}

function annotateContent(record: ByteAnnotator, topic: string | null): void {
  const stored = new CoordinatorRecordAnnotator(record, topic);
  for (const field of ['key', 'value'] as const) {
    const size = record.read(`${field}Length`, 'varint', (value) => {
      if (value >= 0) return `record.${field}Length`;
      if (stored.type === undefined) return `record.${field}Null`;
      return { description: 'stored.tombstone', params: { name: getRecordName(stored.type) } };
    });
    if (size >= 0 && !stored.annotate(field, size)) record.readBytes(field, size, `record.${field}`);
  }
}

function annotateControl(record: ByteAnnotator): void {
  record.read('keyLength', 'varint', 'record.keyLength');
  record.read('key.version', 'int16', 'control.keyVersion');
  const type = record.read('key.type', 'int16', (value) => ({
    description: (['control.abort', 'control.commit'] as const)[value] ?? 'control.other',
    params: { name: CONTROL_TYPES[value] ?? 'UNKNOWN' },
    isDeciding: true,
  }));
  const size = record.read('valueLength', 'varint', (value) =>
    value < 0 ? 'record.valueNull' : 'record.valueLength',
  );
  if (type <= 1 && size >= 0) {
    record.read('value.version', 'int16', 'control.valueVersion');
    record.read('value.coordinatorEpoch', 'int32', {
      description: 'control.coordinatorEpoch',
      isDeciding: true,
    });
  } else if (size > 0) {
    record.readBytes('value', size, { value: `${size} bytes`, description: 'record.value' });
  }
}

function annotateHeaders(record: ByteAnnotator): void {
  const count = record.read('headerCount', 'varint', 'record.headerCount');
  for (let i = 0; i < count; i++) {
    const header = record.nest(`headers[${i}]`, 0);
    const keySize = header.read('keyLength', 'varint', 'record.headerKeyLength');
    header.readBytes('key', keySize, { type: 'utf8', description: 'record.headerKey' });
    const valueSize = header.read('valueLength', 'varint', 'record.headerValueLength');
    if (valueSize >= 0) header.readBytes('value', valueSize, 'record.headerValue');
  }
}
