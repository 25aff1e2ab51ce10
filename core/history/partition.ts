import { BoundedMap } from '#core/base/bounded-map.ts';
import { findFirstIndex } from '#core/base/find-first-index.ts';
import type { RemovalCause } from '#core/base/removal-cause.ts';
import type { TopicPartition } from '#core/base/topic-partition.ts';
import type { EventPayload } from '#core/events/events.ts';
import { addSequence } from '#core/protocol/records/sequence.ts';
import type { Copy, CopyStatus, Placement } from './entities.ts';
import { countBy, PRESENT, type Seq, Timeline, TimelineMap, trimList } from './timeline.ts';

/** The end of a log is part of its present state, so it survives trimming. */
const KEPT_COPIES = 64;
const PRODUCERS_MAX = 1_000;
const LISTED_PRODUCERS_MAX = 3;

/** The controller's state of a partition. Recorded only if there are several brokers. */
export type Leadership = EventPayload<'partition.changed'>;

/** The offsets of a replica. Null means that no recorded event gave one. */
export interface Offsets {
  readonly logStartOffset: number | null;
  readonly logEndOffset: number | null;
  readonly highWatermark: number | null;
  readonly lastStableOffset: number | null;
}

/** A row of a leader's producer state. `lastSequence` is −1 if nothing was written in this epoch. */
export type ProducerState = {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
};

/** The producer state after a batch was handled, listing the batch's own producer first. Empty for a batch without a PID. */
export type ProducerStates = {
  readonly producers: readonly ProducerState[];
  readonly omittedProducers: number;
};

/** The producer state of a batch without a PID. */
export const NO_PRODUCER_STATES: ProducerStates = { producers: [], omittedProducers: 0 };

/** An operation that removed the leader's records from `fromOffset` up to `endOffset`, or for compaction some of them. */
interface Removal {
  readonly seq: Seq;
  readonly cause: RemovalCause;
  readonly fromOffset: number;
  readonly endOffset: number;
}

const UNKNOWN_OFFSETS: Offsets = {
  logStartOffset: null,
  logEndOffset: null,
  highWatermark: null,
  lastStableOffset: null,
};

/** The recorded part of one broker's log of a partition. */
export class Replica {
  readonly #offsets = new Timeline<Offsets>();
  /** Every copy that it has stored, in order of storing. */
  readonly #placements: Placement[] = [];
  /** The copies that it has now, in offset order. */
  readonly #log: Placement[] = [];

  getOffsets(at: Seq): Offsets {
    return this.#offsets.at(at) ?? UNKNOWN_OFFSETS;
  }

  /** Returns its copies at a position, in offset order. */
  read(at: Seq): Copy[] {
    return this.#placements.filter((each) => isPlaced(each, at) && !each.isCompacted).map(({ copy }) => copy);
  }

  /** Returns the copies that its latest truncation before a position removed. */
  readTruncated(at: Seq): Copy[] {
    const removed = this.#placements.filter(({ removedSeq }) => removedSeq !== undefined && removedSeq <= at);
    const latestSeq = removed.reduce((latest, { removedSeq = 0 }) => Math.max(latest, removedSeq), 0);
    return removed.filter(({ removedSeq }) => removedSeq === latestSeq).map(({ copy }) => copy);
  }

  /** Returns the copy that it now has at a base offset. */
  find(baseOffset: number): Copy | undefined {
    const copy = this.#log[this.#countBelow(baseOffset)]?.copy;
    return copy?.append.baseOffset === baseOffset ? copy : undefined;
  }

  /** Returns the copies that it now has in a range of offsets, whose end is exclusive. */
  readRange(fromOffset: number, toOffset: number): Copy[] {
    const end = findFirstIndex(this.#log, ({ copy }) => copy.append.baseOffset >= toOffset);
    return this.#log.slice(this.#countBelow(fromOffset), end).map(({ copy }) => copy);
  }

  /** Returns the first offset of the copies at the end of this log that `other` lacks now. */
  findDivergence(other: Replica): number | undefined {
    const lastShared = this.#log.findLastIndex(({ copy }) => other.has(copy, PRESENT));
    return this.#log[lastShared + 1]?.copy.append.baseOffset;
  }

  /** Returns true if it had a copy at a position, or had moved its log start past it. */
  has(copy: Copy, at: Seq): boolean {
    if (copy.placements.some((placement) => placement.replica === this && isPlaced(placement, at)))
      return true;
    // A follower that restarts at the leader's log start offset never stores the batches before it.
    const wasTruncated = copy.placements.some(
      ({ removedSeq }) => removedSeq !== undefined && removedSeq <= at,
    );
    return !wasTruncated && copy.append.lastOffset < (this.getOffsets(at).logStartOffset ?? 0);
  }

  /** Returns the first marker of a copy's producer that followed it in this log at a position. */
  findMarker({ seq, append }: Copy, at: Seq): Copy | undefined {
    for (let index = countBy(this.#placements, seq); index < this.#placements.length; index++) {
      const placement = this.#placements[index] as Placement;
      const { marker, producerId, baseOffset } = placement.copy.append;
      if (marker === '' || producerId !== append.producerId || baseOffset < append.baseOffset) continue;
      if (isPlaced(placement, at)) return placement.copy;
    }
    return undefined;
  }

  store(seq: Seq, copy: Copy, origin?: Pick<Placement, 'isCompacted'>): void {
    const placement = { copy, replica: this, seq, ...origin };
    copy.placements.push(placement);
    this.#placements.push(placement);
    this.#log.push(placement);
  }

  /** Removes the copies that reach `logEndOffset`. Returns the base offset of the first one, if any. */
  truncate(seq: Seq, logEndOffset: number): number | undefined {
    const removed = this.#log.splice(this.#countBelow(logEndOffset));
    for (const placement of removed) placement.removedSeq = seq;
    return removed[0]?.copy.append.baseOffset;
  }

  /** Changes some offsets. The high watermark and the LSO never stay above the log end offset. */
  setOffsets(seq: Seq, changes: Partial<Offsets>): void {
    const offsets = { ...(this.#offsets.latest ?? UNKNOWN_OFFSETS), ...changes };
    const end = offsets.logEndOffset ?? Number.POSITIVE_INFINITY;
    offsets.highWatermark &&= Math.min(offsets.highWatermark, end);
    offsets.lastStableOffset &&= Math.min(offsets.lastStableOffset, end);
    this.#offsets.set(seq, offsets);
  }

  trim(firstSeq: Seq): void {
    this.#offsets.trim(firstSeq);
    trimList(this.#placements, firstSeq, KEPT_COPIES);
    trimList(this.#log, firstSeq, KEPT_COPIES);
  }

  #countBelow(offset: number): number {
    return findFirstIndex(this.#log, ({ copy }) => copy.append.lastOffset >= offset);
  }
}

/** The history of one partition, from its creation or first event to its deletion. */
export class Partition implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  /** Undefined if it is older than the recording. */
  readonly createdSeq: Seq | undefined;
  readonly leadership = new Timeline<Leadership>();
  /** The highest high watermark since the last unclean election. A new leader's own can be lower for a while. */
  readonly committedOffset = new Timeline<number>();
  /** The replica that leads, or led last. */
  readonly leader = new Timeline<Replica>();
  /** The position at which a broker last reported appends that were not recorded. */
  readonly skippedSeq = new Timeline<Seq>();
  /** The latest cleaning round of each replica, by node ID; undefined is the only broker. */
  readonly compactions = new TimelineMap<number | undefined, EventPayload<'log.cleaned'>>();
  /** Oldest first. */
  readonly removals: Removal[] = [];
  /** Every retained copy in order of appending, including those that were lost. */
  readonly copies: Copy[] = [];
  /** By node ID; undefined is the only broker. */
  readonly #replicas = new Map<number | undefined, Replica>();
  readonly #producers = new BoundedMap<number, ProducerState>(PRODUCERS_MAX);

  constructor({ topic, partition }: TopicPartition, createdSeq: Seq | undefined) {
    this.topic = topic;
    this.partition = partition;
    this.createdSeq = createdSeq;
  }

  /** Returns a broker's replica, which is empty if nothing was recorded about it. */
  getReplica(nodeId: number | undefined): Replica {
    const replica = this.#replicas.get(nodeId) ?? new Replica();
    this.#replicas.set(nodeId, replica);
    return replica;
  }

  /** Returns the leader's offsets at a position. */
  getOffsets(at: Seq): Offsets {
    return this.leader.at(at)?.getOffsets(at) ?? UNKNOWN_OFFSETS;
  }

  /** Returns a replica's latest cleaning round at a position. */
  findCompaction(at: Seq, replica = this.leader.at(at)): EventPayload<'log.cleaned'> | undefined {
    const isOwn = (nodeId: number | undefined) => nodeId === undefined || this.getReplica(nodeId) === replica;
    return this.compactions.entries(at).find(([nodeId]) => isOwn(nodeId))?.[1];
  }

  /** Returns false if retention or compaction is known to have removed all records of an inclusive offset range from a replica. */
  retains(
    { offset, lastOffset }: { readonly offset: number; readonly lastOffset: number },
    at: Seq,
    replica = this.leader.at(at),
  ): boolean {
    if (lastOffset < (replica?.getOffsets(at).logStartOffset ?? 0)) return false;
    const { effect, endOffset = 0 } = this.findCompaction(at, replica) ?? {};
    if (effect === undefined || offset < effect.fromOffset || lastOffset >= endOffset) return true;
    return effect.batches.some(
      (batch) =>
        batch.baseOffset <= lastOffset &&
        batch.lastOffset >= offset &&
        (batch.recordCount > batch.offsets.length ||
          batch.offsets.some((each) => each >= offset && each <= lastOffset)),
    );
  }

  /** Returns the leader's recorded copies at a position, in offset order. */
  read(at: Seq): Copy[] {
    return this.leader.at(at)?.read(at) ?? [];
  }

  /** Returns the leader's copy at a base offset and position, or undefined if it has none or it was not recorded. */
  findCopy(baseOffset: number, at: Seq): Copy | undefined {
    const present = this.leader.at(at)?.find(baseOffset);
    if (at === PRESENT || (present !== undefined && this.isOnLeader(present, at))) return present;
    return this.copies.findLast((copy) => copy.append.baseOffset === baseOffset && this.isOnLeader(copy, at));
  }

  /** Returns false if a copy was not yet appended at a position, or a leader change or log recovery had removed it. */
  isOnLeader(copy: Copy, at: Seq): boolean {
    return copy.seq <= at && (this.leader.at(at)?.has(copy, at) ?? false);
  }

  /** Returns the status of a copy at a position, according to one replica's markers. */
  getStatus(copy: Copy, at: Seq, replica = this.leader.at(at)): CopyStatus {
    const { marker, isTransactional } = copy.append;
    if (marker !== '') return marker === 'COMMIT' ? 'marker-commit' : 'marker-abort';
    if (!isTransactional) return 'plain';
    const end = replica?.findMarker(copy, at)?.append.marker;
    return end === undefined ? 'open' : end === 'COMMIT' ? 'committed' : 'aborted';
  }

  /** Returns the leader's state for a producer at a position, and the offset of its last batch. Undefined if it had none or it is unknown. */
  findProducer(
    producerId: number,
    at: Seq,
  ): { readonly epoch: number; readonly lastSequence: number | null; readonly offset: number } | undefined {
    const sinceSeq = this.skippedSeq.at(at) ?? 0;
    const own = this.copies.filter(
      (copy) => copy.append.producerId === producerId && copy.seq > sinceSeq && this.isOnLeader(copy, at),
    );
    const last = own.at(-1)?.append;
    if (last === undefined || producerId < 0) return undefined;
    const data = own.findLast(
      ({ append }) => append.marker === '' && append.producerEpoch === last.producerEpoch,
    )?.append;
    const lastSequence = data ? addSequence(data.baseSequence, data.recordCount - 1) : null;
    return { epoch: last.producerEpoch, lastSequence, offset: last.baseOffset };
  }

  /** Returns the leader's present producer state, as far as it concerns one producer. */
  describeProducers(producerId: number): ProducerStates {
    const own = this.#producers.get(producerId);
    if (own === undefined) return NO_PRODUCER_STATES;
    const producers = [own];
    for (const row of this.#producers.values())
      if (row !== own && producers.push(row) === LISTED_PRODUCERS_MAX) break;
    return { producers, omittedProducers: this.#producers.size - producers.length };
  }

  /** @see Kafka's `ProducerStateEntry.maybeUpdateProducerEpoch` */
  updateProducer({ producerId, producerEpoch, marker, baseSequence, recordCount }: Copy['append']): void {
    if (producerId < 0) return;
    const knownEpoch = this.#producers.get(producerId)?.producerEpoch ?? producerEpoch;
    if (marker !== '' && knownEpoch === producerEpoch) return;
    const lastSequence = marker === '' ? addSequence(baseSequence, recordCount - 1) : -1;
    this.#producers.set(producerId, { producerId, producerEpoch, lastSequence });
  }

  /** Discards the state of producers whose latest batches were not recorded, or are no longer on the leader. */
  forgetProducers(producerIds: readonly number[]): void {
    for (const producerId of producerIds) this.#producers.delete(producerId);
  }

  trim(firstSeq: Seq): void {
    trimList(this.copies, firstSeq, KEPT_COPIES);
    trimList(this.removals, firstSeq);
    for (const part of [
      this.leadership,
      this.committedOffset,
      this.skippedSeq,
      this.compactions,
      this.leader,
      ...this.#replicas.values(),
    ])
      part.trim(firstSeq);
  }
}

function isPlaced({ seq, removedSeq }: Placement, at: Seq): boolean {
  return seq <= at && (removedSeq === undefined || at < removedSeq);
}
