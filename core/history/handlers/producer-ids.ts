import { BoundedMap } from '#core/base/bounded-map.ts';
import type { AnyEvent } from '#core/events/event-bus.ts';
import { PRESENT, type Seq, Timeline } from '../timeline.ts';
import type { Clients } from './clients.ts';

const PRODUCER_IDS_MAX = 20_000;
const RANGES_MAX = 1_000;

interface ProducerId {
  transactionalId: string | null;
  /** Ranges of epochs, because transaction.version 2 uses an epoch per transaction. */
  readonly owners: { readonly processId: string; readonly first: number; last: number }[];
  /** The highest epoch whose owner was known. A marker can be written before its producer receives that epoch. */
  readonly highestOwned: Timeline<number>;
}

/** Records which process used each PID and epoch. This survives trimming, because a stored batch keeps its PID. */
export class ProducerIds {
  readonly #clients: Clients;
  readonly #byId = new BoundedMap<number, ProducerId>(PRODUCER_IDS_MAX);
  #revision = 0;

  constructor(clients: Clients) {
    this.#clients = clients;
  }

  /** Increases whenever the result of `findOwner` or `findTransactionalId` may have changed. */
  get revision(): number {
    return this.#revision;
  }

  /** Returns the ID of the lab process or external client that was known to use a PID and epoch at a position, or null. */
  findOwner(producerId: number, epoch: number, at: Seq = PRESENT): string | null {
    const known = this.#byId.get(producerId);
    if (known === undefined || epoch > (known.highestOwned.at(at) ?? -1)) return null;
    return known.owners.findLast(({ first, last }) => first <= epoch && epoch <= last)?.processId ?? null;
  }

  findTransactionalId(producerId: number): string | null {
    return this.#byId.get(producerId)?.transactionalId ?? null;
  }

  handle(event: AnyEvent): void {
    const { seq, type, data } = event;
    if (type === 'process.belief') this.#setOwner(seq, data.producerId, data.producerEpoch, data.process);
    else if (type === 'client.observed' && data.producer)
      this.#setOwner(seq, data.producer.producerId, data.producer.epoch, data.process);
    else if (type === 'txn.stateChanged') this.#setTransactionalId(data.producerId, data.transactionalId);
    else if ((type === 'frame.received' || type === 'frame.exchanged') && data.producerId >= 0) {
      const processId = this.#clients.findSender(event);
      if (processId === null) return;
      this.#setOwner(seq, data.producerId, data.producerEpoch, processId);
      if (data.transactionalId !== null) this.#setTransactionalId(data.producerId, data.transactionalId);
    }
  }

  trim(firstSeq: Seq): void {
    for (const { highestOwned } of this.#byId.values()) highestOwned.trim(firstSeq);
  }

  /** Attributes an epoch to the first process seen using it. A zombie that uses it later is that same process. */
  #setOwner(seq: Seq, producerId: number, epoch: number, processId: string): void {
    if (producerId < 0 || epoch < 0 || this.findOwner(producerId, epoch) !== null) return;
    const { owners, highestOwned } = this.#getOrCreate(producerId);
    highestOwned.set(seq, Math.max(epoch, highestOwned.latest ?? 0));
    const latest = owners.at(-1);
    if (latest?.processId === processId && latest.last === epoch - 1) latest.last = epoch;
    else if (owners.push({ processId, first: epoch, last: epoch }) > RANGES_MAX) owners.shift();
    this.#revision++;
  }

  #setTransactionalId(producerId: number, transactionalId: string): void {
    if (producerId < 0 || this.findTransactionalId(producerId) === transactionalId) return;
    this.#getOrCreate(producerId).transactionalId = transactionalId;
    this.#revision++;
  }

  #getOrCreate(producerId: number): ProducerId {
    const entry = this.#byId.get(producerId) ?? {
      transactionalId: null,
      owners: [],
      highestOwned: new Timeline(),
    };
    this.#byId.set(producerId, entry);
    return entry;
  }
}
