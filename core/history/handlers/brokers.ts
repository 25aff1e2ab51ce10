import type { AnyEvent, LabEvent } from '#core/events/event-bus.ts';
import type { AddEntry, BrokerChange, BrokerState } from '../entry.ts';
import { type Seq, TimelineMap } from '../timeline.ts';

/** Follows the state of each broker. */
export class Brokers {
  /** By node ID; undefined is the only broker. A recording begins with every broker running. */
  readonly states = new TimelineMap<number | undefined, BrokerState>();
  /** The position at which the controller last fenced each broker, which ends its coordinator roles. */
  readonly fencedSeqs = new TimelineMap<number, Seq>();
  readonly #add: AddEntry;

  constructor(add: AddEntry) {
    this.#add = add;
  }

  handle(event: AnyEvent): void {
    const { seq, atMs, nodeId, type, data } = event;
    if (type === 'broker.stateChanged') {
      const isReportedLater =
        nodeId === undefined && (data.state === 'starting' || data.state === 'stopping');
      const change = isReportedLater ? undefined : toChange(data, this.states.get(nodeId));
      this.states.set(nodeId, seq, data.state);
      this.#add({ kind: 'brokerChanged', seq, atMs, nodeId, change, state: data.state });
    } else if (type === 'broker.fencingChanged') {
      if (data.isFenced) this.fencedSeqs.set(data.nodeId, seq, seq);
    } else if (nodeId !== undefined) {
      if (this.states.get(nodeId) === undefined) this.states.set(nodeId, seq, 'running');
    } else if (type === 'broker.started' || type === 'broker.stopped') {
      const change = type === 'broker.started' ? 'started' : data.clean ? 'stopped' : 'crashed';
      this.#add({ kind: 'brokerChanged', seq, atMs, nodeId, change, state: undefined });
    }
  }

  trim(firstSeq: Seq): void {
    this.states.trim(firstSeq);
    this.fencedSeqs.trim(firstSeq);
  }
}

/** Reports a stop or start when it begins, so that it precedes the leader changes that it causes. */
function toChange(
  { state, isKill }: LabEvent<'broker.stateChanged'>['data'],
  previous: BrokerState | undefined,
): BrokerChange | undefined {
  if (state === 'stopping') return isKill ? 'crashed' : 'stopped';
  if (state === 'starting') return 'started';
  if (state === 'paused') return state;
  return state === 'running' && previous === 'paused' ? 'resumed' : undefined;
}
