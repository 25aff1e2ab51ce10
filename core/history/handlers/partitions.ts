import type { RemovalCause } from '#core/base/removal-cause.ts';
import { isSamePartition, partitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type { RecordDeletion } from '#core/events/cleanup-fields.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import { CONSUMER_OFFSETS } from '#core/protocol/internal-topics.ts';
import { isLostToReusedSequence } from '../batch.ts';
import type { Attempt, Copy } from '../entities.ts';
import type { AddEntry } from '../entry.ts';
import { Partition } from '../partition.ts';
import { PRESENT, type Seq, type Stamp, TimelineMap, trimList } from '../timeline.ts';
import type { Requests } from './requests.ts';
import type { Transactions } from './transactions.ts';

const READS_MAX = 8;
const EMPTY_LOG = { logStartOffset: 0, logEndOffset: 0, highWatermark: 0, lastStableOffset: 0 };

/** Follows each partition's leadership and each replica's log. */
export class Partitions {
  readonly #add: AddEntry;
  readonly #requests: Requests;
  readonly #transactions: Transactions;
  /** By partition name. */
  readonly #partitions = new TimelineMap<string, Partition>();
  /** The position at which each topic was created, if that was recorded. */
  readonly #createdSeqs = new TimelineMap<string, Seq>();
  /** By partition name and the topic's creation. */
  readonly #deletions = new Map<string, RecordDeletion>();
  readonly #reuses: { readonly seq: Seq; readonly attempt: Attempt }[] = [];

  constructor(add: AddEntry, requests: Requests, transactions: Transactions) {
    this.#add = add;
    this.#requests = requests;
    this.#transactions = transactions;
  }

  /** Returns the partition that had a name at a position, or undefined if no event had concerned it. */
  find(topicPartition: TopicPartition, at: Seq = PRESENT): Partition | undefined {
    return this.#partitions.get(partitionName(topicPartition), at);
  }

  /** Like `find`, but also returns a partition that existed at the position and whose first event came later. */
  findExisting(topicPartition: TopicPartition, at: Seq): Partition | undefined {
    const createdSeq = this.findCreation(topicPartition.topic, at);
    const all = this.#partitions.list(partitionName(topicPartition));
    return this.find(topicPartition, at) ?? all.find((each) => each.createdSeq === createdSeq);
  }

  /** Returns the partitions that existed at a position and that an event had concerned. */
  list(at: Seq = PRESENT): readonly Partition[] {
    return this.#partitions.entries(at).map(([, partition]) => partition);
  }

  /** Returns the position at which the topic that had a name at `at` was created, if that was recorded. */
  findCreation(topic: string, at: Seq): Seq | undefined {
    return this.#createdSeqs.get(topic, at);
  }

  /** Returns the attempts for which `isLostToReusedSequence` is true at a position, oldest first. */
  listSequenceLosses(at: Seq): readonly Attempt[] {
    return this.#reuses.flatMap(({ attempt }) => (isLostToReusedSequence(attempt, at) ? attempt : []));
  }

  /** Returns the deletions, including those before the first position, because an excerpt can still have their records. */
  listDeletions(): readonly RecordDeletion[] {
    return [...this.#deletions.values()];
  }

  handle(event: AnyEvent): void {
    const { seq, nodeId, type, data } = event;
    if (type === 'topic.created') this.#createdSeqs.set(data.topic, seq, seq);
    else if (type === 'topic.deleted') this.#onDeleted(event);
    else if (type === 'partition.changed') this.#onChanged(event);
    else if (type === 'log.appended') this.#onAppended(event);
    else if (type === 'log.advanced') this.#onAdvanced(event);
    else if (type === 'log.duplicate') this.#onDeduplicated(event);
    else if (type === 'frame.exchanged') this.#onExchanged(event);
    else if (type === 'group.offsetCommitted') this.#onOffsetCommitted(event);
    else if (type === 'replica.appended') this.#onReplicated(event);
    else if (type === 'replica.highWatermarkChanged') this.#onHighWatermarkChanged(event);
    else if (type === 'log.truncated' || type === 'log.recovered') this.#onTruncated(event);
    else if (type === 'log.cleaned') this.#onCleaned(event);
    else if (type === 'log.recordsDeleted') this.#onRecordsDeleted(event);
    else if (type === 'log.segmentsDeleted' && data.cause !== 'logStartOffset')
      this.#addRemoval(event, 'retention');
    else if (type === 'log.startRaised')
      this.#getOrCreate(seq, data)
        .getReplica(nodeId)
        .setOffsets(seq, { logStartOffset: data.logStartOffset });
  }

  trim(firstSeq: Seq): void {
    this.#createdSeqs.trim(firstSeq);
    trimList(this.#reuses, firstSeq);
    for (const partition of this.#partitions.trim(firstSeq)) partition.trim(firstSeq);
  }

  clear(): void {
    this.#deletions.clear();
  }

  #addRemoval(
    { seq, nodeId, data }: LabEvent<'log.cleaned' | 'log.recordsDeleted' | 'log.segmentsDeleted'>,
    cause: RemovalCause,
  ): void {
    const partition = this.#getOrCreate(seq, data);
    if (nodeId === undefined || partition.getReplica(nodeId) === partition.leader.latest)
      partition.removals.push({ seq, cause, fromOffset: 0, endOffset: data.endOffset });
  }

  #onCleaned(event: LabEvent<'log.cleaned'>): void {
    const { seq, nodeId, data } = event;
    this.#getOrCreate(seq, data).compactions.set(nodeId, seq, data);
    this.#addRemoval(event, 'compaction');
  }

  #onRecordsDeleted(event: LabEvent<'log.recordsDeleted'>): void {
    const { seq, data } = event;
    this.#addRemoval(event, 'deleteRecords');
    const key = `${partitionName(data)} ${this.#createdSeqs.get(data.topic)}`;
    if (data.endOffset > (this.#deletions.get(key)?.endOffset ?? 0))
      this.#deletions.set(key, { ...data, seq });
  }

  #onDeleted({ seq, atMs, data }: LabEvent<'topic.deleted'>): void {
    this.#createdSeqs.set(data.topic, seq, undefined);
    for (const [name, partition] of this.#partitions.entries()) {
      if (partition.topic !== data.topic) continue;
      this.#partitions.set(name, seq, undefined);
      if (partition.copies.length > 0)
        this.#add({ kind: 'copiesRemoved', seq, atMs, partition, missingFromOffset: 0 });
    }
    this.#add({ kind: 'topicDeleted', seq, atMs, ...data });
  }

  #onChanged({ seq, atMs, data: leadership }: LabEvent<'partition.changed'>): void {
    const isCreated = leadership.cause === 'created';
    const partition = this.#getOrCreate(seq, leadership, isCreated);
    const previous = partition.leadership.latest;
    const oldLeader = partition.leader.latest;
    const leader = leadership.leader < 0 ? oldLeader : partition.getReplica(leadership.leader);
    partition.leadership.set(seq, leadership);
    if (leader !== undefined) partition.leader.set(seq, leader);
    if (leadership.isUnclean) partition.committedOffset.set(seq, 0);
    if (isCreated)
      for (const nodeId of leadership.replicas) partition.getReplica(nodeId).setOffsets(seq, EMPTY_LOG);
    const missingFromOffset = leader && oldLeader?.findDivergence(leader);
    this.#add({ kind: 'leadershipChanged', seq, atMs, partition, leadership, previous, missingFromOffset });
    this.#reportRemoval({ seq, atMs }, partition, missingFromOffset);
  }

  #onAppended({ seq, atMs, nodeId, data: append }: LabEvent<'log.appended'>): void {
    const partition = this.#getOrCreate(seq, append);
    const replica = partition.getReplica(nodeId);
    const attempt = this.#findAttempt(append);
    const transaction = append.isTransactional
      ? this.#transactions.findCurrent(append.producerId)
      : undefined;
    // Apart from the coordinator, only a WriteTxnMarkers request can write a marker (KIP-664).
    const markerCause =
      append.marker === '' ? null : transaction?.decision ? transaction.decision.cause : 'admin';
    const copy: Copy = {
      seq,
      atMs,
      partition,
      append,
      frame: append.frame,
      attempt,
      transaction,
      markerCause,
      placements: [],
      reads: [],
    };
    if (attempt !== undefined) Object.assign(attempt, { copy, baseOffset: append.baseOffset });
    transaction?.copies.push(copy);
    if (partition.leader.latest === undefined) partition.leader.set(seq, replica);
    partition.copies.push(copy);
    // A crash can also remove the end of a log without an event, if that end had not reached the disk.
    this.#reportRemoval({ seq, atMs }, partition, replica.truncate(seq, append.baseOffset));
    partition.updateProducer(append);
    replica.store(seq, copy);
    const { logEndOffset, highWatermark, lastStableOffset } = append;
    replica.setOffsets(seq, { logEndOffset, highWatermark, lastStableOffset });
    this.#add({
      kind: 'appended',
      seq,
      atMs,
      copy,
      producers: partition.describeProducers(append.producerId),
    });
  }

  /** Moves a replica's offsets past batches that have no copies, because their requests were only counted. */
  #onAdvanced({ seq, nodeId, data }: LabEvent<'log.advanced'>): void {
    const partition = this.#getOrCreate(seq, data);
    const replica = partition.getReplica(nodeId);
    const before = replica.getOffsets(seq);
    const {
      logEndOffset = before.logEndOffset,
      highWatermark = before.highWatermark,
      lastStableOffset = before.lastStableOffset,
    } = data;
    replica.setOffsets(seq, { logEndOffset, highWatermark, lastStableOffset });
    if (nodeId === undefined) partition.leader.set(seq, replica);
    if (replica !== partition.leader.latest) return;
    if (data.logEndOffset !== undefined) partition.skippedSeq.set(seq, seq);
    partition.forgetProducers(data.producerIds);
    if (
      nodeId !== undefined &&
      highWatermark !== null &&
      highWatermark > (partition.committedOffset.latest ?? 0)
    )
      partition.committedOffset.set(seq, highWatermark);
  }

  #onDeduplicated({ seq, atMs, nodeId, data: duplicate }: LabEvent<'log.duplicate'>): void {
    const partition = this.#getOrCreate(seq, duplicate);
    const attempt = this.#findAttempt(duplicate);
    const { baseOffset } = duplicate;
    if (attempt !== undefined) {
      Object.assign(attempt, { original: partition.getReplica(nodeId).find(baseOffset), baseOffset });
      attempt.hasReusedSequence = this.#hasReusedSequence(attempt);
      if (attempt.hasReusedSequence) this.#reuses.push({ seq, attempt });
    }
    const producers = partition.describeProducers(duplicate.producerId);
    this.#add({ kind: 'deduplicated', seq, atMs, partition, attempt, duplicate, producers });
  }

  /** KafkaJS can regroup a retry's records, so any batch of the producer in the topic may already have stored one of them. */
  #hasReusedSequence({ sent, original, baseOffset }: Attempt): boolean {
    if (!original?.attempt?.sent.recordCrcs?.length || original.append.baseOffset !== baseOffset)
      return false;
    const crcs = new Set(sent.recordCrcs);
    const hasRecord = ({ append, attempt }: Copy) =>
      append.producerId === original.append.producerId &&
      attempt?.sent.recordCrcs?.some((crc) => crcs.has(crc));
    const copies = this.list().flatMap((partition) =>
      partition.topic === sent.topic ? partition.copies : [],
    );
    return crcs.size > 0 && !hasRecord(original) && !copies.some(hasRecord);
  }

  #onReplicated({ seq, nodeId, data }: LabEvent<'replica.appended'>): void {
    const partition = this.#getOrCreate(seq, data);
    const replica = partition.getReplica(nodeId);
    const isFetched = ({ append }: Copy) =>
      append.baseOffset === data.baseOffset && append.leaderEpoch === data.leaderEpoch;
    const onLeader = partition.leader.latest?.find(data.baseOffset);
    // The response to a fetch can arrive after the leader has changed.
    const copy = onLeader && isFetched(onLeader) ? onLeader : partition.copies.findLast(isFetched);
    replica.truncate(seq, data.baseOffset);
    // A fetch skips the offsets that the leader has compacted. They are not lost if this replica becomes the leader.
    const fetchOffset = replica.getOffsets(seq).logEndOffset ?? data.baseOffset;
    if (fetchOffset < data.baseOffset)
      for (const skipped of partition.leader.latest?.readRange(fetchOffset, data.baseOffset) ?? [])
        replica.store(seq, skipped, { isCompacted: true });
    if (copy !== undefined) replica.store(seq, copy);
    replica.setOffsets(seq, { logEndOffset: data.lastOffset + 1 });
  }

  /** A coordinator's append carries no request number. It is the producer's latest in that log when the request completes. */
  #onExchanged(event: LabEvent<'frame.exchanged'>): void {
    const { api, frame, producerId, partitions, receivedAtMs } = event.data;
    const attribute = (copy: Copy | undefined) => {
      if (copy !== undefined && copy.atMs >= receivedAtMs) copy.frame ??= frame;
    };
    const isMarker = ({ append }: Copy) => append.producerId === producerId && append.marker !== '';
    const isOffsetCommit = ({ append }: Copy) => append.topic === CONSUMER_OFFSETS && append.marker === '';
    if (api === 'WriteTxnMarkers')
      for (const name of partitions) attribute(this.#partitions.get(name)?.copies.findLast(isMarker));
    else if (api === 'TxnOffsetCommit')
      attribute(this.#transactions.findCurrent(producerId)?.copies.findLast(isOffsetCommit));
    else this.#onFetched(event);
  }

  #onFetched({ seq, nodeId, data: { frame, clientId, fetched } }: LabEvent<'frame.exchanged'>): void {
    if (fetched === undefined) return;
    const { isReadCommitted } = fetched;
    const processId = this.#requests.findOpen(frame)?.processId ?? null;
    const isRepeated = (read: Copy['reads'][number]) =>
      (read.processId ?? read.clientId) === (processId ?? clientId) &&
      read.isReadCommitted === isReadCommitted;
    for (const range of fetched.ranges)
      for (const { reads } of this.find(range)
        ?.getReplica(nodeId)
        .readRange(range.fromOffset, range.toOffset) ?? [])
        if (reads.length < READS_MAX && !reads.some(isRepeated))
          reads.push({ seq, clientId, processId, isReadCommitted });
  }

  #onOffsetCommitted({ seq, atMs, data }: LabEvent<'group.offsetCommitted'>): void {
    const { topic, partition, offset } = data;
    const request = this.#requests.findOpen(data.frame);
    const isPending = data.producerId >= 0;
    this.#add({ kind: 'offsetCommitted', seq, atMs, topic, partition, offset, isPending, request });
  }

  #onHighWatermarkChanged({ seq, nodeId, data }: LabEvent<'replica.highWatermarkChanged'>): void {
    const { highWatermark, lastStableOffset } = data;
    const partition = this.#getOrCreate(seq, data);
    partition.getReplica(nodeId).setOffsets(seq, { highWatermark, lastStableOffset });
    if (data.isLeader && highWatermark > (partition.committedOffset.latest ?? 0))
      partition.committedOffset.set(seq, highWatermark);
  }

  #onTruncated(event: Extract<AnyEvent, { type: 'log.truncated' | 'log.recovered' }>): void {
    const { seq, atMs, nodeId, type, data } = event;
    const { logEndOffset } = data;
    const partition = this.#getOrCreate(seq, data);
    const replica = partition.getReplica(nodeId);
    if (type === 'log.truncated')
      this.#add({ kind: 'replicaTruncated', seq, atMs, nodeId, truncation: data });
    const isLonger = logEndOffset > (replica.getOffsets(seq).logEndOffset ?? logEndOffset);
    if (type === 'log.recovered' && isLonger) partition.skippedSeq.set(seq, seq);
    const removedFromOffset = replica.truncate(seq, logEndOffset);
    if (replica === partition.leader.latest) this.#reportRemoval(event, partition, removedFromOffset);
    // A follower that has fallen behind the leader's log start offset begins again from there.
    const isRestarted = type === 'log.truncated' && logEndOffset > data.previousEndOffset;
    replica.setOffsets(seq, isRestarted ? { logStartOffset: logEndOffset, logEndOffset } : { logEndOffset });
  }

  #reportRemoval({ seq, atMs }: Stamp, partition: Partition, missingFromOffset: number | undefined): void {
    if (missingFromOffset === undefined) return;
    partition.removals.push({ seq, cause: 'truncation', fromOffset: missingFromOffset, endOffset: Infinity });
    const removed = partition.copies.filter(({ append }) => append.lastOffset >= missingFromOffset);
    partition.forgetProducers(removed.map(({ append }) => append.producerId));
    this.#add({ kind: 'copiesRemoved', seq, atMs, partition, missingFromOffset });
  }

  #findAttempt(effect: TopicPartition & { readonly frame?: number | undefined }): Attempt | undefined {
    return this.#requests.findOpen(effect.frame)?.attempts.find(({ sent }) => isSamePartition(sent, effect));
  }

  #getOrCreate(seq: Seq, topicPartition: TopicPartition, isCreated = false): Partition {
    const existing = this.find(topicPartition);
    if (existing !== undefined) return existing;
    const partition = new Partition(
      topicPartition,
      isCreated ? seq : this.#createdSeqs.get(topicPartition.topic),
    );
    this.#partitions.set(partitionName(topicPartition), seq, partition);
    return partition;
  }
}
