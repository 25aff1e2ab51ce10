/** Rewrites a batch with redacted records. Its format version, codec and header fields are unchanged. */
import type { Task } from '#core/base/task.ts';
import { LEGACY_BYTES_MAX, openBoundedRecords } from '#core/inspect/read/bounded-records.ts';
import { ByteWriter } from '#core/protocol/byte-writer.ts';
import { CODEC, canRunSync, compress, compressAsync } from '#core/protocol/compression/compression.ts';
import { LENGTH } from '#core/protocol/records/batch-layout.ts';
import { MARKER_KEY_SIZE, MARKER_VALUE_SIZE, readMarker } from '#core/protocol/records/control-record.ts';
import { decompressWrapper, LegacyMessage, splitMessageSet } from '#core/protocol/records/legacy-record.ts';
import {
  computeBodySize,
  computeContentSize,
  computeRecordSize,
  writeRecord,
} from '#core/protocol/records/record.ts';
import { BATCH_HEADER_SIZE, BATCH_LOG_OVERHEAD, RecordBatch } from '#core/protocol/records/record-batch.ts';
import { type KeyValue, redactRecord } from './redact-record.ts';
import type { Redactor } from './redactor.ts';

/** The topic of a batch, and the means to redact it. */
export interface BatchRedaction {
  readonly topic: string;
  readonly redactor: Redactor;
  readonly task: Task;
}

/**
 * Returns a redacted copy of a v2 batch.
 * @throws {DecodeError} If its records are malformed or too large.
 */
export async function redactBatch(
  batch: RecordBatch,
  { topic, redactor, task }: BatchRedaction,
): Promise<Buffer> {
  const isMarker = readMarker(batch) !== undefined;
  const redactKeyValue = ({ key, value }: KeyValue): KeyValue => {
    if (!batch.isControl) return redactRecord(topic, { key, value }, redactor);
    return {
      key: key?.subarray(0, MARKER_KEY_SIZE) ?? null,
      value: isMarker ? (value?.subarray(0, MARKER_VALUE_SIZE) ?? null) : redactor.redactBytes(value),
    };
  };
  const records = new ByteWriter();
  const cursor = await openBoundedRecords(batch);
  while (cursor.next()) {
    const headers = cursor.headers.map(({ key, value }) => ({ key, value: redactor.redactBytes(value) }));
    const content = { ...redactKeyValue(cursor), headers };
    const bodySize = computeBodySize(cursor, computeContentSize(content));
    const target = Buffer.allocUnsafe(computeRecordSize(bodySize));
    writeRecord({ target, offset: 0 }, content, cursor, bodySize);
    records.bytes(target);
    await task.yieldIfDue();
  }
  const payload = await compressAny(batch.recordCount === 0 ? CODEC.none : batch.codec, records.toBuffer());
  const bytes = Buffer.concat([batch.batchBytes.subarray(0, BATCH_HEADER_SIZE), payload]);
  bytes.writeInt32BE(bytes.length - BATCH_LOG_OVERHEAD, LENGTH);
  new RecordBatch(bytes).updateCrc();
  return bytes;
}

/**
 * Returns a redacted copy of a v0 or v1 message.
 * @throws {DecodeError} If it is malformed or too large.
 */
export async function redactLegacyMessage(
  message: LegacyMessage,
  { topic, redactor, task }: BatchRedaction,
): Promise<Buffer> {
  const redactPlain = (plain: LegacyMessage) =>
    plain.withContent(redactRecord(topic, plain.content(), redactor));
  if (message.codec === CODEC.none) return redactPlain(message);
  const { key, value } = message.content();
  const inner = decompressWrapper(message, value, LEGACY_BYTES_MAX);
  const messages = new ByteWriter();
  for (const { start } of splitMessageSet(inner)) {
    messages.bytes(redactPlain(new LegacyMessage(inner, start)));
    await task.yieldIfDue();
  }
  return message.withContent({
    key: redactor.redactBytes(key),
    value: await compressAny(message.codec, messages.toBuffer()),
  });
}

function compressAny(codec: number, bytes: Buffer): Buffer | Promise<Buffer> {
  return canRunSync(codec, bytes.length) ? compress(codec, bytes) : compressAsync(codec, bytes);
}
