/** The view of one run in the delivery diagram. */
import type { LaneView, ProcessView } from './lab-views.ts';

/** A row has room for a producer and its replacement. */
const PRODUCERS_MAX = 2;

/** A transactional producer, and the end of its latest transaction in the lane. */
export type DeliveryProducer = {
  readonly id: string;
  readonly transactionalId: string;
  readonly epoch: number | null;
  readonly isKilled: boolean;
  /** Null if the lane has no transaction of it. */
  readonly outcome: 'open' | 'committed' | 'aborted' | 'writeRejected' | 'fenced' | null;
};

/** The producers of a partition, its log, and the records that the lab's read_committed consumer received from it. */
export type DeliveryView = {
  readonly producers: readonly DeliveryProducer[];
  readonly lane: LaneView;
  /** Null if unknown. A repeat has the key and the value of an earlier record. */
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
  const producers = processes.flatMap((process) => {
    const { id, clientId, heldEpoch } = process;
    const { topic, transactionalId } = process.settings;
    const isSelected = topic === lane.topic && (clientIds.length === 0 || clientIds.includes(clientId));
    if (!isSelected || transactionalId === null) return [];
    return {
      id,
      transactionalId,
      epoch: heldEpoch?.epoch ?? null,
      isKilled: process.status === 'killed',
      outcome: findOutcome(process, lane),
    };
  });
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

function findOutcome({ id, status }: ProcessView, lane: LaneView): DeliveryProducer['outcome'] {
  if (lane.rejectedWrites.some(({ processId, fencing }) => processId === id && fencing))
    return 'writeRejected';
  if (status === 'fenced') return status;
  const verdict = lane.batches.findLast(({ processId, marker }) => processId === id && !marker)?.verdict;
  return verdict === 'open' || verdict === 'committed' || verdict === 'aborted' ? verdict : null;
}

/** Returns the records of a lane that read_committed received, and the number of its other records. Null if unknown. */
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
