import type { AnyEvent } from '#core/events/event-bus.ts';
import type { SequenceItem } from '#core/lab-api/views/sequence-views.ts';
import type { Participants } from './participants.ts';

type ProcessEvent = Extract<
  AnyEvent,
  { type: 'process.started' | 'process.stateChanged' | 'process.belief' }
>;

/** Turns the state changes of the lab's processes and of a single broker into notes. */
export class LifecycleReplay {
  readonly #items: SequenceItem[];
  readonly #clients: Participants['clients'];
  readonly #processStates = new Map<string, string>();
  readonly #transactionStates = new Map<string, string>();

  /** @param items Receives the items. */
  constructor(items: SequenceItem[], clients: Participants['clients']) {
    this.#items = items;
    this.#clients = clients;
  }

  apply(event: AnyEvent): void {
    const { seq, atMs, type, data } = event;
    if (type === 'process.started' || type === 'process.stateChanged' || type === 'process.belief') {
      const client = this.#clients.findIndex(({ process }) => process === data.process);
      const change = client < 0 ? undefined : this.#toChange(event);
      if (change !== undefined) this.#add({ kind: 'process', seq, atMs, client, change });
    } else if (this.#items.length > 0 && event.nodeId === undefined) {
      if (type === 'broker.started') {
        // The coordinator loads its state while the broker is still starting.
        const last = this.#items.findLastIndex(
          (item) => item.kind !== 'state' || item.change.cause !== 'loaded',
        );
        this.#items.splice(last + 1, 0, { kind: 'broker', seq, atMs, change: 'started' });
      }
      if (type === 'broker.stopped')
        this.#items.push({ kind: 'broker', seq, atMs, change: data.clean ? 'stopped' : 'crashed' });
    }
  }

  /**
   * Adds a process note. Omits a `beginTransaction` note that arrived after the transaction's first request, because it
   * would be shown out of order.
   */
  #add(item: SequenceItem<'process'>): void {
    if (item.change === 'began') {
      const last = this.#items.findLast((other) => other.kind === 'request' && other.from === item.client);
      if (last?.kind === 'request' && (last.api === 'Produce' || last.api === 'AddPartitionsToTxn')) return;
    }
    const hasEnded = item.change === 'exited' || item.change === 'killed';
    this.#items.push(
      hasEnded ? { ...item, lastProducerIdAndEpoch: this.#findLastProducerIdAndEpoch(item.client) } : item,
    );
  }

  /** Returns the PID and epoch that a client last received since its process started. */
  #findLastProducerIdAndEpoch(client: number): SequenceItem<'response'>['assigned'] {
    const last = this.#items.findLast((item) =>
      item.kind === 'response'
        ? item.to === client && item.assigned && item.delivery !== 'lost'
        : item.kind === 'process' && item.client === client && item.change === 'restarted',
    );
    return last?.kind === 'response' ? last.assigned : undefined;
  }

  #toChange({ type, data }: ProcessEvent): SequenceItem<'process'>['change'] | undefined {
    const states = type === 'process.belief' ? this.#transactionStates : this.#processStates;
    const previous = states.get(data.process);
    if (type === 'process.started') return previous === 'dead' ? 'restarted' : undefined;
    states.set(data.process, data.state);
    if (type === 'process.belief')
      return data.state === 'IN_TRANSACTION' && previous !== data.state ? 'began' : undefined;
    if (data.state === 'dead') return data.signal === null ? 'exited' : 'killed';
    if (data.state === 'paused') return 'paused';
    if (previous === 'paused') return 'resumed';
    return data.state === 'fenced' ? 'failed' : undefined;
  }
}
