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

type Append = EventPayload<'log.appended'>;

interface Topic {
  readonly state: TopicState;
  /** By partition number. Shared by all states of the topic, like `compactions`. */
  readonly partitions: TimelineMap<number, PartitionState>;
  readonly compactions: TimelineMap<number, EventPayload<'log.cleaned'>>;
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

  /** Returns the latest compaction of a partition at a position, on any replica. */
  findCompaction({ topic, partition }: TopicPartition, at: Seq): EventPayload<'log.cleaned'> | undefined {
    return this.#topics.get(topic, at)?.compactions.get(partition, at);
  }

  handle(event: AnyEvent): void {
    const { seq, type, data } = event;
    if (type === 'log.appended') this.#onAppended(seq, data);
    else if (type === 'replica.highWatermarkChanged' && data.isLeader)
      this.#update(seq, data, { highWatermark: data.highWatermark, lastStableOffset: data.lastStableOffset });
    else if (type === 'partition.changed')
      this.#update(seq, data, { leader: data.leader, leaderEpoch: data.leaderEpoch, isr: data.isr });
    else if (type === 'txn.stateChanged') this.#onTransactionChanged(event);
    else if (type === 'txn.described') this.transactionalIds.set(data.transactionalId, seq, data.state);
    else if (type === 'group.described') this.groups.set(data.groupId, seq, data.state);
    else if (type === 'topic.described') this.#onTopicDescribed(event);
    else if (type === 'topic.deleted') this.#topics.set(data.topic, seq, undefined);
    else if (type === 'log.cleaned') this.#topics.get(data.topic)?.compactions.set(data.partition, seq, data);
    else if (type === 'broker.started' || type === 'broker.featuresChanged')
      this.transactionVersion.set(seq, data.transactionVersion);
  }

  trim(horizon: Seq): void {
    const ofTopics = this.#topics
      .trim(horizon)
      .flatMap(({ partitions, compactions }) => [partitions, compactions]);
    for (const part of new Set([...ofTopics, this.transactionalIds, this.groups, this.transactionVersion]))
      part.trim(horizon);
  }

  #onTopicDescribed({ seq, data: { topic: name, state, changed } }: LabEvent<'topic.described'>): void {
    const earlier = this.#topics.get(name);
    const logs =
      earlier !== undefined && earlier.state.id === state?.id
        ? earlier
        : {
            partitions: new TimelineMap<number, PartitionState>(),
            compactions: new TimelineMap() as Topic['compactions'],
          };
    this.#topics.set(name, seq, state && { ...logs, state });
    for (const partition of changed) logs.partitions.set(partition.partition, seq, partition);
  }

  #onAppended(seq: Seq, append: Append): void {
    const state = this.#topics.get(append.topic)?.partitions.get(append.partition);
    if (state === undefined) return;
    const { segment, highWatermark, lastStableOffset, logEndOffset } = append;
    const hasRolled = state.segments.at(-1)?.baseOffset !== segment;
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

/** @see Kafka's `ProducerAppendInfo` */
function updateOpenTransactions(
  open: PartitionState['openTransactions'],
  { isTransactional, marker, producerId, producerEpoch: epoch, baseOffset: firstOffset }: Append,
): PartitionState['openTransactions'] {
  if (marker !== '') return open.filter((each) => each.producerId !== producerId);
  if (!isTransactional || open.some((each) => each.producerId === producerId)) return open;
  return [...open, { producerId, epoch, firstOffset }];
}
