import { partitionName } from '#core/base/topic-partition.ts';
import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { BrokerState } from '#core/lab-api/views/lab-views.ts';
import type { SequenceItem, Truncation } from '#core/lab-api/views/sequence-views.ts';
import type { ClusterReplay } from '../cluster-replay.ts';
import type { Participants } from './participants.ts';

/**
 * Turns the state changes of several brokers, and the leader changes that affect the participants, into
 * notes.
 */
export class FailoverReplay {
  readonly #items: SequenceItem[];
  readonly #participants: Participants;
  readonly #cluster: ClusterReplay;

  /**
   * @param items The list to which the notes are appended.
   * @param cluster Must receive each event after this object, so that it still has the previous state.
   */
  constructor(items: SequenceItem[], participants: Participants, cluster: ClusterReplay) {
    this.#items = items;
    this.#participants = participants;
    this.#cluster = cluster;
  }

  /** @param truncation The offsets that this event removed from a partition. */
  apply(event: AnyEvent, truncation: Truncation | undefined): void {
    const { seq, atMs, nodeId, type, data } = event;
    // Before the participants' first message, only a pause that is still in effect gets a note.
    const hasBegun = this.#items.some(({ kind }) => kind !== 'broker');
    if (type === 'partition.changed' && hasBegun) this.#onPartitionChanged(event, truncation);
    if (type !== 'broker.stateChanged' || nodeId === undefined) return;
    const change = toChange(data, this.#cluster.states.get(nodeId));
    if (change === undefined) return;
    if (hasBegun || change === 'paused') this.#items.push({ kind: 'broker', seq, atMs, nodeId, change });
    else {
      const pause = this.#items.findIndex((item) => item.kind === 'broker' && item.nodeId === nodeId);
      if (pause >= 0) this.#items.splice(pause, 1);
    }
  }

  #onPartitionChanged(
    { seq, atMs, data }: LabEvent<'partition.changed'>,
    truncation: Truncation | undefined,
  ): void {
    const { topic, partition, leader, leaderEpoch, cause } = data;
    const name = partitionName(data);
    const role = this.#cluster.storesTransactions(data) ? 'transactionCoordinator' : 'leader';
    if (role === 'leader' && !this.#participants.partitions.has(name)) return;
    if (cause === 'created' || cause === 'isrShrunk' || cause === 'isrExpanded') return;
    if (this.#cluster.partitions.get(name)?.leader === leader) return;
    this.#items.push({
      kind: 'leaderChanged',
      seq,
      atMs,
      role,
      topic,
      partition,
      leader,
      leaderEpoch,
      missingFromOffset: role === 'leader' ? truncation?.missingFromOffset : undefined,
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
