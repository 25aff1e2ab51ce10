import { decodeText, isUtf8 } from '#core/base/utf8.ts';
import {
  DECODED_BYTES_MAX,
  decodePayload,
  type PayloadContext,
  toPayloadContexts,
} from './payload/decode-payload.ts';
import type { InspectedRecord } from './read/inspected-batch.ts';
import { findRecordSchemas } from './stored/decode-coordinator-record.ts';
import { describeCoordinatorRecord } from './stored/summarize-coordinator-record.ts';
import type { ContentView, RecordContentsView } from './views/record-views.ts';

/** Bit pattern of a UTF-8 continuation byte. */
const CONTINUATION = 0x80;
const CONTINUATION_MASK = 0xc0;

/** The record to read and a size limit for its contents. */
export interface RecordContentsRequest extends PayloadContext {
  readonly offset: number;
  /** Maximum bytes returned per key, value and header. */
  readonly bytesMax: number;
}

/** A record that was found in its batch. */
export type FoundRecord = Pick<InspectedRecord, 'offset' | 'key' | 'value' | 'headers'>;

/**
 * Returns a record's key, value and headers as text if they are valid UTF-8, otherwise as hex. Records of internal
 * topics are also decoded, except control records.
 */
export function toRecordContentsView(
  record: FoundRecord,
  {
    bytesMax,
    isControl,
    ...context
  }: Omit<RecordContentsRequest, 'offset'> & { readonly isControl: boolean },
): RecordContentsView {
  const schemas =
    isControl || (record.value?.length ?? 0) > DECODED_BYTES_MAX
      ? undefined
      : findRecordSchemas(context.topic);
  const stored = schemas === undefined ? null : describeCoordinatorRecord(schemas, record);
  const contexts = toPayloadContexts(context, record.headers);
  const toView = (part: 'key' | 'value') =>
    toContentView(
      record[part],
      bytesMax,
      isControl ? undefined : decodePayload(record[part], contexts[part]),
    );
  return {
    ...(stored === null ? {} : { stored }),
    offset: record.offset,
    key: toView('key'),
    value: toView('value'),
    headers: record.headers.map(({ key, value }) => ({ key, value: toContentView(value, bytesMax) })),
  };
}

function toContentView(
  bytes: Buffer | null,
  bytesMax: number,
  decoded?: ContentView['decoded'],
): ContentView | null {
  if (bytes === null) return null;
  const canBeNumber = (bytes.length === 4 || bytes.length === 8) && decodeText(bytes) === undefined;
  const isText = decoded === undefined && !canBeNumber && bytes[0] !== 0 && isUtf8(bytes);
  let end = Math.min(bytes.length, bytesMax);
  // Truncate at a character boundary.
  while (isText && end < bytes.length && ((bytes[end] as number) & CONTINUATION_MASK) === CONTINUATION) end--;
  const shown = bytes.subarray(0, end);
  return {
    form: isText ? 'text' : 'hex',
    text: isText ? shown.toString('utf8') : shown.toString('hex'),
    sizeBytes: bytes.length,
    shownBytes: end,
    ...(decoded && { decoded }),
  };
}
