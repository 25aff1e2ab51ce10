/** Converts a `ZombieRun` to the views that the lab would return at a given step. */
import type { RejectedWriteView, TimelineItem } from '#core/lab-api/views/lab-views.ts';
import { PRODUCER_ID, type ZombieRun } from './zombie-run.ts';

const TOPIC = 'orders';
const TRANSACTIONAL_ID = 'order-service-1';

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
