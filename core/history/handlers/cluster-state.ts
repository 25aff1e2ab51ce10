import { isSamePartition, parsePartitionName, type TopicPartition } from '#core/base/topic-partition.ts';
import type {
  GroupState,
  PartitionState,
  TopicState,
  TransactionalIdState,
} from '#core/events/cluster-fields.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { EventPayload } from '#core/events/events.ts';
import { PRESENT, type Seq, Timeline, TimelineMap } from '../timeline.ts';
import type { ProducerIds } from './producer-ids.ts';

type SegmentEvent = Extract<AnyEvent, { type: 'log.rolled' | 'log.cleaned' | 'log.segmentsDeleted' }>;
type Append = EventPayload<'log.appended'>;

/** Each update copies the list, so a longer one is left to the descriptions. */
const UPDATED_SEGMENTS_MAX = 128;

interface Topic {
  readonly state: TopicState;
  /** By partition number. Shared by all states of the topic. */
  readonly partitions: TimelineMap<number, PartitionState>;
}

/**
 * Follows the topics, partitions, transactional IDs and groups as an admin client would see them. The `*.described` events set
 * them, and the brokers' frequent events advance them, so that they are exact between two descriptions.
 */
export class ClusterState {
  readonly transactionalIds = new TimelineMap<string, TransactionalIdState>();
  readonly groups = new TimelineMap<string, GroupState>();
  /** Recorded only for embedded brokers. */
  readonly transactionVersion = new Timeline<number>();
  readonly #topics = new TimelineMap<string, Topic>();
  readonly #producerIds: ProducerIds;

  constructor(producerIds: ProducerIds) {
    this.#producerIds = producerIds;
  }

  listTopics(at: Seq = PRESENT): readonly TopicState[] {
    return this.#topics.values(at).map(({ state }) => state);
  }

  findTopic(name: string, at: Seq = PRESENT): TopicState | undefined {
    return this.#topics.get(name, at)?.state;
  }

  findPartition({ topic, partition }: TopicPartition, at: Seq = PRESENT): PartitionState | undefined {
    const state = this.#topics.get(topic, at)?.partitions.get(partition, at);
    const active = state?.segments.at(-1);
    if (state === undefined || active === undefined) return state;
    // An append updates only the totals, so that it does not copy the list.
    const rolled = state.segments.slice(0, -1);
    const sizeBytes = rolled.reduce((left, segment) => left - segment.sizeBytes, state.sizeBytes);
    return { ...state, segments: [...rolled, { ...active, nextOffset: state.logEndOffset, sizeBytes }] };
  }

  /** Returns the recorded partitions of a topic, in order of their numbers. */
  listPartitions(topic: string, at: Seq = PRESENT): readonly PartitionState[] {
    return (this.#topics.get(topic, at)?.partitions.entries(at) ?? [])
      .flatMap(([partition]) => this.findPartition({ topic, partition }, at) ?? [])
      .sort((a, b) => a.partition - b.partition);
  }

  /** Returns true if the present leader of a partition published an event. */
  isOnLeader({
    nodeId,
    data,
  }: {
    readonly nodeId?: number | undefined;
    readonly data: TopicPartition;
  }): boolean {
    return (
      nodeId === undefined || nodeId === this.#topics.get(data.topic)?.partitions.get(data.partition)?.leader
    );
  }

  handle(event: AnyEvent): void {
    const { seq, type, data } = event;
    if (type === 'log.appended') this.#onAppended(seq, data);
    else if (type === 'replica.highWatermarkChanged' && data.isLeader)
      this.#update(seq, data, { highWatermark: data.highWatermark, lastStableOffset: data.lastStableOffset });
    else if (type === 'partition.changed') this.#onLeadershipChanged(event);
    else if (type === 'txn.stateChanged') this.#onTransactionChanged(event);
    else if (type === 'txn.described') this.transactionalIds.set(data.transactionalId, seq, data.state);
    else if (type === 'group.described') this.groups.set(data.groupId, seq, data.state);
    else if (type === 'topic.described') this.#onTopicDescribed(event);
    else if (type === 'topic.deleted') this.#topics.set(data.topic, seq, undefined);
    else if (type === 'log.rolled' || type === 'log.cleaned' || type === 'log.segmentsDeleted')
      this.#onSegmentsChanged(event);
    else if (type === 'log.startRaised' && this.isOnLeader(event))
      this.#update(seq, data, { logStartOffset: data.logStartOffset });
    else if (type === 'broker.started' || type === 'broker.featuresChanged')
      this.transactionVersion.set(seq, data.transactionVersion);
  }

  trim(firstSeq: Seq): void {
    const ofTopics = this.#topics.trim(firstSeq).map(({ partitions }) => partitions);
    for (const part of new Set([...ofTopics, this.transactionalIds, this.groups, this.transactionVersion]))
      part.trim(firstSeq);
  }

  #onTopicDescribed({ seq, data: { topic: name, state, changed } }: LabEvent<'topic.described'>): void {
    const earlier = this.#topics.get(name);
    const partitions =
      earlier !== undefined && earlier.state.id === state?.id
        ? earlier.partitions
        : new TimelineMap<number, PartitionState>();
    this.#topics.set(name, seq, state && { partitions, state });
    for (const partition of changed) partitions.set(partition.partition, seq, partition);
  }

  #onLeadershipChanged({ seq, data }: LabEvent<'partition.changed'>): void {
    const { leader, leaderEpoch, isr } = data;
    const state = this.#topics.get(data.topic)?.partitions.get(data.partition);
    // Each replica rolls and cleans by itself, so a new leader's segments are unknown until the next description.
    const mayDiffer =
      state !== undefined && leader >= 0 && leader !== state.leader && state.segments.length > 1;
    this.#update(seq, data, { leader, leaderEpoch, isr, ...(mayDiffer && { segments: [] }) });
  }

  #onSegmentsChanged(event: SegmentEvent): void {
    const state = this.isOnLeader(event) ? this.findPartition(event.data) : undefined;
    const segments =
      state && state.segments.length <= UPDATED_SEGMENTS_MAX ? updateSegments(state, event) : undefined;
    if (segments === undefined) return;
    const sizeBytes = segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
    this.#update(event.seq, event.data, { segments, sizeBytes });
  }

  #onAppended(seq: Seq, append: Append): void {
    const state = this.#topics.get(append.topic)?.partitions.get(append.partition);
    if (state === undefined) return;
    const { segment, highWatermark, lastStableOffset, logEndOffset } = append;
    const areSegmentsKnown = state.segments.length > 0 || state.sizeBytes === 0;
    const hasRolled = areSegmentsKnown && state.segments.at(-1)?.baseOffset !== segment;
    this.#update(seq, append, {
      highWatermark,
      lastStableOffset,
      logEndOffset,
      sizeBytes: state.sizeBytes + append.size,
      segments: hasRolled
        ? [
            ...(this.findPartition(append)?.segments ?? []),
            { baseOffset: segment, nextOffset: logEndOffset, sizeBytes: 0 },
          ]
        : state.segments,
      openTransactions: updateOpenTransactions(state.openTransactions, append),
    });
    if (append.marker === '') return;
    const id = this.transactionalIds.get(this.#producerIds.findTransactionalId(append.producerId) ?? '');
    if (!id?.isCompleting) return;
    const partitions = id.partitions.filter((pending) => !isSamePartition(pending, append));
    this.transactionalIds.set(id.transactionalId, seq, { ...id, partitions });
  }

  #onTransactionChanged({ seq, atMs, data }: LabEvent<'txn.stateChanged'>): void {
    const {
      transactionalId,
      to,
      lastUpdateMs = atMs,
      coordinatorEpoch = -1,
      clientTransactionVersion = -1,
    } = data;
    const state = {
      transactionalId,
      workspace: this.transactionalIds.get(transactionalId)?.workspace ?? 'sandbox',
      state: to,
      producerId: data.producerId,
      producerEpoch: data.producerEpoch,
      partitions: data.partitions.flatMap((name) => parsePartitionName(name) ?? []),
      timeoutMs: data.timeoutMs,
      startedAtMs: data.startedAtMs,
      lastUpdateMs,
      isCompleting: to.startsWith('Prepare'),
      coordinatorPartition: data.logPartition,
      coordinatorEpoch,
      clientTransactionVersion,
    };
    this.transactionalIds.set(transactionalId, seq, to === 'Dead' ? undefined : state);
  }

  #update(seq: Seq, { topic, partition }: TopicPartition, changes: Partial<PartitionState>): void {
    const partitions = this.#topics.get(topic)?.partitions;
    const state = partitions?.get(partition);
    if (state !== undefined) partitions?.set(partition, seq, { ...state, ...changes });
  }
}

/** Returns undefined if the event does not fit the recorded segments, as under load. The next description then corrects them. */
function updateSegments(
  { segments, logEndOffset }: PartitionState,
  { type, data }: SegmentEvent,
): PartitionState['segments'] | undefined {
  if (type === 'log.rolled')
    return data.baseOffset === segments.at(-1)?.nextOffset
      ? [...segments, { baseOffset: logEndOffset, nextOffset: logEndOffset, sizeBytes: 0 }]
      : undefined;
  const written = type === 'log.cleaned' ? (data.effect?.segments ?? []) : [];
  const endOffset = type === 'log.cleaned' ? written.at(-1)?.nextOffset : data.endOffset;
  const firstKept = segments.findIndex(({ baseOffset }) => baseOffset === endOffset);
  return firstKept < 0 ? undefined : [...written, ...segments.slice(firstKept)];
}

/** @see Kafka's `ProducerAppendInfo` */
function updateOpenTransactions(
  open: PartitionState['openTransactions'],
  { isTransactional, marker, producerId, producerEpoch: epoch, baseOffset: firstOffset }: Append,
): PartitionState['openTransactions'] {
  if (marker !== '') return open.filter((each) => each.producerId !== producerId);
  if (!isTransactional || open.some((each) => each.producerId === producerId)) return open;
  return [...open, { producerId, epoch, firstOffset }];
}
