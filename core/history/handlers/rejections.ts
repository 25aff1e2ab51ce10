import { BoundedMap } from '#core/base/bounded-map.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { ERRORS, errorName } from '#core/protocol/errors.ts';
import type { AddEntry, RejectedWrite } from '../entry.ts';
import { NO_PRODUCER_STATES } from '../partition.ts';
import { countBy, PRESENT, type Seq, trimList } from '../timeline.ts';
import type { Clients } from './clients.ts';
import type { ClusterState } from './cluster-state.ts';
import type { Epochs } from './epochs.ts';
import type { Partitions } from './partitions.ts';
import type { Requests } from './requests.ts';

const LISTED_WRITES_MAX = 50;
/** The latest rejected writes survive trimming, because a lane shows them as its present state. */
const KEPT_WRITES = 200;
/** Clients can write to any number of partitions that do not exist. */
const PARTITIONS_MAX = 500;

interface Sources {
  readonly requests: Requests;
  readonly clients: Clients;
  readonly partitions: Partitions;
  readonly epochs: Epochs;
  readonly cluster: ClusterState;
}

/** Collects the rejected writes of all partitions, including those that do not exist. */
export class Rejections {
  readonly #add: AddEntry;
  readonly #sources: Sources;
  readonly #writes: RejectedWrite[] = [];
  /** The position at which a write's topic was deleted or created, after which it concerns another log. */
  readonly #endSeqs = new WeakMap<RejectedWrite, Seq>();
  readonly #latest = new BoundedMap<string, RejectedWrite>(PARTITIONS_MAX);

  constructor(add: AddEntry, sources: Sources) {
    this.#add = add;
    this.#sources = sources;
  }

  /**
   * Returns the latest rejected writes of a partition at a position, oldest first. Omits retriable errors, such as
   * NOT_LEADER_OR_FOLLOWER, once the partition has accepted a later write, and CONCURRENT_TRANSACTIONS, which is only a wait.
   */
  list(topicPartition: TopicPartition, at: Seq = PRESENT): readonly RejectedWrite[] {
    const { copies = [], skippedSeq } = this.#sources.partitions.find(topicPartition, at) ?? {};
    const lastAppendSeq = Math.max(copies[countBy(copies, at) - 1]?.seq ?? 0, skippedSeq?.at(at) ?? 0);
    return this.#writes
      .filter((write) => isSamePartition(write, topicPartition) && this.isCurrent(write, at))
      .filter(({ errorCode, isInjected }) => isInjected || errorCode !== ERRORS.CONCURRENT_TRANSACTIONS.code)
      .slice(-LISTED_WRITES_MAX)
      .filter(({ seq, errorCode }) => seq > lastAppendSeq || !ERRORS[errorName(errorCode)].retriable);
  }

  /** Returns the latest rejected write of each partition at a position, oldest first. */
  listLatest(at: Seq = PRESENT): readonly RejectedWrite[] {
    const current = this.#writes.filter((write) => this.isCurrent(write, at));
    const latest = new Map(current.map((write) => [partitionName(write), write]));
    return [...latest.values()].sort((a, b) => a.seq - b.seq).slice(-PARTITIONS_MAX);
  }

  /** Returns the retained writes that were rejected before a position, oldest first. */
  listBefore(seq: Seq): readonly RejectedWrite[] {
    return this.#writes.filter((write) => write.seq < seq);
  }

  /** Returns the write that was rejected at a position, if it is retained. */
  find(seq: Seq): RejectedWrite | undefined {
    const write = this.#writes[countBy(this.#writes, seq) - 1];
    return write?.seq === seq ? write : undefined;
  }

  /** Returns true if a write had been rejected at a position, and its topic had not been deleted or created since. */
  isCurrent(write: RejectedWrite, at: Seq): boolean {
    const endSeq = this.#endSeqs.get(write);
    return write.seq <= at && (endSeq === undefined || at < endSeq);
  }

  handle(event: AnyEvent): void {
    if (event.type === 'produce.rejected') this.#onRejected(event);
    else if (event.type === 'topic.deleted' || event.type === 'topic.created') {
      for (const write of this.#writes)
        if (write.topic === event.data.topic && !this.#endSeqs.has(write))
          this.#endSeqs.set(write, event.seq);
    }
  }

  trim(firstSeq: Seq): void {
    trimList(this.#writes, firstSeq, KEPT_WRITES);
  }

  clear(): void {
    this.#writes.length = 0;
    this.#latest.clear();
  }

  #onRejected(event: LabEvent<'produce.rejected'>): void {
    const { seq, atMs, data } = event;
    const { requests, clients, partitions, epochs, cluster } = this.#sources;
    const previous = this.#latest.get(partitionName(data));
    const write = {
      ...data,
      seq,
      atMs,
      processId: clients.findSender(event),
      ordinal: previous === undefined || this.#endSeqs.has(previous) ? 1 : previous.ordinal + 1,
      logEndOffset:
        partitions.find(data)?.leader.latest?.getOffsets(seq).logEndOffset ??
        cluster.findPartition(data)?.logEndOffset ??
        0,
      currentEpoch: findFencingEpoch(data),
      checker: findChecker(data),
      fencing: epochs.findFencing(data.producerId, data.producerEpoch),
      isInjected: data.checks.some(({ check }) => check === 'faultInjection'),
    };
    this.#writes.push(write);
    this.#latest.set(partitionName(data), write);
    const attempt = requests.findOpen(data.frame)?.attempts.find(({ sent }) => isSamePartition(sent, data));
    const producers = partitions.find(data)?.describeProducers(data.producerId) ?? NO_PRODUCER_STATES;
    this.#add({ kind: 'rejected', seq, atMs, write, attempt, producers });
  }
}

/** Returns whose state the failed check of a write read. */
export function findChecker({ checks }: EventPayload<'produce.rejected'>): RejectedWrite['checker'] {
  return checks.at(-1)?.check.startsWith('coordinator') ? 'coordinator' : 'partition';
}

/** Returns the higher epoch that the failed check compared a write with, or null if it was rejected for another reason. */
export function findFencingEpoch({
  checks,
  errorCode,
  producerEpoch,
}: EventPayload<'produce.rejected'>): number | null {
  const compared = checks.at(-1)?.inputs['currentEpoch'];
  const isFenced =
    errorCode === ERRORS.INVALID_PRODUCER_EPOCH.code &&
    typeof compared === 'number' &&
    compared > producerEpoch;
  return isFenced ? compared : null;
}
