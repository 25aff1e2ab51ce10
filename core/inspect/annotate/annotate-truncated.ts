/** Annotates a batch that is truncated by the end of the file. */

import type { Message } from '#core/base/message.ts';
import { corruptionMessage } from '#core/format/corruption-messages.ts';
import { BATCH_HEADER_SIZE } from '#core/protocol/records/record-batch.ts';
import { formatMismatch } from '../scan/corruption.ts';
import type { ByteField, DecodeFailureView } from '../views/byte-views.ts';
import type { ByteAnnotations } from './byte-annotator.ts';

/** Maps each record field to the field that follows it. */
const NEXT_FIELD: { readonly [leaf: string]: string } = {
  length: 'attributes',
  attributes: 'timestampDelta',
  timestampDelta: 'offsetDelta',
  offsetDelta: 'keyLength',
  keyLength: 'key',
  key: 'valueLength',
  valueLength: 'value',
  value: 'headerCount',
};

/** Annotates a truncated header, given the `fields` of a zero-padded copy. */
export function annotateTruncatedHeader(bytes: Buffer, fields: readonly ByteField[]): ByteAnnotations {
  const size = BATCH_HEADER_SIZE;
  const available = bytes.length;
  const truncated = fields.find((field) => field.at < available && field.at + field.size > available);
  const missing = fields.filter(({ at }) => at >= available).map(({ name }) => name);
  const found = describeTruncation(available, truncated, missing);
  return {
    fields: [
      ...fields.filter((field) => field.at + field.size <= available),
      ...(truncated === undefined ? [] : [toTruncatedField(truncated, bytes.subarray(truncated.at))]),
    ],
    error: createMismatchFailure(
      truncated?.at ?? available,
      corruptionMessage('lab.corruption.header', { size }),
      found,
    ),
  };
}

function describeTruncation(
  available: number,
  truncated: ByteField | undefined,
  missing: readonly string[],
): Message {
  const fields = missing.join(', ');
  if (truncated === undefined)
    return corruptionMessage('lab.corruption.without', { count: available, fields });
  const params = {
    count: available,
    field: truncated.name,
    there: available - truncated.at,
    size: truncated.size,
  };
  return missing.length === 0
    ? corruptionMessage('lab.corruption.cutField', params)
    : corruptionMessage('lab.corruption.cutFieldWithout', { ...params, fields });
}

/** Creates a decode failure for unexpected data at byte `at`. */
export function createMismatchFailure(
  at: number,
  expected: Message | null,
  found: Message,
): DecodeFailureView {
  return {
    at,
    reason: formatMismatch(expected, found),
    expected,
    found,
  };
}

function toTruncatedField(field: ByteField, available: Buffer): ByteField {
  const params = { there: available.length, size: field.size, name: field.name };
  return {
    ...field,
    ...describeRawBytes(available),
    description: { key: 'bytes.batch.truncatedField', params },
  };
}

function describeRawBytes(bytes: Buffer) {
  return { size: bytes.length, value: bytes.toString('hex', 0, 16), isHighlighted: false };
}

/** Appends the incomplete last field, if the data ended in the middle of one. */
export function appendTruncatedField(bytes: Buffer, { fields, error }: ByteAnnotations): ByteAnnotations {
  const last = fields.at(-1);
  const at = last === undefined ? 0 : last.at + last.size;
  if (error === null || last === undefined || at >= bytes.length) return { fields, error };
  const available = bytes.subarray(at);
  const name = getNextFieldName(last.name);
  const description = {
    key: 'bytes.batch.truncatedRest',
    params: { there: available.length, name },
  } as const;
  const truncated = { ...last, ...describeRawBytes(available), at, name, type: 'bytes', description };
  return { fields: [...fields, truncated], error: { ...error, at } };
}

function getNextFieldName(name: string): string {
  if (name === 'recordCount') return 'records[0].length';
  const dot = name.lastIndexOf('.') + 1;
  return `${name.slice(0, dot)}${NEXT_FIELD[name.slice(dot)] ?? 'rest'}`;
}
