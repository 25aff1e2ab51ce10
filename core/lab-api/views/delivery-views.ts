/** The view of one run in the delivery diagram. */
import type { BatchView } from '#core/inspect/views/log-views.ts';
import type { ResultProducer } from '../experiment/result-figure.ts';
import type { LaneView, ProcessView, RejectedWriteView } from './lab-views.ts';

/** A row has room for a producer and its replacement. */
export const PRODUCERS_MAX = 2;

/** The producers of a partition, its log, and the records that the lab's read_committed consumer received from it. */
export type DeliveryView = {
  readonly producers: readonly ResultProducer[];
  readonly lane: LaneView;
  /** Null if unknown. */
  readonly received:
    | readonly { readonly key: string | null; readonly value: string | null; readonly isRepeat: boolean }[]
    | null;
  /** The numbers of earlier producers, of the topic's other partitions, and of received records that precede the lane. */
  readonly omitted: { readonly producers: number; readonly partitions: number; readonly received: number };
};

/** Returns the view of a lane whose topic has `partitionCount` partitions. Empty `clientIds` select every producer of the topic. */
export function toDeliveryView(
  lane: LaneView,
  processes: readonly ProcessView[],
  clientIds: readonly string[],
  partitionCount: number,
): DeliveryView {
  const batches = lane.batches.filter(({ marker }) => !marker);
  const producers = processes
    .filter(({ settings }) => settings.topic === lane.topic && settings.transactionalId !== null)
    .filter(({ clientId }) => clientIds.length === 0 || clientIds.includes(clientId))
    .map((process) => toDeliveryProducer(process, { ...lane, batches }));
  const received = listReceived(lane);
  return {
    producers: producers.slice(-PRODUCERS_MAX),
    // The producer's card reports a rejection.
    lane: { ...lane, rejectedWrites: [], namesMarkers: true },
    received: received?.records ?? null,
    omitted: {
      producers: Math.max(0, producers.length - PRODUCERS_MAX),
      partitions: partitionCount - 1,
      received: received?.omittedCount ?? 0,
    },
  };
}

/** The rejected writes and the data batches from which a producer's outcome is derived. */
type Writes = {
  readonly rejectedWrites: readonly Pick<RejectedWriteView, 'processId' | 'fencing'>[];
  readonly batches: readonly Pick<BatchView, 'processId' | 'verdict'>[];
};

/** Returns a producer's card. Its outcome is the end of its latest transaction among `writes`, or null if it has none. */
export function toDeliveryProducer(process: ProcessView, writes: Writes): ResultProducer {
  return {
    id: process.id,
    transactionalId: process.settings.transactionalId,
    epoch: process.heldEpoch?.epoch ?? null,
    isKilled: process.status === 'killed',
    outcome: findOutcome(process, writes),
  };
}

function findOutcome(
  { id, status }: ProcessView,
  { rejectedWrites, batches }: Writes,
): ResultProducer['outcome'] {
  if (rejectedWrites.some(({ processId, fencing }) => processId === id && fencing)) return 'writeRejected';
  if (status === 'fenced') return status;
  const verdict = batches.findLast(({ processId }) => processId === id)?.verdict;
  return verdict === 'open' || verdict === 'committed' || verdict === 'aborted' ? verdict : null;
}

/**
 * Returns the records of a lane that read_committed received, and the number of its other records. Null if unknown. Equal previews count
 * as a repeat, which holds only for the distinct records of the demo and the lessons.
 */
export function listReceived({ consumers, batches }: LaneView) {
  const consumer = consumers.find(({ isolation }) => isolation === 'read_committed');
  if (typeof consumer?.deliveredCount !== 'number') return null;
  const delivered = new Set(consumer.delivered);
  const records = batches.flatMap((batch) => batch.records).filter(({ offset }) => delivered.has(offset));
  return {
    records: records.map(({ key, value }, index) => ({
      key,
      value,
      isRepeat: records.findIndex((other) => other.key === key && other.value === value) < index,
    })),
    omittedCount: consumer.deliveredCount - records.length,
  };
}
