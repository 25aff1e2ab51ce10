/** Collects the checks and results of one Produce request and turns its rejected batches into events. */
import { preview } from '#core/base/preview.ts';
import { CheckRecorder } from '#core/events/check-recorder.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ProduceCheck } from '#core/events/produce-checks.ts';
import type { SentBatch } from '#core/events/sent-batch.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import type { CompletedExchange, Exchange } from '#core/protocol/interceptor.ts';
import type { Produce } from '#core/protocol/messages/00-produce.ts';
import { canReadSync, openRecords } from '#core/protocol/records/batch-reader.ts';
import { crc32c } from '#core/protocol/records/checksum.ts';
import { BATCH_HEADER_SIZE, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { RequestData, ResponseData } from '#core/protocol/schema/api.ts';

type ProduceResponse = CompletedExchange['response'];
type Rejection = EventPayload<'produce.rejected'>;

const REJECTED_KEYS_MAX = 3;
const PREVIEWED_RECORDS_MAX = 5;
const RECORD_CRCS_MAX = 32;
/** Number of leading bytes of a record value that are examined for its preview. */
const SAMPLE_BYTES = 264;
/** Larger compressed batches get no previews, because decompressing them twice would distort the measured latency. */
const PREVIEWED_COMPRESSED_BYTES_MAX = 512;
/** Limits the decompression work that a preview can cause. */
const DECOMPRESSED_BYTES_MAX = 1024 * 1024;
const FAULT_INJECTION_CHECKS: readonly ProduceCheck[] = [
  { check: 'faultInjection', inputs: {}, outcome: 'failed' },
];

/** The trace of one Produce request. Its checks and results are indexed like the request: by topic, then by partition. */
export class ProduceTrace {
  readonly checks: readonly (readonly CheckRecorder[])[];
  /** Set by the handler. Stays undefined if fault injection responded instead. */
  results: readonly (readonly { readonly error: ErrorName; readonly baseOffset: number }[])[] | undefined;
  readonly #request: RequestData<typeof Produce>;

  constructor(request: RequestData<typeof Produce>, frame: number) {
    this.#request = request;
    this.checks = request.topicData.map(({ partitionData }) =>
      partitionData.map(() => new CheckRecorder(frame)),
    );
  }

  /** Records a check of the whole request for each of its partitions. */
  recordForAll(...check: Parameters<CheckRecorder['record']>): void {
    for (const row of this.checks) for (const checks of row) checks.record(...check);
  }

  /** Returns the request's batches that have a readable header. */
  listBatches(topics: TopicNameResolver): readonly SentBatch[] {
    return this.#request.topicData.flatMap(({ name, topicId, partitionData }) =>
      partitionData.flatMap(({ index, records }) => {
        const batch = readHeader(records);
        if (batch === undefined) return [];
        const { baseSequence, lastSequence, recordCount, crc, maxTimestamp } = batch;
        const topic = name || (topics.findName(topicId) ?? topicId);
        return {
          topic,
          partition: index,
          baseSequence,
          lastSequence,
          recordCount,
          crc,
          maxTimestamp,
          ...describeContents(batch),
        };
      }),
    );
  }

  /** Yields an event for each rejected batch. An appended batch is skipped even if its replication failed or an error was injected into its response. */
  *findRejections(
    exchange: Exchange & { readonly injectedResponse?: ProduceResponse },
    response: ProduceResponse,
    topics: TopicNameResolver,
  ): Generator<Rejection> {
    const { frame, version, clientId, injectedResponse } = exchange;
    const { acks, transactionalId, topicData } = this.#request;
    for (const [t, { name, topicId, partitionData }] of topicData.entries()) {
      for (const [p, { index, records }] of partitionData.entries()) {
        const result = this.results?.[t]?.[p];
        const returnedErrorCode = findErrorCode(response, t, p);
        const code =
          result === undefined ? findErrorCode(injectedResponse ?? null, t, p) : errorCode(result.error);
        if (code === null || code === 0 || (result?.baseOffset ?? -1) >= 0) continue;
        yield {
          frame,
          version,
          acks,
          clientId,
          transactionalId,
          topic: name || (topics.findName(topicId) ?? topicId),
          partition: index,
          ...describeBatch(records),
          errorCode: code,
          returnedErrorCode,
          checks: result === undefined ? FAULT_INJECTION_CHECKS : (this.checks[t]?.[p]?.list() ?? []),
        };
      }
    }
  }
}

function findErrorCode(response: ProduceResponse, topicIndex: number, partitionIndex: number): number | null {
  const topic = (response as ResponseData<typeof Produce> | null)?.responses?.[topicIndex];
  return topic?.partitionResponses[partitionIndex]?.errorCode ?? null;
}

function readHeader(records: Buffer | null): RecordBatch | undefined {
  const header =
    records !== null && records.length >= BATCH_HEADER_SIZE ? new RecordBatch(records) : undefined;
  return header?.magic === 2 && header.size >= BATCH_HEADER_SIZE ? header : undefined;
}

function describeBatch(records: Buffer | null) {
  const batch = readHeader(records);
  return {
    producerId: batch?.producerId ?? NONE,
    producerEpoch: batch?.producerEpoch ?? NONE,
    baseSequence: batch?.baseSequence ?? NONE,
    lastSequence: batch?.lastSequence ?? NONE,
    recordCount: batch?.recordCount ?? null,
    keys: batch === undefined ? [] : mapRecords(batch, REJECTED_KEYS_MAX, ({ key }) => preview(key)),
  };
}

function describeContents(batch: RecordBatch): Pick<SentBatch, 'records' | 'contentCrc' | 'recordCrcs'> {
  const records: SentBatch['records'][number][] = [];
  const canPreview = batch.codec === 0 || batch.size <= PREVIEWED_COMPRESSED_BYTES_MAX;
  const crcs = mapRecords(batch, canPreview ? Infinity : 0, (record) => {
    if (record.index < PREVIEWED_RECORDS_MAX)
      records.push({ key: preview(record.key), value: preview(record.value, { sampleBytes: SAMPLE_BYTES }) });
    return crc32c(record.content);
  });
  return crcs.length === batch.recordCount
    ? {
        records,
        contentCrc: crc32c(new Uint8Array(Uint32Array.from(crcs).buffer)),
        recordCrcs: crcs.slice(0, RECORD_CRCS_MAX),
      }
    : { records, contentCrc: crc32c(batch.payload), recordCrcs: [] };
}

/** Returns a result for each of a batch's first `count` records, or for as many as can be decoded at once. */
function mapRecords<T>(
  batch: RecordBatch,
  count: number,
  toResult: (record: RecordCursor) => T,
): readonly T[] {
  const results: T[] = [];
  try {
    if (count === 0 || batch.size > batch.bytes.length || !canReadSync(batch)) return results;
    const cursor = openRecords(batch, DECOMPRESSED_BYTES_MAX);
    while (results.length < count && cursor.next()) results.push(toResult(cursor));
  } catch (error) {
    // Decoding can fail here, because the records have not been validated.
    if (!(error instanceof DecodeError || error instanceof CompressionError)) throw error;
  }
  return results;
}
