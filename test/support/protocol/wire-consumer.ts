import { errorName } from '#core/protocol/errors.ts';
import { Fetch } from '#core/protocol/messages/01-fetch.ts';
import { ListOffsets } from '#core/protocol/messages/02-list-offsets.ts';
import { iterateBatches, readRecords } from '#core/protocol/records/batch-reader.ts';
import { readMarker } from '#core/protocol/records/control-record.ts';
import type { RecordBatch } from '#core/protocol/records/record-batch.ts';
import type { ResponseData } from '#core/protocol/schema/api.ts';
import type { TestClient } from '../broker/broker-harness.ts';
import type { BrokerUnderTest } from './broker-under-test.ts';

export interface WireFetchOptions {
  /** Fetch version. Defaults to 11, the highest that kafkajs supports and the last without tagged fields. */
  readonly version?: number;
  readonly isCommitted?: boolean;
  readonly maxBytes?: number;
  readonly partitionMaxBytes?: number;
  readonly maxWaitMs?: number;
}

/** The Fetch response for partition 0. */
export interface WireFetchResult {
  readonly offset: number;
  readonly error: string;
  readonly highWatermark: number;
  readonly lastStableOffset: number;
  readonly aborted: readonly { readonly producerId: number; readonly firstOffset: number }[] | null;
  readonly batches: readonly RecordBatch[];
  /** Size of the record set in bytes. */
  readonly size: number;
}

/** Extracts the only partition from a Fetch response. */
export function toFetchResult(
  offset: number,
  { responses }: Pick<ResponseData<typeof Fetch>, 'responses'>,
): WireFetchResult {
  const response = responses[0]?.partitions[0];
  if (response === undefined) throw new Error('no partition was answered');
  return {
    offset,
    error: errorName(response.errorCode),
    highWatermark: response.highWatermark,
    lastStableOffset: response.lastStableOffset,
    aborted: response.abortedTransactions,
    batches: [...iterateBatches(response.records ?? Buffer.alloc(0))],
    size: response.records?.length ?? 0,
  };
}

/**
 * A consumer that sends individual Fetch requests and exposes the raw batches, markers and aborted transaction lists.
 */
export class WireConsumer {
  readonly #harness: BrokerUnderTest;
  readonly #client: TestClient;
  readonly #topic: string;
  readonly #options: WireFetchOptions;

  static async open(
    harness: BrokerUnderTest,
    topic: string,
    options: WireFetchOptions = {},
  ): Promise<WireConsumer> {
    return new WireConsumer(harness, { client: await harness.connect(), topic, options });
  }

  constructor(
    harness: BrokerUnderTest,
    init: { readonly client: TestClient; readonly topic: string; readonly options: WireFetchOptions },
  ) {
    this.#harness = harness;
    this.#client = init.client;
    this.#topic = init.topic;
    this.#options = init.options;
  }

  async fetch(offset: number): Promise<WireFetchResult> {
    const { version = 11, isCommitted = false, maxWaitMs = 0 } = this.#options;
    const { maxBytes = 1_048_576, partitionMaxBytes = maxBytes } = this.#options;
    const { responses } = await this.#harness.settle(
      this.#client.request(Fetch, version, {
        maxWaitMs,
        minBytes: 1,
        maxBytes,
        isolationLevel: isCommitted ? 1 : 0,
        topics: [
          { topic: this.#topic, partitions: [{ partition: 0, fetchOffset: offset, partitionMaxBytes }] },
        ],
      }),
    );
    return toFetchResult(offset, { responses });
  }

  /** Fetches repeatedly, each time from the offset after the last batch, until a response is empty. */
  async fetchAll(offset = 0): Promise<WireFetchResult[]> {
    const all: WireFetchResult[] = [];
    for (let next = offset; ;) {
      const fetched = await this.fetch(next);
      const last = fetched.batches.at(-1);
      if (last === undefined) return all;
      all.push(fetched);
      next = last.nextOffset;
    }
  }

  /** Returns the offset for a timestamp. -1 means latest and -2 means earliest. */
  async listOffset(timestamp: number): Promise<number> {
    const { topics } = await this.#harness.settle(
      this.#client.request(ListOffsets, 5, {
        replicaId: -1,
        isolationLevel: this.#options.isCommitted === true ? 1 : 0,
        topics: [{ name: this.#topic, partitions: [{ partitionIndex: 0, timestamp }] }],
      }),
    );
    return topics[0]?.partitions[0]?.offset ?? Number.NaN;
  }
}

/**
 * Returns the records that a correct consumer delivers, as `offset value`. Skips markers, records below the fetch
 * offset and aborted records. Aborted transactions arrive in completion order, so they are sorted by first offset.
 */
export function listDeliveredRecords(fetches: readonly WireFetchResult[]): string[] {
  return fetches.flatMap(({ offset, aborted, batches }) => {
    const pending = [...(aborted ?? [])].sort((a, b) => a.firstOffset - b.firstOffset);
    const aborting = new Set<number>();
    return batches.flatMap((batch) => {
      while (pending[0] !== undefined && pending[0].firstOffset <= batch.lastOffset) {
        aborting.add(pending.shift()?.producerId ?? -1);
      }
      if (batch.isControl) {
        if (readMarker(batch)?.type === 'ABORT') aborting.delete(batch.producerId);
        return [];
      }
      if (batch.isTransactional && aborting.has(batch.producerId)) return [];
      return [...readRecords(batch)]
        .map(({ offsetDelta, value }) => ({ at: batch.baseOffset + offsetDelta, value }))
        .filter(({ at }) => at >= offset)
        .map(({ at, value }) => `${at} ${value}`);
    });
  });
}

/** Returns `data` or the marker type for each batch. */
export function listBatchKinds({ batches }: WireFetchResult): string[] {
  return batches.map((batch) => readMarker(batch)?.type ?? 'data');
}

/** Formats each batch as one line: `0-1 id 1 e0 s0`, `2 COMMIT id 1 e0`, `3 plain`. */
export function formatBatches(
  fetches: readonly WireFetchResult[],
  normalizeProducerId: (producerId: number) => number,
): string[] {
  return fetches
    .flatMap(({ batches }) => batches)
    .map((batch) => {
      const { baseOffset, lastOffset, producerEpoch: epoch, baseSequence } = batch;
      const offsets = baseOffset === lastOffset ? `${baseOffset}` : `${baseOffset}-${lastOffset}`;
      if (!batch.hasProducerId) return `${offsets} plain`;
      const marker = readMarker(batch);
      const owner = `id ${normalizeProducerId(batch.producerId)} e${epoch}`;
      return marker === undefined
        ? `${offsets} ${owner} s${baseSequence}`
        : `${offsets} ${marker.type} ${owner}`;
    });
}
