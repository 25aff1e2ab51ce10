/** Collects the checks and results of one Produce request and turns its rejected batches into events. */
import { preview } from '#core/base/preview.ts';
import { CheckRecorder } from '#core/events/check-recorder.ts';
import type { EventPayload } from '#core/events/events.ts';
import type { ProduceCheck } from '#core/events/produce-checks.ts';
import type { RecordPreview, SentBatch } from '#core/events/sent-batch.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import { type ErrorName, errorCode } from '#core/protocol/errors.ts';
import type { CompletedExchange, Exchange } from '#core/protocol/interceptor.ts';
import type { Produce } from '#core/protocol/messages/00-produce.ts';
import { canReadSync, openRecords } from '#core/protocol/records/batch-reader.ts';
import { BATCH_HEADER_SIZE, NONE, RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { TopicNameResolver } from '#core/protocol/request-resources.ts';
import type { RequestData, ResponseData } from '#core/protocol/schema/api.ts';

type ProduceResponse = CompletedExchange['response'];
type Rejection = EventPayload<'produce.rejected'>;

const REJECTED_KEYS_MAX = 3;
const PREVIEWED_RECORDS_MAX = 5;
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
        const { baseSequence, lastSequence, recordCount, crc } = batch;
        const canPreview = batch.codec === 0 || batch.size <= PREVIEWED_COMPRESSED_BYTES_MAX;
        const topic = name || (topics.findName(topicId) ?? topicId);
        const previews = canPreview ? previewRecords(batch, PREVIEWED_RECORDS_MAX) : [];
        return { topic, partition: index, baseSequence, lastSequence, recordCount, crc, records: previews };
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
    keys: batch === undefined ? [] : previewRecords(batch, REJECTED_KEYS_MAX).map(({ key }) => key),
  };
}

function previewRecords(batch: RecordBatch, count: number): readonly RecordPreview[] {
  const records: RecordPreview[] = [];
  try {
    if (batch.size > batch.bytes.length || !canReadSync(batch)) return records;
    const cursor = openRecords(batch, DECOMPRESSED_BYTES_MAX);
    while (records.length < count && cursor.next()) {
      records.push({ key: preview(cursor.key), value: preview(cursor.value, { sampleBytes: SAMPLE_BYTES }) });
    }
  } catch (error) {
    // Decoding can fail here, because the records have not been validated.
    if (!(error instanceof DecodeError || error instanceof CompressionError)) throw error;
  }
  return records;
}
