import { verbatim } from '#core/base/message.ts';
import { DecodeError } from '#core/protocol/byte-reader.ts';
import { CompressionError } from '#core/protocol/compression/compression-error.ts';
import type { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { iterateBatches, openRecordsAsync } from '#core/protocol/records/batch-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import { NONE, type RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { RecordCursor } from '#core/protocol/records/record-cursor.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import { ClientError } from '../../client-error.ts';
import type { ConsumerRecord } from '../consumer.ts';
import type { FetchPartition } from './fetch-session-handler.ts';

type FetchPartitionResponse = ResponseData<typeof Fetch>['responses'][number]['partitions'][number];

export interface CompletedFetchOptions {
  readonly isReadCommitted: boolean;
  readonly checkCrcs: boolean;
}

/**
 * One partition's fetch response, with a cursor over its records.
 *
 * The broker returns whole batches, so records below the fetch offset are skipped. The position also advances past
 * control batches and, under `read_committed`, aborted batches. This is why consumers see offset gaps.
 * @see Kafka's `CompletedFetch`
 */
export class CompletedFetch {
  readonly request: FetchPartition;
  readonly response: FetchPartitionResponse;
  readonly #options: CompletedFetchOptions;
  readonly #batches: Iterator<RecordBatch, void>;
  readonly #filter: ReadCommittedFilter | undefined;
  #batch: RecordBatch | undefined;
  #cursor: RecordCursor | undefined;
  #nextOffset: number;
  #leaderEpoch = NONE;
  #hasBatch = false;
  #isConsumed = false;
  #corruptionError: Error | undefined;

  constructor(request: FetchPartition, response: FetchPartitionResponse, options: CompletedFetchOptions) {
    this.request = request;
    this.response = response;
    this.#options = options;
    this.#nextOffset = request.fetchOffset;
    this.#batches = iterateBatches(response.records ?? Buffer.alloc(0));
    this.#filter = options.isReadCommitted
      ? new ReadCommittedFilter(response.abortedTransactions ?? [])
      : undefined;
  }

  /** The offset after the last record that was returned or skipped. */
  get nextOffset(): number {
    return this.#nextOffset;
  }
  /** Leader epoch of the last batch read, or -1 before the first. */
  get leaderEpoch(): number {
    return this.#leaderEpoch;
  }
  /** True once all records have been read or discarded. */
  get isConsumed(): boolean {
    return this.#isConsumed;
  }
  get sizeBytes(): number {
    return this.response.records?.length ?? 0;
  }

  drain(): void {
    this.#isConsumed = true;
    this.#cursor = undefined;
    this.#batch = undefined;
  }

  /**
   * Returns the next records, at most `maxRecords`.
   * @throws {ClientError} KafkaException at a corrupt batch, on every call until the consumer seeks past it.
   */
  async fetchRecords(maxRecords: number): Promise<readonly ConsumerRecord[]> {
    const records: ConsumerRecord[] = [];
    while (records.length < maxRecords && !this.#isConsumed && this.#corruptionError === undefined) {
      try {
        if (this.#cursor === undefined && !(await this.#openNextBatch())) break;
        this.#readFromBatch(records, maxRecords);
      } catch (error) {
        if (!(error instanceof DecodeError || error instanceof CompressionError)) throw error;
        this.#corruptionError = this.#createCorruptionError(error);
      }
    }
    // Return the records that precede the corrupt batch before throwing.
    if (records.length === 0 && this.#corruptionError !== undefined) throw this.#corruptionError;
    return records;
  }

  /** Opens the next data batch that is not filtered out. Returns false if none remains. */
  async #openNextBatch(): Promise<boolean> {
    for (;;) {
      const batch = this.#batch ?? this.#batches.next().value;
      if (batch === undefined) {
        this.#ensureProgress();
        this.drain();
        return false;
      }
      this.#batch = batch;
      this.#hasBatch = true;
      if (this.#options.checkCrcs && batch.lastOffset >= this.#nextOffset && !batch.isCrcValid) {
        throw new DecodeError(verbatim('Record is corrupt: its checksum does not match'), batch.start);
      }
      const isAborted = this.#filter?.isAborted(batch) === true;
      if (!isAborted && !batch.isControl) {
        this.#cursor = await openRecordsAsync(batch);
        return true;
      }
      this.#advancePastBatch(batch);
    }
  }

  #readFromBatch(records: ConsumerRecord[], maxRecords: number): void {
    const batch = this.#batch as RecordBatch;
    const cursor = this.#cursor as RecordCursor;
    const { topic, partition } = this.request;
    const { baseOffset, baseTimestamp, maxTimestamp, isLogAppendTime, partitionLeaderEpoch } = batch;
    while (records.length < maxRecords) {
      if (!cursor.next()) {
        this.#cursor = undefined;
        this.#advancePastBatch(batch);
        return;
      }
      const offset = baseOffset + cursor.offsetDelta;
      if (offset < this.#nextOffset) continue;
      records.push({
        topic,
        partition,
        offset,
        leaderEpoch: partitionLeaderEpoch,
        timestamp: isLogAppendTime ? maxTimestamp : baseTimestamp + cursor.timestampDelta,
        timestampType: isLogAppendTime ? 'LogAppendTime' : 'CreateTime',
        key: cursor.key,
        value: cursor.value,
        headers: cursor.headers,
      });
      this.#nextOffset = offset + 1;
      this.#leaderEpoch = partitionLeaderEpoch;
    }
  }

  #advancePastBatch(batch: RecordBatch): void {
    this.#batch = undefined;
    this.#nextOffset = Math.max(this.#nextOffset, batch.nextOffset);
    this.#leaderEpoch = batch.partitionLeaderEpoch;
  }

  #ensureProgress(): void {
    if (this.#hasBatch || this.sizeBytes === 0) return;
    throw new ClientError(
      'KafkaException',
      `Failed to make progress reading messages at ${this.request.key}=${this.#nextOffset}. Received a non-empty fetch ` +
        'response from the server, but no complete records were found.',
    );
  }

  #createCorruptionError(cause: Error): ClientError {
    const offset = this.#batch?.baseOffset ?? this.#nextOffset;
    return new ClientError(
      'KafkaException',
      `Record batch for partition ${this.request.key} at offset ${offset} is invalid, cause: ${cause.message}. ` +
        'If needed, please seek past the record to continue consumption.',
      { cause },
    );
  }
}

/** An aborted transaction in a Fetch response, identified by its producer ID and first offset. */
interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/**
 * Identifies the aborted batches in one partition's fetch response, for a `read_committed` consumer.
 *
 * The broker returns batches below the last stable offset, including aborted ones, with a list of aborted transactions.
 * A producer's records are dropped from the first offset of such a transaction up to its abort marker.
 * @see Kafka's `CompletedFetch`
 */
export class ReadCommittedFilter {
  /** Aborted transactions not yet reached, sorted by first offset. */
  readonly #abortedTransactions: AbortedTransaction[];
  readonly #abortedProducerIds = new Set<number>();

  constructor(aborted: readonly AbortedTransaction[]) {
    this.#abortedTransactions = aborted.toSorted((a, b) => a.firstOffset - b.firstOffset);
  }

  /**
   * Returns true if the batch's records were aborted. Must be called once per batch, including control batches, in
   * offset order.
   */
  isAborted(batch: RecordBatch): boolean {
    if (!batch.hasProducerId) return false;
    const { producerId, lastOffset } = batch;
    for (
      let next = this.#abortedTransactions[0];
      next !== undefined && next.firstOffset <= lastOffset;
      next = this.#abortedTransactions[0]
    ) {
      this.#abortedProducerIds.add(next.producerId);
      this.#abortedTransactions.shift();
    }
    if (readMarker(batch)?.type === 'ABORT') {
      this.#abortedProducerIds.delete(producerId);
      return false;
    }
    return batch.isTransactional && this.#abortedProducerIds.has(producerId);
  }
}
