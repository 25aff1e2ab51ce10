import { BoundedMap } from '#core/base/bounded-map.ts';
import { partitionName } from '#core/base/topic-partition.ts';
import type { EventBus, LabEvent } from '#core/events/event-bus.ts';
import type { RejectedWriteDetails, RejectedWriteView } from '#core/lab-api/views/lab-views.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { EpochHistory } from '../history/epoch-history.ts';

const WRITES_PER_PARTITION_MAX = 50;
/** The number of partitions tracked. It is bounded because clients can write to any number of partitions that do not exist. */
const PARTITIONS_MAX = 500;

/** The latest rejected writes of each partition, collected from `produce.rejected` events. */
export class RejectedWrites {
  /** Stops collecting. */
  readonly close: () => void;
  readonly #epochHistory: EpochHistory;
  /** Ordered by the time of the partition's latest rejection. */
  readonly #byPartition = new BoundedMap<string, readonly RejectedWriteDetails[]>(PARTITIONS_MAX);
  /** The event sequence number of the latest append to each partition that has rejected writes. */
  readonly #lastAppendSeqs = new BoundedMap<string, number>(PARTITIONS_MAX);

  /** @param findProcess Returns the lab process that uses a client ID, or null. */
  constructor(
    bus: Pick<EventBus, 'subscribe'>,
    findProcess: (clientId: string | null) => string | null,
    epochHistory: EpochHistory,
  ) {
    this.#epochHistory = epochHistory;
    this.close = bus.subscribe((event) => {
      if (event.type === 'produce.rejected') this.#add(event, findProcess(event.data.clientId));
      if (event.type === 'log.appended' && this.#byPartition.size > 0) {
        const key = partitionName(event.data);
        if (this.#byPartition.has(key)) this.#lastAppendSeqs.set(key, event.seq);
      }
      if (event.type === 'topic.deleted' || event.type === 'topic.created')
        this.#clearTopic(event.data.topic);
    });
  }

  /**
   * Returns the rejected writes of a partition, oldest first. Omits retriable errors, such as NOT_LEADER_OR_FOLLOWER,
   * once the partition has accepted a later write.
   */
  list(topic: string, partition: number): readonly RejectedWriteView[] {
    const key = partitionName({ topic, partition });
    const lastAppendSeq = this.#lastAppendSeqs.get(key) ?? -1;
    return (this.#byPartition.get(key) ?? [])
      .filter(({ id, errorCode }) => id > lastAppendSeq || !ERRORS[errorName(errorCode)].retriable)
      .map(toSummary);
  }

  /** Returns the latest rejected write of every partition, including partitions that do not exist, oldest first. */
  listLatest(): readonly RejectedWriteView[] {
    return [...this.#byPartition.values()].flatMap((writes) => writes.slice(-1)).map(toSummary);
  }

  /** Returns a rejected write with its checks, or null if it is no longer retained. */
  find(id: number): RejectedWriteDetails | null {
    return [...this.#byPartition.values()].flat().find((write) => write.id === id) ?? null;
  }

  /** Discards all rejected writes. */
  clear(): void {
    this.#byPartition.clear();
    this.#lastAppendSeqs.clear();
  }

  #add({ seq, atMs, data }: LabEvent<'produce.rejected'>, process: string | null): void {
    const key = partitionName(data);
    const earlier = this.#byPartition.get(key) ?? [];
    const write = {
      ...data,
      id: seq,
      atMs,
      process,
      ordinal: (earlier.at(-1)?.ordinal ?? 0) + 1,
      currentEpoch: findFencingEpoch(data),
      fencing: this.#epochHistory.findFencing(data.producerId, data.producerEpoch),
      isInjected: data.checks.some(({ check }) => check === 'faultInjection'),
    };
    this.#byPartition.delete(key);
    this.#byPartition.set(key, [...earlier, write].slice(-WRITES_PER_PARTITION_MAX));
  }

  #clearTopic(topic: string): void {
    for (const [key, writes] of this.#byPartition) {
      if (writes[0]?.topic === topic) this.#byPartition.delete(key);
    }
  }
}

/** Returns the higher epoch that the failed check compared a write with, or null if it was rejected for another reason. */
export function findFencingEpoch({
  checks,
  errorCode,
  producerEpoch,
}: LabEvent<'produce.rejected'>['data']): number | null {
  const compared = checks.at(-1)?.inputs['currentEpoch'];
  const isFenced =
    errorCode === ERRORS.INVALID_PRODUCER_EPOCH.code &&
    typeof compared === 'number' &&
    compared > producerEpoch;
  return isFenced ? compared : null;
}

function toSummary({ checks: _checks, ...summary }: RejectedWriteDetails): RejectedWriteView {
  return summary;
}
