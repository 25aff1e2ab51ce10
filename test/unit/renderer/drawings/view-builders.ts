/** Builders for the record, batch and lane views used in renderer tests. */

import { formatMessage } from '#core/base/format-message.ts';
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { RecordView } from '#core/inspect/views/record-views.ts';
import type { LaneView, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import { en } from '../../../../renderer/i18n/en.ts';
import type { Translate } from '../../../../renderer/i18n/use-text.svelte.ts';

const texts: { readonly [key: string]: string } = en;

/** Translates a message key of the shared components into English. */
export const t: Translate = (key, params) => formatMessage(texts[key] ?? key, params);

/** Builds a record view with a fixed value. */
export function record(offset: number, key: string | null): RecordView {
  return {
    offset,
    timestampMs: 0,
    key,
    value: '{}',
    keySize: 4,
    valueSize: 2,
    headers: [],
    sequence: 0,
  };
}

type BatchOptions = Partial<BatchView> & { readonly keys?: readonly (string | null)[] };

/** Builds a batch view, by default with one non-transactional record. */
export function batch(baseOffset: number, options: BatchOptions = {}): BatchView {
  const { keys = ['k'], ...rest } = options;
  const records = rest.records ?? keys.map((key, index) => record(baseOffset + index, key));
  return {
    segment: 0,
    position: baseOffset * 100,
    size: 100,
    baseOffset,
    lastOffset: baseOffset + records.length - 1,
    producerId: -1,
    producerEpoch: -1,
    baseSequence: -1,
    codec: 'none',
    isTransactional: false,
    leaderEpoch: 0,
    maxTimestampMs: 0,
    marker: null,
    verdict: 'plain',
    markerOffset: null,
    transactionFirstOffset: null,
    processId: null,
    transactionalId: null,
    recordCount: records.length,
    ...rest,
    records,
  };
}

/** Builds a transactional batch view, by default for producer ID 1000. */
export function transactionalBatch(
  baseOffset: number,
  options: BatchOptions & { readonly verdict: BatchView['verdict'] },
): BatchView {
  return batch(baseOffset, {
    producerId: 1000,
    producerEpoch: 1,
    isTransactional: true,
    transactionFirstOffset: baseOffset,
    processId: 'A',
    ...options,
  });
}

/** Builds the view of a COMMIT or ABORT control batch. */
export function marker(
  offset: number,
  type: 'COMMIT' | 'ABORT',
  options: { readonly firstOffset: number | null; readonly producerId?: number },
): BatchView {
  return batch(offset, {
    records: [],
    lastOffset: offset,
    producerId: options.producerId ?? 1000,
    producerEpoch: 2,
    isTransactional: true,
    transactionFirstOffset: options.firstOffset,
    marker: { type, coordinatorEpoch: 0, cause: null },
    verdict: type === 'COMMIT' ? 'marker-commit' : 'marker-abort',
    processId: 'A',
  });
}

/** Builds an `orders-0` lane whose LSO, high watermark and log end offset follow the last batch. */
export function lane(batches: readonly BatchView[], options: Partial<LaneView> = {}): LaneView {
  const end = (batches.at(-1)?.lastOffset ?? -1) + 1;
  return {
    topic: 'orders',
    partition: 0,
    isInternal: false,
    leaderEpoch: 0,
    sizeBytes: 642,
    logStartOffset: 0,
    lastStableOffset: end,
    highWatermark: end,
    logEndOffset: end,
    segments: [],
    openTransactions: [],
    fromOffset: batches[0]?.baseOffset ?? 0,
    batches,
    rejectedWrites: [],
    consumers: [],
    ...options,
  };
}

/** Builds the view of a write rejected with INVALID_PRODUCER_EPOCH. */
export function rejectedWrite(options: Partial<RejectedWriteView> = {}): RejectedWriteView {
  return {
    atMs: 1,
    producerId: 1000,
    producerEpoch: 1,
    id: 1,
    ordinal: 1,
    logEndOffset: 8,
    topic: 'orders',
    partition: 0,
    clientId: 'order-service',
    isInjected: false,
    currentEpoch: 4,
    checker: 'partition',
    errorCode: 47,
    processId: 'A',
    keys: ['o-23', 'o-24'],
    recordCount: 2,
    ...options,
  };
}

/** Builds the demo's `orders-0` lane with one committed and one aborted transaction. */
export function demoLane(options: Partial<LaneView> = {}): LaneView {
  return lane(
    [
      batch(0, { keys: ['o-15', 'o-16'] }),
      transactionalBatch(2, { verdict: 'committed', keys: ['o-17', 'o-18'], producerEpoch: 0 }),
      marker(4, 'COMMIT', { firstOffset: 2 }),
      transactionalBatch(5, { verdict: 'aborted', keys: ['o-20', 'o-21'] }),
      marker(7, 'ABORT', { firstOffset: 5 }),
    ],
    options,
  );
}
