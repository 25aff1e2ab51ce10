import { parsePartitionName, partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { BrokerState } from '#core/lab-api/views/lab-views.ts';
import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import type { ClusterReplay } from '../cluster-replay.ts';
import type { ExchangeReplay } from './exchange-replay.ts';
import type { Participants } from './participants.ts';

/**
 * Turns the state changes of several brokers, and the leader changes that affect the participants, into
 * notes.
 */
export class FailoverReplay {
  readonly #items: SequenceItem[];
  readonly #participants: Participants;
  readonly #cluster: ClusterReplay;
  readonly #exchanges: ExchangeReplay;
  /** By partition name and node ID. */
  readonly #logEndOffsets = new Map<string, Map<number, number>>();
  /**
   * The offsets that the leaders appended since the first recorded event, by partition name. The end is
   * exclusive.
   */
  readonly #appended = new Map<string, { readonly start: number; end: number }>();

  /**
   * @param items The list to which the notes are appended.
   * @param cluster Must receive each event after this object, so that it still has the previous state.
   */
  constructor(
    items: SequenceItem[],
    participants: Participants,
    cluster: ClusterReplay,
    exchanges: ExchangeReplay,
  ) {
    this.#items = items;
    this.#participants = participants;
    this.#cluster = cluster;
    this.#exchanges = exchanges;
  }

  apply(event: AnyEvent): void {
    const { seq, atMs, nodeId, type, data } = event;
    if (type === 'partition.changed') this.#onPartitionChanged(event);
    else if (type === 'topic.deleted') this.#forgetOffsets(data.topic);
    if (nodeId === undefined) return;
    if (type === 'log.appended' || type === 'replica.appended' || type === 'log.truncated') {
      const name = partitionName(data);
      const end = type === 'log.truncated' ? data.logEndOffset : data.lastOffset + 1;
      this.#logEndOffsets.set(name, (this.#logEndOffsets.get(name) ?? new Map()).set(nodeId, end));
      if (type === 'log.appended')
        this.#appended.set(name, { start: this.#appended.get(name)?.start ?? data.baseOffset, end });
    } else if (type === 'broker.stateChanged' && this.#items.length > 0) {
      const change = toChange(data, this.#cluster.states.get(nodeId));
      if (change !== undefined) this.#items.push({ kind: 'broker', seq, atMs, nodeId, change });
    }
  }

  #forgetOffsets(topic: string): void {
    for (const name of this.#logEndOffsets.keys()) {
      if (parsePartitionName(name)?.topic !== topic) continue;
      this.#logEndOffsets.delete(name);
      this.#appended.delete(name);
    }
  }

  #onPartitionChanged({ seq, atMs, data }: LabEvent<'partition.changed'>): void {
    const { topic, partition, leader, leaderEpoch, cause } = data;
    const name = partitionName(data);
    const role = this.#cluster.storesTransactions(data) ? 'transactionCoordinator' : 'leader';
    if (role === 'leader' && !this.#participants.partitions.has(name)) return;
    if (cause === 'created' || cause === 'isrShrunk' || cause === 'isrExpanded') return;
    if (this.#cluster.partitions.get(name)?.leader === leader) return;
    const appended = role === 'leader' && leader >= 0 ? this.#appended.get(name) : undefined;
    const end = this.#logEndOffsets.get(name)?.get(leader) ?? appended?.start ?? 0;
    const missingFromOffset = appended !== undefined && end < appended.end ? end : undefined;
    if (appended !== undefined && missingFromOffset !== undefined) {
      appended.end = end;
      this.#exchanges.partitions.get(name)?.truncate(end);
    }
    // A failover before the participants' first message changes the log, but gets no note.
    if (this.#items.length === 0) return;
    this.#items.push({
      kind: 'leaderChanged',
      seq,
      atMs,
      role,
      topic,
      partition,
      leader,
      leaderEpoch,
      missingFromOffset,
    });
  }
}

/** Reports a stop or start when it begins, so that it precedes the leader changes that it causes. */
function toChange(
  { state, isKill }: LabEvent<'broker.stateChanged'>['data'],
  previous: BrokerState | null | undefined,
): SequenceItem<'broker'>['change'] | undefined {
  if (state === 'stopping') return isKill ? 'crashed' : 'stopped';
  if (state === 'starting') return 'started';
  if (state === 'paused') return state;
  return state === 'running' && previous === 'paused' ? 'resumed' : undefined;
}
