/** Converts a `ZombieRun` to the views that the lab would return at a given step. */
import type { BatchView, SegmentView } from '#core/inspect/views/log-views.ts';
import type {
  ConsumerView,
  LaneView,
  RejectedWriteView,
  TimelineItem,
} from '#core/lab-api/views/lab-views.ts';
import { PRODUCER_ID, type RunBatch, type ZombieRun } from './zombie-run.ts';

const TOPIC = 'orders';
const TRANSACTIONAL_ID = 'order-service-1';
const VALUES = [40, 9, 5, 88, 3, 64, 17, 2] as const;

/** A run, its current step and its start time. */
export interface ZombieRunStep {
  readonly run: ZombieRun;
  readonly step: number;
  readonly startedAtMs: number;
}

const filterUpToStep = <T extends { readonly step: number }>(
  { step }: ZombieRunStep,
  items: readonly T[],
): readonly T[] => items.filter((item) => item.step <= step);

function findMarker(runStep: ZombieRunStep, batch: RunBatch): RunBatch | undefined {
  if (batch.transaction === null) return undefined;
  return filterUpToStep(runStep, runStep.run.batches).find(
    (entry) =>
      entry.partition === batch.partition && entry.transaction === batch.transaction && entry.marker !== null,
  );
}

function resolveStatus(runStep: ZombieRunStep, batch: RunBatch): BatchView['verdict'] {
  if (batch.marker !== null) return batch.marker === 'COMMIT' ? 'marker-commit' : 'marker-abort';
  if (batch.transaction === null) return 'plain';
  const marker = findMarker(runStep, batch);
  if (marker === undefined) return 'open';
  return marker.marker === 'COMMIT' ? 'committed' : 'aborted';
}

function toBatchView(runStep: ZombieRunStep, batch: RunBatch): BatchView {
  const first = runStep.run.batches.find(
    (entry) => entry.partition === batch.partition && entry.transaction === batch.transaction,
  );
  const isTransactional = batch.transaction !== null;
  return {
    segment: 0,
    position: batch.position,
    size: batch.size,
    baseOffset: batch.baseOffset,
    lastOffset: batch.lastOffset,
    producerId: batch.producerId,
    producerEpoch: batch.epoch,
    baseSequence: batch.sequence,
    codec: 'none',
    isTransactional,
    leaderEpoch: 0,
    marker: batch.marker === null ? null : { type: batch.marker, coordinatorEpoch: 0, cause: null },
    verdict: resolveStatus(runStep, batch),
    markerOffset: findMarker(runStep, batch)?.baseOffset ?? null,
    transactionFirstOffset: isTransactional ? (first?.baseOffset ?? null) : null,
    process: batch.process,
    transactionalId: isTransactional ? TRANSACTIONAL_ID : null,
    recordCount: batch.keys.length,
    records: batch.keys.map((key, i) => ({
      offset: batch.baseOffset + i,
      timestampMs: runStep.startedAtMs + batch.atMs + i,
      key,
      value: `{"eur":${VALUES[(batch.baseOffset + i) % VALUES.length] ?? 1}}`,
      keySize: key.length,
      valueSize: 10,
      headers: [],
      sequence: batch.sequence < 0 ? -1 : batch.sequence + i,
    })),
  };
}

function buildConsumerViews(
  batches: readonly BatchView[],
  lastStableOffset: number,
  end: number,
): readonly ConsumerView[] {
  const offsets = (wanted: (batch: BatchView) => boolean): readonly number[] =>
    batches
      .filter((batch) => batch.marker === null && wanted(batch))
      .flatMap((batch) => batch.records.map((record) => record.offset));
  const committed = offsets((batch) => batch.verdict !== 'aborted' && batch.baseOffset < lastStableOffset);
  const all = offsets(() => true);
  return [
    {
      isolation: 'read_committed',
      position: lastStableOffset,
      delivered: committed,
      deliveredCount: committed.length,
      countedFrom: null,
      blockingLso: lastStableOffset < end ? lastStableOffset : null,
    },
    {
      isolation: 'read_uncommitted',
      position: end,
      delivered: all,
      deliveredCount: all.length,
      countedFrom: null,
      blockingLso: null,
    },
  ];
}

function buildSegmentView(batches: readonly BatchView[], end: number): SegmentView {
  const sizeBytes = batches.reduce((sum, batch) => sum + batch.size, 0);
  const stem = '0'.repeat(20);
  const hasAborted = batches.some((batch) => batch.verdict === 'marker-abort');
  return {
    baseOffset: 0,
    nextOffset: end,
    sizeBytes,
    isActive: true,
    files: [
      { name: `${stem}.log`, kind: 'log', sizeBytes },
      { name: `${stem}.index`, kind: 'index', sizeBytes: 0 },
      { name: `${stem}.timeindex`, kind: 'timeindex', sizeBytes: 0 },
      { name: `${stem}.txnindex`, kind: 'txnindex', sizeBytes: hasAborted ? 34 : 0 },
      { name: 'leader-epoch-checkpoint', kind: 'leader-epoch-checkpoint', sizeBytes: 8 },
    ],
  };
}

function listRejectedWrites(runStep: ZombieRunStep): readonly RejectedWriteView[] {
  if (runStep.step < 6) return [];
  return [
    {
      atMs: runStep.startedAtMs + 10_522,
      producerId: PRODUCER_ID,
      producerEpoch: runStep.run.epochs.open,
      id: 1,
      ordinal: 1,
      logEndOffset: 11,
      topic: 'orders',
      partition: 0,
      clientId: 'order-service',
      isInjected: false,
      currentEpoch: runStep.run.epochs.last,
      errorCode: 47,
      process: 'A',
      keys: ['o-23', 'o-24'],
      recordCount: 2,
    },
  ];
}

/** Builds the lanes of both partitions. */
export function buildLaneViews(runStep: ZombieRunStep): readonly LaneView[] {
  return [0, 1].map((partition) => {
    const batches = filterUpToStep(runStep, runStep.run.batches)
      .filter((batch) => batch.partition === partition)
      .map((batch) => toBatchView(runStep, batch));
    const end = (batches.at(-1)?.lastOffset ?? -1) + 1;
    const open = batches.filter((batch) => batch.verdict === 'open');
    const lastStableOffset = open[0]?.baseOffset ?? end;
    return {
      topic: TOPIC,
      partition,
      isInternal: false,
      leaderEpoch: 0,
      sizeBytes: batches.reduce((sum, batch) => sum + batch.size, 0),
      logStartOffset: 0,
      lastStableOffset,
      highWatermark: end,
      logEndOffset: end,
      segments: [buildSegmentView(batches, end)],
      openTransactions: open.map((batch) => ({
        producerId: batch.producerId,
        epoch: batch.producerEpoch,
        firstOffset: batch.baseOffset,
        process: batch.process,
      })),
      fromOffset: 0,
      batches,
      rejectedWrites: partition === 0 ? listRejectedWrites(runStep) : [],
      consumers: buildConsumerViews(batches, lastStableOffset, end),
    };
  });
}

/** Builds the timeline up to the current step, in time order. */
export function buildTimelineItems(runStep: ZombieRunStep): readonly TimelineItem[] {
  const { run, startedAtMs } = runStep;
  type Unnumbered = TimelineItem extends infer I ? (I extends TimelineItem ? Omit<I, 'seq'> : never) : never;
  const items: Unnumbered[] = [
    ...filterUpToStep(runStep, run.processes).map((entry) => ({
      kind: 'process' as const,
      process: entry.process,
      state: entry.state,
      atMs: startedAtMs + entry.atMs,
    })),
    ...filterUpToStep(runStep, run.frames).map((entry, i) => ({
      kind: 'frame' as const,
      atMs: startedAtMs + entry.atMs,
      frame: {
        frame: i + 1,
        atMs: startedAtMs + entry.atMs,
        tookMs: 1.4,
        connection: entry.process === 'A' ? 1 : 2,
        clientId: `order-service-${entry.process}`,
        process: entry.process,
        apiKey: entry.apiKey,
        api: entry.api,
        version: entry.version,
        correlationId: i,
        requestSize: 140,
        responseSize: 40,
        errorCode: entry.errorCode,
        transactionalId: TRANSACTIONAL_ID,
        producerId: PRODUCER_ID,
        producerEpoch: 0,
        partitions: entry.api === 'Produce' ? ['orders-0', 'orders-1'] : [],
      },
    })),
    ...filterUpToStep(runStep, run.states).map((entry) => ({
      kind: 'state' as const,
      transactionalId: TRANSACTIONAL_ID,
      state: entry.state,
      epoch: entry.epoch,
      producerId: PRODUCER_ID,
      atMs: startedAtMs + entry.atMs,
    })),
    ...filterUpToStep(runStep, run.batches).map((entry) => ({
      kind: 'append' as const,
      topic: TOPIC,
      partition: entry.partition,
      baseOffset: entry.baseOffset,
      lastOffset: entry.lastOffset,
      producerId: entry.producerId,
      producerEpoch: entry.epoch,
      mark:
        entry.marker === 'COMMIT'
          ? ('marker-commit' as const)
          : entry.marker === 'ABORT'
            ? ('marker-abort' as const)
            : entry.transaction === null
              ? ('plain' as const)
              : ('transactional' as const),
      atMs: startedAtMs + entry.atMs,
    })),
    ...listRejectedWrites(runStep).map((entry) => ({
      kind: 'append' as const,
      topic: TOPIC,
      partition: 0,
      baseOffset: 11,
      lastOffset: 12,
      producerId: PRODUCER_ID,
      producerEpoch: entry.producerEpoch,
      mark: 'rejected' as const,
      atMs: entry.atMs,
    })),
  ];
  return items.sort((a, b) => a.atMs - b.atMs).map((item, i) => ({ ...item, seq: i + 1 }) as TimelineItem);
}
